// The comments on a note of Noteworks. They are saved in the request that creates their note, so that no interruption
// separates them. Those that do not fit into it get notes of their own.
import type { ImportedThread } from '@/api/gen/note'
import { markdownOfText } from '@/lib/markdown/text'
import type { Found } from './note'

/** A thread as an export has it. */
export interface Discussion {
  /** The words that it is about; missing for the whole note. */
  on?: string
  /** What a suggestion would put in their place. */
  suggests?: string
  resolved?: boolean
  said: { by: string; at: string; text: string }[]
}

/** As in the API: the characters of a comment, and the threads of a note. */
const [maxComment, maxThreads] = [10_000, 1_000]
/** A thread has at most 1,000. The rest is for its quote. */
const maxComments = 990
/** A request has at most 2 MiB. The rest is for the title, the tags, and links that grow. */
const maxBytes = 1_800_000
/** About what the server stores with each comment, which counts for the limit of a note's comments. */
const overhead = 100

/** Comments are now this person's, and say who wrote them. */
export function threadOf({ on, suggests, resolved, said }: Discussion): ImportedThread {
  const comments = said.flatMap(({ by, at, text }, index) => {
    const suggested = !index && typeof suggests === 'string' ? `→ “${markdownOfText(suggests)}” ` : ''
    return pieces(`**${markdownOfText(by)}** (${at.slice(0, 10)}): ${suggested}${text}`)
  })
  return { quote: on && asText(on), resolved, comments }
}

/** A comment that its source hid from readers. Visitors get no imported thread. */
export const hiddenThread = (comment: string): ImportedThread => ({ comments: pieces(comment) })

/** The server would refuse the whole note for a NUL or half a character. */
const asText = (text: string) => text.replace(/[\0\p{Cs}]/gu, '\ufffd')

/** With its author's name, a comment may be too long for one. */
function pieces(comment: string): string[] {
  return asText(comment)
    .match(new RegExp(`[^]{1,${maxComment}}`, 'gu'))!
    .filter((piece) => piece.trim())
}

/** A note with the threads that fit, and the notes below it that have the others. */
export function withCommentNotes(note: Found): Found[] {
  const { path, id = path, title, rank, createdAt, updatedAt, threads = [] } = note
  const [first, ...others] = threads.length ? inParts(threads, bytesOf([note.properties, note.body])) : []
  if (!others.length) return [note]
  const below = others.map((part, at): Found => {
    const number = at + 2
    const names = { path: `${path}/comments ${number}`, id: `${id} comments ${number}`, title: `${title} (${number})` }
    const content = { body: '', tags: [], threads: part.map(quoting), createdAt, updatedAt }
    return { ...names, ...content, parent: path, rank, isExact: true, isForComments: true }
  })
  const losses: Found['losses'] = [...(note.losses ?? []), { why: 'partly', cause: 'manyComments', isInText: true }]
  return [{ ...note, threads: first, losses }, ...below]
}

/** Divides threads among requests, of which the first has `used` bytes already. A long thread is divided, too. */
function inParts(threads: ImportedThread[], used: number): ImportedThread[][] {
  const parts: ImportedThread[][] = [[]]
  for (const thread of threads) {
    let open: string[] | undefined
    for (const comment of thread.comments) {
      if (open?.length === maxComments) open = undefined
      const bytes = bytesOf(comment) + overhead
      const head = bytesOf(thread.quote ?? '')
      if (used + bytes + head > maxBytes || (!open && parts.at(-1)!.length === maxThreads)) {
        parts.push([])
        open = undefined
        used = 0
      }
      if (!open) {
        open = []
        parts.at(-1)!.push({ ...thread, comments: open })
        used += head
      }
      open.push(comment)
      used += bytes
    }
  }
  return parts
}

/** A note without the text cannot mark the words that a thread is about, so its first comment begins with them. */
function quoting({ quote, resolved, comments }: ImportedThread): ImportedThread {
  const [first = '', ...replies] = comments
  const quoted = quote ? pieces(`“${markdownOfText(quote)}”\n\n${first}`) : [first]
  return { resolved, comments: [...quoted, ...replies] }
}

const bytesOf = (value: unknown) => new Blob([JSON.stringify(value)]).size
