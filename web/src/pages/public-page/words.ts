import { preferredLanguage } from '@/i18n/language'
import linkDe from '@/i18n/link/de'
import linkEn from '@/i18n/link/en'
import readerDe from '@/i18n/reader/de'
import readerEn from '@/i18n/reader/en'

export const language = preferredLanguage()
const en = { ...readerEn, ...linkEn }
const texts = { en, de: { ...readerDe, ...linkDe } }[language]

/** A text in the browser's language. The keys are those of the app. */
export const t = (key: `reader.${keyof typeof en}`, values: Record<string, string> = {}): string =>
  texts[key.slice('reader.'.length) as keyof typeof en].replace(/\{(\w+)\}/g, (_, name: string) => values[name] ?? '')
