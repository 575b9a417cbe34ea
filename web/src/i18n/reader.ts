// The texts of a rendered note and of public pages. These load neither Vue nor the app's texts.
import { addTexts, type KeyOf, lookUp, translate, type Values } from './catalog'
import { loadTexts, preferredLanguage } from './language'
import english from './locales/en/reader.json'

addTexts('en', english)

export type ReaderKey = KeyOf<typeof english>

/** A site can be in a language that the interface lacks. Its texts are English then. */
export const pageLanguage = (): string => document.documentElement.lang || 'en'

export const t = (key: ReaderKey, values?: Values): string => translate(pageLanguage(), key, values)

/** The title of a callout that has none. An unknown kind keeps its name. */
export const calloutTitle = (name: string): string => lookUp(pageLanguage(), `callout.${name.toLowerCase()}`) ?? name

/** Gives a public page the browser's language, or English if that cannot be loaded. */
export async function followBrowserLanguage(): Promise<void> {
  const language = preferredLanguage()
  try {
    await loadTexts(language, 'reader')
    document.documentElement.lang = language
  } catch {
    document.documentElement.lang = 'en'
  }
}

/** Loads the texts in the language that the server gave the page. */
export const followPageLanguage = (): Promise<void> => loadTexts(pageLanguage(), 'reader').catch(() => undefined)
