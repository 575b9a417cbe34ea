import type { Text } from '@codemirror/state'
import { toggled } from './box'
import { markdown } from './render'

export interface Tick {
  from: number
  to: number
  insert: string
}

/** The edit that ticks or unticks a task of a note, counted from 0 as on the page. */
export function tickOf(text: Text, index: number): Tick | undefined {
  const tokens = markdown.parse(text.toString(), {})
  const tasks = tokens.flatMap((token, at) => (token.type === 'list_item_open' && token.attrGet('class') ? [tokens[at + 2]!] : []))
  const task = tasks[index]
  if (!task?.map) return undefined
  const line = text.line(task.map[0]! + 1)
  const from = line.from + line.text.indexOf(task.content.slice(0, 4)) + 1
  return { from, to: from + 1, insert: toggled(task.content) }
}
