import { md5 } from 'js-md5'
import { rename, styleOf } from '@/lib/paste/dom'
import { bytesOf } from '../../read/base64'
import { seenIn } from '../../report/visibleText'
import { dateOf } from '../dates'
import { type Attachment, type Found, type Loss, paragraphs, Rank } from '../note'
import { plainly } from '../../read/paths'
import { type NoteElement, noteElements } from './enex'
import { bodyOf, parsed } from './html'
import { asTask, boxIn, type Details, endOfTask } from './tasks'

/** Reads an Evernote file note by note. Throws after the last one if its end is missing. */
export async function* evernoteNotes(file: string, content: Blob): AsyncGenerator<Found> {
  let count = 0
  for await (const note of noteElements(content)) {
    const { xml, source, isCut } = note
    const [title, created] = [textIn(xml, 'note > title'), textIn(xml, 'note > created')]
    yield {
      ...(await contentOf(note).catch((): Pick<Found, 'body' | 'losses'> => ({ body: '', losses: [{ why: 'unreadable' }] }))),
      path: `${file}/${++count}`,
      // A part of a note must not keep the whole one from being imported.
      key: `${file} ${created} ${title}${isCut ? ' (cut)' : ''}`,
      rank: Rank.exported,
      aliases: [`evernote title:${plainly(title)}`],
      position: count,
      title,
      tags: [...xml.querySelectorAll('note > tag')].map((tag) => tag.textContent),
      assignees: [...xml.querySelectorAll('note > task')].flatMap((task) => assigneeOf(task) || []),
      createdAt: timeOf(created),
      updatedAt: timeOf(textIn(xml, 'note > updated')) ?? timeOf(created),
      original: () => ({ name: `${title || 'note'}.enex`, content: new Blob([`<?xml version="1.0" encoding="UTF-8"?>\n<en-export>${source}</en-export>\n`]) }),
    }
  }
}

const textIn = (parent: ParentNode, selector: string) => parent.querySelector(selector)?.textContent.trim() ?? ''

/** The text of a note is XML, in which any element may close itself. */
const asHtml = (xml: string) =>
  xml.slice(Math.max(xml.indexOf('<en-note'), 0)).replace(/<([a-z][\w:-]*)(\s[^<>]*)?\/>/gi, '<$1$2></$1>').replace(/<\/br>|<\/?en-note[^<>]*>/gi, '')

async function contentOf({ xml, data, isDamaged }: NoteElement): Promise<Awaited<ReturnType<typeof bodyOf>>> {
  const page = await parsed(`<body>${asHtml(textIn(xml, 'note > content'))}`)
  const losses: Loss[] = isDamaged ? [{ why: 'damaged' }] : []
  placeTasks(page, xml)
  const attachments = placeFiles(page, xml, data, losses)
  for (const secret of page.querySelectorAll('en-crypt')) {
    secret.remove()
    losses.push({ why: 'partly' })
  }
  const seen = seenIn(page.body)
  for (const block of page.querySelectorAll('[style*="-en-codeblock"]')) {
    const language = styleOf(block, '--en-(?:codeblock|syntax)Language')
    if (styleOf(block, '--?en-codeblock') === 'true') rename(block, 'pre').setAttribute('data-language', language ?? '')
  }
  for (const marked of page.querySelectorAll('[style*="--en-highlight"], [style*="-evernote-highlight"]')) {
    const mark = page.createElement('mark')
    mark.append(...marked.childNodes)
    marked.append(mark)
  }
  const base = textIn(xml, 'note-attributes > source-url')
  const text = await bodyOf(page, seen, { attachments, losses, base })
  return { ...text, body: paragraphs(text.body, base) }
}

/** Shows each file where the text names its hash, and the others below the text. */
function placeFiles(page: Document, xml: Document, data: string[], losses: Loss[]): Attachment[] {
  const attachments: Attachment[] = []
  const places = new Map<string, number>()
  for (const resource of xml.querySelectorAll('note > resource')) {
    const type = textIn(resource, 'mime')
    const name = textIn(resource, 'file-name') || `file.${type.split('/')[1] ?? 'bin'}`
    try {
      const at = resource.querySelector('data')?.getAttribute('at')
      const bytes = bytesOf(at ? data[Number(at)]! : textIn(resource, 'data'))
      places.set(md5(bytes), attachments.push({ name, content: new Blob([bytes], { type }) }) - 1)
    } catch {
      losses.push({ what: name, why: 'unreadable' })
    }
  }
  const unshown = new Set(places.values())
  for (const media of page.querySelectorAll('en-media')) {
    const at = places.get(media.getAttribute('hash')?.toLowerCase() ?? '')
    if (at === undefined) losses.push({ what: media.getAttribute('type') ?? undefined, why: 'missing' })
    else {
      media.replaceWith(shown(page, attachments, at))
      unshown.delete(at)
    }
  }
  for (const at of unshown) page.body.appendChild(page.createElement('p')).append(shown(page, attachments, at))
  return attachments
}

function shown(page: Document, attachments: Attachment[], at: number): Element {
  const { name, content } = attachments[at]!
  const isPicture = content.type.startsWith('image/')
  const element = page.createElement(isPicture ? 'img' : 'a')
  element.setAttribute(isPicture ? 'src' : 'href', `attachment:${at}`)
  if (isPicture) element.setAttribute('alt', name)
  else element.textContent = name
  return element
}

/** Evernote has three kinds: boxes in lines, checklists, and groups of tasks that are kept beside the text. */
function placeTasks(page: Document, xml: Document): void {
  for (const todo of page.querySelectorAll('en-todo')) {
    const box = boxIn(page, todo.getAttribute('checked') === 'true')
    todo.replaceWith(box)
    asTask(box)
  }
  for (const item of page.querySelectorAll('li[style*="--en-checked"]')) item.prepend(boxIn(page, styleOf(item, '--en-checked') === 'true'))
  const groups = new Map<string | undefined, Element>()
  for (const place of page.querySelectorAll('[style*="--en-task-group"]')) {
    const list = page.createElement('ul')
    groups.set(styleOf(place, '--en-id'), list)
    place.replaceWith(list)
  }
  for (const task of xml.querySelectorAll('note > task')) {
    const list = groups.get(textIn(task, 'taskGroupNoteLevelID').toLowerCase()) ?? page.body
    const box = boxIn(page, textIn(task, 'taskStatus') === 'completed')
    list.appendChild(page.createElement('li')).append(box, wordsOf(task))
  }
}

const assigneeOf = (task: Element) => textIn(task, 'assignee > displayName') || textIn(task, 'assignee > email')

function wordsOf(task: Element): string {
  const assignee = assigneeOf(task) && ` @${assigneeOf(task)}`
  const flag = textIn(task, 'taskFlag') === 'true' ? ' 🚩' : ''
  const repeats = textIn(task, 'recurrence').replace('RRULE:', '')
  return textIn(task, 'title') + assignee + flag + endOfTask({ ...dueOf(task), repeats })
}

/** The day in the time zone of the task's author. A date without a time is the last second of its day. */
function dueOf(task: Element): Details {
  const [date, timeZone] = [timeOf(textIn(task, 'dueDate')), textIn(task, 'timeZone') || undefined]
  if (!date) return {}
  const hasTime = textIn(task, 'dueDateUIOption') === 'date_time'
  try {
    // Swedish has the order of ISO 8601.
    const local = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' }).format(date)
    return { due: local.slice(0, 10), time: hasTime ? local.slice(11) : undefined }
  } catch {
    // The built-in engine knows no time zones. Ten hours earlier, it is the same day from Hawaii to New Zealand.
    const utc = new Date(date.getTime() - (hasTime ? 0 : 10 * 3_600_000)).toISOString()
    return { due: utc.slice(0, 10), time: hasTime ? `${utc.slice(11, 16)} UTC` : undefined }
  }
}

/** 20190501T100000Z */
const timeOf = (time: string) => dateOf(time.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'))
