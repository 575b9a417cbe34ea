import type { LiveData } from '@/api/gen/live/events'
import type { Note } from '@/api/gen/note'
import { ApiError, unreachable } from '@/api/problem'
import type { Backend } from '@/data/saving/sender'
import { Browser, type BrowserTab, sleep } from './browser'
import type { NoteService } from './service'
import { AppTab } from './tab'

/** What happens to a request. One that `stalls` reaches the server after its client has given up. */
export type Accident = 'request is lost' | 'response is lost' | 'stalls'

/** One person's browser with its tabs, and its connection to the service. */
export class Device {
  readonly browser: Browser
  readonly tabs: AppTab[] = []
  /** What happens to the next requests. */
  readonly accidents: Accident[] = []
  private online = true
  private signedIn = true

  constructor(
    readonly person: string,
    readonly hasLocks: boolean,
    private readonly service: NoteService,
    /** The note as the device has last read it. */
    private note: Note,
    private readonly upTo: (limit: number) => number,
  ) {
    this.browser = new Browser(() => 1 + upTo(10))
  }

  open(): AppTab {
    const { person, hasLocks } = this
    if (this.online) this.note = this.service.read(this.note.id)
    const window = this.browser.open()
    const tab = new AppTab({ person, hasLocks, window, note: this.note, backend: this.backendOf(window) })
    if (this.signedIn) tab.signIn()
    this.tabs.push(tab)
    return tab
  }

  /** Returns whether the page has warned. */
  close(tab: AppTab): boolean {
    this.tabs.splice(this.tabs.indexOf(tab), 1)
    return tab.close()
  }

  setOnline(online: boolean): void {
    if (online === this.online) return
    this.online = online
    for (const tab of this.tabs) {
      tab.session?.setConnected(online)
      if (online) tab.reconnect()
    }
  }

  setSignedIn(signedIn: boolean): void {
    if (signedIn === this.signedIn) return
    this.signedIn = signedIn
    for (const tab of this.tabs) {
      if (signedIn) tab.signIn()
      else tab.endSignIn()
    }
  }

  hear(event: LiveData['note.v1.NoteChanged']): void {
    if (!this.online) return
    for (const tab of this.tabs) setTimeout(() => tab.editing.hear(event), this.upTo(200))
  }

  private backendOf(window: BrowserTab): Backend {
    const { service, person } = this
    const send = <T>(handle: () => T) =>
      window.closed ? new Promise<T>(() => undefined) : window.whileOpen(this.request(handle))
    return {
      create: (note, key) => send(() => service.create(person, note, key)),
      read: (id) => send(() => service.read(id)),
      change: (id, previous, change) => send(() => service.change(person, id, previous, change)),
      type: (id, edit, origin) => send(() => service.type(person, id, edit, origin)),
      merge: (id, late, typedAt) => send(() => service.merge(person, id, late, typedAt)),
      changes: (id, since, checksum) => send(() => service.changes(id, since, checksum)),
      revision: (id, version) => send(() => service.revision(id, version)),
      verify: (id, version, checksum) => send(() => service.changes(id, version, checksum)),
    }
  }

  private async request<T>(handle: () => T): Promise<T> {
    await sleep(this.upTo(200))
    const accident = this.online ? this.accidents.shift() : 'request is lost'
    if (accident === 'request is lost') throw unreachable('')
    if (!this.signedIn) throw new ApiError(401, 'session-ended', '', '')
    const response = sleep(accident === 'stalls' ? this.upTo(8_000) : 0).then(handle)
    void response.catch(() => undefined)
    await sleep(1 + this.upTo(200))
    if (accident || !this.online) throw unreachable('')
    return response
  }
}
