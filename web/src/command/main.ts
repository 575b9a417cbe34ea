import './node'
import './platform'
import './dom'
import type { Note } from '@/api/gen/note'
import type { User } from '@/api/gen/user'
import type { Request, Send } from '@/api/http'
import { ApiError, problemOf, unreachable } from '@/api/problem'
import { Existing } from '@/features/import/plan/existing'
import { type Choices, placeNotes } from '@/features/import/plan/placement'
import { hasTables, planFor } from '@/features/import/plan/plan'
import type { Reading } from '@/features/import/read/folders'
import { openSources } from '@/features/import/read/source'
import type { Cause, Problem } from '@/features/import/report/problem'
import { sentenceOf } from '@/features/import/report/sentence'
import { countsOf, problemsOf } from '@/features/import/report/summary'
import { Import } from '@/features/import/send/run'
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
  const asked = Object.entries(query).flatMap(([name, value]) =>
    value === undefined || value === null || value === '' ? [] : `${name}=${encodeURIComponent(value)}`,
  )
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
interface Order extends Choices, Reading {
  files: Named[]
  onlyLook: boolean
}

const otherEncoding = 'Use --encoding to choose another. If the file is imported already, delete its notes first.'

/** The flag that changes what a line of the report says. */
const flags: Partial<Record<Cause, string>> = {
  elsewhere: 'Use --copy to import a copy.',
  deleted: 'Use --deleted to import it again.',
  encoding: otherEncoding,
  wrongEncoding: otherEncoding,
}

const textOf = (problem: Problem) => [sentenceOf(problem), problem.cause && flags[problem.cause]].join(' ').trim()

/** Looks through the files, and imports their notes unless only a preview is wanted. */
async function bring(order: Order) {
  const { files, onlyLook, below, isFlat, hasRowNotes } = order
  const chosen = files.map(({ path, file, size, changed }) => HostFile.at(path, file, size, changed))
  const me = await send<User>('/api/v1/me')
  if (below) await checkParent(below)
  const opened = await openSources(chosen as unknown as File[])
  const plan = await planFor(opened, order, (share) => hostProgress('looked through', share))
  const steps = await placeNotes(plan, await Existing.read(send, me.id), order)
  const run = new Import(plan, steps, send, { isFlat, progress: (share) => hostProgress('imported', share) })
  let failure = ''
  try {
    if (!onlyLook) await run.run()
  } catch (err) {
    failure = reasonFor(err)
  }
  return {
    ...countsOf(plan, steps),
    plainTables: !hasRowNotes && hasTables(plan),
    imported: run.outcome.made,
    problems: [...problemsOf(plan, steps), ...run.outcome.problems].map((problem) => ({
      path: problem.path,
      why: problem.why,
      text: textOf(problem),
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
