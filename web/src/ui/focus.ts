let fallback: HTMLElement | undefined

/** Whether no element has the focus, or only the fallback that `keepFocus` chose. */
export const isFocusLost = (): boolean => [document.body, fallback].some((one) => one === document.activeElement)

/** The button that opened the menu around the element. */
export function menuButtonOf(element: Element | null): HTMLElement | null {
  const id = element?.closest('[role=menu]')?.getAttribute('aria-labelledby')
  return id ? document.getElementById(id) : null
}

/**
 * When the focused element disappears, moves the focus to its menu's button, or to the nearest element
 * that remains. A button that was disabled for a while gets it back. Components with a better target
 * go first. Call the result to stop.
 */
export function keepFocus(): () => void {
  let focused: HTMLElement | undefined
  let menuButton: HTMLElement | null = null
  let candidates: Element[] = []
  let wasDisabled = false
  let timer: ReturnType<typeof setTimeout> | undefined

  function remember({ target }: FocusEvent) {
    focused = target as HTMLElement
    menuButton = menuButtonOf(focused)
    // A notice would stay on the screen while it has the focus.
    candidates = focused.closest('[data-notices]') ? [] : surroundingsOf(focused)
    wasDisabled = false
  }

  function replace() {
    menuButton?.focus()
    if (document.activeElement === document.body) focusFallback(candidates)
  }

  function check() {
    timer = undefined
    if (!focused || document.activeElement !== document.body) return
    if (!focused.isConnected) replace()
    else if (focused.matches(':disabled')) wasDisabled = true
    else if (wasDisabled) focused.focus({ preventScroll: true })
    else focused = undefined // the person left it, for example by Esc
  }
  const checkSoon = () => void (timer ??= setTimeout(check))

  const observer = new MutationObserver(checkSoon)
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled'] })
  addEventListener('focusin', remember)
  addEventListener('focusout', checkSoon)
  return () => {
    clearTimeout(timer)
    observer.disconnect()
    removeEventListener('focusin', remember)
    removeEventListener('focusout', checkSoon)
  }
}

/** The ancestors, and the neighbours of those that are list items; the nearest first. */
function surroundingsOf(element: Element | null): Element[] {
  if (!element) return []
  const neighbours = element.matches('li') ? [element.nextElementSibling, element.previousElementSibling] : []
  return [element, ...neighbours.filter((one) => one !== null), ...surroundingsOf(element.parentElement)]
}

function focusFallback(candidates: Element[]): void {
  const page = document.querySelector('main') ?? document.querySelector('h1')
  const nearest = candidates.find((one) => one.isConnected && one.clientHeight && !one.contains(page))
  const target = nearest?.closest('[contenteditable=true]') ?? nearest ?? page
  if (!(target instanceof HTMLElement)) return
  if (!target.matches('[tabindex], [contenteditable]')) {
    target.tabIndex = -1
    target.addEventListener('blur', () => target.removeAttribute('tabindex'), { once: true })
  }
  fallback = target
  target.focus({ preventScroll: true })
}
