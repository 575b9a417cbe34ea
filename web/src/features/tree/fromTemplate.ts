import type { NewNote, Note } from '@/api/gen/note'
import { everyPage, type NotesApi } from '@/api/notes'
import { randomUUID } from '@/api/random'
import { formatDay, today } from '@/lib/markdown/day'
import { mentionAddress, mentionLink } from '@/lib/markdown/links'
import { Masked } from '@/lib/markdown/masked'
import { replaceViews } from '@/lib/markdown/view'
import { filledIn, type Fields } from './fill'

export interface Copy extends NewNote {
  id: string
  restricted: boolean
}

/** What a template is filled with for a person today. */
export const fieldsOf = ({ id, name }: { id: string; name: string }): Fields => ({
  day: today(),
  inWords: (day) => formatDay(day, { dateStyle: 'long' }),
  name,
  person: mentionLink(name, mentionAddress({ id })),
})

/** The new notes for a template and for the notes below it that the person sees. Parents come before their children. */
export async function copiesOf(api: Pick<NotesApi, 'read' | 'list'>, template: string, fields: Fields): Promise<Copy[]> {
  const originals: Note[] = [await api.read(template)]
  for (const { id, hasChildren } of originals) {
    const children = hasChildren ? await everyPage((cursor) => api.list({ parent: id, cursor, limit: 100 })) : []
    for (const child of children) originals.push(await api.read(child.id))
  }
  const ids = new Map(originals.map(({ id }) => [id, randomUUID()]))
  return originals.map((note, index) => ({
    ...filledIn({ ...note, body: linkedToCopies(note.body, ids) }, fields),
    id: ids.get(note.id)!,
    templateId: note.id,
    parentId: index ? ids.get(note.parentId!) : undefined,
    restricted: index > 0 && note.restricted,
  }))
}

/** Makes the links to copied notes lead to the copies, also in views. Other code stays as it is. */
function linkedToCopies(body: string, ids: Map<string, string>): string {
  if (!body.includes('/n/')) return body
  const relinked = (text: string) => text.replace(/(?<=\/n\/)[0-9a-f-]{36}/g, (id) => ids.get(id) ?? id)
  const masked = new Masked(replaceViews(body, relinked))
  return masked.shown(relinked(masked.text))
}
