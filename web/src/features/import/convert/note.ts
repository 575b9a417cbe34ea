import type { ImportedThread } from '@/api/gen/note'
import type { Problem } from '../report/problem'

/** A part of a note that is not imported as it is. */
export interface Loss extends Omit<Problem, 'path'> {
  /** Its name, if it has one. */
  what?: string
  /** The note has all of it as text, so it needs no original. */
  isInText?: boolean
}

/** A file that a note contains. */
export interface Attachment {
  name: string
  content: Blob
}

export interface Structure {
  headings: { level: number; text: string }[]
  /** The texts of the cells, row by row. */
  tables: string[][][]
  /** Their number. */
  pictures: number
}

/** What a reader of the source sees. It is taken before anything is converted. */
export interface Seen {
  text: string
  /** Text that may be anywhere in the note, such as footnotes. */
  aside?: string
  structure?: Structure
  /** Where its links and pictures lead. */
  addresses: string[]
  /** The text is Markdown, so its marks are compared, too. */
  isSource?: boolean
}

/** How surely a file is a note. A file that a surer note links to stays a file. */
export const Rank = { document: 0, page: 1, markdown: 2, exported: 3, ours: 4 } as const

/** A note that was found in somebody's files. */
export interface Found {
  /** Where it was found. The same note has the same path when it is imported again, unless it has a key. */
  path: string
  /** What tells it from other notes, if its path is only a number in a file of many. */
  key?: string
  /** Other names by which links lead to it. */
  aliases?: string[]
  /** Its id in the installation that it was exported from, or another name that identifies it. */
  id?: string
  /** It is a note of Noteworks. Only the addresses of its links change. */
  isExact?: boolean
  rank: number
  /** The path of the note above it, or that of a folder with its last slash. Default: its own folder. */
  parent?: string
  /** Its place among its siblings. */
  position?: number
  /** It only holds other notes. */
  isFolder?: boolean
  /** It has a view of its rows, which are the notes below it. */
  isTable?: boolean
  /** Of a row: its cells as they are written. Its properties also depend on the other rows. */
  cells?: string
  /** Its source did not publish it. */
  isDraft?: boolean
  /** The text that its source hid from readers. It is in `threads`, and in the original. */
  hiddenComments?: string
  /** It is the note of the folder that it is in, as `README.md` is. */
  isIndex?: boolean
  /** Its title is only made of its path. A table of contents may have a better one. */
  isUntitled?: boolean
  /** Without a tree, its title is no tag of the notes below it. */
  isNoTag?: boolean
  title: string
  /** Markdown. Links to other files are relative to `path`, or `attachment:<index>`. */
  body: string
  /** The sections of front matter that the note begins with. Their links are like those of `body`. */
  properties?: string
  /** Its file has fields that visitors must not get, also if none is left for `properties`. */
  hasFrontMatter?: boolean
  /** The start of the text in the file, with the heading that became the title. */
  start?: string
  tags: string[]
  createdAt?: Date
  updatedAt?: Date
  /** Dates such as 04/03/2021, as they were typed. Those called `createdAt` and `updatedAt` are the note's. */
  typedDates?: Record<string, string>
  pinned?: boolean
  archived?: boolean
  attachments?: Attachment[]
  /** The names that its tasks have behind an `@`. */
  assignees?: string[]
  /** The names of its headings, by the ids that links of the source use, or by `plainly` of their words. */
  anchors?: Record<string, string>
  /** The Markdown of the paragraphs that other notes can quote, by their ids. */
  blocks?: Record<string, string>
  /** A link may name a page that has no file, which is no fault. */
  linksAreNames?: boolean
  /** It is a page of a site. A link to another page that is not in the export becomes text. */
  isOfSite?: boolean
  /** The comments on a note of Noteworks, or the hidden ones of another program. */
  threads?: ImportedThread[]
  /** It only has the comments that did not fit into the note above. */
  isForComments?: boolean
  seen?: Seen
  losses?: Loss[]
  /** What is attached if the note lacks something. Default: the file that it was found in. */
  original?: () => Attachment
}

/** Names a note, or a part of it, in the report. */
export const placeOf = ({ path, key, title }: Pick<Found, 'path' | 'key' | 'title'>, part?: string): string => path + (key && title ? ` (${title})` : '') + (part ? `: ${part}` : '')

/** Joins the blocks of Markdown that are not empty. */
export const paragraphs = (...blocks: (string | false | undefined)[]): string =>
  blocks.flatMap((block) => (block && block.replace(/^\n+/, '').trimEnd()) || []).join('\n\n')
