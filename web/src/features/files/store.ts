import { createStore, del, entries, set } from 'idb-keyval'
import { defineStore } from 'pinia'
import { reactive } from 'vue'
import { ours } from '@/api/base'
import { isOutage } from '@/api/problem'
import { randomUUID } from '@/api/random'
import { findText, t } from '@/i18n'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import { storedPicture } from '@/data/offline/pinned/records'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { type NewFile, upload } from './api'
import { markdownFor } from './link'
import { download, nameFor } from './name'
import { sizeOfPicture } from './picture'
import { admit, typeAt } from './player'
import { sizeInWords } from './size'

/** A file that is kept on the device until it was sent. */
interface Waiting extends NewFile {
  user: string
  content: File
}

export interface Progress {
  sent: number
  size: number
  /** Why the file was not accepted. It is not sent again by itself. */
  refused?: string
}

/** How many files are held after they were shown or sent. */
const maxHeld = 40

/** The refusals that end when somebody makes room. They get a notice, because the file's place may be out of view. */
const lackOfRoom = ['disk-full', 'disk-limit-reached', 'storage-limit-reached']

/** The picture of a pinned note, in place of a download that failed. */
async function fromDevice(id: string, failure: unknown): Promise<File> {
  const picture = isOutage(failure) && (await storedPicture(id))
  if (!picture) throw failure
  return picture
}

/** Sends new files, and has the content of those in the texts that this person reads. */
export const useFiles = defineStore('files', () => {
  const { send, keeper } = useRuntime()
  const session = useSession()
  const notices = useNotices()
  const device = createStore(ours('noteworks-files'), 'files')
  const waiting = new Map<string, Waiting>()
  const progress = reactive(new Map<string, Progress>())
  const contents = new Map<string, Promise<File>>()

  /**
   * Puts a file into a note, whose id may be known later. Returns its id and the Markdown that shows it.
   * The file itself is sent as soon as there is a connection.
   */
  async function add(content: File, note: Promise<string>, keepMetadata: boolean): Promise<{ id: string; markdown: string }> {
    const name = nameFor(content.name)
    const one: Waiting = { id: randomUUID(), note: '', name, content, keepMetadata, user: session.user!.id }
    const size = await sizeOfPicture(content)
    keep(one)
    void note.then(async (id) => {
      one.note = id
      await set(one.id, one, device).catch(() => undefined) // without storage, it lasts as long as the page
      await sendAll()
    })
    return { id: one.id, markdown: markdownFor(one.id, name, size ?? sizeInWords(content.size)) }
  }

  function keep(one: Waiting) {
    waiting.set(one.id, one)
    progress.set(one.id, { sent: 0, size: one.content.size })
  }

  /** Goes on with the files of earlier visits. */
  async function resume(): Promise<void> {
    const kept = await entries<string, Waiting>(device).catch(() => [])
    for (const [id, one] of kept) if (one.user === session.user?.id && !waiting.has(id)) keep(one)
    await sendAll()
  }

  let sending = false
  async function sendAll(): Promise<void> {
    if (sending) return
    sending = true
    try {
      for (let next = nextWaiting(); next; next = nextWaiting()) await sendOne(next)
    } catch {
      // There is no connection. The next one tries again.
    } finally {
      sending = false
    }
  }
  const nextWaiting = () => [...waiting.values()].find(({ id, note }) => note && !progress.get(id)?.refused)

  /** Throws when there is no connection. */
  async function sendOne(one: Waiting): Promise<void> {
    const { id, content } = one
    try {
      await upload(send, one, (sent) => progress.set(id, { sent, size: content.size }))
    } catch (err) {
      const failure = apiErrorOf(err)
      // A full disk ends without a new connection, so the person gets the reason and can try again.
      if (failure.temporary && failure.code !== 'disk-full') throw failure
      const refused = findText(`reasons.${failure.code}`) ?? failure.detail
      progress.set(id, { sent: 0, size: content.size, refused })
      if (lackOfRoom.includes(failure.code)) notices.fail(noticeFor(one, refused))
      return
    }
    hold(id, Promise.resolve(content))
    forget(id)
  }

  const noticeFor = ({ name }: NewFile, reason: string) => t('files.refusedName', { name, reason })

  function dismissNotice(id: string) {
    const [one, reason] = [waiting.get(id), progress.get(id)?.refused]
    const notice = one && reason && notices.shown.find(({ text }) => text === noticeFor(one, reason))
    if (notice) notices.dismiss(notice.id)
  }

  /** Gives up sending a file. Its link stays in the text. */
  function forget(id: string) {
    dismissNotice(id)
    waiting.delete(id)
    progress.delete(id)
    void del(id, device).catch(() => undefined)
  }

  function retry(id: string) {
    dismissNotice(id)
    const { size } = waiting.get(id)!.content
    progress.set(id, { sent: 0, size })
    void sendAll()
  }

  /** The files of a note that have not arrived, also those of earlier visits. */
  function unsentIn(note: string | undefined): NewFile[] {
    return [...progress.keys()].flatMap((id) => waiting.get(id) ?? []).filter((one) => one.note === note)
  }

  /** The content of a file, from the device if it was not sent yet. */
  function read(id: string): Promise<File> {
    const here = waiting.get(id)
    if (here) return Promise.resolve(here.content)
    let content = contents.get(id)
    if (!content) {
      content = download(send, pathOf(id)).catch((err: unknown) => fromDevice(id, err))
      content.catch(() => contents.delete(id))
      hold(id, content)
    }
    return content
  }

  const isHere = (id: string) => waiting.has(id) || contents.has(id)
  const pathOf = (id: string) => `/api/v1/files/${id}`

  const typeOf = async (id: string): Promise<string> => (isHere(id) ? (await read(id)).type : typeAt(send, pathOf(id)))

  /** The paths that players read, once for each player. */
  const playing: string[] = []
  keeper.subscribe({ renewed: (token) => playing.forEach((path) => admit(path, token)), ended: () => playing.forEach((path) => admit(path)) })

  /** An address at which a player reads a file, until it is released. */
  async function lend(id: string): Promise<{ address: string; release(): void }> {
    if (isHere(id)) {
      const address = URL.createObjectURL(await read(id))
      return { address, release: () => URL.revokeObjectURL(address) }
    }
    const path = pathOf(id)
    const address = admit(path, await keeper.token())
    playing.push(path)
    function release() {
      playing.splice(playing.indexOf(path), 1)
      if (!playing.includes(path)) admit(path)
    }
    return { address, release }
  }

  function hold(id: string, content: Promise<File>) {
    contents.set(id, content)
    if (contents.size > maxHeld) contents.delete(contents.keys().next().value!)
  }

  return { add, resume, retry, forget, read, typeOf, lend, progress, unsentIn }
})
