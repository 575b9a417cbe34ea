// A CSV file does not say which columns are lists. These functions guess it from a column's different texts.
import { splitItems } from '@/lib/properties/cell'

const isOption = (part: string) => /^\S(?:.{0,38}\S)?$/.test(part)
const hasDate = (text: string) => /\d, \d{4}/.test(text)
/** As in "Thanks, we will call". */
const isSentence = (text: string) => /^\p{Lu}[^,]*, \p{Ll}+ \p{L}/u.test(text)
const isProse = (different: string[]) => different.filter((text) => text.includes(', ')).every(isSentence)

/** The options of a multi-select have no commas, and recur in other combinations. */
export function isMultiSelect(different: string[]): boolean {
  const parts = different.flatMap((text) => text.split(', '))
  if (different.some(hasDate) || isProse(different)) return false
  return parts.every(isOption) && new Set(parts).size < parts.length
}

/** Parts of names and places recur too, but in cells of one length: "Smith, John" and "Smith, Jane". */
export function isPlainList(different: string[]): boolean {
  const lists = different.map(splitItems)
  if (different.some(hasDate) || isProse(different) || !lists.flat().every(isOption)) return false
  if (lists.every(({ length }) => length < 2)) return false
  const hasQuotedItem = lists.flat().some((item) => item.includes(', '))
  const lengths = new Map(lists.flatMap((list) => list.map((item) => [item, list.length] as const)))
  return hasQuotedItem || lists.some((list) => list.some((item) => lengths.get(item) !== list.length))
}
