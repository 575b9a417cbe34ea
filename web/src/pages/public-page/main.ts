// The page for readers of a public link. It has no session and loads nothing of the app; its
// JavaScript has a budget of its own in scripts/check-size.mjs.
import '@/style.css'
import { base } from '@/api/base'
import type { LinkedNote, LinkedThread } from '@/api/gen/user'
import { followAnchors, linkHeadings } from '@/lib/markdown/anchors'
import { furnish, unlink } from '@/lib/markdown/furnish'
import { drawLate } from '@/lib/markdown/late'
import { renderMarkdown } from '@/lib/markdown/render'
import { button, element } from './dom'
import { addNavigation, linkWithin, replaceViews } from './navigation'
import { comment, openLink, type Refusal } from './open'
import { language, t } from './words'

const secret = location.pathname.slice(`${base}/p/`.length)
const page = document.querySelector<HTMLElement>('#note')!

function showNote(note: LinkedNote): void {
  const title = note.title || t('reader.untitled')
  const when = new Intl.DateTimeFormat(language, { dateStyle: 'long' }).format(Date.parse(note.updatedAt))
  const time = element('time', '', when)
  time.dateTime = note.updatedAt
  const [before, after] = t('reader.changed', { when: '\n' }).split('\n') as [string, string]
  const body = element('article', 'prose', renderMarkdown(note.body))
  body.ariaLabel = t('reader.body')
  furnish(body, t, new Set())
  if (note.navigation) linkWithin(body, note.navigation)
  const listsChildren = replaceViews(body, note.navigation?.children ?? [])
  unlink(body)
  linkHeadings(body, note.body, t('reader.heading'))
  const heading = element('h1', 'font-text text-xl font-bold tracking-tight [overflow-wrap:anywhere]', title)
  heading.dir = 'auto'
  document.title = title
  page.replaceChildren(
    heading,
    element('p', 'mt-3 mb-7 text-s text-muted', before, time, after),
    note.body ? body : element('p', 'text-muted', t('reader.nothing')),
  )
  if (note.navigation) addNavigation(page, listsChildren ? { ...note.navigation, children: [] } : note.navigation)
  followAnchors(body)
  void drawLate(body, t)
  if (note.body.includes('/files/')) void import('./files').then(({ showFiles }) => showFiles(body, secret))
  if (body.querySelector('table, .formula')) void preparePrint(body)
  if (note.threads) void addComments(note.threads)
}

async function preparePrint(body: HTMLElement): Promise<void> {
  const { fitToPaper } = await import('@/features/reader/fit')
  addEventListener('beforeprint', () => fitToPaper(body))
}

/** Most links do not allow to comment, so that part of the page loads only for those that do. */
async function addComments(threads: LinkedThread[]): Promise<void> {
  const { commentsOf } = await import('./comments')
  page.append(commentsOf(threads, (draft) => comment(secret, draft)))
}

/** A page with a message instead of a note. */
function showMessage(title: string, text: string, ...more: Node[]): void {
  document.title = title
  page.replaceChildren(element('h1', 'text-l font-semibold', title), element('p', 'mt-2 text-muted', text), ...more)
}

/** Few links have a password, so its form loads only for those that do. */
async function askPassword(problem: Refusal): Promise<void> {
  const { passwordForm } = await import('./password')
  const form = passwordForm(problem, show)
  showMessage(t('reader.protected'), t('reader.protectedBody'), form)
  form.querySelector('input')!.focus()
}

async function show(password?: string): Promise<void> {
  const answer = await openLink(secret, password)
  if (typeof answer === 'object') return showNote(answer)
  if (answer === 'gone') return showMessage(t('reader.gone'), t('reader.goneBody'))
  if (answer !== 'away') return askPassword(answer)
  const retry = button(t('reader.retry'))
  retry.onclick = () => {
    retry.disabled = true
    void show(password)
  }
  showMessage(t('reader.away'), t('reader.awayBody'), retry)
}

document.documentElement.lang = language
// A page that comes back from the browser's memory may show a note whose link has ended.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload())
void show()
