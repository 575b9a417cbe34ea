import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { useNarrow, useWindowWidth } from '@/ui/media'
import { useModes } from './modes'
import { useSettings } from './settings'

/** Pixels: a text of 480 with its margins, and the panel beside it. */
const [leastNoteWidth, fullRightRailWidth] = [544, 368]
/** Comments get narrower before they cover the note, so that their words stay in view. */
const leastCommentsWidth = 296
const leastBoardWidth = 260

/** Which panels beside the note are open. */
export const useShell = defineStore('shell', () => {
  const settings = useSettings()
  const narrow = useNarrow()
  const drawer = ref(false)
  const palette = ref(false)
  const shortcuts = ref(false)
  const signingOut = ref(false)

  watch(narrow, () => (drawer.value = false))

  const railVisible = computed(() => !narrow.value && settings.saved.railOpen)

  const windowWidth = useWindowWidth()
  const modes = useModes()
  const spareWidth = computed(
    () => windowWidth.value - leastNoteWidth - (railVisible.value ? settings.saved.railWidth : 0),
  )
  /** Otherwise the right rail lies over the note. */
  const rightRailFits = computed(
    () => spareWidth.value >= (modes.rightRail === 'comments' ? leastCommentsWidth : fullRightRailWidth),
  )
  /** Its width in pixels if it fits. */
  const rightRailWidth = computed(() => Math.min(fullRightRailWidth, spareWidth.value))
  const listWidth = computed(() => Math.min(360, Math.max(300, 0.24 * windowWidth.value)))

  /** Until a linked note has loaded, it is not known whether it is in a tree. */
  const awaitsFirstNote = ref(false)

  const freeWidth = computed(
    () => spareWidth.value - (modes.rightRail && rightRailFits.value ? rightRailWidth.value : 0),
  )
  /** The pixels for a board beside its open card; 0 if it does not fit. */
  const boardWidth = computed(() =>
    freeWidth.value < leastBoardWidth ? 0 : Math.max(leastBoardWidth, freeWidth.value * 0.85),
  )

  /** Without the rail, the list is the way to other notes. It gives way before the note does. */
  const listBeside = computed(() => {
    const isWanted = settings.saved.listBeside && !awaitsFirstNote.value
    return (isWanted || !railVisible.value) && freeWidth.value >= listWidth.value
  })

  function toggleRail(): void {
    if (narrow.value) drawer.value = !drawer.value
    else settings.saved.railOpen = !settings.saved.railOpen
  }

  return {
    narrow,
    drawer,
    palette,
    shortcuts,
    signingOut,
    railVisible,
    rightRailFits,
    rightRailWidth,
    listWidth,
    boardWidth,
    awaitsFirstNote,
    listBeside,
    toggleRail,
  }
})
