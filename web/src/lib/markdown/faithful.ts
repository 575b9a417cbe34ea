// Markdown drops or changes some of what people type. Here it stays on the page, as it does in the editor.
import type { MarkdownIt, StateCore, Token } from 'markdown-it'

export function faithful(md: MarkdownIt): void {
  md.normalizeLinkText = (address) => address
  md.core.ruler.after('block', 'more_cells', moreCells)
  md.core.ruler.after('block', 'own_numbers', ownNumbers)
  md.core.ruler.before('strip_references', 'unused_definitions', unusedDefinitions)
  md.core.ruler.before('footnote_tail', 'unused_footnotes', unusedFootnotes)
}

const inline = ({ Token }: StateCore, content: string) => Object.assign(new Token('inline', '', 0), { content, children: [] })
const text = ({ Token }: StateCore, content: string) => Object.assign(new Token('text', '', 0), { content })

/** A row keeps the cells that have no heading. */
function moreCells(state: StateCore): void {
  let lines: string[] | undefined
  let [line, count] = [0, 0]
  state.tokens = state.tokens.flatMap((token) => {
    if (token.type === 'tr_open') [line, count] = [token.map![0], 0]
    if (token.type === 'td_open') count++
    if (token.type !== 'tr_close' || !count) return token
    lines ??= state.src.split('\n')
    const cells = lines[line]!.replace(/^[\s>]*\|?/, '').split(/(?<!\\)\|/).slice(count).map((cell) => cell.trim().replaceAll('\\|', '|'))
    const more = cells.slice(0, cells.findLastIndex(Boolean) + 1)
    return [...more.flatMap((cell) => [new state.Token('td_open', 'td', 1), inline(state, cell), new state.Token('td_close', 'td', -1)]), token]
  })
}

/** Items keep their numbers, unless the first two have the same one: then the list counts. */
function ownNumbers({ tokens }: StateCore): void {
  const lists: Token[][] = []
  for (const token of tokens) {
    if (token.type === 'ordered_list_open') lists.push([])
    if (token.type === 'list_item_open' && token.info) lists.at(-1)!.push(token)
    if (token.type !== 'ordered_list_close') continue
    const items = lists.pop()!
    const numbers = items.map(({ info }) => Number(info))
    if (numbers[0] === numbers[1]) continue
    for (const [index, item] of items.entries()) if (index && numbers[index] !== numbers[index - 1]! + 1) item.attrSet('value', String(numbers[index]))
  }
}

/** The labels in brackets that a text has outside of definitions, as `normalise` writes them. */
export const labelsIn = (source: string, normalise: (label: string) => string): Set<string> =>
  new Set([...source.matchAll(/\[((?:\\.|[^[\]\\]){1,999})\](?!:[ \t\n]*(?:<?[/#]|<?[a-z]+:\S))/gi)].map(([, label]) => normalise(label!)))

/** A line such as `[1]: https://example.org` is hidden only if a link uses it. */
function unusedDefinitions(state: StateCore): void {
  if (!state.env.references) return
  const lines = state.src.split('\n')
  const used = labelsIn(state.src, state.md.utils.normalizeReference)
  state.tokens = state.tokens.flatMap((token) => {
    if (token.type !== 'reference_definition' || used.has(token.meta!.label as string)) return token
    const source = lines.slice(...token.map!).join('\n').replace(/^[^[]*/, '').replace(/\n[ \t>]*/g, ' ')
    return [new state.Token('paragraph_open', 'p', 1), Object.assign(inline(state, ''), { children: [text(state, source)] }), new state.Token('paragraph_close', 'p', -1)]
  })
}

/** A footnote that nothing refers to stays where it was written. */
function unusedFootnotes(state: StateCore): void {
  const numbers = (state.env.footnotes as { refs?: Record<string, number> } | undefined)?.refs
  if (!numbers) return
  const unused: boolean[] = []
  state.tokens = state.tokens.filter((token, at, tokens) => {
    if (token.type === 'footnote_reference_close') return !unused.pop()
    if (token.type !== 'footnote_reference_open') return true
    const label = token.meta!.label as string
    unused.push(numbers[`:${label}`] === -1)
    if (unused.at(-1) && tokens[at + 1]?.type === 'paragraph_open') tokens[at + 2]!.children!.unshift(text(state, `[^${label}]: `))
    return !unused.at(-1)
  })
}
