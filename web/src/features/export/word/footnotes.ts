import { targetOf } from './outline'

/**
 * Marks the references to footnotes. Word has no footnote in a footnote. There, a reference becomes a number,
 * and the footnote that it means also gets a reference in the text.
 */
export function markFootnotes(body: HTMLElement): void {
  const notes = new Map([...body.querySelectorAll('.footnotes > li')].map((note) => [note.id, note]))
  for (const link of body.querySelectorAll('.footnotes a')) if (link.textContent === '↩') link.remove()
  const referencesIn = (element: Element) => [...element.querySelectorAll('sup > a')]
  const inText = () => referencesIn(body).filter((link) => !link.closest('.footnotes'))

  const pending = inText()
  const reached = new Set(pending.map(targetOf))
  for (const link of pending) {
    link.setAttribute('role', 'doc-noteref')
    for (const inner of referencesIn(notes.get(targetOf(link)) ?? link)) {
      if (reached.has(targetOf(inner))) continue
      reached.add(targetOf(inner))
      const copy = inner.cloneNode(true) as Element
      link.parentElement!.append(',', copy)
      pending.push(copy)
    }
  }

  const order = inText().map(targetOf)
  for (const inner of [...notes.values()].flatMap(referencesIn)) {
    inner.replaceWith(String(order.indexOf(targetOf(inner)) + 1))
  }
  // Or 1 and 2 would read as 12.
  for (const mark of body.querySelectorAll('sup')) if (mark.nextSibling?.nodeName === 'SUP') mark.append(',')
}
