import { inject, type InjectionKey } from 'vue'
import { authorized, sender, type Send } from '@/api/http'
import { notesApi, type NotesApi } from '@/api/notes'
import { peopleApi, readWorkspace, type PeopleApi } from '@/api/people'
import { randomHex } from '@/api/random'
import { acrossTabs, SessionKeeper } from '@/api/session'
import { Suspension } from '@/api/suspension'
import { WritePause } from '@/api/writePause'
import { indexedDrafts, type DraftStore } from '../offline/drafts'

/** Objects that the features share; one set per page. */
export interface Runtime {
  /** Sends requests without credentials. */
  anonymous: Send
  /** Sends requests of the person who is signed in. */
  send: Send
  keeper: SessionKeeper
  suspension: Suspension
  moving: WritePause
  diskFull: WritePause
  notes: NotesApi
  people: PeopleApi
  drafts: DraftStore
  /** The id of this tab. */
  tab: string
}

const key: InjectionKey<Runtime> = Symbol('runtime')
export const runtimeKey = key

export function createRuntime(): Runtime {
  const plain = sender()
  const suspension = new Suspension(() => readWorkspace(plain))
  const moving = new WritePause('workspace-moving', 20_000)
  const diskFull = new WritePause('disk-full', 45_000)
  const anonymous = suspension.watching(moving.watching(diskFull.watching(plain)))
  const keeper = new SessionKeeper(anonymous, acrossTabs)
  const send = authorized(anonymous, keeper)
  return {
    anonymous,
    send,
    keeper,
    suspension,
    moving,
    diskFull,
    notes: notesApi(send),
    people: peopleApi(send),
    drafts: indexedDrafts(),
    tab: randomHex(8),
  }
}

export function useRuntime(): Runtime {
  const runtime = inject(key)
  if (!runtime) throw new Error('no runtime provided')
  return runtime
}
