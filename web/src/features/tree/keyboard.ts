import { splitIcon } from '@/ui/titleIcon'
import { fold } from '@/ui/fold'

/**
 * Moves the focus as WAI-ARIA's tree pattern says, through the rows that are drawn. A row handles the keys that
 * open, close and choose it.
 */
export function moveFocus(event: KeyboardEvent): void {
  const row = event.target as HTMLElement
  if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey || row.role !== 'treeitem') return
  const rows = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[role=treeitem]')]
  const at = rows.indexOf(row)
  const key = sideways(event)
  const targets: Record<string, () => HTMLElement | null | undefined> = {
    ArrowDown: () => rows[at + 1],
    ArrowUp: () => rows[at - 1],
    Home: () => rows[0],
    End: () => rows.at(-1),
    ArrowRight: () => row.querySelector<HTMLElement>('[role=treeitem]'),
    ArrowLeft: () => row.parentElement?.closest<HTMLElement>('[role=treeitem]'),
  }
  const byLetter = () => [...rows.slice(at + 1), ...rows.slice(0, at)].find((other) => beginsWith(other, key))
  const find = targets[key] ?? (/^[\p{L}\p{N}]$/u.test(key) ? byLetter : undefined)
  if (!find) return
  event.preventDefault()
  event.stopPropagation() // single letters are shortcuts elsewhere
  find()?.focus()
}

function beginsWith(row: HTMLElement, letter: string): boolean {
  const { text } = splitIcon(row.ariaLabel ?? '')
  return fold(text).text.startsWith(fold(letter).text)
}

/** The key, with left and right as in a text that runs from the left. */
export function sideways({ key, target }: KeyboardEvent): string {
  const mirrored: Record<string, string> = { ArrowLeft: 'ArrowRight', ArrowRight: 'ArrowLeft' }
  return (target as Element).matches(':dir(rtl)') ? (mirrored[key] ?? key) : key
}
