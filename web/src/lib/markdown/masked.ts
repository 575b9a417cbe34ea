import type { Token } from 'markdown-it'
import { markdown } from './render'

/** Code in a line, and formulas. Neither goes on over an empty line. */
const inline = /\\[\\`$]|(?<!`)(`+)(?!`)(?:[^\n]|\n(?!\n)){1,2000}?(?<!`)\1(?!`)|\$\$[^$]+\$\$|(?<![\w$])\$(?!\s)[^$\n]+(?<!\s)\$(?!\w)/g

/** Markdown in which parts are hidden, so that no pattern finds anything in them. */
export class Masked {
  text: string
  private readonly hidden: string[] = []

  /** Hides code and formulas. With `onlyFences`, indented lines are no code. */
  constructor(source: string, { onlyFences = false } = {}) {
    const plain = source.replace(/[\ufdd2\ufdd3]/g, '')
    this.text = (onlyFences ? this.withoutFences(plain) : this.withoutBlocks(plain)).replace(inline, (found) => (found.startsWith('\\') ? found : this.hide(found)))
  }

  /** Returns what stands for a part. */
  hide(part: string): string {
    return `\ufdd2${this.hidden.push(this.shown(part)) - 1}\ufdd3`
  }

  /** A text with all that is hidden in it. */
  shown(text = this.text): string {
    return text.replace(/\ufdd2(\d+)\ufdd3/g, (_, at: string) => this.hidden[Number(at)]!)
  }

  replace(pattern: RegExp, by: (found: string, ...groups: string[]) => string): void {
    this.text = this.text.replace(pattern, by)
  }

  private withoutFences(source: string): string {
    const lines = source.split('\n')
    return fencedLines(lines).map((isCode, at) => (isCode ? this.hide(lines[at]!) : lines[at])).join('\n')
  }

  private withoutBlocks(source: string): string {
    if (!/```|~~~|^(?: {4}|\t)/m.test(source)) return source
    const lines = source.split('\n')
    for (const [from, to] of codeBlocksIn(source)) {
      for (let at = from; at < to; at++) lines[at] = this.hide(lines[at] ?? '')
    }
    return lines.join('\n')
  }
}

/** An import masks each text several times in a row, and parsing it takes most of that time. */
let last: { source: string; blocks: [from: number, to: number][] } | undefined

/** The lines of the blocks of code. */
function codeBlocksIn(source: string) {
  if (last?.source !== source) {
    const tokens: Token[] = []
    markdown.block.parse(source, markdown, {}, tokens)
    last = { source, blocks: tokens.filter(({ type }) => /^(?:fence|code_block)$/.test(type)).map(({ map }) => map!) }
  }
  return last.blocks
}

/** For each line, whether it belongs to a block of code between fences, however far that is indented. */
export function fencedLines(lines: string[]): boolean[] {
  let open = ''
  return lines.map((line) => {
    const [, fence = '', rest = ''] = /^[\s>]*(?:(?:[-*+]|\d+\.) +)?(`{3,}(?=[^`]*$)|~{3,})(.*)/.exec(line) ?? []
    const isCode = !!(open || fence)
    if (!open) open = fence
    else if (fence.startsWith(open) && !rest.trim()) open = ''
    return isCode
  })
}
