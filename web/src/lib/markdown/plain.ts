import { findBounded } from './frontMatter'

/** In characters. The rest of a text is left out, because the patterns here take quadratic time. */
const maxLength = 2_000

/**
 * Removes Markdown's marks, for places that show plain text and load before the Markdown parser. An
 * asterisk may have lost its counterpart, because the services cut the text.
 */
export function plain(text: string): string {
  return text
    .slice(0, maxLength)
    .replace(/!?\[((?:[^\]\\]|\\.)*)\]\((?:(?:[^()]|\([^()]*\))*\)|[^()\s]*…?$)/g, '$1')
    .replace(/<([^\s<>]+[:@][^\s<>]+)>/g, '$1')
    .replace(/(?<!\\)(\*\*|~~|`)/g, '')
    .replace(/(?<!\\)\*(?=[^\s*])([^*]*)(?:(?<=[^\s\\])\*|$)/g, '$1')
    .replace(/(?<![\p{L}\p{N}_\\])(__?)(?=[^\s_])(.*?[^\s_\\])\1(?![\p{L}\p{N}_])/gu, '$2')
    .replace(/\\([!-/:-@[-`{-~])/g, '$1')
    .trim()
}

/** A formula as Pandoc reads it. After a cut, one that stands by itself may have lost its end. */
const formula = /\$\$([^]*?)(?:\$\$|$)|(?<![\\\p{L}\p{N}$])\$(?=[^\s$])([^$\n]*[^\s$\\])\$(?![\p{L}\p{N}])/gu
/** The HTML that notes draw. Any other tag is text. */
const tag = /<\/?(?:br|details|summary|img)(?:\s[^<>]*)?(?:\/?>|$)/gi

/** A piece of Markdown as one line of plain text, for lists. */
export function oneLine(text: string): string {
  return plain(
    text
      .slice(0, maxLength)
      .replace(/^ {0,3}(```+|~~~+) *base *\n[^]*?(?:^ {0,3}\1|(?![^]))/gm, '') // the settings of a table or board
      .replace(/^ {0,3}(`{3,}|~{3,}).*$/gm, '')
      .replace(/^(…?)[ \t]*[|:-][ \t|:-]*$/gm, '$1') // the line below a table's header; a horizontal rule
      .replace(/^=+[ \t]*$/gm, '') // ... and below a heading
      .replace(/^(?:…|[ \t]*\|).*$/gm, (row) => row.replaceAll('|', ' ')) // after …, a row may have lost its beginning
      .replace(/^[ \t]*(?:>[ \t]*)+(?:\[![\w-]+\][+-]?)?/gm, '')
      .replace(/^\s*(#{1,6}|[-*+]|\d+[.)])\s+(\[[ xX/-]\]\s+)?/gm, '')
      .split(/(`[^`\n]+`)/) // code stays as it is
      .map((part, i) => (i % 2 ? part : withoutDrawn(part)))
      .join('')
      .replace(/\s+/g, ' '),
  )
}

/** A formula stays if it can be read without drawing it. */
const withoutDrawn = (text: string) =>
  text
    .replace(formula, (_, block?: string, inline?: string) => (/[\\{^_]/.test(block ?? inline!) ? '…' : (block ?? inline!)))
    .replace(tag, ' ')
    .replace(/(?<![\\=])==(?=[^\s=])(.*?[^\s\\])==/g, '$1')
    .replace(/(?<!\\)\[\^[^\]\s]+\]:?/g, '')
    .replace(/&nbsp;/g, ' ')

/** The excerpt of a note in a list, without a first line that repeats its title. */
export function preview({ title, excerpt }: { title: string; excerpt: string }): string {
  const [first = '', ...rest] = excerpt.trimStart().split('\n')
  return oneLine(title && oneLine(first).toLowerCase() === title.trim().toLowerCase() ? rest.join('\n') : excerpt)
}

/** The start of a note, as the server puts it into lists. */
export function excerptOf(body: string): string {
  const start = findBounded(body)?.text.length ?? body.length
  return [...body.slice(start, start + 400)].slice(0, 200).join('')
}
