import { computed, ref, shallowRef, watch, type Ref } from 'vue'
import type { User } from '@/api/gen/user'
import { ApiError } from '@/api/problem'
import { useRuntime } from '@/data/runtime'

const pause = 150

export const isAddress = (text: string): boolean => /^\S+@\S+\.\S+$/.test(text)

/** Finds people by part of their name or by their e-mail address while somebody types. */
export function usePersonSearch(text: Ref<string>) {
  const { people } = useRuntime()
  const found = shallowRef<User[]>([])
  /** The text that the results belong to. */
  const answered = ref('')
  const done = computed(() => answered.value !== '' && answered.value === text.value.trim())
  const failure = shallowRef<ApiError>()
  let timer: ReturnType<typeof setTimeout> | undefined
  let request: AbortController | undefined

  function stop(): void {
    clearTimeout(timer)
    request?.abort()
  }

  watch(text, (now) => {
    stop()
    failure.value = undefined
    const wanted = now.trim()
    if (wanted) timer = setTimeout(() => void search(wanted), pause)
    else [found.value, answered.value] = [[], '']
  })

  async function search(wanted: string): Promise<void> {
    const mine = (request = new AbortController())
    try {
      const answer = isAddress(wanted) ? await people.withEmail(wanted, mine.signal) : await people.find(wanted, mine.signal)
      if (mine.signal.aborted) return
      found.value = answer
      answered.value = wanted
    } catch (err) {
      if (!mine.signal.aborted && err instanceof ApiError) failure.value = err
    }
  }

  return { found, answered, done, failure, stop }
}
