import type { Task } from '@/api/gen/note'

export type Group = 'overdue' | 'today' | 'upcoming' | 'undated' | 'done'

export interface Row {
  /** Stays when lines move, so that the row keeps the focus. */
  key: string
  task: Task
  /** The group that begins with this row. */
  begins?: Group
}

function groupOf({ done, due }: Task, today: string): Group {
  if (done) return 'done'
  if (!due) return 'undated'
  if (due === today) return 'today'
  return due < today ? 'overdue' : 'upcoming'
}

/** The rows for tasks in the server's order. */
export function rowsOf(tasks: Task[], today: string): Row[] {
  const counts = new Map<string, number>()
  return tasks.map((task, index) => {
    const name = JSON.stringify([task.noteId, task.heading, task.text])
    counts.set(name, (counts.get(name) ?? 0) + 1)
    const group = groupOf(task, today)
    const isFirst = index === 0 || groupOf(tasks[index - 1]!, today) !== group
    return { key: name + counts.get(name), task, begins: isFirst ? group : undefined }
  })
}
