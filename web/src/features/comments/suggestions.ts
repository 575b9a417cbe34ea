import type { Thread } from '@/api/gen/note'
import { words } from '@/lib/merging/diff'
import { plain } from '@/lib/markdown/plain'
import type { Words } from '@/lib/merging/words'
import { useWriterName } from '@/data/people/writer'
import type { useAnchors } from './anchors'

/** Whether a thread is a suggestion that nobody has accepted or rejected. */
export const isPending = ({ replacement, accepted, resolvedAt }: Thread) => replacement !== undefined && !accepted && !resolvedAt

/** The other suggestions that are accepted with one: the halves of its moves, and the parts of its conflict. */
export function companionsOf(thread: Thread, threads: readonly Thread[]): Thread[] {
  const open = new Map(threads.filter((one) => isPending(one) && !one.outdated).map((one) => [one.id, one]))
  open.delete(thread.id)
  const all = [thread]
  for (const { companions = [] } of all) {
    for (const id of companions) {
      const companion = open.get(id)
      open.delete(id)
      if (companion) all.push(companion)
    }
  }
  return all.slice(1)
}

/** A suggestion in parts: the words at its start and its end that stay, and those between that go and come. */
export function difference({ replaces = '', replacement = '' }: Pick<Thread, 'replaces' | 'replacement'>) {
  const [before, after] = [words(replaces), words(replacement)]
  let [head, tail] = ['', '']
  for (; before.length && before[0] === after[0]; after.shift()) head += before.shift()!
  for (; before.length && before.at(-1) === after.at(-1); after.pop()) tail = before.pop()! + tail
  return { head, struck: before.join(''), inserted: after.join(''), tail }
}

/** Both texts without their marks, unless that would hide a change. */
export function asRead({ replaces = '', replacement = '' }: Pick<Thread, 'replaces' | 'replacement'>) {
  const addresses = (text: string) => String(text.match(/\]\(.*?\)/g))
  const hidesChange =
    shown(replaces) === shown(replacement) ||
    addresses(replaces) !== addresses(replacement) ||
    addsMarks(replaces, replacement)
  return hidesChange ? { replaces, replacement } : { replaces: shown(replaces), replacement: shown(replacement) }
}

/** In characters. `plain` cuts longer texts. */
const maxPlain = 2_000

const shown = (text: string, isCut = false) =>
  text.length > maxPlain ? text : text.replace(/\S(?:[^]*\S)?/, (all) => plain(all, isCut))

/** New marks may be meant as signs: a part of code looks like any other text. */
function addsMarks(before: string, after: string): boolean {
  const marks = (text: string) => text.replace(/\\(?=[\p{P}\p{S}])/gu, '').length - shown(text).length
  return marks(after) > marks(before)
}

/** What a suggestion shows in the text: `from` to `to` is struck, and `inserted` follows. */
export interface Suggested extends Words {
  thread: string
  inserted: string
  name: string
}

/** Returns a function for the suggestions that can be accepted now. */
export function useSuggested(threads: () => readonly Thread[] | undefined, anchors: ReturnType<typeof useAnchors>) {
  const nameOf = useWriterName()
  return (): Suggested[] =>
    (threads() ?? []).filter(isPending).flatMap((thread) => {
      const place = anchors.placeOf(thread.id)
      if (!place || anchors.isOutdated(thread)) return []
      const { head, tail, struck, inserted } = difference(thread)
      const words = { from: place.from + head.length, to: place.to - tail.length }
      const name = nameOf(thread.comments[0]!.author)
      const text = addsMarks(struck, inserted) ? inserted : shown(inserted, true)
      return [{ thread: thread.id, ...words, inserted: text, name }]
    })
}

/** The inserted words with their author's name. They are not part of the note. */
export function insertedElement({ thread, inserted, name }: Suggested): HTMLElement {
  const element = document.createElement('span')
  element.className = 'nw-suggested'
  element.dataset.thread = thread
  element.append(Object.assign(document.createElement('ins'), { textContent: inserted }), Object.assign(document.createElement('bdi'), { textContent: name }))
  return element
}
