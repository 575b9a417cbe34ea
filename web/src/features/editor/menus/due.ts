// The date of a task: `/due`, and changing it while others type.
import { type CompletionContext, type CompletionResult, pickedCompletion } from '@codemirror/autocomplete'
import { type Extension, MapMode, StateEffect, StateField } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { CalendarClock } from '@lucide/vue'
import { t } from '@/i18n'
import { addDays, today } from '@/lib/markdown/day'
import { fold } from '@/ui/fold'
import { nodeAround } from '../marks/blocks'
import { dueOf, taskAt, withoutDates } from '../marks/tasks'
import { writesMarkdown } from '../repair/edit'
import type { Illustrated } from './optionParts'

/** Opens the picker for the task at a position. */
export const pickDue = StateEffect.define<number>({ map: (at, changes) => changes.mapPos(at) })

/** Null once somebody has deleted the text around the position. */
const picked = StateField.define<number | null>({
  create: () => null,
  update: (at, { effects, changes }) =>
    effects.find((effect) => effect.is(pickDue))?.value ?? (at && changes.mapPos(at, 1, MapMode.TrackDel)),
})

/** `open` shows the picker, with tomorrow for a task without a date. `setDue` takes its result. */
export function duePicker(open: (day: string) => void): Extension {
  const listener = EditorView.updateListener.of(({ transactions, state }) => {
    const at = transactions.some(({ effects }) => effects.some((effect) => effect.is(pickDue))) && state.field(picked)
    if (at && !state.readOnly) open(dueOf(state, taskAt(state, at))?.day ?? addDays(today(), 1))
  })
  return [picked, listener]
}

/**
 * Sets the date of the picked task, unless somebody has deleted it. A new one goes to the end of its text,
 * where Obsidian looks for it. An empty day removes the date.
 */
export function setDue(view: EditorView, day: string): void {
  const { state } = view
  const at = state.field(picked)
  const task = at ? taskAt(state, at) : undefined
  if (!at || !task) return
  const due = dueOf(state, task)
  if (!due && day) {
    const end = state.doc.lineAt(task.getChild('Task')!.to).to
    const space = /\S/.test(state.sliceDoc(end - 1, end)) ? ' ' : ''
    const changes = state.changes({ from: end, insert: `${space}📅 ${day}` })
    view.dispatch({
      changes,
      selection: state.selection.map(changes, 1),
      userEvent: 'input.due',
      annotations: writesMarkdown,
    })
  }
  if (!due || due.day === day) return
  const from = due.from + state.sliceDoc(due.from, due.to).indexOf(due.day)
  const spaced = state.sliceDoc(due.from - 1, due.from) === ' ' && state.sliceDoc(due.to, due.to + 1) === ' '
  const changes = day ? { from, to: from + day.length, insert: day } : { from: due.from, to: due.to + Number(spaced) }
  view.dispatch({ changes, userEvent: 'input.due', annotations: writesMarkdown })
}

/** Offers a date after `/due` in a task. On an empty line, it begins a task. */
export function dueCompletion(context: CompletionContext): CompletionResult | null {
  const { state, pos } = context
  const typed = context.matchBefore(/(?<!\S)\/\p{L}+$/u)
  if (!typed) return null
  const label = t('editor.due')
  const matches = ['/due', `/${label}`].some((name) => fold(name).text.startsWith(fold(typed.text).text))
  const isAlone = state.doc.lineAt(pos).text === typed.text
  if (!matches || nodeAround(state, pos, withoutDates) || !(isAlone || taskAt(state, pos))) return null
  const option: Illustrated = {
    label,
    icon: CalendarClock,
    shortcut: '/due',
    apply(view, completion, from, to) {
      const insert = isAlone ? '- [ ] ' : ''
      view.dispatch({
        changes: { from, to, insert },
        selection: { anchor: from + insert.length },
        effects: pickDue.of(from + insert.length),
        userEvent: 'input.complete',
        annotations: [pickedCompletion.of(completion), ...(isAlone ? [writesMarkdown] : [])],
      })
    },
  }
  return { from: typed.from, options: [option], filter: false }
}
