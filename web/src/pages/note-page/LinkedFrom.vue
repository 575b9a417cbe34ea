<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed, watch } from 'vue'
import { RouterLink } from 'vue-router'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import NoteLabel from '@/features/tree/NoteLabel.vue'

/** The notes that link to one, of those that the person sees. */
const props = defineProps<{ noteId: string }>()
const { notes } = useRuntime()
const indexedWithin = 2_500
let shown = Date.now()
watch(() => props.noteId, () => (shown = Date.now()))
const linked = useQuery({
  queryKey: computed(() => keys.backlinks(props.noteId)),
  queryFn: ({ signal }) => notes.list({ linksTo: props.noteId, limit: 50 }, signal).then((page) => page.items),
  // The search knows a new link up to two seconds after it was saved, so it is asked a second time.
  refetchInterval: ({ state }) => (state.dataUpdatedAt < shown + indexedWithin ? indexedWithin : false),
  staleTime: 0,
})
const found = computed(() => (linked.data.value ?? []).filter(({ id }) => id !== props.noteId))
</script>

<template>
  <section v-if="found.length" class="mt-4 border-t border-line pt-3" :aria-label="$t('outline.linkedFrom')">
    <h2 class="px-2 py-1 text-s font-medium text-muted">{{ $t('outline.linkedFrom') }}</h2>
    <ul class="flex flex-col text-s">
      <li v-for="one in found" :key="one.id">
        <RouterLink :to="{ name: 'note', params: { id: one.id } }" class="row">
          <NoteLabel :title="one.title" />
        </RouterLink>
      </li>
    </ul>
  </section>
</template>
