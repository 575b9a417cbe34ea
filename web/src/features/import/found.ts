import type { Why } from './problem'

/** A part of a note that is not imported as it is. */
export interface Loss {
  /** Its name, if it has one. */
  what?: string
  why: Why
}

/** A file that a note contains. */
export interface Attachment {
  name: string
  content: Blob
}

/** A note that was found in somebody's files. */
export interface Found {
  /** Where it was found. The same note has the same path when it is imported again, unless it has a key. */
  path: string
  /** What tells it from other notes, if its path is only a number in a file of many. */
  key?: string
  /** Other names by which links lead to it. */
  aliases?: string[]
  /** Its id in the installation that it was exported from. */
  id?: string
  title: string
  /** Markdown. Links to other files are relative to `path`, or `attachment:<index>`. */
  body: string
  tags: string[]
  createdAt?: Date
  updatedAt?: Date
  attachments?: Attachment[]
  /** The comments on a note of Noteworks. */
  threads?: Discussion[]
  losses?: Loss[]
}

export interface Discussion {
  /** The words that it is about; missing for the whole note. */
  on?: string
  resolved?: boolean
  said: { by: string; at: string; text: string }[]
}

export const endingOf = (path: string): string => /\.([a-z0-9]+)$/i.exec(path)?.[1]?.toLowerCase() ?? ''
export const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const stemOf = (path: string): string => nameOf(path).replace(/\.[a-z0-9]+$/i, '')
export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1)

/** Names a note, or a part of it, in the report. */
export const placeOf = ({ path, key, title }: Found, part?: string): string => path + (key && title ? ` (${title})` : '') + (part ? `: ${part}` : '')

/** Only the letters and digits, to compare a title with the name of a file. */
export const plainly = (text: string): string => text.normalize('NFKD').toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '')

/** An address without its escapes. One with a bare `%` stays as it is. */
export function decoded(address: string): string {
  try {
    return decodeURIComponent(address)
  } catch {
    return address
  }
}

/** Joins the blocks of Markdown that are not empty. */
export const paragraphs = (...blocks: (string | false | undefined)[]): string =>
  blocks.flatMap((block) => (block && block.replace(/^\n+/, '').trimEnd()) || []).join('\n\n')

/** The note with those of the dates that are valid. */
export const withDates = (note: Found, created: unknown, updated: unknown): Found => ({
  ...note,
  createdAt: dateOf(created) ?? note.createdAt,
  updatedAt: dateOf(updated) ?? note.updatedAt,
})

/** A valid date, or undefined. */
export function dateOf(value: unknown): Date | undefined {
  const date = value instanceof Date ? value : typeof value === 'string' || typeof value === 'number' ? new Date(value) : undefined
  return date && !Number.isNaN(date.getTime()) && date.getFullYear() >= 1900 ? date : undefined
}
