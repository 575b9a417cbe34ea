import { useQueryClient } from '@tanstack/vue-query'
import { defineStore } from 'pinia'
import { ref, watch } from 'vue'
import { ours } from '@/api/base'
import type { Credentials, PasswordReset, Registration, Session, User } from '@/api/gen/user'
import { ApiError, isOutage } from '@/api/problem'
import { useRuntime } from '../runtime'

export type Phase = 'starting' | 'anonymous' | 'signed-in' | 'unreachable'

/** See docs/administer/people.md. */
export type Capability = 'share' | 'manage-people' | 'manage-settings' | 'read-audit' | 'download-archive' | 'unseal' | 'provision'

/**
 * Marks that this browser may have a refresh cookie. It is no secret; it saves a request that would
 * fail with 401.
 */
const signedInKey = ours('nw-signed-in')
/** The person, for a start without a network. */
const userKey = ours('nw-user')

/** The person who is signed in, the same in all tabs of this browser. */
export const useSession = defineStore('session', () => {
  const { keeper } = useRuntime()
  const client = useQueryClient()
  const phase = ref<Phase>('starting')
  const user = ref<User>()
  /** Why nobody is signed in; the sign-in page shows it. */
  const reason = ref<'none' | 'signed-out' | 'ended'>('none')
  const failure = ref<ApiError>()
  /** The last person who was signed in; their drafts may be on this device. */
  const lastUserId = ref('')
  /** From setting up a second factor while signing in. The app shows them once. */
  const recoveryCodes = ref<string[]>()
  /** Counts up when what this device has stored is no longer that of the person who is signed in. */
  const departures = ref(0)
  const tabs = new BroadcastChannel(ours('nw-session'))

  watch(user, (person) => person && localStorage.setItem(userKey, JSON.stringify(person)), { flush: 'sync' })
  keeper.subscribe({ renewed: () => undefined, ended: () => end('ended') })
  tabs.onmessage = ({ data }: MessageEvent<'out' | string>) => {
    if (data === 'out') end('signed-out')
    else if (!user.value && data === lastUserId.value) void start() // a reload would drop text that is only in memory
    else if (user.value?.id !== data) location.reload() // another tab signed in
  }

  /** Restores the session. Call it again if the server was unreachable. */
  async function start(): Promise<void> {
    // The server led here after signing in with the identity provider.
    const arrived = new URLSearchParams(location.search).has('signed-in')
    if (!arrived && !localStorage.getItem(signedInKey)) {
      phase.value = 'anonymous'
      return
    }
    // During a retry, the "unreachable" page stays until the server responds.
    if (phase.value !== 'unreachable') phase.value = 'starting'
    try {
      enter(await keeper.restore(), arrived)
    } catch (err) {
      if (!(err instanceof ApiError)) throw err
      if (err.status === 401) return // `ended` has been called
      if (isOutage(err) && (await startAlone(err.status !== 0))) return
      failure.value = err
      phase.value = 'unreachable'
    }
  }

  /**
   * Starts without a server, with what is on the device. Requests work as soon as it is back. If a server has
   * responded with an error, that is shown instead, unless the device has pinned notes.
   */
  async function startAlone(hasResponded: boolean): Promise<boolean> {
    const kept = localStorage.getItem(userKey)
    if (!kept) return false
    const { hasPinned, restoreReading } = await import('../offline/kept')
    if (hasResponded && !(await hasPinned())) return false
    await restoreReading(client)
    enter(JSON.parse(kept) as User)
    return true
  }

  async function signIn(credentials: Credentials, queued?: () => void): Promise<void> {
    welcome(await keeper.signIn(credentials, queued))
  }

  async function signUp(registration: Registration): Promise<void> {
    enter(await keeper.signUp(registration), true)
  }

  async function resetPassword(reset: PasswordReset): Promise<void> {
    welcome(await keeper.resetPassword(reset))
  }

  function welcome(session: Session): void {
    recoveryCodes.value = session.recoveryCodes
    enter(session.user, true)
  }

  async function signOut(): Promise<void> {
    await keeper.signOut()
    tabs.postMessage('out')
    end('signed-out')
  }

  function enter(person: User, tell = false): void {
    if (localStorage.getItem(userKey)?.includes(person.id) === false) departures.value++
    localStorage.setItem(signedInKey, '1')
    user.value = person
    lastUserId.value = person.id
    reason.value = 'none'
    phase.value = 'signed-in'
    if (tell) tabs.postMessage(person.id)
  }

  /** Ends the session in this tab. Drafts stay on the device. */
  function end(why: 'signed-out' | 'ended'): void {
    keeper.forget()
    if (user.value || localStorage.getItem(userKey)) departures.value++
    localStorage.removeItem(signedInKey)
    localStorage.removeItem(userKey)
    reason.value = user.value || why === 'signed-out' ? why : 'none'
    user.value = recoveryCodes.value = undefined
    phase.value = 'anonymous'
  }

  /** What the server says that the person may do in the workspace. */
  const can = (what: Capability): boolean => !!user.value?.can?.includes(what)

  const state = { phase, user, departures, lastUserId, reason, failure, recoveryCodes }
  return { ...state, can, start, signIn, signUp, resetPassword, signOut, end }
})
