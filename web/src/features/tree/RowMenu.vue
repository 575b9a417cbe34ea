<script setup lang="ts">
import { Copy, FolderInput, Link, Pencil, Plus, Trash2 } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed, ref } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { useSession } from '@/data/session/store'
import { useNoteActions } from '../actions/note'
import { useTree } from './context'
import { useCreating } from './creating'
import { useMoving } from './moving'
import { canAddBelow, canEdit, canPlace } from './queries'
import RenameDialog from './RenameDialog.vue'

/** The menu of a row in the sidebar, at a point in the window. */
const props = defineProps<{ item: NoteItem; x: number; y: number }>()
const emit = defineEmits<{ close: [] }>()
const tree = useTree()
const session = useSession()
const creating = useCreating()
const moving = useMoving()
const actions = useNoteActions()
const open = ref(true)
const renaming = ref(false)

/** Leaves the page only if the open note goes to the trash, too. */
const trash = (item: NoteItem) => (tree.trail?.value.includes(item.id) ? actions.trash(item) : actions.trashAll([item]))

const entries = computed(() => {
  const { item } = props
  const canMove = canPlace(item) && session.can('share')
  const canRename = canEdit(item) && !item.locked && !item.retirement
  return [
    { label: 'tree.rename', icon: Pencil, shown: canRename, run: () => (renaming.value = true) },
    { label: 'tree.add', icon: Plus, shown: canAddBelow(item), run: () => creating.below(item) },
    { label: 'tree.moveTo', icon: FolderInput, shown: canMove, run: () => (moving.choosing = [item]) },
    { label: 'tree.duplicate', icon: Copy, shown: true, run: () => creating.duplicate(item, false) },
    { label: 'tree.duplicateAll', icon: Copy, shown: item.hasChildren, run: () => creating.duplicate(item, true) },
    { label: 'note.copyLink', icon: Link, shown: true, run: () => actions.copyLink(item) },
    { label: 'note.trash', icon: Trash2, shown: canPlace(item), run: () => trash(item) },
  ].filter(({ shown }) => shown)
})

function returnFocus(event: Event) {
  event.preventDefault()
  if (renaming.value || moving.choosing) return
  document.querySelector(`nav [data-note="${props.item.id}"]`)?.parentElement?.focus()
}
</script>

<template>
  <DropdownMenuRoot v-model:open="open" :modal="false">
    <DropdownMenuTrigger
      v-if="open"
      class="fixed size-0"
      :style="{ left: `${x}px`, top: `${y}px` }"
      tabindex="-1"
      :aria-label="$t('note.menu')"
    />
    <DropdownMenuPortal>
      <DropdownMenuContent
        align="start"
        :collision-padding="8"
        class="float z-60 w-72 rounded-lg bg-raised p-1 shadow-float outline-none"
        @close-auto-focus="returnFocus"
      >
        <DropdownMenuItem v-for="{ label, icon, run } in entries" :key="label" class="row menu-item" @select="run">
          <component :is="icon" class="size-4.5 text-muted" aria-hidden="true" />{{ $t(label) }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
  <RenameDialog v-if="renaming" :item="item" @close="emit('close')" />
</template>
