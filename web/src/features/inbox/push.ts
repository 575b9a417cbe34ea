import { onScopeDispose, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'

/** Who wants to be told on this device. Somebody else who signs in here does not. */
const key = 'nw-push'

export const canPush = 'serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window

/** Whether this browser is told of new notifications while the app is closed. */
export function usePush() {
  const { people } = useRuntime()
  const session = useSession()
  const on = ref(canPush && Notification.permission === 'granted' && localStorage.getItem(key) === session.user?.id)

  /** Returns false if the person does not allow it. */
  async function turnOn(): Promise<boolean> {
    if ((await Notification.requestPermission()) !== 'granted') return false
    await subscribe()
    localStorage.setItem(key, session.user!.id)
    return (on.value = true)
  }

  async function subscribe() {
    const { pushManager } = await navigator.serviceWorker.ready
    await (await pushManager.getSubscription())?.unsubscribe() // it may be for another key
    const { key: applicationServerKey } = await people.push()
    const { endpoint, keys } = (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })).toJSON()
    await people.subscribe({ endpoint: endpoint!, p256dh: keys!.p256dh!, auth: keys!.auth! })
  }

  async function turnOff() {
    await people.unsubscribe()
    localStorage.removeItem(key)
    on.value = false
    const { pushManager } = await navigator.serviceWorker.ready
    await (await pushManager.getSubscription())?.unsubscribe()
  }

  /** Subscribes again where the server has forgotten it, for example because the session is new, or the browser has ended it. */
  async function renew() {
    if (!on.value) return
    const { pushManager } = await navigator.serviceWorker.ready
    if (!(await pushManager.getSubscription()) || !(await people.push()).subscribed) await subscribe()
  }

  return { on, turnOn, turnOff, renew }
}

/** Opens the notification that somebody has clicked outside of the app. */
export function useOpenedNotification(): void {
  if (!canPush) return
  const router = useRouter()
  const open = ({ data }: MessageEvent<{ open?: string }>) => data.open && void router.push({ name: 'inbox', query: { open: data.open } })
  navigator.serviceWorker.addEventListener('message', open)
  onScopeDispose(() => navigator.serviceWorker.removeEventListener('message', open))
  void usePush().renew().catch(() => undefined) // the next visit tries again
}
