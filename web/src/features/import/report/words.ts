import type { Token } from 'markdown-it'

/** Words and numbers. 10³ is two numbers, so it differs from 103. */
export function wordsIn(text: string): string[] {
  const plain = text.replace(/\p{Default_Ignorable_Code_Point}/gu, '').replace(/[²³¹⁰⁴-⁹₀-₉]+/g, ' $& ')
  return plain.normalize('NFKC').toLowerCase().match(/[\p{L}\p{M}]+|\p{N}+(?:[.,]\p{N}+)*/gu) ?? []
}

/** What the reader of this app shows. */
export function textOf(tokens: Token[]): string {
  const pieces = tokens.map((token) => {
    const { type, tag, content, children } = token
    if (type === 'link_open' && token.info === 'auto') return ` ${token.attrGet('href')} ` // its text is shown without escapes
    if (type === 'inline') return ` ${textOf(children ?? [])} `
    if (type === 'text' || type === 'code_inline') return content
    return /^(?:strong|em|s|mark)$/.test(tag) ? '' : ` ${content} `
  })
  return pieces.join('')
}
