import { withDates } from '../dates'
import type { Folders } from '../../read/folders'
import type { Found } from '../note'
import { decoded, folderOf, nameOf } from '../../read/paths'
import type { Source } from '../../read/source'

/** Docmost lists its pages in this file, by their paths as addresses. */
const listName = 'docmost-metadata.json'

/** `position` is a text that sorts as the pages do. */
type Page = { createdAt?: string; updatedAt?: string; position?: string } | null

function pagesIn(text: string): Map<string, Page & { place: number }> {
  const { pages } = JSON.parse(text) as { pages: Record<string, Page> }
  const sorted = Object.entries(pages).sort(([, a], [, b]) => Number((a?.position ?? '') > (b?.position ?? '')) - Number((a?.position ?? '') < (b?.position ?? '')))
  return new Map(sorted.map(([address, page], place) => [decoded(address), { ...page, place }]))
}

export const isDocmostList = async (source: Source, folders: Folders): Promise<boolean> => nameOf(source.path) === listName && !!(await folders.once(source, pagesIn))

export async function withDocmostFields(note: Found, folders: Folders): Promise<Found> {
  const list = folders.above(note.path, listName)
  const page = list && (await folders.once(list, pagesIn))?.get(note.path.slice(folderOf(list.path).length))
  return page ? withDates({ ...note, position: page.place }, page.createdAt, page.updatedAt) : note
}
