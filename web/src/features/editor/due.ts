// The date of a task: finding it, `/due`, and changing it while others type.
import { type CompletionContext, type CompletionResult, pickedCompletion } from '@codemirror/autocomplete'
import { type EditorState, type Extension, MapMode, StateEffect, StateField } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { CalendarClock } from '@lucide/vue'
import { addDays, today } from '@/lib/markdown/day'
import { datesIn, type Due } from '@/lib/markdown/due'
import { nodeAround } from './format/blocks'
import type { Illustrated } from './optionParts'
import { words } from './words'

const withoutDates = /^(?:Link|Image|LinkReference|Autolink|URL|Formula|\w*Code\w*)$/

const isTask = (item: SyntaxNode): boolean => item.firstChild?.nextSibling?.name === 'Task'

/** The innermost item around a position, if it is a task. */
export function taskAt(state: EditorState, at: number): SyntaxNode | undefined {
  const item = nodeAround(state, at, /^ListItem$/)
  return item && isTask(item) ? item : undefined
}

/** The date of an item, if it is a task with one. */
export function dueOf(state: EditorState, item: SyntaxNode | undefined): Due | undefined {
  if (!item || !isTask(item)) return undefined
  const isOwn = ({ from }: Due): boolean =>
    !nodeAround(state, from + 1, withoutDates) && taskAt(state, from + 1)?.from === item.from
  for (let part = item.firstChild; part; part = part.nextSibling) {
    const due = !part.name.endsWith('List') && datesIn(state.sliceDoc(part.from, part.to), part.from).find(isOwn)
    if (due) return due
  }
  return undefined
}

/** Opens the picker for the date that begins at a position. */
export const pickDue = StateEffect.define<number>()

const picked = StateField.define<number | null>({
  create: () => null,
  update: (at, { effects, changes }) =>
    effects.find((effect) => effect.is(pickDue))?.value ?? (at && changes.mapPos(at, 1, MapMode.TrackAfter)),
})

function pickedDue(state: EditorState): Due | undefined {
  const at = state.field(picked)
  return at ? dueOf(state, taskAt(state, at + 1)) : undefined
}

/** `open` shows the picker. `setDue` takes its result. */
export function duePicker(open: (day: string) => void): Extension {
  const listener = EditorView.updateListener.of(({ transactions, state }) => {
    const due = transactions.some(({ effects }) => effects.some((effect) => effect.is(pickDue))) && pickedDue(state)
    if (due && !state.readOnly) open(due.day)
  })
  return [picked, listener]
}

/** Changes the picked date, unless somebody has deleted it. An empty day removes it. */
export function setDue(view: EditorView, day: string): void {
  const { state } = view
  const due = pickedDue(state)
  if (!due || due.day === day) return
  const from = due.from + state.sliceDoc(due.from, due.to).indexOf(due.day)
  const spaced = state.sliceDoc(due.from - 1, due.from) === ' ' && state.sliceDoc(due.to, due.to + 1) === ' '
  const changes = day ? { from, to: from + day.length, insert: day } : { from: due.from, to: due.to + Number(spaced) }
  view.dispatch({ changes, userEvent: 'input.due' })
}

/** Offers a date after `/due` in a task. On an empty line, it begins a task. */
export function dueCompletion(context: CompletionContext): CompletionResult | null {
  const { state, pos } = context
  const typed = context.matchBefore(/(?<!\S)\/\p{L}+$/u)
  if (!typed) return null
  const label = state.facet(words).due
  const matches = ['/due', `/${label.toLowerCase()}`].some((name) => name.startsWith(typed.text.toLowerCase()))
  const isAlone = state.doc.lineAt(pos).text === typed.text
  if (!matches || nodeAround(state, pos, withoutDates) || !(isAlone || taskAt(state, pos))) return null
  const option: Illustrated = {
    label,
    icon: CalendarClock,
    shortcut: '/due',
    apply(view, completion, from, to) {
      const present = isAlone ? undefined : dueOf(view.state, taskAt(view.state, to))
      const box = isAlone ? '- [ ] ' : ''
      const insert = present ? '' : `${box}📅 ${addDays(today(), 1)} `
      const changes = view.state.changes({ from, to, insert })
      view.dispatch({
        changes,
        selection: { anchor: from + insert.length },
        effects: pickDue.of(present ? changes.mapPos(present.from) : from + box.length),
        userEvent: 'input.complete',
        annotations: pickedCompletion.of(completion),
      })
    },
  }
  return { from: typed.from, options: [option], filter: false }
}
