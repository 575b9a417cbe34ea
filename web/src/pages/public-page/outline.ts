import { t } from '@/i18n/reader'
import { reveal } from '@/lib/markdown/furnish'
import { element } from '@/ui/element'
import { landmark } from './dom'

const indents = ['', 'ps-3', 'ps-6']

const levelOf = (anchor: Element) => Number(anchor.parentElement!.tagName.slice(1))

/** Links to the three highest levels of headings, if there are several headings. Call it after `linkHeadings`. */
export function outlineOf(page: HTMLElement): HTMLElement | '' {
  const anchors = [...page.querySelectorAll<HTMLAnchorElement>('.anchor')]
  if (anchors.length < 2) return ''
  const levels = [...new Set(anchors.map(levelOf))].sort()
  const items = anchors.flatMap((anchor) => {
    const indent = indents[levels.indexOf(levelOf(anchor))]
    return indent === undefined ? [] : element('li', indent, linkToHeading(anchor))
  })
  const title = element('p', 'px-2.5 py-1 font-medium text-text', t('reader.outline'))
  return landmark(t('reader.outline'), 'site-outline text-s text-muted', title, element('ul', '', ...items))
}

function linkToHeading(anchor: HTMLAnchorElement): HTMLElement {
  const heading = anchor.parentElement!
  const link = element('a', 'row', element('bdi', '', heading.textContent || t('reader.untitled')))
  link.href = anchor.getAttribute('href')!
  link.onclick = () => {
    reveal(heading, 'start')
    heading.tabIndex = -1
    heading.focus()
  }
  return link
}
