import type { Language } from '../language'
import de from './de'
import en from './en'

export type ImportWords = typeof en

export const importWords: Record<Language, ImportWords> = { en, de }
