import { hasCommand } from './platform'

/**
 * Collects what a person types while a field is about to open, and puts it there when it gets the focus. The keys
 * would otherwise replace the selected words of the note. Call the result if no field opens after all.
 */
export function holdKeysForField(): () => void {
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
  return stop
}
