import type { MarkdownIt, Token } from 'markdown-it'
import plugin from 'markdown-it-footnote'

interface Footnote {
  id: number
  /** Which reference to the same footnote this is, from 0. */
  subId: number
}

const footnote = (tokens: Token[], index: number) => tokens[index]!.meta as unknown as Footnote

/**
 * Footnotes as on GitHub: `text[^1]` and `[^1]: the note`. Places are classes, not ids, because notes
 * must not name elements of the app; `showPlace` finds them.
 */
export function footnotes(md: MarkdownIt): void {
  md.use(plugin)
  md.inline.ruler.disable('footnote_inline')
  Object.assign(md.renderer.rules, {
    footnote_ref: (tokens: Token[], index: number) => {
      const { id, subId } = footnote(tokens, index)
      return `<sup class="place-ref-${id + 1}${subId ? `-${subId}` : ''}"><a href="#fn-${id + 1}">${id + 1}</a></sup>`
    },
    footnote_block_open: () => '<ol class="footnotes">\n',
    footnote_block_close: () => '</ol>\n',
    footnote_open: (tokens: Token[], index: number) => `<li class="place-fn-${footnote(tokens, index).id + 1}" dir="auto">`,
    footnote_anchor: (tokens: Token[], index: number) => {
      const { id, subId } = footnote(tokens, index)
      return ` <a href="#ref-${id + 1}${subId ? `-${subId}` : ''}">↩</a>`
    },
  })
}
