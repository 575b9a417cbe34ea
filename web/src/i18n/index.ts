// The texts of the app. Components render again when the language changes.
import { type Plugin, shallowRef } from 'vue'
import { addTexts, type KeyOf, lookUp, translate, type Values } from './catalog'
import { loadTexts } from './language'
import english from './locales/en/app.json'
import './reader'
import type { ReaderKey } from './reader'

addTexts('en', english)

export type AppTexts = typeof english
export type Key = KeyOf<AppTexts> | ReaderKey

/** The tag of the language that is shown. */
export const locale = shallowRef('en')

/** A literal key must exist. One with a part that is any string, such as a name from the server, is not checked. */
type Checked<K extends string> = Record<never, never> extends Record<K, true> ? K : K extends Key ? K : Key

export const t = <K extends string>(key: Checked<K>, values?: Values): string => translate(locale.value, key, values)

/** Returns the text for a key that is made of data, such as an error code, if there is one. */
export const findText = (key: string): string | undefined => lookUp(locale.value, key)

let wanted = 'en'

/** Loads a language and shows it. If loading fails, it throws, and the previous language stays. */
export async function setLanguage(language: string): Promise<void> {
  wanted = language
  await Promise.all([loadTexts(language, 'app'), loadTexts(language, 'reader')])
  if (wanted !== language) return
  document.documentElement.lang = language
  locale.value = language
}

/** Gives templates `$t`. */
export const i18n: Plugin = (app) => {
  app.config.globalProperties.$t = t
}

declare module 'vue' {
  interface ComponentCustomProperties {
    $t: typeof t
  }
}
