// Looks up texts in the format "i18next JSON v4". The library i18next is not used, because it would
// not fit into the size budget of the page for public links.

export interface Texts {
  [name: string]: string | Texts
}

/** The paths to all texts, such as `note.title`, without the suffixes of plural forms. */
export type KeyOf<T> = {
  [Name in keyof T & string]: T[Name] extends string ? WithoutForm<Name> : `${Name}.${KeyOf<T[Name]>}`
}[keyof T & string]
type WithoutForm<Name> = Name extends `${infer Key}_${string}` ? Key : Name

/** The values of placeholders. `count` also selects the plural form, and a number is short for it. */
export type Values = Record<string, string | number | undefined> | number

export const placeholder = /\{\{(\w+)\}\}/g

/** By language and key, such as `de.note.title`. */
const catalog = new Map<string, string>()

/** Returns the texts by their paths. It leaves out empty ones, which are not translated yet. */
export function flatten(texts: Texts, prefix = ''): [key: string, text: string][] {
  return Object.entries(texts).flatMap(([name, value]): [string, string][] => {
    if (typeof value !== 'string') return flatten(value, `${prefix}${name}.`)
    return value ? [[prefix + name, value]] : []
  })
}

export function addTexts(language: string, texts: Texts): void {
  for (const [key, text] of flatten(texts, `${language}.`)) catalog.set(key, text)
}

function find(language: string, key: string, count: unknown): string | undefined {
  const form = (suffix: string) => catalog.get(`${language}.${key}${suffix}`)
  if (typeof count !== 'number') return form('')
  if (count === 0 && catalog.has(`en.${key}_none`)) return form('_none')
  return form(`_${new Intl.PluralRules(language).select(count)}`) ?? form('_other')
}

/** Returns a text with its placeholders. A missing text is English, and an unknown key gives undefined. */
export const lookUp = (language: string, key: string, count?: unknown): string | undefined =>
  find(language, key, count) ?? find('en', key, count)

/** Returns plain text, which is not escaped for HTML. */
export function translate(language: string, key: string, given: Values = {}): string {
  const values = typeof given === 'number' ? { count: given } : given
  const text = lookUp(language, key, values.count) ?? key
  return text.replace(placeholder, (_, name: string) => String(values[name] ?? ''))
}
