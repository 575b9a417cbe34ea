import type { connect } from '../mcp'
import { type Features, type Input, lastLine } from './input'
import { timed } from './time'

type In = Input & { call: Awaited<ReturnType<typeof connect>> }

const tool = (name: string, args: (input: In, round: number) => Record<string, unknown>) => (input: In, n: number) =>
  timed(() => input.call(name, args(input, n)))

const edit =
  (name: string) =>
  async ({ api, call, note: id }: In) => {
    const { version } = await api('GET', `notes/${id}`)
    return timed(() => call(name, { id, version, edits: [{ old: lastLine, new: `More. ${lastLine}` }] }))
  }

export const assistant: Features<In> = {
  search: tool('search_notes', ({ queries }, round) => ({ query: queries[round] })),
  'list notes': tool('list_notes', () => ({})),
  'read a note': tool('read_note', ({ note }) => ({ id: note })),
  'list comments': tool('list_comments', ({ note }) => ({ id: note })),
  'list tasks': tool('list_tasks', () => ({ person: 'anybody' })),
  'rows of a table': tool('list_properties', ({ top }) => ({ parent: top })),
  'list versions': tool('note_history', ({ note }) => ({ id: note })),
  comment: tool('add_comment', ({ note }) => ({ id: note, text: 'Hm', quote: lastLine })),
  suggest: edit('suggest_edit'),
  'edit a note': edit('edit_note'),
  'create a note': tool('create_note', ({ body, shelf }) => ({ title: 'New', body, parent: shelf })),
  append: tool('append_to_note', ({ note }) => ({ id: note, text: 'More.' })),
  'set a property': tool('set_property', ({ note }, round) => ({ id: note, name: `Tool${round}`, values: ['yes'] })),
}
