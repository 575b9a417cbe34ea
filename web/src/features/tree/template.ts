import type { Note } from '@/api/gen/note'
import { tagKey } from '@/data/cache/tags'

/** A template is a note with this tag. */
export const templateTag = 'template'

const isMark = (tag: string) => tagKey(tag) === templateTag
export const isTemplate = (tags: readonly string[]) => tags.some(isMark)
export const marked = (tags: readonly string[], on: boolean) => [...tags.filter((tag) => !isMark(tag)), ...(on ? [templateTag] : [])]

export interface Fields {
  date: string
  name: string
}

/** The content of a new note from a template, with `{{date}}` and `{{name}}` filled in. */
export function filledIn({ title, body, tags }: Pick<Note, 'title' | 'body' | 'tags'>, values: Fields) {
  const fill = (text: string, write: (value: string) => string) =>
    text.replace(/\{\{\s*(date|name)\s*\}\}/gi, (_, field: string) => write(values[field.toLowerCase() as keyof typeof values]))
  return {
    title: [...fill(title, (value) => value)].slice(0, 300).join(''),
    body: fill(body, (value) => value.replace(/[\\`*_[\]<>|~$=&]/g, '\\$&')), // a name stays text
    tags: marked(tags, false),
  }
}
