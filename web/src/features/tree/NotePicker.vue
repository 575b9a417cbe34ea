<script setup lang="ts">
import { ArrowUpToLine } from '@lucide/vue'
import { keepPreviousData, useQuery } from '@tanstack/vue-query'
import { computed, provide, reactive, ref } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import ErrorNote from '@/ui/ErrorNote.vue'
import { handleKey } from '@/ui/inputMethod'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { treeUse } from './context'
import { useExpanded } from './expanded'
import NoteTree from './NoteTree.vue'
import { canEdit } from './queries'

/** Chooses a note that the person can edit, with `anyRole` any that they see, or null for the top. `hidden` notes are left out, with all below them. */
const props = defineProps<{ hidden?: string[]; noTop?: boolean; anyRole?: boolean }>()
const allowed = (item: NoteItem) => props.anyRole || canEdit(item)
const chosen = defineModel<string | null>({ required: true })
const emit = defineEmits<{ confirm: [] }>()
const { notes } = useRuntime()
const inRail = useExpanded()
const opened = reactive(new Map<string, boolean>())
provide(treeUse, {
  current: chosen,
  isOpen: (id) => opened.get(id) ?? inRail.isOpen(id),
  setOpen: (id, open) => void opened.set(id, open),
  choose: ({ id }) => (chosen.value = id),
  disabled: (item) => !allowed(item),
  hidden: props.hidden,
})

const text = ref('')
const wanted = computed(() => text.value.trim())
const search = useQuery<NoteItem[]>({
  queryKey: computed(() => keys.search(wanted.value)),
  queryFn: ({ signal }) => notes.list({ q: wanted.value, limit: 20 }, signal).then((page) => page.items),
  enabled: computed(() => !!wanted.value),
  placeholderData: keepPreviousData,
})
const isHidden = (item: NoteItem) => [item, ...(item.path ?? [])].some(({ id }) => props.hidden?.includes(id))
const found = computed(() => (search.data.value ?? []).filter((item) => allowed(item) && !isHidden(item)))

/** Chooses the first hit. Without a search, it confirms the present choice. */
function enter(event: KeyboardEvent): void {
  event.preventDefault()
  if (!wanted.value) emit('confirm')
  else if (found.value[0] && !search.isPlaceholderData.value) chosen.value = found.value[0].id
}
</script>

<template>
  <div class="flex min-h-0 flex-col gap-2">
    <input
      v-model="text"
      type="search"
      class="field"
      maxlength="200"
      autocomplete="off"
      :aria-label="$t('tree.find')"
      :placeholder="$t('tree.find')"
      @keydown.enter="handleKey($event, () => enter($event))"
    />
    <div class="scroll -mx-2 h-72 px-2 pb-2">
      <template v-if="wanted">
        <ErrorNote v-if="search.error.value instanceof ApiError" :error="search.error.value" :title="$t('search.failed')" :retry="search.refetch" />
        <p v-else-if="search.isSuccess.value && !found.length" class="p-2.5 text-muted" role="status">{{ $t('search.none', { q: wanted }) }}</p>
        <button v-for="{ id, title, path } in found" :key="id" type="button" class="row w-full aria-pressed:bg-accent-soft" :aria-pressed="chosen === id" @click="chosen = id">
          <bdi class="truncate">{{ title || $t('common.untitled') }}</bdi>
          <bdi class="min-w-0 flex-1 truncate text-s text-muted">{{ path?.map((one) => one.title || $t('common.untitled')).join(' / ') }}</bdi>
        </button>
      </template>
      <template v-else>
        <button v-if="!noTop" type="button" class="row w-full aria-pressed:bg-accent-soft aria-pressed:font-medium" :aria-pressed="chosen === null" @click="chosen = null">
          <ArrowUpToLine class="size-4 text-muted" aria-hidden="true" />{{ $t('tree.top') }}
        </button>
        <NoteTree />
      </template>
    </div>
  </div>
</template>
