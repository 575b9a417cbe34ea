import type { MarkdownIt, StateCore, Token } from 'markdown-it'

const mark = /^\[!([\p{L}\p{N}_-]{1,40})(?:\|[^\]\n]{0,100})?\]([+-]?)(?:[ \t]+|(?=\n|$))/u

/** The kinds that have a colour of their own, by that colour. */
const tones = {
  tip: ['tip', 'hint', 'success', 'check', 'done'],
  warning: ['warning', 'attention', 'question', 'help', 'faq'],
  caution: ['caution', 'danger', 'error', 'failure', 'fail', 'missing', 'bug'],
}

export interface Callout {
  /** Of the mark, with the spaces behind it. */
  length: number
  tone: string
  /** The title of a callout that has none of its own. */
  name: string
  /** `-` is folded, `+` can be folded. */
  fold: string
}

/** The callout that a quote with this text is, as on GitHub and in Obsidian: `[!tip]- Title`. */
export function calloutIn(text: string): Callout | undefined {
  const [found, written = '', fold = ''] = mark.exec(text) ?? []
  if (!found) return undefined
  const kind = written.toLowerCase()
  const tone = Object.entries(tones).find(([, kinds]) => kinds.includes(kind))?.[0] ?? 'note'
  return { length: found.length, tone, name: kind.replace(/^./u, (first) => first.toUpperCase()), fold }
}

/** Makes such quotes boxes with a title. */
export function callouts(md: MarkdownIt): void {
  md.core.ruler.after('block', 'callouts', (state: StateCore) => {
    const { tokens } = state
    const made: Token[] = []
    /** For each open quote, whether it can be folded. */
    const folds: boolean[] = []
    for (let at = 0; at < tokens.length; at++) {
      const token = tokens[at]!
      if (token.type === 'blockquote_close' && folds.pop()) made.push(new state.Token('fold_close', 'details', -1))
      made.push(token)
      if (token.type !== 'blockquote_open') continue
      const callout = tokens[at + 1]?.type === 'paragraph_open' ? calloutIn(tokens[at + 2]!.content) : undefined
      folds.push(!!callout?.fold)
      if (!callout) continue
      const text = tokens[at + 2]!
      const [title = '', ...lines] = text.content.slice(callout.length).split('\n')
      token.attrSet('class', `callout callout-${callout.tone}`)
      made.push(...headOf(state, callout, title))
      text.content = lines.join('\n')
      if (!lines.length) at += 3
    }
    state.tokens = made
  })
}

function headOf({ Token }: StateCore, { fold, name }: Callout, title: string): Token[] {
  const tag = fold ? 'summary' : 'p'
  const open = Object.assign(new Token('title_open', tag, 1), { attrs: [['class', 'callout-head'], ['dir', 'auto']] })
  if (!title) open.attrJoin('class', 'callout-untitled')
  const head = [open, Object.assign(new Token('inline', '', 0), { content: title || name, children: [] }), Object.assign(new Token('title_close', tag, -1), { block: true })]
  return fold ? [Object.assign(new Token('fold_open', 'details', 1), { attrs: fold === '+' ? [['open', '']] : null }), ...head] : head
}
