import { expect, it } from 'vitest'
import { settingsIn } from '@/lib/markdown/view'
import { boardsOf } from './boards'

it('finds the columns of a board, also empty ones', () => {
  const view = 'views:\n  - type: kanban\n    groupBy: { property: Status }\n    groupOrder: [Open, Done]'
  const text = `Text\n\n~~~base\nfilters: file.inFolder(this.file.folder)\n${view}\n~~~\n\nMore`
  expect(boardsOf(settingsIn(text), 'own', 'own')).toEqual([{ name: 'Status', values: ['Open', 'Done'] }])
  expect(boardsOf(settingsIn(text), 'own', 'other')).toEqual([])
})
