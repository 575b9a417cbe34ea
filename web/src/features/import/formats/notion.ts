import { unwrap } from '../../paste/dom'
import { boxIn } from './tasks'

/** Rewrites what Notion's pages draw with their style sheet. */
export function normalizeNotion(page: Document): void {
  if (!page.querySelector('article.page > .page-body')) return
  for (const icon of page.querySelectorAll('.property-icon')) icon.remove()
  for (const wrapper of page.querySelectorAll('div[style="display:contents"], div.indented')) unwrap(wrapper)
  for (const box of page.querySelectorAll('.checkbox-on, .checkbox-off')) {
    const checked = box.classList.contains('checkbox-on')
    box.replaceWith(box.closest('li') ? boxIn(page, checked) : checked ? '☑' : '☐')
  }
  for (const value of page.querySelectorAll('.selected-value + .selected-value')) value.before(', ')
  // Each item has a list of its own.
  for (const list of page.querySelectorAll('.to-do-list, .bulleted-list, .numbered-list')) {
    const before = list.previousElementSibling
    if (before?.className !== list.className) continue
    before.append(...list.children)
    list.remove()
  }
}
