import { i18n } from '..'
import type { Language } from '../language'
import de from './de'
import en from './en'

const words: Record<Language, typeof en> = { en, de }

/** The texts about other ways to search, in the person's language. */
export const searchWords = (): typeof en => words[i18n.global.locale.value as Language]
