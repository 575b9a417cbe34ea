import { base } from '@/api/base'
import type { LinkNavigation, NoteRef } from '@/api/gen/user'
import { t } from '@/i18n/reader'
import { noteAt } from '@/lib/markdown/named'
import { viewsIn } from '@/lib/markdown/view'
import { element } from '@/ui/element'
import { addressOf } from './addresses'
import { landmark } from './dom'

export const titleOf = ({ title }: { title?: string }) => title || t('reader.untitled')

export function linkTo(note: NoteRef, className = ''): HTMLAnchorElement {
  const link = element('a', className, element('bdi', '', titleOf(note)))
  link.href = addressOf(note.id)
  return link
}

const list = (kind: 'ol' | 'ul', notes: NoteRef[]) =>
  element(kind, '', ...notes.map((note) => element('li', '', linkTo(note))))

function step(note: NoteRef | undefined, rel: string, label: string): HTMLElement | '' {
  if (!note) return ''
  const link = linkTo(note)
  link.rel = rel
  link.prepend(element('span', 'block text-s text-muted', label))
  return link
}

/** Adds the path above the title, and below the text the children, the previous and the next note. */
export function addNavigation(page: HTMLElement, { above, children, previous, next }: LinkNavigation): void {
  if (above.length) page.prepend(landmark(t('reader.path'), 'site-path', list('ol', above)))
  if (children.length) {
    const heading = element('h2', 'mb-1 text-s font-medium text-muted', t('reader.children'))
    page.append(landmark(t('reader.children'), 'site-children', heading, list('ul', children)))
  }
  if (previous || next) {
    const steps = [step(previous, 'prev', t('reader.previous')), step(next, 'next', t('reader.next'))]
    page.append(landmark(t('reader.steps'), 'site-steps', ...steps))
  }
}

/** A table or a board shows only the titles of the children that the link publishes. Returns whether there is one. */
export function replaceViews(body: HTMLElement, children: NoteRef[]): boolean {
  const views = viewsIn(body)
  for (const { block, source } of views) {
    const listsAll = !!source // the server empties a view that has filters
    block.replaceWith(listsAll && children.length ? landmark(t('reader.children'), '', list('ul', children)) : '')
  }
  return views.length > 0
}

/** Lets the links of a text lead to the notes that the public link shows, too. */
export function linkWithin(body: HTMLElement, { linked }: LinkNavigation): void {
  for (const { id, title } of linked) {
    for (const link of body.querySelectorAll<HTMLAnchorElement>(`a[href^="${base}/n/${id}"]`)) {
      link.href = addressOf(id) + link.hash
      const isEmpty = !link.firstElementChild && !link.textContent.trim()
      if (isEmpty || noteAt(link.textContent)) link.textContent = titleOf({ title })
      link.removeAttribute('target') // this tab has the link's pass
    }
  }
}
