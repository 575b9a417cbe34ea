<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, useTemplateRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { settingsIn, twinsAt } from '@/lib/markdown/view'
import { boardAddress } from '@/features/layout/board'
import { canAddRows, useCachedNote } from '@/features/tree/queries'
import { keysOf } from '@/features/views/address'
import { NoteView } from '@/features/views/mount'

/** The view of the note `id` from which the open note was chosen. */
const props = defineProps<{ id: string }>()
const route = useRoute()
const router = useRouter()
const note = useCachedNote(() => props.id, true)
const block = computed(() => {
  const blocks = settingsIn(note.value?.body ?? '')
  const at = keysOf(props.id, blocks).indexOf(String(route.query.block))
  const source = blocks[at]
  return source && { source, twins: twinsAt(blocks, at) }
})
const owner = () => ({ id: props.id, canEdit: canAddRows(note.value), text: () => note.value?.body ?? '' })

/** Scrolls to the open card when the rows have arrived. */
const pane = useTemplateRef('pane')
watch(
  pane,
  (element, _, onCleanup) => {
    if (!element) return
    const observer = new MutationObserver(() => {
      const card = element.querySelector('a[aria-current=page]')
      card?.scrollIntoView({ block: 'nearest', inline: 'center' })
      if (card) observer.disconnect()
    })
    observer.observe(element, { childList: true, subtree: true })
    onCleanup(() => observer.disconnect())
  },
  { flush: 'sync' },
)

/** The board keeps what the person has chosen beside the card. */
function close(): void {
  const { back } = router.options.history.state
  const board = boardAddress(route)!
  if (typeof back !== 'string' || router.resolve(back).params.id !== props.id) return void router.push(board)
  const stop = router.afterEach(() => {
    stop()
    void router.replace(board)
  })
  router.back()
}
</script>

<template>
  <section
    v-if="note && block"
    class="flex shrink-0 flex-col border-e border-line"
    :aria-label="note.title || $t('common.untitled')"
    data-test="board-beside"
  >
    <div class="flex h-14 shrink-0 items-center gap-1 border-b border-line ps-5 pe-2">
      <bdi class="min-w-0 flex-1 truncate font-semibold">{{ note.title || $t('common.untitled') }}</bdi>
      <IconButton :label="$t('noteView.closeCard')" @click="close"
        ><X class="size-4.5" aria-hidden="true"
      /></IconButton>
    </div>
    <div ref="pane" class="scroll min-h-0 flex-1 p-3">
      <div class="nw-view"><NoteView v-bind="block" :owner="owner" /></div>
    </div>
  </section>
</template>
