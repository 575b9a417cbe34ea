<script setup lang="ts">
import { FolderInput, Tag, Trash2 } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import IconButton from '@/ui/IconButton.vue'
import { useNoteActions } from '@/features/actions/note'
import { useMoving } from '@/features/tree/moving'
import { canEdit, canPlace } from '@/features/tree/queries'

const TagDialog = defineAsyncComponent(() => import('@/features/tags/TagDialog.vue'))

/** What can be done with the selected notes of those that are `shown`. */
const props = defineProps<{ shown: NoteItem[] }>()
const ids = defineModel<string[]>({ required: true })
const moving = useMoving()
const actions = useNoteActions()
const notes = computed(() => props.shown.filter(({ id }) => ids.value.includes(id)))
const all = computed({
  get: () => notes.value.length > 0 && notes.value.length === props.shown.length,
  set: (on) => (ids.value = on ? props.shown.map(({ id }) => id) : []),
})
const may = (allowed: (note: NoteItem) => boolean) => notes.value.length > 0 && notes.value.every(allowed)
const tagging = shallowRef<NoteItem[]>()
const busy = ref(false)

async function trash() {
  busy.value = true
  await actions.trashAll(notes.value).finally(() => (busy.value = false))
}
</script>

<template>
  <div role="group" :aria-label="$t('list.select')" class="mx-2 mb-1 flex items-center gap-1 rounded-md bg-hover pe-1 [&>button:disabled]:opacity-40">
    <label class="touch flex min-h-10 flex-1 items-center gap-3 ps-3">
      <input v-model="all" type="checkbox" class="size-4 accent-(--accent)" :indeterminate="notes.length > 0 && !all" :aria-label="$t('list.selectAll')" />
      <span role="status">{{ $t('list.selected', notes.length) }}</span>
    </label>
    <IconButton :label="$t('tree.moveTo')" :disabled="!may(canPlace)" @click="moving.choosing = notes"><FolderInput class="size-4.5" aria-hidden="true" /></IconButton>
    <IconButton :label="$t('tags.add')" :disabled="!may(canEdit)" @click="tagging = notes"><Tag class="size-4.5" aria-hidden="true" /></IconButton>
    <IconButton :label="$t('note.trash')" :disabled="busy || !may(canPlace)" @click="trash"><Trash2 class="size-4.5" aria-hidden="true" /></IconButton>
    <TagDialog v-if="tagging" :notes="tagging" @close="tagging = undefined" />
  </div>
</template>
