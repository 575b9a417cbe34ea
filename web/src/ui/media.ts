import { onScopeDispose, readonly, ref, type Ref } from 'vue'

/** Whether a media query matches. */
export function useMedia(query: string): Readonly<Ref<boolean>> {
  const list = matchMedia(query)
  const matches = ref(list.matches)
  const update = () => (matches.value = list.matches)
  list.addEventListener('change', update)
  onScopeDispose(() => list.removeEventListener('change', update))
  return readonly(matches)
}

export const usePhone = () => useMedia('(max-width: 767px)')
/** Too narrow for the sidebar to stay open. */
export const useNarrow = () => useMedia('(max-width: 1099px)')

/** The width of the window in pixels. */
export function useWindowWidth(): Readonly<Ref<number>> {
  const width = ref(innerWidth)
  const update = () => (width.value = innerWidth)
  addEventListener('resize', update)
  onScopeDispose(() => removeEventListener('resize', update))
  return readonly(width)
}
