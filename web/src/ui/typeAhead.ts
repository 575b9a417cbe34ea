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
    if (!(target instanceof HTMLTextAreaElement)) return
    stop()
    // The field may still select its text.
    if (typed.length) queueMicrotask(() => document.execCommand('insertText', false, typed.join('')))
  }

  addEventListener('keydown', hold, options)
  addEventListener('focusin', deliver, options)
  addEventListener('pointerdown', stop, options)
}
