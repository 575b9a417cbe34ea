import type { LinkedNote, LinkedThread } from '@/api/gen/user'
import { fitToPaper } from '@/features/reader/fit'
import { pageLanguage, t } from '@/i18n/reader'
import { withRegion } from '@/i18n/region'
import { followAnchors, linkHeadings } from '@/lib/markdown/anchors'
import { offerEmbeds } from '@/lib/markdown/embeds'
import { furnish, unlink } from '@/lib/markdown/furnish'
import { renderMarkdown } from '@/lib/markdown/render'
import { element } from '@/ui/element'
import { showFiles } from './files'
import { addFrame } from './frame'
import { addNavigation, linkTo, linkWithin, replaceViews, titleOf } from './navigation'
import { comment } from './open'
import { drawAndKeepPlace } from './place'

/** Draws a note into the page's main element. Call it once. */
export function showNote(page: HTMLElement, note: LinkedNote, secret: string): void {
  const body = element('article', 'prose', renderMarkdown(note.body))
  body.ariaLabel = t('reader.body')
  furnish(body, new Set())
  if (note.navigation) linkWithin(body, note.navigation)
  const listsChildren = replaceViews(body, note.navigation?.children ?? [])
  unlink(body)
  linkHeadings(body, note.body, t('reader.heading'))
  showFiles(body, secret)
  offerEmbeds(body)
  const heading = element('h1', 'site-title', titleOf(note))
  heading.dir = 'auto'
  page.replaceChildren(heading, dateOf(note), note.body ? body : element('p', 'text-muted', t('reader.nothing')))
  if (note.retired) heading.before(retiredNotice(note))
  if (note.navigation) addNavigation(page, listsChildren ? { ...note.navigation, children: [] } : note.navigation)
  addFrame(page, note, secret)
  followAnchors(body)
  void drawAndKeepPlace(body)
  addEventListener('beforeprint', () => fitToPaper(body))
  if (note.threads) void addComments(page, note.threads, secret)
}

function retiredNotice({ replacement }: LinkedNote): HTMLElement {
  const notice = element('p', 'site-retired', t('reader.retired'))
  notice.role = 'note'
  const [before, after] = t('reader.replacement', { title: '\n' }).split('\n') as [string, string]
  if (replacement) notice.append(' ', before, linkTo(replacement), after)
  return notice
}

function dateOf({ updatedAt }: LinkedNote): HTMLElement {
  const when = new Intl.DateTimeFormat(withRegion(pageLanguage()), { dateStyle: 'long' }).format(Date.parse(updatedAt))
  const time = element('time', '', when)
  time.dateTime = updatedAt
  const [before, after] = t('reader.changed', { when: '\n' }).split('\n') as [string, string]
  return element('p', 'mt-3 mb-7 text-s text-muted', before, time, after)
}

/** Most links do not allow to comment, so that part of the page loads only for those that do. */
async function addComments(page: HTMLElement, threads: LinkedThread[], secret: string): Promise<void> {
  const { commentsOf } = await import('./comments')
  page.append(commentsOf(threads, (draft) => comment(secret, draft)))
}
