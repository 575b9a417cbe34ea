// What the texts of a value stand for. That only decides how they are drawn and compared.
import type { PropertyValue } from '@/api/gen/note'
import { isDay } from '../markdown/day'

/** A text or a list of texts. */
export type Value = PropertyValue

/** The texts that are not empty. */
export const textsOf = (value: Value | undefined): string[] => [value ?? []].flat().filter(Boolean)

export const isFlag = (value: Value | undefined): boolean => value === 'true' || value === 'false'

export interface Link {
  label: string
  /** `/people/<id>`, `/n/<id>` or `/files/<id>`. */
  address: string
  isPerson: boolean
}

const unescaped = (text: string) => text.replace(/\\([!-/:-@[-`{-~])/g, '$1')

/** The person, note or file that a whole text links to. */
export function linkIn(text: string): Link | undefined {
  const [, label = '', address] = /^\[@?(.*)\]\((\/(?:people|n|files)\/[0-9a-f-]{36})\)$/.exec(text) ?? []
  if (!address) return undefined
  return { label: unescaped(label), address, isPerson: address.startsWith('/people/') }
}

/** The address on the web that a whole text is, or links to. */
export function webLinkIn(text: string): Omit<Link, 'isPerson'> | undefined {
  if (/^https?:\/\/\S+$/.test(text)) return { label: text, address: text }
  const [, label, address] = /^\[((?:[^[\]\\]|\\.)+)\]\(((?:https?:\/\/|mailto:)\S+)\)$/.exec(text) ?? []
  return label && address ? { label: unescaped(label), address: unescaped(address) } : undefined
}

/** Whether a text is a day with a time, and perhaps with an offset. */
export const isTime = (text: string): boolean =>
  /^.{10}T\d\d:\d\d(?::[\d.]+)?(?:Z|[+-]\d\d:\d\d)?$/.test(text) && isDay(text.slice(0, 10)) && !isNaN(Date.parse(text))

/** Is equal for texts that mean the same. A person or a note may have had other names. */
export const identityOf = (text: string): string => linkIn(text)?.address ?? text

export const labelOf = (text: string): string => (linkIn(text) ?? webLinkIn(text))?.label ?? text

export const isSameValue = (a: Value | undefined, b: Value | undefined): boolean =>
  JSON.stringify(textsOf(a)) === JSON.stringify(textsOf(b))

export const isSameName = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()

/** A name as a note spells it: itself, or else one that differs only in case. */
export const spellingIn = (values: Record<string, Value>, name: string): string =>
  Object.hasOwn(values, name) ? name : (Object.keys(values).find((other) => isSameName(other, name)) ?? name)

/** The value of a note in an answer of the API. A property may be called `constructor`. */
export function valueIn(values: Record<string, Value>, name: string): Value | undefined {
  const spelled = spellingIn(values, name)
  return Object.hasOwn(values, spelled) ? values[spelled] : undefined
}

/** The spelling that others have for a text, so that `doing` makes no second column beside `Doing`. */
export const spelledAs = (known: string[], text: string): string =>
  known.includes(text) ? text : (known.find((other) => isSameName(other, text)) ?? text)
