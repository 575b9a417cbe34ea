import { i18n } from '..'
import de from './de'
import en from './en'

i18n.global.mergeLocaleMessage('en', en)
i18n.global.mergeLocaleMessage('de', de)
