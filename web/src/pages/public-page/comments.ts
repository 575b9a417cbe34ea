// The comments below a note, for links that allow to comment.
import type { LinkedComment, LinkedThread } from '@/api/gen/user'
import { randomUUID } from '@/api/random'
import { pageLanguage, t } from '@/i18n/reader'
import { withRegion } from '@/i18n/region'
import { furnish, unlink } from '@/lib/markdown/furnish'
import { renderMarkdown } from '@/lib/markdown/render'
import { markdownOfText } from '@/lib/markdown/text'
import { element } from '@/ui/element'
import { alert, button, labelled } from './dom'
import type { Comment, Refusal } from './open'

type Send = (comment: Comment) => Promise<LinkedThread | Refusal>

/** Where the browser keeps the name that somebody gave last, and the tab what is not sent yet. */
const nameAt = 'nw-guest-name'
const draftAt = (thread: string) => `nw-guest-comment-${location.pathname}-${thread}`

const problems: Partial<Record<Refusal, Parameters<typeof t>[0]>> = {
  gone: 'reader.gone',
  protected: 'reader.protectedAgain',
  tooMany: 'reader.tooMany',
  full: 'reader.full',
}

export function commentsOf(threads: LinkedThread[], send: Send): HTMLElement {
  const list = element('div', 'flex flex-col gap-4', ...threads.map((thread) => threadOf(thread, send)))
  const section = element(
    'section',
    'mt-12 border-t border-line pt-6',
    element('h2', 'mb-4 text-l font-semibold', t('reader.comments')),
    list,
    form(t('reader.comment'), draftAt(''), async (comment) => {
      const answer = await send(comment)
      if (typeof answer === 'object') list.append(threadOf(answer, send))
      return answer
    }),
  )
  section.ariaLabel = t('reader.comments')
  return section
}

function threadOf(thread: LinkedThread, send: Send): HTMLElement {
  const card = element('article', 'rounded-lg border border-line p-4')
  if (thread.quote) card.append(element('blockquote', 'mb-3 border-s-2 border-accent ps-3 text-muted [overflow-wrap:anywhere]', thread.quote))
  card.append(...thread.comments.map(commentOf))
  const reply = element('button', 'touch mt-3 font-medium text-accent', t('reader.reply'))
  reply.onclick = () => {
    const answer = form(t('reader.reply'), draftAt(thread.id), async (comment) => {
      const answer = await send({ ...comment, threadId: thread.id })
      if (typeof answer === 'object') card.replaceWith(threadOf(answer, send))
      return answer
    })
    reply.replaceWith(answer)
    answer.querySelector('textarea')!.focus()
  }
  card.append(reply)
  return card
}

function commentOf({ author, guest, body, createdAt }: LinkedComment): HTMLElement {
  const format = new Intl.DateTimeFormat(withRegion(pageLanguage()), { dateStyle: 'medium', timeStyle: 'short' })
  const time = element('time', '', format.format(Date.parse(createdAt)))
  time.dateTime = createdAt
  const text = element('div', 'prose text-m!', renderMarkdown(body))
  furnish(text, new Set())
  unlink(text)
  const name = element('bdi', 'font-medium', author)
  const about = element('p', 'flex flex-wrap items-baseline gap-x-2', name, element('span', 'text-s text-muted', guest ? `${t('reader.visitor')} · ` : '', time))
  return element('div', 'mt-3 first:mt-0', about, text)
}

/** A form for a comment. The tab keeps what was written until the server has it. */
function form(label: string, draft: string, send: Send): HTMLFormElement {
  const id = randomUUID()
  const [nameLabel, name] = labelled(t('reader.name'), element('input', 'max-w-sm'), `name-${id}`)
  name.required = true
  name.maxLength = 100
  name.autocomplete = 'name'
  name.value = localStorage.getItem(nameAt) ?? ''
  const [bodyLabel, body] = labelled(label, element('textarea', 'min-h-24'), `body-${id}`)
  body.required = true
  body.maxLength = 10_000
  body.dir = 'auto'
  body.value = sessionStorage.getItem(draft) ?? ''
  body.oninput = () => sessionStorage.setItem(draft, body.value)
  const submit = button(t('reader.send'))
  const problem = element('div', '')
  const made = element('form', 'mt-6', nameLabel, name, element('div', 'mt-4', bodyLabel, body), problem, submit)
  let comment: Comment = { id, name: '', body: '' }
  made.onsubmit = async (event) => {
    event.preventDefault()
    submit.disabled = true
    problem.replaceChildren()
    comment = { ...comment, name: name.value, body: markdownOfText(body.value) }
    const answer = await send(comment)
    submit.disabled = false
    if (typeof answer === 'object') {
      localStorage.setItem(nameAt, name.value)
      sessionStorage.removeItem(draft)
      comment = { id: randomUUID(), name: '', body: '' }
      body.value = ''
    } else {
      problem.append(alert(t(problems[answer] ?? 'reader.notSent')))
    }
  }
  return made
}
