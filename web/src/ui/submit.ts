import { ref } from 'vue'
import type { ApiError } from '@/api/problem'
import { apiErrorOf } from './failure'

/** Runs a form's requests, one at a time, and keeps the failure for the form to show. */
export function useSubmit() {
  const busy = ref(false)
  const failure = ref<ApiError>()
  async function run(action: () => Promise<unknown>): Promise<void> {
    if (busy.value) return
    busy.value = true
    failure.value = undefined
    try {
      await action()
    } catch (err) {
      failure.value = apiErrorOf(err)
    } finally {
      busy.value = false
    }
  }
  return { busy, failure, run }
}
