// @vitest-environment jsdom
import { afterEach, expect, it } from 'vitest'
import { computed } from 'vue'
import { locale, setLanguage, t } from '.'
import { addTexts, translate } from './catalog'
import { preferredLanguage } from './language'
import { t as readerText } from './reader'

afterEach(() => setLanguage('en'))

addTexts('ru', {
  common: { close: '' },
  groups: { count_one: '{{count}} человек', count_few: '{{count}} человека', count_many: '{{count}} людей' },
})

it('changes the texts of the app and the reader with the language', async () => {
  const shown = computed(() => t('rail.unsent', 3))
  expect(shown.value).toBe('3 notes not sent yet')
  await setLanguage('de')
  expect([shown.value, readerText('reader.contents')]).toEqual(['3 Notizen noch nicht gesendet', 'Inhalt'])
})

it('keeps the last choice when an earlier language loads later', async () => {
  await Promise.all([setLanguage('de'), setLanguage('en')])
  expect(locale.value).toBe('en')
})

it.each([
  ['en', 0, 'nobody'],
  ['en', 1, '1 person'],
  ['en', 21, '21 people'],
  ['ru', 21, '21 человек'],
  ['ru', 3, '3 человека'],
  ['ru', 11, '11 людей'],
])('selects the plural form of %s for %i', (language, count, text) => {
  expect(translate(language, 'groups.count', count)).toBe(text)
})

it('shows a missing or empty text in English, with the English plural', () => {
  expect(translate('ru', 'common.close')).toBe('Close')
  expect(translate('ru', 'rail.unsent', 21)).toBe('21 notes not sent yet')
})

it('inserts values as they are', () => {
  expect(t('share.sharedWithYou', { name: '{{title}}', title: '$& <b>' })).toBe('{{title}} shared “$& <b>” with you')
})

it.each([
  [['sv', 'de-AT', 'en'], 'de'],
  [['en-GB', 'de'], 'en'],
  [['pt-BR'], 'pt-BR'],
  [['pt-AO'], 'pt'],
  [['zh-TW'], 'zh-Hant'],
  [['zh'], 'zh-Hans'],
  [['sv'], 'en'],
  [['C@posix', 'de'], 'de'],
])('chooses for a browser with %j: %s', (wanted, language) => {
  expect(preferredLanguage(wanted, ['en', 'de', 'pt-BR', 'pt', 'zh-Hans', 'zh-Hant'])).toBe(language)
})
