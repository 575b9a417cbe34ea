import type { LinkedPage } from '@/api/gen/user'
import { t } from '@/i18n/reader'
import { splitIcon } from '@/ui/titleIcon'
import { element } from '@/ui/element'
import { landmark } from './dom'
import { linkTo } from './navigation'

/** More would leave no room for the titles. */
const maxIndents = 7

/** Nested lists of links. `pages` are in the order of reading, from the top note. */
export function treeOf(pages: LinkedPage[], currentId: string): HTMLElement {
  const top = element('ul', '')
  const listAtDepth = new Map<number, HTMLElement>()
  for (const [index, page] of pages.entries()) {
    const { icon, text } = splitIcon(page.title)
    const link = linkTo({ ...page, title: text }, 'row')
    if (icon) link.prepend(element('span', 'emoji-icon', icon))
    if (page.id === currentId) link.setAttribute('aria-current', 'page')
    const item = element('li', index > 0 && page.hasChildren ? 'site-branch' : '', link)
    const list = listAtDepth.get(page.depth) ?? top
    list.append(item)
    const next = pages[index + 1]
    if (next && next.depth > page.depth) {
      const children = element('ul', page.depth > 0 && page.depth <= maxIndents ? 'ps-3' : '')
      item.append(children)
      listAtDepth.set(next.depth, children)
    }
  }
  return landmark(t('reader.pages'), 'site-tree scroll', top)
}
