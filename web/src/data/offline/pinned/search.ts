import MiniSearch from 'minisearch'
import type { NoteItem } from '@/api/gen/note'
import { fold } from '@/ui/fold'
import { storedNotes, type StoredNote } from './records'

/** In these scripts, words have no spaces between them, so each character is a term. */
const unspaced = String.raw`[\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{sc=Thai}]`
const term = new RegExp(String.raw`${unspaced}|(?:(?!${unspaced})[\p{L}\p{N}\p{M}])+`, 'gu')
const termsOf = (text: string): string[] => fold(text).text.match(term) ?? []

/** The index is only in memory, so a note's entries go with its record. */
let last: { versions: string; index: MiniSearch<StoredNote> } | undefined

function indexOf(all: StoredNote[]): MiniSearch<StoredNote> {
  const versions = all.map(({ item }) => item.id + item.version).join()
  if (last?.versions === versions) return last.index
  const index = new MiniSearch<StoredNote>({
    fields: ['title', 'tags', 'body'],
    extractField: ({ item, body }, field) => ({ id: item.id, title: item.title, tags: item.tags.join(), body })[field],
    tokenize: termsOf,
    searchOptions: { prefix: true, combineWith: 'AND', boost: { title: 4, tags: 2 } },
  })
  index.addAll(all)
  last = { versions, index }
  return index
}

function hitOf({ item, body }: StoredNote, words: string[]): NoteItem {
  const lines = body.split('\n')
  const at = lines.findIndex((line) => termsOf(line).some((one) => words.includes(one)))
  const hit = { words, missingWords: [], line: at + 1 || undefined }
  return { ...item, hit, excerpt: lines[at]?.slice(0, 200) ?? item.excerpt }
}

/** Forgives typos and other forms of a word. In a question, most words are in no note. */
const loosely = { combineWith: 'OR', fuzzy: (word: string) => (word.length > 4 ? 2 : false) } as const

/**
 * The best notes with all words, or else with some that are similar. Retired ones are last. Undefined if the device has
 * no notes.
 */
export function searchNotes(all: StoredNote[], { words, without }: Wanted, limit: number): NoteItem[] | undefined {
  if (!all.length) return undefined
  const index = indexOf(all)
  const unwanted = new Set(without.flatMap((one) => index.search(one, { prefix: false })).map(({ id }) => id as string))
  const exact = index.search(words)
  return (exact.length ? exact : index.search(words, loosely))
    .filter(({ id }) => !unwanted.has(id as string))
    .map(({ id, terms }) => ({ note: all.find(({ item }) => item.id === id)!, terms }))
    .sort((a, b) => Number(!!a.note.item.retirement) - Number(!!b.note.item.retirement))
    .slice(0, limit)
    .map(({ note, terms }) => hitOf(note, terms))
}

export interface Wanted {
  words: string
  without: string[]
}

export const searchDevice = async (wanted: Wanted, limit: number) => searchNotes(await storedNotes(), wanted, limit)
