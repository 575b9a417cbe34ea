import type { TaskList } from '@/api/gen/note'
import { type Features, firstLine, type Input, lastLine } from './input'
import { timed } from './time'

const get = (path: (input: Input) => string) => (input: Input) =>
  timed(async () => (await input.send('GET', path(input))).arrayBuffer())

/** Times a request, and then undoes it. */
const toggle = (path: (input: Input) => string, body?: object) => async (input: Input) => {
  const time = await timed(() => input.api('PUT', path(input), body))
  await input.api('DELETE', path(input))
  return time
}

export const rest: Features = {
  'read a note': get(({ note }) => `notes/${note}`),
  'list notes': get(() => 'notes'),
  'list children': get(({ top }) => `notes?parent=${top}`),
  'list backlinks': get(({ note }) => `notes?linksTo=${note}`),
  'list tags': get(() => 'tags'),
  'list tasks': get(() => 'tasks?person=anybody'),
  'list reviews': get(() => 'reviews'),
  'list notifications': get(() => 'notifications'),
  'rows of a table': get(({ top }) => `notes/${top}/rows`),
  'offer properties': get(({ top }) => `properties?parent=${top}`),
  search: ({ search, queries }, round) => timed(() => search(queries[round]!)),
  'create a note': ({ api, body, shelf }) => timed(() => api('POST', 'notes', { body, parentId: shelf })),
  'set a property': ({ api, note }, round) =>
    timed(() => api('PATCH', `notes/${note}/properties`, { name: `Rest${round}`, value: 'yes' })),
  async 'tick a task'({ api }) {
    const [task] = (await api<TaskList>('GET', 'tasks?person=anybody')).items
    return timed(() => api('PATCH', `notes/${task!.noteId}/tasks`, { ref: task!.ref, done: true }))
  },
  async comment({ api, note }) {
    const { version, body } = await api('GET', `notes/${note}`)
    const from = body.indexOf(lastLine)
    return timed(() => api('POST', `notes/${note}/threads`, { body: 'Hm', anchor: { version, from, to: from + 3 } }))
  },
  async 'merge offline edits'({ api, note }, round) {
    const { version, body: base } = await api('GET', `notes/${note}`)
    const insert = (at: number) => ({ change: [at, [0, `Word ${round}. `], base.length - at], key: `${at}-${round}` })
    await api('POST', `notes/${note}/changes`, { version, ...insert(base.indexOf(lastLine)) })
    const edits = [insert(base.indexOf(firstLine))]
    return timed(() => api('POST', `notes/${note}/changes/merge`, { version, base, edits }))
  },
  'list versions': get(({ note }) => `notes/${note}/revisions`),
  'attach a file': ({ api, note, body }, round) => {
    const file = new Blob([body, String(round)])
    return timed(() => api('POST', `notes/${note}/files?name=a.txt&size=${file.size}`, file))
  },
  async 'verify a note'({ send, signIn, note }) {
    const session = await signIn()
    return timed(() => send('PUT', `notes/${note}/verification`, {}, session))
  },
  'lock a note': toggle(({ note }) => `notes/${note}/lock`),
  'retire a tree': toggle(({ top }) => `notes/${top}/retirement`, {}),
  'share a tree': toggle(({ top }) => `notes/${top}/groups/everybody`, { role: 'viewer' }),
  async 'move a tree'({ api, top, shelf }) {
    const time = await timed(() => api('POST', `notes/${top}/move`, { parentId: shelf }))
    await api('POST', `notes/${top}/move`, { parentId: null })
    return time
  },
  'trash and restore a tree': ({ api, top }) =>
    timed(() => api('DELETE', `notes/${top}`).then(() => api('POST', `notes/${top}/restore`))),
  'export a tree': get(({ top }) => `export?note=${top}`),
}
