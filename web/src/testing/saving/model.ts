// Ann, with up to three tabs, and Ben work in one note while things go wrong. The saving code and
// undo are real; the browser and the note service are imitations, and the timers must be fake.
import { expect, vi } from 'vitest'
import { randomOf } from '../random'
import type { StorageHealth } from './browser'
import { type Accident, Device } from './device'
import { added, lettersIn, NoteService } from './service'
import type { AppTab } from './tab'

interface Letter {
  typedAt: number
  /** A title that two people have changed has both names, so its letters can be there twice. */
  inTitle: boolean
  /** Somebody has deleted it, or its last copy was destroyed after a warning. */
  mayBeGone: boolean
  /** How often it was typed, or brought back by undo. */
  insertions: number
}

const steps = 60
const accidents: Accident[] = ['request is lost', 'response is lost', 'response is lost', 'stalls']
const freezeTime = 10_000
const day = 24 * 3_600_000
/** Milliseconds after which text is on the device, and after which the page has noticed a storage that hangs. */
const [writeTime, hangTime] = [1_500, 7_000]

const count = (letter: string, all: string[]) => all.filter((one) => one === letter).length
const lettersOf = ({ title, body }: { title: string; body: string }) => lettersIn(title + body)

export class Model {
  /** The steps so far, for the message of a failure. */
  readonly log: string[] = []
  private readonly upTo: (limit: number) => number
  private readonly service = new NoteService()
  private readonly note = this.service.create('ann', { title: 'Plan', body: 'a:\nb:\nc:\nd:' })
  private readonly devices: [ann: Device, ben: Device]
  private readonly letters = new Map<string, Letter>()
  /** The tabs of a device cannot know all of its unsent text before this time. */
  private readonly blindUntil = new Map<Device, number>()

  constructor(seed: number) {
    const upTo = (this.upTo = randomOf(seed))
    vi.spyOn(Math, 'random').mockImplementation(() => upTo(1_000) / 1_000)
    const deviceOf = (person: string, hasLocks: boolean) => new Device(person, hasLocks, this.service, this.note, upTo)
    this.devices = [deviceOf('ann', seed % 3 > 0), deviceOf('ben', true)]
    this.service.onEvent = (event) => this.devices.forEach((device) => device.hear(event))
  }

  async run(): Promise<void> {
    const [ann, ben] = this.devices
    for (const device of [ann, ann, ben]) device.open()
    await vi.advanceTimersByTimeAsync(100)
    for (let left = steps; left > 0; left--) {
      this.step(this.upTo(5) ? ann : ben)
      await vi.advanceTimersByTimeAsync(this.pick([20, 20, 150, 700, 2_000, 6_000]))
      this.devices.forEach((device) => this.expectTrueStates(device))
    }
    await this.recover()
    this.expectEachLetterOnce()
  }

  private pick<T>(from: T[]): T {
    return from[this.upTo(from.length)]!
  }

  private step(device: Device): void {
    const tab = this.pick(device.tabs)
    const actions: [name: string, weight: number, act: () => void][] = [
      ['types', 12, () => this.edit(tab, () => this.typeLetter(tab))],
      ['deletes', 2, () => this.edit(tab, () => this.deleteLetter(tab))],
      ['undoes', 2, () => this.edit(tab, () => tab.undo())],
      ['renames', 1, () => tab.session?.edit({ title: tab.session.mine.title + this.newLetter(true) })],
      ['writes a new note', 1, () => this.compose(tab)],
      ['reloads', 2, () => (this.close(device, tab), device.open())],
      ['closes', 2, () => device.tabs.length > 1 && this.close(device, tab)],
      ['opens a tab', 2, () => device.tabs.length < 3 && device.open()],
      ['has an accident', 3, () => device.accidents.push(this.pick(accidents))],
      ['goes offline', 2, () => device.setOnline(false)],
      ['goes online', 2, () => device.setOnline(true)],
      ['lets a day pass', 1, () => this.passDay()],
      ['is signed out', 1, () => device.setSignedIn(false)],
      ['signs in', 4, () => device.setSignedIn(true)],
      ['breaks the storage', 1, () => this.setStorage(device, this.pick(['full', 'fails', 'hangs']))],
      ['mends the storage', 2, () => this.setStorage(device, 'works')],
      ['freezes', device.hasLocks ? 0 : 2, () => this.freeze(device, tab)],
    ]
    const [name, , act] = this.pick(actions.flatMap((action) => Array<typeof action>(action[1]).fill(action)))
    this.log.push(`${performance.now()} ${device.person}, tab ${device.tabs.indexOf(tab)} ${name}`)
    act()
  }

  private newLetter(inTitle = false): string {
    const letter = String.fromCodePoint(0x4e00 + this.letters.size)
    this.log.push(`${this.log.pop()} ${letter}`)
    this.letters.set(letter, { typedAt: performance.now(), inTitle, mayBeGone: false, insertions: inTitle ? 1 : 0 })
    return letter
  }

  private typeLetter(tab: AppTab): void {
    const { doc } = tab.editor
    tab.type({ from: doc.line(1 + this.upTo(doc.lines)).to, insert: ` ${this.newLetter()}` })
  }

  private deleteLetter(tab: AppTab): void {
    const text = tab.editor.doc.toString()
    const at = text.indexOf(` ${this.pick(lettersIn(text))}`)
    if (at >= 0) tab.type({ from: at, to: at + 2 })
  }

  private edit(tab: AppTab, act: () => void): void {
    if (!tab.session) return
    const before = tab.editor.doc.toString()
    act()
    const after = tab.editor.doc.toString()
    for (const letter of added(before, after)) this.letters.get(letter)!.insertions++
    for (const letter of added(after, before)) this.letters.get(letter)!.mayBeGone = true
  }

  private compose(tab: AppTab): void {
    if (!tab.session) return
    const body = this.newLetter()
    this.letters.get(body)!.insertions++
    void tab.editing.compose({ title: '', body, tags: [] })
  }

  private passDay(): void {
    vi.setSystemTime(Date.now() + day)
    this.service.forget()
  }

  private setStorage(device: Device, health: StorageHealth): void {
    if (device.browser.health === health) return
    device.browser.health = health
    this.blind(device, hangTime)
  }

  private freeze(device: Device, tab: AppTab): void {
    tab.options.window.silentUntil = performance.now() + freezeTime
    this.blind(device, freezeTime + hangTime)
  }

  private blind(device: Device, time: number): void {
    this.blindUntil.set(device, Math.max(this.blindUntil.get(device) ?? 0, performance.now() + time))
  }

  private isBlind(device: Device): boolean {
    return device.browser.health !== 'works' || performance.now() < (this.blindUntil.get(device) ?? 0)
  }

  private close(device: Device, tab: AppTab): void {
    const stored = [...device.browser.records.values()].flatMap(({ mine }) => lettersOf(mine))
    const destroyed = tab.sessions
      .flatMap((session) => lettersOf(session.mine).map((letter) => ({ letter, session })))
      .filter(({ letter }) => !stored.includes(letter) && this.isUnsent(letter))
    const warned = device.close(tab)
    for (const { letter, session } of destroyed) {
      const known = this.letters.get(letter)!
      const isRecent = performance.now() - known.typedAt < (this.isBlind(device) ? hangTime : writeTime)
      expect(warned && (isRecent || session.deviceFails), `a warning before ${letter} is destroyed`).toBe(true)
      known.mayBeGone = true
    }
  }

  private isUnsent(letter: string): boolean {
    const { service } = this
    const isOnServer = service.received.includes(letter) || service.read(this.note.id).title.includes(letter)
    return !isOnServer && !this.letters.get(letter)!.mayBeGone
  }

  private expectTrueStates(device: Device): void {
    for (const { session, editor } of device.tabs) if (session) expect(editor.doc.toString()).toBe(session.mine.body)
    if (this.isBlind(device)) return
    const { id } = this.note
    const drafts = [...device.browser.records.values()].filter(({ noteId }) => noteId === id)
    const sessions = device.tabs.flatMap((tab) => tab.sessions).filter((session) => session.id === id)
    const unsent = [...drafts, ...sessions].flatMap(({ mine }) => lettersOf(mine)).filter((one) => this.isUnsent(one))
    if (unsent.length) expect(device.tabs.map(({ state }) => state), `${unsent.join()} unsent`).not.toContain('saved')
  }

  /** Ends all faults. Nobody touches a tab. */
  private async recover(): Promise<void> {
    for (const device of this.devices) {
      device.accidents.length = 0
      this.setStorage(device, 'works')
      device.setOnline(true)
      device.setSignedIn(true)
    }
    await vi.advanceTimersByTimeAsync(40_000)
    const tabs = this.devices.flatMap((device) => device.tabs)
    for (const { state, editing } of tabs) expect([state, editing.unsent.length]).toEqual(['saved', 0])

    for (const { editing } of tabs) editing.outdated(this.note.id) // its last read may have failed
    await vi.advanceTimersByTimeAsync(3_000)
    const { title, body } = this.service.read(this.note.id)
    for (const { session } of tabs) expect(session?.mine).toMatchObject({ title, body })
  }

  private expectEachLetterOnce(): void {
    const { notes, suggested, received } = this.service
    const present = [...[...notes.values()].flatMap(lettersOf), ...suggested]
    for (const [letter, { inTitle, mayBeGone, insertions }] of this.letters) {
      if (!mayBeGone) expect(present, `${letter} is lost`).toContain(letter)
      const copies = Math.max(count(letter, present), count(letter, received))
      if (!inTitle) expect(copies, `${letter} is doubled`).toBeLessThanOrEqual(insertions)
    }
  }
}
