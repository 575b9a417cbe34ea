import type TurndownService from 'turndown'
import { markdown } from '../markdown/render'
import { isElement, isInline } from './dom'
import { markFlag, withoutFlags } from './literal'

/** Adds rules that write formats with Markdown's marks. */
export function addMarks(service: TurndownService): void {
  for (const [tag, mark] of [['strong', '**'], ['em', '*'], ['s', '~~'], ['mark', '==']] as const) {
    service.addRule(tag, { filter: tag, replacement: (content, node) => marked(content, node, mark) })
  }
}

const firstCharacter = /^(?:\ufdd0.|[^ -~\ufdd1])/
const lastCharacter = /(?:\ufdd0.|[^ -~])$/

/**
 * Puts marks around a text. Markdown does not read them between punctuation and a letter, as in
 * `**Note:**text`, so the punctuation goes outside: `**Note**:text`. If the text itself starts or
 * ends with a mark, as code does, it stays without the format there.
 */
function marked(content: string, node: Node, mark: string): string {
  let [before, text, after] = ['', content, '']
  while (text && !reads(before || neighbour(node, 'previousSibling'), mark, text.replace(/^(?:\ufdd1[*~=]+)+/, '')).can_open) {
    const [moved] = firstCharacter.exec(text) ?? []
    if (!moved) return content
    before += moved
    text = text.slice(moved.length)
  }
  const end = () => text.slice(-100).replace(/(?:\ufdd1[*~=]+)+$/, '') // all marks together are shorter
  while (text && !reads(end(), mark, after || neighbour(node, 'nextSibling')).can_close) {
    const [moved] = lastCharacter.exec(text) ?? []
    if (!moved) return content
    after = moved + after
    text = text.slice(0, -moved.length)
  }
  const flagged = markFlag + mark
  return text.trim() ? before + flagged + text + flagged + after : content
}

/** How the reader takes a mark between two texts. */
function reads(before: string, mark: string, after: string) {
  const [left, right] = [before.slice(-2), after.slice(0, 3)].map((text) => withoutFlags(text).replace(/[*~=]/g, '.'))
  return new markdown.inline.State(left + mark + right, markdown, {}, []).scanDelims(left!.length, true)
}

/** The text beside a formatted text; a space at the edge of a line. */
function neighbour(node: Node, side: 'previousSibling' | 'nextSibling'): string {
  let at = node
  while (!at[side] && /^(?:strong|em|s|mark)$/i.test(at.parentNode!.nodeName)) at = at.parentNode!
  const beside = at[side]
  const isSpaced = side === 'previousSibling' ? /^\s/ : /\s$/
  if (!beside || !isInline(beside) || isSpaced.test(node.textContent!)) return ' '
  // The marks of neighbouring formats join, so that the text behind them counts.
  return isElement(beside) && !/^(?:strong|em)$/.test(beside.localName) ? '.' : beside.textContent!
}
