import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { flatten, type Texts } from './catalog'
import { languages } from './language'

const files = import.meta.glob<Texts>('./locales/*/*.json', { eager: true, import: 'default' })
const textsOf = (language: string) =>
  new Map(['app', 'reader'].flatMap((name) => flatten(files[`./locales/${language}/${name}.json`] ?? {})))
const english = textsOf('en')

const pluralSuffix = /_(?:zero|one|two|few|many|other)$/
/** Malformed ones count, too. */
const placeholders = (text = '') => [...new Set(text.match(/\{+[^{}]*\}*|\}+/g))].sort()

describe.each(languages)('the language %s', (language) => {
  const texts = textsOf(language)
  const inEnglish = (key: string) => english.get(key.replace(pluralSuffix, '_other'))

  it('has a folder that is named by its tag, such as pt-BR, with the files that the app loads', () => {
    expect(Intl.getCanonicalLocales(language)).toEqual([language])
    expect(['app.json', 'reader.json']).toEqual(
      expect.arrayContaining(readdirSync(join(import.meta.dirname, 'locales', language))),
    )
  })

  it('has only keys that English has', () => {
    expect([...texts.keys()].filter((key) => !inEnglish(key))).toEqual([])
  })

  it('has the placeholders of English, and omits the count only in a form for a single number', () => {
    const rules = new Intl.PluralRules(language)
    const forms = Array.from({ length: 200 }, (_, count) => `_${rules.select(count)}`)
    for (const [key, text] of texts) {
      const isSingle = key.endsWith('_zero') || forms.slice(1).filter((form) => key.endsWith(form)).length === 1
      expect.soft(placeholders(isSingle ? `${text} {{count}}` : text), key).toEqual(placeholders(inEnglish(key)))
    }
  })

  // Weblate leaves out the form that only fractions need in Polish, Russian and Czech. Our counts are whole.
  it('has all the plural forms of a text that whole numbers need, or none', () => {
    const rules = new Intl.PluralRules(language)
    const needed = [...Array(200).keys(), 1_000_000].map((count) => rules.select(count))
    const formsOf = (key: string, forms: string[]) => forms.map((form) => key.replace(pluralSuffix, `_${form}`))
    const plurals = [...texts.keys()].filter((key) => pluralSuffix.test(key))
    const { pluralCategories } = rules.resolvedOptions()
    expect(plurals.flatMap((key) => formsOf(key, needed)).filter((key) => !texts.has(key))).toEqual([])
    expect(plurals.filter((key) => !formsOf(key, pluralCategories).includes(key))).toEqual([])
  })
})

it('German has every text', () => {
  const german = textsOf('de')
  expect([...english.keys()].filter((key) => !german.has(key))).toEqual([])
})

it('every text is used', () => {
  const source = join(import.meta.dirname, '..')
  const code = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(vue|ts)$/.test(name) && !name.endsWith('.test.ts'))
    .map((name) => readFileSync(join(source, name), 'utf8'))
    .join('\n')
  const prefixes = [...code.matchAll(/`((?:[a-zA-Z]+\.)+)\$\{/g)].map(([, prefix]) => prefix!)
  const isUsed = (key: string) =>
    code.includes(`'${key}'`) || code.includes(`"${key}"`) || prefixes.some((prefix) => key.startsWith(prefix))
  expect([...english.keys()].filter((key) => !isUsed(key.replace(/_\w+$/, '')))).toEqual([])
})

it('only a question begins with "Who"', () => {
  const sentences = [...english.values(), ...textsOf('de').values()].flatMap((text) => text.split(/(?<=[.?]) /))
  expect(sentences.filter((sentence) => /^(?:Who|Whoever|Wer)\b/.test(sentence) && !sentence.endsWith('?'))).toEqual([])
})
