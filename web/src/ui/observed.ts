import { type Ref, ref, watchEffect } from 'vue'

type Target = () => Element | null | undefined

/** The inner width of an element in pixels. */
export function useWidth(element: Target): Readonly<Ref<number>> {
  const width = ref(0)
  watchEffect((onCleanup) => {
    const observed = element()
    if (!observed) return
    const observer = new ResizeObserver(() => (width.value = observed.clientWidth))
    observer.observe(observed)
    onCleanup(() => observer.disconnect())
  })
  return width
}

/** Whether an element is scrolled out of view. */
export function useScrolledAway(element: Target): Readonly<Ref<boolean>> {
  const isAway = ref(false)
  watchEffect((onCleanup) => {
    const observed = element()
    if (!observed) return
    const observer = new IntersectionObserver((entries) => (isAway.value = !entries.at(-1)!.isIntersecting))
    observer.observe(observed)
    onCleanup(() => observer.disconnect())
  })
  return isAway
}
