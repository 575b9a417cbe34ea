import './node'
import './platform'
import './dom'
import type { Note } from '@/api/gen/note'
import type { User } from '@/api/gen/user'
import type { Request, Send } from '@/api/http'
import { notesApi } from '@/api/notes'
import { ApiError, problemOf, unreachable } from '@/api/problem'
import { deletedIn, knownIn } from '@/features/import/plan/existing'
import { countsOf, hasTables, planFor } from '@/features/import/plan/plan'
import { sentenceOf } from '@/features/import/report/sentence'
import { Import, type Place } from '@/features/import/send/run'
import { openSources } from '@/features/import/read/source'
import { explain } from '@/ui/failure'
import { HostBlob, HostFile } from './blob'
import { later } from './host'

/** The answer to a request, as the command gives it. */
interface Answer {
  /** 0 without an answer. */
  status: number
  headers: Record<string, string>
  body: string
}

const send: Send = async <T>(path: string, { method = 'GET', query = {}, body }: Request = {}) => {
  const asked = Object.entries(query).flatMap(([name, value]) => (value === undefined || value === '' ? [] : `${name}=${encodeURIComponent(value)}`))
  const isFile = body instanceof HostBlob
  const request = JSON.stringify({ method, path: path + (asked.length ? `?${asked.join('&')}` : ''), isFile })
  const sent = isFile ? body.bytes().toBase64() : body === undefined ? '' : JSON.stringify(body)
  const { status, headers, body: text } = JSON.parse(await later((id) => hostSend(id, request, sent))) as Answer
  if (!status) throw unreachable('')
  const json = () => Promise.resolve().then(() => JSON.parse(text) as unknown)
  if (status >= 300) throw await problemOf({ status, headers: { get: (name: string) => headers[name] ?? null }, json } as Response, '', body)
  if (status === 204) return undefined as T
  return json().catch(() => {
    throw unreachable('') // another server answered
  }) as Promise<T>
}

/** Files as the command lists them. */
interface Named {
  path: string
  file: number
  size: number
  changed: number
}

/** What the command asks for. */
interface Order extends Place {
  files: Named[]
  onlyLook: boolean
  hasRowNotes: boolean
}

/** Looks through the files, and imports their notes unless only a preview is wanted. */
async function bring({ files, onlyLook, below, isFlat, hasRowNotes }: Order) {
  const chosen = files.map(({ path, file, size, changed }) => HostFile.at(path, file, size, changed))
  const [me, known] = await Promise.all([send<User>('/api/v1/me'), knownIn(notesApi(send))])
  if (below) await checkParent(below)
  const opened = { ...(await openSources(chosen as unknown as File[])), hasRowNotes }
  const deleted = await deletedIn(send)
  const plan = await planFor(opened, me.id, known, deleted, (share) => hostProgress('looked through', share))
  const run = new Import(plan, { below, isFlat }, send, (share) => hostProgress('imported', share))
  let failure = ''
  try {
    if (!onlyLook) await run.run()
  } catch (err) {
    failure = reasonFor(err)
  }
  return {
    ...countsOf(plan),
    ...(isFlat ? { folders: 0 } : {}),
    plainTables: !hasRowNotes && hasTables(plan),
    imported: run.outcome.made,
    problems: [...plan.problems, ...run.outcome.problems].map((problem) => ({
      path: problem.path,
      why: problem.why,
      text: sentenceOf(problem),
    })),
    failure,
  }
}

async function checkParent(id: string): Promise<void> {
  const role = await send<Note>(`/api/v1/notes/${id}`).then(
    (note) => note.role,
    (err: unknown) => (err instanceof ApiError && err.status === 404 ? undefined : Promise.reject(err as Error)),
  )
  if (role !== 'owner' && role !== 'editor') throw new Error('--below should name a note that you can edit')
}

const reasonFor = (err: unknown) => (err instanceof ApiError ? explain(err).text : err instanceof Error ? err.message : String(err))

Object.assign(globalThis, {
  bring: (order: string) =>
    void bring(JSON.parse(order) as Order).then(
      (result) => hostEnd(JSON.stringify(result), ''),
      (err: unknown) => hostEnd('', reasonFor(err)),
    ),
})
