import type { MarkdownIt, StateCore, Token } from 'markdown-it'
import { leadingBox } from './box'
import { isDay } from './day'

/** A date of a task. `from` and `to` include its sign or brackets. */
export interface Due {
  from: number
  to: number
  day: string
}

const spaces = String.raw`[\t\p{Zs}]*`
const field = String.raw`${spaces}due::${spaces}(?:([\d-]+)|\[\[([\d-]+)\]\])${spaces}`
/** The spellings of Obsidian Tasks and Dataview, as in the server's markdown/task.go. */
const pattern = new RegExp(String.raw`[📅📆🗓]\ufe0f?${spaces}([a-zA-Z\d-]+)|(?<!\\)(?:\[${field}\]|\(${field}\))`, 'gu')

/** The possible dates in a text that begins at `offset`. */
export function datesIn(text: string, offset = 0): Due[] {
  return [...text.matchAll(pattern)]
    .map((found) => ({
      from: offset + found.index,
      to: offset + found.index + found[0].length,
      day: found.slice(1).find(Boolean)!,
    }))
    .filter(({ day }) => isDay(day))
}

/** Marks the first date in each task's own text. `furnish` writes it in the reader's language. */
export function dueDates(md: MarkdownIt): void {
  md.core.ruler.before('text_join', 'due_dates', markDates) // escaped characters are still tokens of their own
}

function markDates(state: StateCore): void {
  const { tokens } = state
  /** For each open item, whether it is a task without a date so far. */
  const undated: boolean[] = []
  for (const [index, { type, children }] of tokens.entries()) {
    if (type === 'list_item_open') {
      undated.push(tokens[index + 1]?.type === 'paragraph_open' && leadingBox.test(tokens[index + 2]!.content))
    } else if (type === 'list_item_close') undated.pop()
    else if (children && undated.at(-1)) undated[undated.length - 1] = !markFirst(state, children)
  }
}

/** Returns whether there is a date outside of links. */
function markFirst(state: StateCore, inline: Token[]): boolean {
  const text = (content: string): Token => Object.assign(new state.Token('text', '', 0), { content })
  let inLink = false
  for (const [index, { type, content }] of inline.entries()) {
    if (type.startsWith('link_')) inLink = type === 'link_open'
    const [due] = type === 'text' && !inLink ? datesIn(content) : []
    if (!due) continue
    const open = new state.Token('due_open', 'span', 1)
    open.attrSet('class', 'due')
    open.attrSet('title', due.day)
    const chip = [open, text(content.slice(due.from, due.to)), new state.Token('due_close', 'span', -1)]
    inline.splice(index, 1, text(content.slice(0, due.from)), ...chip, text(content.slice(due.to)))
    return true
  }
  return false
}
