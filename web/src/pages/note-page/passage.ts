import { nextTick, watch } from 'vue'
import { useRoute } from 'vue-router'

interface View {
  /** Scrolls to a line, counted from 0, and marks it. */
  showPassage(line: number): void
}

/** Shows the line that the page's address names, such as `#L12`, as soon as the text is on the screen. */
export function usePassage(view: () => View | null | undefined): void {
  const route = useRoute()
  let shown = ''
  watch(
    [() => route.hash, view],
    async ([hash, now]) => {
      if (!now || hash === shown) return // switching between reading and writing does not lead back there
      shown = hash
      const line = /^#L([1-9]\d*)$/.exec(hash)?.[1]
      if (!line) return
      await nextTick() // a view has its ref before it is mounted
      now.showPassage(Number(line) - 1)
    },
    { flush: 'post' },
  )
}
