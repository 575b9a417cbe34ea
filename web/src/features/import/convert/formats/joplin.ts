import { seenIn } from '../../report/visibleText'
import { dateOf, withDates } from '../dates'
import { type Folders, tryRead } from '../../read/folders'
import { type Found, paragraphs, Rank } from '../note'
import { folderOf, nameOf, stemOf } from '../../read/paths'
import { LeftOut } from '../../report/problem'
import { withProperties } from '../properties'
import { FrontMatter } from './frontMatter'
import { bodyOf, parsed } from './html'
import { commonMarkdown } from './dialect'
import { todoOf } from './tasks'

/** A file of a `.jex` archive: a title, a text and fields, with empty lines between them. */
interface Item {
  title: string
  text: string
  fields: Record<string, string | undefined>
}

const [note, notebook, tagOfNote] = ['1', '2', '6']

function itemIn(all: string): Item | undefined {
  if (!/\ntype_: \d+\s*$/.test(all.slice(-20))) return undefined
  const end = Math.max(all.trimEnd().lastIndexOf('\n\n'), 0)
  const [title = '', , ...lines] = all.slice(0, end).split('\n')
  return { title, text: lines.join('\n'), fields: Object.fromEntries([...all.slice(end).matchAll(/^(\w+): ?(.*)$/gm)].map(([, name, value]) => [name, value])) }
}

const isItem = (path: string) => /^[0-9a-f]{32}\.md$/.test(nameOf(path))

/** Tags, and the descriptions of files. */
export async function isJoplinRecord(path: string, folders: Folders): Promise<boolean> {
  const item = isItem(path) && (await tryRead(folders.at(path), itemIn))
  return !!item && ![note, notebook].includes(item.fields.type_!)
}

/** The tags of all notes, and the names of all files, by their ids. */
async function indexOf(folder: string, folders: Folders) {
  const [titles, tags] = [new Map<string | undefined, string>(), new Map<string | undefined, string[]>()]
  for (const source of folders.beside(folder).filter(({ path, size }) => isItem(path) && size < 2_000)) {
    const { title = '', fields = {} } = (await tryRead(source, itemIn)) ?? {}
    if (fields.type_ === tagOfNote) tags.set(fields.note_id, [...(tags.get(fields.note_id) ?? []), fields.tag_id!])
    else titles.set(fields.id, title)
  }
  const files = new Map(folders.beside(`${folder}resources/`).map(({ path }) => [stemOf(path), `resources/${nameOf(path)}`]))
  return { files, tagsOf: (id?: string) => (tags.get(id) ?? []).flatMap((tag) => titles.get(tag) ?? []) }
}

/** Reads a note or a notebook of Joplin; undefined if the file is something else. */
export async function joplinNote(path: string, all: string, folders: Folders): Promise<Found | undefined> {
  const item = isItem(path) && itemIn(all)
  if (!item) return undefined
  const { title, fields } = item
  if (Number(fields.deleted_time)) throw new LeftOut('trashed')
  if (Number(fields.encryption_applied)) throw new LeftOut('unreadable')
  const folder = folderOf(path)
  const { files, tagsOf } = await folders.memo(`joplin ${folder}`, () => indexOf(folder, folders))
  const text = item.text.replace(/(?<=[("' ]):\/([0-9a-f]{32})/g, (_, id: string) => files.get(id) ?? `${id}.md`)
  const front = new FrontMatter(text)
  const origin = Object.entries({ author: fields.author ?? '', source: fields.source_url ?? '' })
  const page = fields.markup_language === '2' && (await parsed(front.rest))
  const read = page ? await bodyOf(page, seenIn(page.body), { base: fields.source_url }) : commonMarkdown(front.rest)
  const due = dateOf(Number(fields.todo_due) || undefined)
  const task = Number(fields.is_todo) > 0 && todoOf(title, !!Number(fields.todo_completed), due)
  const found = {
    ...read,
    path,
    rank: Rank.exported,
    aliases: [stemOf(path)],
    parent: fields.parent_id ? `${folder}${fields.parent_id}.md` : undefined,
    position: -Number(fields.order) || undefined,
    isFolder: fields.type_ === notebook,
    title,
    properties: withProperties(front.properties(), origin.filter(([, value]) => value)),
    hasFrontMatter: true,
    isDraft: front.isDraft || ('isDraft' in read && read.isDraft === true),
    body: paragraphs(task, read.body),
    tags: tagsOf(fields.id),
  }
  return withDates(found, fields.user_created_time, fields.user_updated_time)
}
