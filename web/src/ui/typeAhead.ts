import { hasCommand } from './platform'

/**
 * Takes the focus from the note while a field is about to open, because text would replace the selected words.
 * Keys that are pressed meanwhile go into the field when it gets the focus. Esc or a click ends that.
 */
export function holdKeysForField(): void {
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  getSelection()?.removeAllRanges()
  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  const stop = () => listening.abort()
  const typed: string[] = []

  function hold(event: KeyboardEvent): void {
    if (event.key === 'Escape') return stop()
    if (hasCommand(event) && !event.altKey) return // AltGr counts as Ctrl and Alt on Windows
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Backspace') typed.pop()
    else if (event.key === 'Enter') typed.push('\n')
    else if ([...event.key].length === 1) typed.push(event.key)
  }

  function deliver({ target }: FocusEvent): void {
    if (!(target as Element).matches('textarea, form [contenteditable]')) return
    stop()
    if (typed.length) queueMicrotask(() => insert(target!, typed.join(''))) // the field may still select its text
  }

  addEventListener('keydown', hold, options)
  addEventListener('focusin', deliver, options)
  addEventListener('pointerdown', stop, options)
}

/** An editor takes the event `typeahead`, because it can miss a change of its elements just after it got the focus. */
function insert(field: EventTarget, detail: string): void {
  const isLeft = field.dispatchEvent(new CustomEvent('typeahead', { detail, bubbles: true, cancelable: true }))
  if (isLeft) document.execCommand('insertText', false, detail)
}
