import { expect, it } from 'vitest'
import { boardsIn } from './boards'

it('finds the columns of a board, also empty ones', () => {
  const view = 'views:\n  - type: kanban\n    groupBy: { property: Status }\n    groupOrder: [Open, Done]'
  const text = `Text\n\n~~~base\nfilters: file.inFolder(this.file.folder)\n${view}\n~~~\n\nMore`
  expect(boardsIn(text)).toEqual([{ name: 'Status', values: ['Open', 'Done'] }])
})
