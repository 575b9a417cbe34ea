/** A box as web pages have it. */
export function boxIn(page: Document, checked: boolean): Element {
  const box = page.createElement('input')
  box.setAttribute('type', 'checkbox')
  if (checked) box.setAttribute('checked', '')
  return box
}

/** Makes an item of a list of the line that a box stands in. */
export function asTask(box: Element): void {
  const line = box.closest('li, div, p')
  if (!line || line.closest('li')) return
  const item = box.ownerDocument.createElement('li')
  item.append(...line.childNodes)
  line.replaceWith(item)
}
