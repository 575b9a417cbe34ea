// What the texts of a value stand for. That only decides how they are drawn and compared.
import type { PropertyValue } from '@/api/gen/note'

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

/** The person, note or file that a whole text links to. */
export function linkIn(text: string): Link | undefined {
  const [, label = '', address] = /^\[@?(.*)\]\((\/(?:people|n|files)\/[0-9a-f-]{36})\)$/.exec(text) ?? []
  if (!address) return undefined
  return { label: label.replace(/\\([!-/:-@[-`{-~])/g, '$1'), address, isPerson: address.startsWith('/people/') }
}

/** Is equal for texts that mean the same. A person or a note may have had other names. */
export const identityOf = (text: string): string => linkIn(text)?.address ?? text

export const labelOf = (text: string): string => linkIn(text)?.label ?? text

export const isSameValue = (a: Value | undefined, b: Value | undefined): boolean =>
  JSON.stringify(textsOf(a)) === JSON.stringify(textsOf(b))

/** The value of a note in an answer of the API. A property may be called `constructor`. */
export const valueIn = (values: Record<string, Value>, name: string): Value | undefined =>
  Object.hasOwn(values, name) ? values[name] : undefined
