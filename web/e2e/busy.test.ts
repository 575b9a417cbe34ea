// A program changes many notes while a page shows them. The page learns of it by events, and must
// not add a request of its own for each.
import { describe, expect, it } from 'vitest'
import type { Note, NoteList } from '@/api/gen/note'
import type { Session } from '@/api/gen/user'
import { type Account, eventually, newAccount, type Person, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

/** BUSY_NOTES=3000 for a longer test. */
const count = Number(process.env.BUSY_NOTES ?? 600)
const atOnce = 40
/** Milliseconds for a test, also on a busy machine. */
const timeout = 60_000 + 200 * count

/** A program that uses the API for a person. */
class Program {
  private constructor(private readonly session: Session) {}

  static async signedUp(account: Account): Promise<Program> {
    return new Program(await call<Session>('POST', '/auth/register', account))
  }

  static async signedIn({ email, password }: Account): Promise<Program> {
    return new Program(await call<Session>('POST', '/auth/login', { email, password }))
  }

  get id(): string {
    return this.session.user.id
  }

  send<T>(method: string, path: string, body?: unknown): Promise<T> {
    return call<T>(method, path, body, this.session.accessToken)
  }

  /** Writes the notes, 40 at a time, and returns how many it wrote in a second. */
  async writes(name: string, then: (note: Note) => Promise<unknown> = () => Promise.resolve()): Promise<number> {
    const begin = Date.now()
    let next = 0
    const work = async () => {
      while (next < count) await then(await this.send<Note>('POST', '/notes', { title: `${name} ${next++}`, body: 'Written by a program.' }))
    }
    await Promise.all(Array.from({ length: atOnce }, work))
    return Math.round((count / (Date.now() - begin)) * 1_000)
  }

  async newest(): Promise<string[]> {
    const { items } = await this.send<NoteList>('GET', '/notes?limit=20')
    return items.map(({ title }) => title)
  }
}

/** Repeats a request that the server refuses because it is busy, after a pause. */
async function call<T>(method: string, path: string, body?: unknown, token?: string): Promise<T> {
  const answer = await fetch(`${stack().url}/api/v1${path}`, {
    method,
    headers: { 'Content-Type': 'application/json', ...(token ? { Authorization: `Bearer ${token}` } : {}) },
    body: JSON.stringify(body),
  })
  if (answer.status === 503) {
    await new Promise((resume) => setTimeout(resume, 250))
    return call(method, path, body, token)
  }
  if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`)
  return (await answer.json()) as T
}

/** The requests to the API that a page sends from now on. */
async function requestsOf({ page }: Person): Promise<string[]> {
  await page.waitForLoadState('networkidle')
  const sent: string[] = []
  page.on('request', (request) => {
    const { pathname, search } = new URL(request.url())
    if (pathname.startsWith('/api/')) sent.push(`${request.method()} ${pathname}${search}`)
  })
  return sent
}

/** Waits until the page shows the newest notes in the server's order. */
async function showsNewest(person: Person, program: Program): Promise<void> {
  const expected = await program.newest()
  const titles = person.page.locator('[data-list-item] bdi.font-medium')
  await eventually(async () => expect((await titles.allInnerTexts()).slice(0, expected.length)).toEqual(expected))
}

describe('an open page asks for hardly anything', { timeout }, () => {
  it('while a program creates many notes for the same person', async () => {
    const account = newAccount('Ann')
    const program = await Program.signedUp(account)
    const alone = await program.writes('Before')
    const ann = await at(account)
    await ann.signsIn()
    const sent = await requestsOf(ann)
    const drawn = await ann.page.locator('section[aria-label="List of notes"]').evaluateHandle((list) => {
      const seen = { times: 0 }
      new MutationObserver(() => seen.times++).observe(list, { childList: true, subtree: true })
      return seen
    })
    const watched = await program.writes('Note')
    await showsNewest(ann, program)
    console.log(`${count} notes: ${alone}/s without the page, ${watched}/s with it; it sent ${sent.length} requests`)
    expect((await drawn.jsonValue()).times, 'how often the list was drawn').toBeLessThan(10 + (2 * count) / watched)
    expect(sent.length, sent.join('\n')).toBeLessThan(4 + count / 60)
  })

  it('while somebody shares many notes with the person', async () => {
    const ben = await signedUp('Ben')
    const bens = await Program.signedIn(ben.account)
    const anns = await Program.signedUp(newAccount('Ann'))
    const sent = await requestsOf(ben)
    const rate = await anns.writes('Shared', ({ id }) => anns.send('PUT', `/notes/${id}/shares/${bens.id}`, { role: 'viewer' }))
    await showsNewest(ben, bens)
    await ben.page.getByText(/shared “Shared/).first().waitFor()
    console.log(`${count} shared notes: ${rate}/s; the page sent ${sent.length} requests`)
    // The sidebar, the list and the inbox are read again every few seconds, however many notes arrive.
    expect(sent.length, sent.join('\n')).toBeLessThan(10 + (2 * count) / rate)
  })
})
