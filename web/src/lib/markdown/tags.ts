// The few tags of HTML that notes may have. All others are text.
import type { MarkdownIt, StateBlock, StateInline } from 'markdown-it'

/** In characters. A longer tag or line is text. */
const maxLength = 2_000

/** A line break in a cell of a table, where a new line would begin a row. */
export const lineBreakAt = (text: string, at: number): number => /^<br *\/?>/i.exec(text.slice(at, at + 10))?.[0].length ?? 0

export interface PictureTag {
  length: number
  src: string
  alt: string
  /** In pixels or percent; empty if it is not given. */
  width: string
}

const pictureTag = /^<img((?:[ \t]+[a-z-]+(?:=(?:"[^"\n]*"|'[^'\n]*'|[^\s"'<>]+))?)+)[ \t]*\/?>/i

/** The picture that begins here: `<img src="…" width="300">`. Other attributes mean nothing. */
export function pictureAt(text: string, at: number): PictureTag | undefined {
  const [tag, list = ''] = (text[at + 1]?.toLowerCase() === 'i' && pictureTag.exec(text.slice(at, at + maxLength))) || []
  const given = new Map([...list.matchAll(/([a-z-]+)=(?:"([^"]*)"|'([^']*)'|(\S+))/gi)].map(([, name, a, b, c]) => [name!.toLowerCase(), a ?? b ?? c!]))
  const src = given.get('src') ?? ''
  if (!tag || !/^(?:https?:\/\/|\/files\/)/i.test(src)) return undefined
  return { length: tag.length, src, alt: given.get('alt') ?? '', width: /^([1-9]\d{0,3}%?)(?:px)?$/.exec(given.get('width') ?? '')?.[1] ?? '' }
}

/** The parts of a line, one after the other. Each may be empty. */
export type FoldLine = [open: string, titleOpen: string, title: string, titleClose: string, text: string, close: string]

const foldLine = /^(<details(?: open(?:="\w*")?)?>[ \t]*)?(?:(<summary>(?:<b>|<strong>)?)(.*?)((?:<\/b>|<\/strong>)?<\/summary>)(.*?))?(<\/details>)?$/i

/** A line that begins a part that can be folded, has its title, ends it, or does several of these. */
export function foldIn(line: string): FoldLine | undefined {
  const found = line[0] === '<' && line.length < maxLength && foldLine.exec(line.trimEnd())
  return found ? (found.slice(1).map((part) => part ?? '') as FoldLine) : undefined
}

export function tags(md: MarkdownIt): void {
  md.inline.ruler.before('html_inline', 'tags', inlineTag)
  md.block.ruler.before('lheading', 'fold', fold, { alt: ['paragraph', 'reference', 'blockquote'] })
}

function inlineTag(state: StateInline, silent: boolean): boolean {
  if (state.src[state.pos] !== '<') return false
  const picture = pictureAt(state.src, state.pos)
  const length = picture?.length ?? lineBreakAt(state.src, state.pos)
  if (!length || state.pos + length > state.posMax) return false
  state.pos += length
  if (silent) return true
  if (!picture) return !!state.push('hardbreak', 'br', 0)
  const { unescapeAll } = state.md.utils
  const image = state.push('image', 'img', 0)
  image.attrs = [['src', state.md.normalizeLink(unescapeAll(picture.src))], ['width', picture.width]]
  image.children = [Object.assign(new state.Token('text', '', 0), { content: unescapeAll(picture.alt) })]
  return true
}

/** The browser's parser ends a part that nobody has ended, and ignores an end without a beginning. */
function fold(state: StateBlock, line: number, _last: number, silent: boolean): boolean {
  const found = state.sCount[line]! - state.blkIndent < 4 && foldIn(state.src.slice(state.bMarks[line]! + state.tShift[line]!, state.eMarks[line]))
  if (!found || silent) return !!found
  const [open, titleOpen, title, , text, close] = found
  // Not `push`: the level of tokens must not depend on tags that may lack their counterpart.
  const add = (type: string, tag: string, nesting: 1 | 0 | -1, more = {}) => state.tokens.push(Object.assign(new state.Token(type, tag, nesting), { level: -1, block: true }, more))
  const around = (tag: string, content: string) => {
    add('title_open', tag, 1, { attrs: [['dir', 'auto']] })
    add('inline', '', 0, { content: content.trim(), children: [] })
    add('title_close', tag, -1)
  }
  if (open) add('fold_open', 'details', 1, { attrs: /open/i.test(open) ? [['open', '']] : null })
  if (titleOpen) around('summary', title)
  if (text.trim()) around('p', text)
  if (close) add('fold_close', 'details', -1)
  state.line = line + 1
  return true
}
