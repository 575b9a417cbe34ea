import type { Note } from '@/api/gen/note'
import { addDays, addMonths } from '@/lib/markdown/day'
import { findBlock } from '@/lib/markdown/frontMatter'
import { markdownOfText } from '@/lib/markdown/text'
import { replaceViews } from '@/lib/markdown/view'
import { propertiesIn } from '@/lib/properties/read'
import { setProperty } from '@/lib/properties/set'
import { isSameValue } from '@/lib/properties/value'
import { marked } from './template'

export interface Fields {
  /** Today as YYYY-MM-DD, which tasks and properties need. */
  day: string
  inWords(day: string): string
  name: string
  /** The link to the person. */
  person: string
}

type Content = Pick<Note, 'title' | 'body' | 'tags'>

const dateField = String.raw`\{\{\s*date\s*(?:([+-])\s*(\d{1,3})\s*([dwm])\s*)?\}\}`
const anyDate = new RegExp(dateField, 'giu')
const dueDate = new RegExp(String.raw`(?<=(?:[📅📆🗓]\ufe0f?|due::)[\t\p{Zs}]*(?:\[\[)?)${dateField}`, 'giu')

/** Fills in `{{date}}`, and such as `{{date+7d}}` for days, weeks or months from then. */
function withDates(text: string, day: string, write: (day: string) => string, field = anyDate): string {
  return text.replace(field, (_, sign?: string, count?: string, unit?: string) => {
    if (!unit) return write(day)
    const by = Number(sign! + count!)
    return write(/m/i.test(unit) ? addMonths(day, by) : addDays(day, /w/i.test(unit) ? 7 * by : by))
  })
}

const withName = (text: string, name: string) => text.replace(/\{\{\s*name\s*\}\}/gi, () => name)

/** A field may stand anywhere, also in a link or a cell. */
const asText = (value: string) => markdownOfText(value, 'link')

/** For places in YAML whose quotes are unknown. */
const withoutSyntax = (name: string) => name.replaceAll("'", '’').replace(/^[^\p{L}\p{N}]+|["\\:#,[\]{}]/gu, '')

/** The content of a new note from a template, with `{{date}}` and `{{name}}` filled in. */
export function filledIn({ title, body, tags }: Content, fields: Fields): Content {
  const { day, inWords, name } = fields
  const block = findBlock(body).text
  const inView = (view: string) => withName(withDates(view, day, String), withoutSyntax(name))
  const withDue = withDates(replaceViews(body.slice(block.length), inView), day, String, dueDate)
  const text = withDates(withDue, day, (one) => asText(inWords(one)))
  return {
    title: [...withName(withDates(title, day, inWords), name)].slice(0, 300).join(''),
    body: filledBlock(block, fields) + withName(text, asText(name)),
    tags: marked(tags, false),
  }
}

/** A value that is only `{{name}}` becomes the person. */
function filledBlock(template: string, { day, name, person }: Fields): string {
  // YAML would read the braces as a mapping, so the fields first become words.
  const [dayMark, nameWord] = ['day\ue000', 'name\ue000']
  const withValues = (text: string, who: string) => text.replaceAll(dayMark, '').replaceAll(nameWord, () => who)
  const valueOf = (text: string) => (text === nameWord ? person : withValues(text, name))
  const withDays = withDates(template, day, (one) => dayMark + one)
  let block = withName(withDays, nameWord)
  for (const { name: key, value = '' } of propertiesIn(findBlock(block))) {
    const filled = Array.isArray(value) ? value.map(valueOf) : valueOf(value)
    if (!isSameValue(value, filled)) block = setProperty(block, key, filled) ?? block
  }
  return withValues(block, withoutSyntax(name))
}
