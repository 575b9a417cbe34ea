<script setup lang="ts">
import { X } from '@lucide/vue'
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, nextTick, onMounted, useTemplateRef } from 'vue'
import type { Note } from '@/api/gen/note'
import IconButton from '@/ui/IconButton.vue'
import { isForInputMethod } from '@/ui/inputMethod'
import CommentsPanel from '@/features/comments/CommentsPanel.vue'
import type { EditSession } from '@/data/saving/session'
import HistoryPanel from '@/features/history/HistoryPanel.vue'
import { useModes, type RightTab } from '@/features/layout/modes'
import { useShell } from '@/features/layout/panels'
import LinkedFrom from './LinkedFrom.vue'
import NoteOutline from './NoteOutline.vue'
import { useSessionView } from './view'

const props = defineProps<{
  note: Note
  session: EditSession
  stage: HTMLElement | null
  moveSection?: (line: number, beforeLine?: number) => void
}>()
const emit = defineEmits<{ reveal: [heading: { line: number; index: number }] }>()
const modes = useModes()
const view = useSessionView(computed(() => props.session))
const shell = useShell()
const tabs: RightTab[] = ['outline', 'comments', 'history']
const root = useTemplateRef('root')

// A panel that covers the note takes the focus, unless a field in it has done so.
onMounted(async () => {
  await nextTick()
  if (shell.rightRailFits || root.value?.contains(document.activeElement)) return
  root.value?.querySelector<HTMLElement>('[role=tab][data-state=active]')?.focus()
})

function close(event: KeyboardEvent) {
  if (!isForInputMethod(event)) modes.rightRail = undefined
}
</script>

<template>
  <aside
    ref="root"
    class="right-rail flex flex-col bg-surface"
    :class="{ covers: !shell.rightRailFits, slim: shell.rightRailFits && shell.rightRailWidth < 340 }"
    :style="{ '--width': `${shell.rightRailWidth}px` }"
    :aria-label="$t('rightRail.label')"
    :data-covers="!shell.rightRailFits"
    @keydown.esc.stop="close"
  >
    <TabsRoot v-model="modes.rightRail" class="flex min-h-0 flex-1 flex-col">
      <div class="flex h-12 shrink-0 items-center border-b border-line ps-2 pe-2">
        <TabsList class="flex min-w-0 flex-1 gap-0.5" :aria-label="$t('rightRail.label')">
          <TabsTrigger
            v-for="tab in tabs"
            :key="tab"
            :value="tab"
            class="touch truncate rounded-md px-2 py-1 max-md:px-1.5 text-s text-muted hover:text-text data-[state=active]:bg-hover data-[state=active]:font-medium data-[state=active]:text-text"
            >{{ $t(`rightRail.${tab}`) }}</TabsTrigger
          >
        </TabsList>
        <IconButton :label="$t('rightRail.close')" @click="modes.rightRail = undefined"><X class="size-4.5" aria-hidden="true" /></IconButton>
      </div>
      <TabsContent value="outline" class="scroll min-h-0 flex-1 p-3 -outline-offset-2">
        <NoteOutline :body="view?.mine.body ?? ''" :move-section="moveSection" @reveal="emit('reveal', $event)" />
        <LinkedFrom :note-id="note.id" />
      </TabsContent>
      <TabsContent value="comments" class="scroll min-h-0 flex-1 -outline-offset-2"><CommentsPanel :note="note" :session="session" /></TabsContent>
      <TabsContent value="history" class="scroll min-h-0 flex-1 -outline-offset-2">
        <HistoryPanel :note="note" :session="session" :stage="shell.rightRailFits ? stage : null" />
      </TabsContent>
    </TabsRoot>
  </aside>
</template>

<style scoped>
.right-rail {
  width: var(--width);
  flex-shrink: 0;
  border-inline-start: 1px solid var(--line);
}
.slim :deep([role='tab']) {
  padding-inline: 0.25rem;
}
.covers {
  position: absolute;
  z-index: 30;
  inset-block: 0;
  inset-inline-end: 0;
  width: min(24rem, 90%);
  box-shadow: 0 0 40px rgb(0 0 0 / 0.18);
}
@media (max-width: 767px) {
  .right-rail {
    position: fixed;
    inset-block: auto 0;
    inset-inline: 0;
    width: auto;
    height: var(--sheet-height);
    border-inline: 0;
    border-top: 1px solid var(--line);
    border-radius: 12px 12px 0 0;
    padding-bottom: env(safe-area-inset-bottom);
  }
}
</style>
