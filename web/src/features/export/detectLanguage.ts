// The library is large, so import this file only dynamically.
import { francAll } from 'franc'

/** ISO 639-3. Rare languages that resemble these would often win. */
const common = (
  'arb bul cat ces cmn dan deu ekk ell eng fin fra heb hin hrv hun ind ita jpn kor lit lvs nld nob pes pol por ron ' +
  'rus slk slv spa srp swe tha tur ukr vie'
).split(' ')

/** A shorter text tells its language only by its script. */
const enoughLetters = 60
/** How near to the best score, which is 1, a language of the person has to be. */
const near = 0.9

const languageOf = (tag: string) => new Intl.Locale(tag).language

/** The language of a text, such as `fr`. In doubt, it is the first of `likely` that the text could have. */
export function detectLanguage(text: string, likely: string[]): string {
  const letters = text.replace(/\P{L}+/gu, ' ')
  const scores = francAll(letters, { only: common, minLength: 1 }).filter(([code]) => code !== 'und')
  const fitting = scores.filter(([, score]) => score >= near || letters.length < enoughLetters)
  const found = fitting.map(([code]) => languageOf(code))
  return likely.find((language) => found.includes(language)) ?? found[0] ?? likely[0]!
}
