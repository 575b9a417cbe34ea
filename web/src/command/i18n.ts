// Stands for `@/i18n`, without Vue and other languages: the command speaks English.
import { addTexts, lookUp, translate, type Values } from '@/i18n/catalog'
import english from '@/i18n/locales/en/app.json'

addTexts('en', english)

export const locale = { value: 'en' }
export const t = (key: string, values?: Values): string => translate('en', key, values)
export const findText = (key: string): string | undefined => lookUp('en', key)
