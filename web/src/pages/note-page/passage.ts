import { nextTick, type Ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { holdPlace } from '@/features/place/hold'

interface View {
  /** Scrolls to a line, counted from 0, and marks it. */
  showPassage(line: number): void
}

/** Shows the line that the page's address names, such as `#L12`, as soon as the text is on the screen. */
export function usePassage(pane: Readonly<Ref<HTMLElement | null>>, view: () => View | null | undefined): void {
  const route = useRoute()
  let shown = ''
  watch(
    [() => route.hash, view],
    async ([hash, now], _, onCleanup) => {
      if (!now || hash === shown) return // switching between reading and writing does not lead back there
      shown = hash
      const line = /^#L([1-9]\d*)$/.exec(hash)?.[1]
      if (!line) return
      const show = () => now.showPassage(Number(line) - 1)
      let release = () => {}
      onCleanup(() => release())
      await nextTick() // a view has its ref before it is mounted
      show()
      if (pane.value) release = holdPlace(pane.value, show)
    },
    { flush: 'post' },
  )
}
