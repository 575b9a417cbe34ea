/** Safari ends the composition before the key that confirms it, and marks that key only by this code. */
const processedByInputMethod = 229

/** Whether a key, such as the Enter that confirms a Japanese word, is meant for an input method. */
export const isForInputMethod = (event: Pick<KeyboardEvent, 'isComposing' | 'keyCode'>): boolean =>
  event.isComposing || event.keyCode === processedByInputMethod

/** Runs a field's action in place of what the key would do, unless the key is for an input method. */
export function handleKey(event: KeyboardEvent, action: () => unknown): void {
  if (isForInputMethod(event)) return
  event.preventDefault()
  action()
}
