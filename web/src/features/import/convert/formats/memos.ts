import { linkTo } from '@/lib/markdown/links'
import { markdownOfText } from '@/lib/markdown/text'
import { destination } from '@/lib/paste/links'
import { dateOf } from '../dates'
import { type Folders, tryRead } from '../../read/folders'
import { type Found, paragraphs, Rank } from '../note'
import { around, folderOf, nameOf } from '../../read/paths'
import { linkToFile } from '../links'
import type { Source } from '../../read/source'
import { splitHeading } from './markdown'

/** What Memos writes into `memos/<uid>.json`, beside the text in `memos/<uid>.md`. */
interface Memo {
  contentPath: string
  createTime?: string
  updateTime?: string
  tags?: string[]
  pinned?: boolean
  state?: string
  location?: { placeholder?: string; latitude?: number; longitude?: number }
  /** The memo that this one comments on. */
  parent?: string
  relations?: { memo: string }[]
  attachments?: { filename: string; path?: string; externalLink?: string }[]
}

const memoOf = (path: string, folders: Folders) =>
  tryRead(folders.twinOf(path, 'json'), (text) => {
    const memo = JSON.parse(text) as Memo
    return memo.contentPath.endsWith('.md') ? memo : undefined
  })

export async function isMemosRecord(source: Source, folders: Folders): Promise<boolean> {
  if (nameOf(source.path) === 'manifest.json') return !!(await tryRead(source, (text) => /"format":\s*"memos-(?:export|archive)"/.test(text)))
  return !!folders.twinOf(source.path, 'md') && !!(await memoOf(source.path, folders))
}

/** Reads a memo; undefined if the file is something else. */
export async function memoNote(path: string, text: string, folders: Folders): Promise<Found | undefined> {
  const memo = await memoOf(path, folders)
  if (!memo) return undefined
  const { heading = '', below = text } = splitHeading(text)
  const { placeholder, latitude, longitude } = memo.location ?? {}
  const files = (memo.attachments ?? []).map(({ filename, path, externalLink }) => (path ? linkToFile(`../${path}`) : linkTo(filename, destination(externalLink ?? ''))))
  const others = [memo.parent, ...(memo.relations ?? []).map((relation) => relation.memo)].map((uid) => uid && linkTo(uid, `${uid}.md`))
  return {
    path,
    rank: Rank.exported,
    parent: memo.parent ? `${folderOf(path)}${memo.parent}.md` : around(folderOf(path)),
    position: dateOf(memo.createTime)?.getTime(),
    isNoTag: true,
    title: heading,
    body: paragraphs(below, ...files, markdownOfText([placeholder, latitude, longitude].filter(Boolean).join(', ')), ...others),
    tags: memo.tags ?? [],
    createdAt: dateOf(memo.createTime),
    updatedAt: dateOf(memo.updateTime),
    pinned: memo.pinned,
    archived: memo.state === 'ARCHIVED',
  }
}
