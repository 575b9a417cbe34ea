import './platform'
import './dom'
import type { User } from '@/api/gen/user'
import type { Request, Send } from '@/api/http'
import { notesApi } from '@/api/notes'
import { ApiError, problemOf, unreachable } from '@/api/problem'
import { knownIn } from '@/features/import/known'
import { planFor } from '@/features/import/plan'
import type { Problem } from '@/features/import/problem'
import { Import } from '@/features/import/run'
import { openSources } from '@/features/import/source'
import words from '@/i18n/import/en'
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

/** Looks through the files, and imports their notes unless only a preview is wanted. */
async function bring(files: Named[], onlyLook: boolean) {
  const problems: Problem[] = []
  const chosen = files.map(({ path, file, size, changed }) => HostFile.at(path, file, size, changed))
  const [me, known] = await Promise.all([send<User>('/api/v1/me'), knownIn(notesApi(send))])
  const sources = await openSources(chosen as unknown as File[], (problem) => problems.push(problem))
  const plan = await planFor(sources, me.id, known, (share) => hostProgress('looked through', share))
  const run = new Import(plan, send, (share) => hostProgress('imported', share), { get aborted() { return hostStopped() } } as AbortSignal)
  let failure = ''
  try {
    if (!onlyLook) await run.run()
  } catch (err) {
    failure = reasonFor(err)
  }
  return {
    notes: plan.ids.size - plan.known.size,
    files: plan.files.size,
    known: plan.known.size,
    imported: run.outcome.made.length,
    problems: [...problems, ...plan.problems, ...run.outcome.problems].map(({ path, why, detail }) => ({ path, why, text: detail ?? words.why[why] })),
    failure,
  }
}

const reasonFor = (err: unknown) => (err instanceof ApiError ? explain(err).text : String(err))

Object.assign(globalThis, {
  bring: (files: string, onlyLook: boolean) =>
    void bring(JSON.parse(files) as Named[], onlyLook).then(
      (result) => hostEnd(JSON.stringify(result), ''),
      (err: unknown) => hostEnd('', reasonFor(err)),
    ),
})
