import { onScopeDispose, ref, watch } from 'vue'

/** Milliseconds without a keystroke after which the person is not typing. */
const typingPause = 1_500

/**
 * Whether the two versions of a conflict are shown side by side. They replace the editor, so they
 * appear only after a pause in typing or when the person asks for them.
 */
export function useComparing(conflict: () => boolean) {
  const comparing = ref(false)
  let typedAt = -Infinity
  let timer: ReturnType<typeof setTimeout> | undefined

  function compare(yes: boolean): void {
    clearTimeout(timer)
    timer = undefined
    comparing.value = yes
  }
  function wait(): void {
    clearTimeout(timer)
    timer = setTimeout(compare, typedAt + typingPause - Date.now(), true)
  }
  function typed(): void {
    typedAt = Date.now()
    if (timer !== undefined) wait()
  }

  watch(
    conflict,
    (now) => {
      compare(now && Date.now() >= typedAt + typingPause)
      if (now && !comparing.value) wait()
    },
    { immediate: true },
  )
  onScopeDispose(() => clearTimeout(timer))
  return { comparing, compare, typed }
}
