// @vitest-environment jsdom
import { expect, it, onTestFinished } from 'vitest'
import { setLanguage } from '@/i18n'
import { renderMarkdown } from '@/lib/markdown/render'
import { languageOf } from './language'

const french =
  'Nous avons décidé de repousser la réunion, parce que la moitié de l’équipe est en vacances cette semaine.'
const english = 'We have decided to move the meeting, because half of the team is on holiday this week.'
const danish =
  'Vi har besluttet at flytte mødet, fordi halvdelen af holdet er på ferie i denne uge og ikke kan deltage.'

it.each([
  ['fr', french, 'fr'],
  ['en', french, 'fr'],
  ['fr', english, 'en-US'],
  ['en', danish, 'da'],
  ['en', `\`\`\`\n${english.repeat(9)}\n\`\`\`\n${french}`, 'fr'],
  ['en', 'שלום', 'he'],
  ['en', 'これは日本語です', 'ja'],
  ['fr', 'Budget 2031', 'fr'],
  ['de', '', 'de'],
])('in the app in %s, the text %j has the language %s', async (app, text, language) => {
  await setLanguage(app)
  onTestFinished(() => setLanguage('en'))
  const section = document.createElement('section')
  section.append(renderMarkdown(text))
  expect(await languageOf([section])).toBe(language)
})
