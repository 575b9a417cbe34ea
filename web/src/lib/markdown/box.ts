// The box of a task. The rules are those of the server's markdown/task.go.

export type TaskState = 'open' | 'started' | 'done' | 'cancelled'

/** Finds a box at the start of an item's text. */
export const leadingBox = /^\[[ xX/-]\][ \t]/

const states: Record<string, TaskState> = { ' ': 'open', '/': 'started', '-': 'cancelled' }

/** The state of a box such as `[x]`. */
export const stateOf = (box: string): TaskState => states[box[1]!] ?? 'done'

export const isClosed = (state: TaskState): boolean => state === 'done' || state === 'cancelled'

/** The character that a click puts into a box. */
export const toggled = (box: string): string => (isClosed(stateOf(box)) ? ' ' : 'x')

/** The classes of an element for a state, such as `box box-done box-cancelled`. */
export function classesOf(name: 'box' | 'task', state: TaskState): string {
  const isSpecial = state === 'started' || state === 'cancelled'
  return [name, isClosed(state) && `${name}-done`, isSpecial && `${name}-${state}`].filter(Boolean).join(' ')
}
