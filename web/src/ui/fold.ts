/** A text without the differences that a search ignores, and where each of its characters comes from. */
export interface Folded {
  text: string
  /** The place in the original of each UTF-16 unit of text, and its end. */
  origin: number[]
}

/**
 * Ignores what the note service's search ignores (search.Fold): case, accents, vowel marks of Arabic
 * and Hebrew, and the kinds of quotes and dashes.
 */
export function fold(original: string): Folded {
  const folded: Folded = { text: '', origin: [] }
  let at = 0
  for (const character of original) {
    const plain = foldCharacter(character)
    folded.text += plain
    for (let i = 0; i < plain.length; i++) folded.origin.push(at)
    at += character.length
  }
  folded.origin.push(at)
  return folded
}

/** Whether a label has what somebody typed to filter a list, whatever the case and the accents are. */
export const hasTyped = (label: string, typed: string): boolean => fold(label).text.includes(fold(typed.trim()).text)

/** With the marks of Hebrew and Arabic. */
const accents = /[\u0300-\u036f\u0591-\u05bd\u05bf-\u05c7\u0610-\u061a\u064b-\u065f\u0670\u06d6-\u06ed]/g
/** The Arabic tatweel, variation selectors, skin tones and invisible characters. */
const variants = /\u0640|[\ufe00-\ufe0f]|\p{Emoji_Modifier}|\p{Cf}/gu

const alike: Record<string, string> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  þ: 'th',
  ı: 'i',
  ς: 'σ',
  ى: 'ي',
  ی: 'ي',
  ک: 'ك',
  '‘': "'",
  '’': "'",
  '‚': "'",
  '‛': "'",
  '“': '"',
  '”': '"',
  '„': '"',
  '‟': '"',
  '«': '"',
  '»': '"',
  '‐': '-',
  '‒': '-',
  '–': '-',
  '—': '-',
  '―': '-',
  '−': '-',
}

function foldCharacter(character: string): string {
  const plain = character.normalize('NFKD').replace(accents, '').replace(variants, '').normalize('NFC').toLowerCase()
  return alike[plain] ?? plain
}
