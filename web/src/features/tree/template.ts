import type { Note } from '@/api/gen/note'
import { tagKey } from '@/data/cache/tags'
import { templateTag } from './templateTag'

const isMark = (tag: string) => tagKey(tag) === templateTag
export const isTemplate = (tags: readonly string[]) => tags.some(isMark)
export const marked = (tags: readonly string[], on: boolean) => [...tags.filter((tag) => !isMark(tag)), ...(on ? [templateTag] : [])]

export interface Fields {
  date: string
  /** The same as YYYY-MM-DD, for the date of a task. */
  day: string
  name: string
}

const dueField = /(?<=(?:[📅📆🗓]\ufe0f?|due::)[\t\p{Zs}]*(?:\[\[)?)\{\{\s*date\s*\}\}/giu

/** The content of a new note from a template, with `{{date}}` and `{{name}}` filled in. */
export function filledIn({ title, body, tags }: Pick<Note, 'title' | 'body' | 'tags'>, values: Fields) {
  const fill = (text: string, write: (value: string) => string) =>
    text.replace(/\{\{\s*(date|name)\s*\}\}/gi, (_, field: string) => write(values[field.toLowerCase() as keyof typeof values]))
  return {
    title: [...fill(title, (value) => value)].slice(0, 300).join(''),
    // A name stays text.
    body: fill(body.replace(dueField, values.day), (value) => value.replace(/[\\`*_[\]<>|~$=&]/g, '\\$&')),
    tags: marked(tags, false),
  }
}
