import { defineStore } from 'pinia'
import { ref } from 'vue'

export interface Notice {
  id: number
  text: string
  action?: { label: string; run: () => unknown }
  /** An error; it stays until somebody closes it. */
  failed?: boolean
}

/** Short messages, shown for a while and announced to screen readers. */
export const useNotices = defineStore('notices', () => {
  const shown = ref<Notice[]>([])
  const spoken = ref('')
  const timers = new Map<number, ReturnType<typeof setTimeout>>()
  let next = 0

  /** Announces a text to screen readers without showing it. */
  function say(text: string): void {
    // Screen readers announce a text only if it changes.
    spoken.value = text === spoken.value ? `${text}\u00a0` : text
  }

  function show(text: string, action?: Notice['action'], failed = false): void {
    const notice = { id: next++, text, action, failed }
    if (shown.value.length > 2) dismiss((shown.value.find((other) => !other.failed) ?? shown.value[0]!).id)
    shown.value = [...shown.value, notice]
    say(text)
    wait(notice)
  }

  /** Shows a text unless it is on the screen, for a key that people hold down. */
  function showOnce(text: string): void {
    if (!shown.value.some((notice) => notice.text === text)) show(text)
  }

  /** Shows an error. */
  const fail = (text: string, action?: Notice['action']) => show(text, action, true)

  function dismiss(id: number): void {
    clearTimeout(timers.get(id))
    timers.delete(id)
    shown.value = shown.value.filter((notice) => notice.id !== id)
  }

  function wait({ id, action, failed }: Notice): void {
    if (!failed) timers.set(id, setTimeout(() => dismiss(id), action ? 10_000 : 5_000))
  }

  /** Keeps all messages until `resume`: somebody is reading them. */
  const pause = () => timers.forEach((timer) => clearTimeout(timer))

  function resume(): void {
    pause()
    shown.value.forEach(wait)
  }

  return { shown, spoken, say, show, showOnce, fail, dismiss, pause, resume }
})
