// @vitest-environment jsdom
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { i18n, preferredLanguage, setLanguage } from '.'
import de from './de'
import editorDe from './editor/de'
import editorEn from './editor/en'
import en from './en'
import linkDe from './link/de'
import linkEn from './link/en'
import pagesDe from './pages/de'
import pagesEn from './pages/en'
import propertiesDe from './properties/de'
import propertiesEn from './properties/en'
import tasksDe from './tasks/de'
import tasksEn from './tasks/en'

type Tree = { [key: string]: string | Tree }

/** All texts, also those that load with a part of the app or with the page for public links. */
const all = { ...en, ...pagesEn, ...tasksEn, ...propertiesEn, reader: { ...en.reader, ...linkEn }, editor: editorEn }
const allGerman = { ...de, ...pagesDe, ...tasksDe, ...propertiesDe, reader: { ...de.reader, ...linkDe },
  editor: editorDe }

const flat = (tree: Tree, path = ''): [string, string][] =>
  Object.entries(tree).flatMap(([key, value]) =>
    typeof value === 'string' ? [[path + key, value] as [string, string]] : flat(value, `${path}${key}.`),
  )
const placeholders = (text: string) => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort()
const source = join(import.meta.dirname, '..')
const code = readdirSync(source, { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.(vue|ts)$/.test(name) && !name.startsWith('i18n'))
  .map((name) => readFileSync(join(source, name), 'utf8'))
  .join('\n')

describe('words', () => {
  it('are used, each of them', () => {
    const patterns = [...code.matchAll(/[`']([a-zA-Z]+(?:\.[a-zA-Z]+)*)\.\$\{/g)].map(([, prefix]) => `${prefix}.`)
    const unused = flat({ ...all, editor: {} }).map(([key]) => key).filter((key) => !code.includes(`'${key}'`) && !code.includes(`"${key}"`) && !patterns.some((prefix) => key.startsWith(prefix)))
    expect(unused).toEqual([])
  })

  it('of the editor are used, each of them', () => {
    const unused = flat({ ...editorEn, phrases: {} }).map(([key]) => key.split('.').at(-1)!).filter((name) => !new RegExp(`[.'\\s]${name}\\b`).test(code))
    expect(unused).toEqual([])
  })

  it('exist, each that is used', () => {
    const known = new Set(flat(all).map(([key]) => key))
    const used = [...code.matchAll(/\bt\(\s*'([\w.]+)'/g)].map(([, key]) => key!)
    expect(used.filter((key) => !known.has(key))).toEqual([])
  })

  it('have the same places to fill in in every language', () => {
    const german = new Map(flat(allGerman))
    for (const [key, text] of flat(all)) expect(placeholders(german.get(key)!), key).toEqual(placeholders(text))
  })

  it('begin with "Who" only in a question', () => {
    const sentences = flat({ all, allGerman }).flatMap(([, text]) => text.split(/(?<=[.?|]) /))
    expect(sentences.filter((sentence) => /^(?:Who|Whoever|Wer)\b/.test(sentence) && !sentence.endsWith('?'))).toEqual([])
  })

  it('can be told one from many', async () => {
    const { t } = i18n.global
    expect(t('rail.unsent', 1)).toBe('1 note not sent yet')
    expect(t('rail.unsent', 3)).toBe('3 notes not sent yet')
    await setLanguage('de')
    expect(t('rail.unsent', 3)).toBe('3 Notizen noch nicht gesendet')
    await setLanguage('en')
  })

  it('follow the browser', () => {
    expect(preferredLanguage(['fr-FR', 'de-AT', 'en'])).toBe('de')
    expect(preferredLanguage(['fr'])).toBe('en')
  })
})
