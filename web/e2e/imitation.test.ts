// The model test of saving imitates a browser. Each story here must end the same way in that
// imitation and in Chromium, with the app's own store of drafts.
import { readFile } from 'node:fs/promises'
import { transformWithOxc } from 'vite'
import { describe, expect, it } from 'vitest'
import type { Draft, DraftStore } from '../src/data/offline/drafts'
import { Browser } from '../src/testing/saving/browser'
import { eventually, newAccount, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })

interface Globals {
  locks: LockManager
  drafts: DraftStore
  channel: BroadcastChannel
  log: unknown[]
}

interface Tab {
  /** The function may run in a page, so it cannot use variables from outside. */
  run<Result, Arg>(act: (globals: Globals, arg: Arg) => Result, arg?: Arg): Promise<Awaited<Result>>
  close(): Promise<void>
}

function imitation(): Promise<Tab[]> {
  const browser = new Browser()
  const tabs = [browser.open(), browser.open()].map((tab): Tab => {
    const globals = { locks: tab.locks, drafts: tab.drafts, channel: tab.channel('test'), log: [] }
    return { run: (act, arg) => Promise.resolve(act(globals, arg!)), close: () => Promise.resolve(tab.close()) }
  })
  return Promise.resolve(tabs)
}

async function chromium(): Promise<Tab[]> {
  const file = new URL('../src/data/offline/drafts.ts', import.meta.url)
  const { code } = await transformWithOxc(await readFile(file, 'utf8'), file.pathname)
  const script = `${code}
    const channel = new BroadcastChannel('test')
    window.globals = { locks: navigator.locks, drafts: indexedDrafts(), channel, log: [] }`
  const body = `<script type="module">${script}</script>`
  const context = (await at(newAccount('Ann'))).page.context()
  await context.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body }))
  const tabs = [0, 1].map(async (): Promise<Tab> => {
    const page = await context.newPage()
    await page.goto('./empty')
    return {
      run: (act, arg) => page.evaluate(`(${String(act)})(globals, ${JSON.stringify(arg)})`),
      close: () => page.close(),
    }
  })
  return Promise.all(tabs)
}

const logs = (tab: Tab, wanted: unknown[]) =>
  eventually(async () => expect(await tab.run(({ log }) => log)).toEqual(wanted))
const held = (tab: Tab) => tab.run(async ({ locks }) => (await locks.query()).held!.map(({ name }) => name))
const stored = (tab: Tab) => tab.run(async ({ drafts }) => (await drafts.all('ann')).map((one) => one.key + one.tab))

const mine = { title: '', body: '', tags: [] }
const draftOf = (key: string, savedAt: number): Draft =>
  ({ key, savedAt, tab: 'A', userId: 'ann', createKey: '', mine })

describe.each([imitation, chromium].map((open) => [open.name, open] as const))('%s', (_, open) => {
  it('a lock is held until its tab closes or its callback ends, and is granted in the order of requests', async () => {
    const [a, b] = (await open()) as [Tab, Tab]
    await a.run(({ locks, log }) => void locks.request('tab', () => new Promise(() => log.push('granted'))))
    await logs(a, ['granted'])
    await b.run(({ locks, log }) => {
      void locks.request('tab', async () => {
        void locks.request('tab', () => log.push('nested'))
        log.push(`first, with ${(await locks.query()).held!.length} held`)
      })
      void locks.request('tab', () => log.push('second'))
    })
    expect([await held(b), await b.run(({ log }) => log)]).toEqual([['tab'], []])
    await a.close()
    await logs(b, ['first, with 1 held', 'second', 'nested'])
    await eventually(async () => expect(await held(b)).toEqual([]))
  })

  it('a message reaches the other tab as a copy, in order', async () => {
    const [a, b] = (await open()) as [Tab, Tab]
    for (const tab of [a, b]) await tab.run(({ channel, log }) => void (channel.onmessage = (e) => log.push(e.data)))
    await a.run(({ channel }) => {
      const message = { n: 1 }
      channel.postMessage(message)
      message.n = 2
      channel.postMessage(message)
    })
    await logs(b, [{ n: 1 }, { n: 2 }])
    await logs(a, [])
  })

  it('one claim of a draft succeeds, and then its previous owner cannot remove it', async () => {
    const [a, b] = (await open()) as [Tab, Tab]
    const [older, newer] = [draftOf('2', 1), draftOf('1', 2)]
    await a.run(({ drafts }, all) => Promise.all(all.map((one) => drafts.put(one))), [newer, older])
    expect(await stored(b)).toEqual(['2A', '1A'])
    const claims = await Promise.all([a, b].map((tab) => tab.run(({ drafts }, one) => drafts.claim(one, 'B'), older)))
    expect(claims.filter(Boolean)).toEqual([{ ...older, tab: 'B' }])

    await a.run(({ drafts }, one) => drafts.remove(one), older)
    await a.run(({ drafts }, [one, old]) => drafts.put(one!, old), [draftOf('3', 3), older])
    await a.run(({ drafts }, [one, old]) => drafts.put(one!, old), [draftOf('4', 4), newer])
    await a.close()
    expect(await stored(b)).toEqual(['2B', '3A', '4A'])
    await b.run(({ drafts }) => drafts.remove({ key: '2', tab: 'B' }))
    expect(await stored(b)).toEqual(['3A', '4A'])
  })
})
