import type { Folders } from '../folders'
import { decoded, folderOf, type Found, nameOf, withDates } from '../found'
import type { Source } from '../source'

/** Docmost lists its pages in this file, by their paths as addresses. */
const listName = 'docmost-metadata.json'

type Page = { createdAt?: string; updatedAt?: string } | null

function pagesIn(text: string): Map<string, Page> {
  const { pages } = JSON.parse(text) as { pages: Record<string, Page> }
  return new Map(Object.entries(pages).map(([address, page]) => [decoded(address), page]))
}

export const isDocmostList = async (source: Source, folders: Folders): Promise<boolean> => nameOf(source.path) === listName && !!(await folders.once(source, pagesIn))

export async function withDocmostDates(note: Found, folders: Folders): Promise<Found> {
  const list = folders.above(note.path, listName)
  const page = list && (await folders.once(list, pagesIn))?.get(note.path.slice(folderOf(list.path).length))
  return withDates(note, page?.createdAt, page?.updatedAt)
}
