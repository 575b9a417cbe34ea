/** Copies a text. Returns whether the browser allowed it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyBySelection(text)
  }
}

/** The clipboard API exists only on https and localhost. */
function copyBySelection(text: string): boolean {
  const focused = document.activeElement
  const area = document.createElement('textarea')
  area.value = text
  area.className = 'sr-only'
  // A dialog or a menu takes the focus back from all that is outside of it, and Firefox then copies nothing.
  const layer = [...document.querySelectorAll('[role=dialog], [role=menu]')].at(-1) ?? document.body
  layer.append(area)
  area.focus({ preventScroll: true })
  area.select()
  try {
    return document.activeElement === area && document.execCommand('copy')
  } finally {
    if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
    area.remove()
  }
}
