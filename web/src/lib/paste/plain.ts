// Tells what plain text on the clipboard is.
import { noteLanguage } from '../markdown/syntax'

/** What prose, sums, paths and shell sessions hardly ever have. */
const signsOfMarkdown = [
  /^#{2,6} \S/m,
  /^\s*# [^\s\p{Ll}].*(?:\n\n|\n[-*] |\n?$)/u,
  /^ {0,3}(?:```|~~~)[\w+#-]*$/m,
  /^ {0,3}(?:[-*]|\d+[.)]) .+\n\s*(?:[-*]|\d+[.)]) /m,
  /^ *[-*+] \[[ xX]\] /m,
  /^> (?:\[!\w+\]|.+\n>)/m,
  /^\|? ?:?-+:? ?\| ?:?-/m,
  /^(?:\$\$$|<details>|\[\^\w+\]: )/m,
  /^---\n?$/,
  /\]\(<?(?:https?:|mailto:|[/#])/,
  /(?<![^\s(])(\*\*|~~)[\p{L}\d](?:[^*~\n]*[^\s*~])?\1(?![\p{L}\d])/u,
]

/**
 * A text that clearly is Markdown, or else undefined. As in typing, backslashes stay text, and so do signs inside
 * words, as in `2*3*4`.
 */
export function asClearMarkdown(text: string): string | undefined {
  if (text.startsWith('#!') || !signsOfMarkdown.some((sign) => sign.test(text))) return undefined
  /** What is inserted, by position. */
  const added = new Map<number, string>()
  const escape = (from: number, to: number) => added.set(from, '\\').set(to - 1, '\\')
  noteLanguage.language.parser.parse(text).iterate({
    enter({ name, node, from, to }) {
      if (text[from] === '\\' && name === 'Escape') escape(from, to)
      if (text[from] === '\\' && name === 'HardBreak') escape(from, from + 1)
      // A reader leaves a final underscore out of an address.
      const rest = name === 'URL' && node.matchContext(['Paragraph']) && /^_+(?!\S)/.exec(text.slice(to, to + 9))
      if (rest) added.set(from, '<').set(to + rest[0].length, '>')
      if (!name.endsWith('Emphasis')) return
      const before = name === 'Emphasis' ? /[\p{LC}\d/]/u : /[\d/]/
      const isFileName = text[from] === '_' && /^(?:\.\w|\()/.test(text.slice(to, to + 2))
      if (!before.test(text.charAt(from - 1)) && !isFileName) return
      for (const mark of node.getChildren('EmphasisMark')) escape(mark.from, mark.to)
    },
  })
  return text.replace(/(?:)/g, (_, at: number) => added.get(at) ?? '')
}

/** The cells of a spreadsheet: lines with the same number of tabs. A cell of several lines is in quotes. */
export function cellsIn(text: string): string[][] | undefined {
  const rows: string[][] = [[]]
  const cell = /(?:"((?:[^"\t\n]|"")*\n(?:[^"\t]|"")*)"|([^\t\n]*))([\t\n])/gy
  for (const [, quoted, bare, end] of (text.endsWith('\n') ? text : `${text}\n`).matchAll(cell)) {
    rows.at(-1)!.push(bare ?? quoted!.replaceAll('""', '"'))
    if (end === '\n') rows.push([])
  }
  rows.pop()
  const isIndented = rows.every(([first]) => !first)
  return !isIndented && rows.every((row) => row.length === rows[0]!.length) ? rows : undefined
}
