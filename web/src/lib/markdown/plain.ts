import { pair, type Run, runAt } from './emphasis'
import { formulaAt } from './formulas'
import { findBounded } from './frontMatter'
import { markdownOfText } from './text'
import { replaceViews } from './view'

/** In characters. The rest of a text is left out, because the patterns here take quadratic time. */
const maxLength = 2_000

/** In characters. The services cut excerpts at this length. */
const excerptLength = 200

const inline = new RegExp(
  [
    /\\(?<escaped>[!-/:-@[-`{-~])/,
    /(?<ticks>`+)(?!`)(?:(?<code>[^]*?[^`])\k<ticks>(?!`))?/,
    /!?\[(?<words>(?:[^\][\\]|\\.|\[[^\][]*\])*)\]\((?=<?(?:https?:|mailto:|tel:|[#/)])|\w*…?$)/.source +
      /(?:(?:[^()]|\([^()]*\))*\)|[^()\s]*$)/.source,
    /<(?<address>(?:https?|mailto|tel):[^\s<>]+|[^\s<>]+@[^\s<>]+)>/,
    /https?:\/\/[!#-)+-;=?-Z_a-z]*[a-zA-Z\d/]/,
    /(?<signs>\*+|_+|~+|=+)/,
    /[^]/,
  ]
    .map((part) => new RegExp(part).source)
    .join('|'),
  'g',
)

function partOf(found: RegExpExecArray): string | Run {
  const { escaped, code, words, address, signs } = found.groups!
  if (signs) return runAt(found.input, found.index, signs.length)
  if (words !== undefined) return plain(words, false)
  return escaped ?? code?.replace(/^ (.*\S.*) $/, '$1') ?? address ?? found[0]
}

const looksCut = (text: string) => /^…|…$/.test(text) || [...text.slice(0, maxLength)].length === excerptLength

/**
 * Removes Markdown's marks, and no other signs, for places that show plain text and load before the Markdown parser.
 * In a text that is cut, a double mark at the edge of a word may have lost its counterpart.
 */
export function plain(text: string, isCut = looksCut(text)): string {
  const parts = [...text.slice(0, maxLength).matchAll(inline)].map(partOf)
  pair(parts.filter((part) => typeof part !== 'string'))
  const isLost = (run: Run) => isCut && run.left > 1 && run.sign !== '_' && run.opens !== run.closes
  const signsOf = (run: Run) => (isLost(run) ? '' : run.sign.repeat(run.left))
  return parts
    .map((part) => (typeof part === 'string' ? part : signsOf(part)))
    .join('')
    .trim()
}

/** A formula as Pandoc reads it. After a cut, one that stands by itself may have lost its end. */
const formula = /(?<!\\)\$\$([^]*?)(?:\$\$|$)|(?<![\\\p{L}\p{N}$])\$(?=[^\s$])([^$\n]*[^\s$\\])\$(?![\p{L}\p{N}])/gu
/** The HTML that notes draw. Any other tag is text. */
const tag = /(?<!\\)<\/?(?:br|details|summary|img)(?:\s[^<>]*)?(?:\/?>|$)/gi

/** A piece of Markdown as one line of plain text, for lists. */
export function oneLine(text: string, isCut = looksCut(text)): string {
  const blocks = replaceViews(text.slice(0, maxLength), () => '')
    .replace(/^ {0,3}(```+|~~~+)[^`\n]*$([^]*?)(?:^ {0,3}\1|(?![^]))/gm, (_, _fence, code: string) =>
      markdownOfText(code),
    )
    .replace(/^[ \t]*(?:>[ \t]*)+(?:\[![\w-]+\][+-]?)?/gm, '')
    .replace(/^(?=.*-)(…?)[ \t]*[|:-][ \t|:-]*$/gm, '$1') // the line below a table's header; a horizontal rule
    .replace(/^(?:=+|\*{3,})[ \t]*$/gm, '') // ... and below a heading
    .replace(/^(?:…|[ \t]*\|).*$/gm, (row) => row.replace(/(?<!\\)\|/g, '\f')) // after …, a row may lack its start
    .replace(/^[ \t]*(?:#{1,6}|[-*+]|\d+[.)])(?:[ \t]+|$)(?:\[[ xX/-]\](?:[ \t]+|$))?/gm, '\n')
    .split(/(`[^`\n]+`|<https?:[^\s<>]+>)/) // code and addresses stay as they are
    .map((part, i) => (i % 2 ? part : withoutDrawn(part)))
    .join('')
    .split(/\n\s*\n|\f/) // no pair reaches from one block or cell into the next
  return blocks
    .map((block) => plain(block.replace(/(?<!\\)\\\n/g, '\n'), isCut))
    .join(' ')
    .replace(/\s+/g, ' ')
    .trim()
}

/** A formula stays if it can be read without drawing it. */
const withoutDrawn = (text: string) =>
  text
    .replace(formula, (source: string, block?: string, inline?: string) => {
      if (inline && !formulaAt(source, 0)) return source
      return /[\\{^_]/.test(block ?? inline!) ? '…' : (block ?? inline!)
    })
    .replace(tag, ' ')
    .replace(/(?<!\\)\[\^[^\]\s]+\]:?/g, '')
    .replace(/(?<!\\)&nbsp;/g, ' ')

/** The excerpt of a note in a list, without diagrams or a first line that repeats its title. */
export function preview({ title, excerpt }: { title: string; excerpt: string }): string {
  const text = excerpt.replace(/^```mermaid\b[^]*?(?:^```|(?![^]))/gm, '')
  const [first = '', ...rest] = text.trimStart().split('\n')
  const repeats = title && oneLine(first).toLowerCase() === title.trim().toLowerCase()
    return oneLine(withColons(repeats ? rest.join('\n') : text), looksCut(excerpt))
}

/** In one line, a heading would run into its text. Code has none. */
function withColons(text: string): string {
  const codeOrHeading = /^(```|~~~)[^]*?(?:^\1|(?![^]))|^(#{1,6} .*[\p{L}\p{N}*`)])[ \t]*(?=\n\s*\S)/gmu
  return text.replace(codeOrHeading, (all, fence?: string, heading?: string) => (fence ? all : `${heading}:`))
}

/** The start of a note, as the server puts it into lists. */
export function excerptOf(body: string): string {
  const start = findBounded(body)?.text.length ?? body.length
  return [...body.slice(start, start + 2 * excerptLength)].slice(0, excerptLength).join('')
}
