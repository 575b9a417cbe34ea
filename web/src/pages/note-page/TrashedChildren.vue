<script setup lang="ts">
import { useInfiniteQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { ApiError } from '@/api/problem'
import { itemsOf, pageSize } from '@/data/cache/lists'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import NoteLabel from '@/features/tree/NoteLabel.vue'
import ErrorNote from '@/ui/ErrorNote.vue'

/** The children of a note in the trash. Deleting the note deletes them too. */
const props = defineProps<{ id: string }>()
const { notes } = useRuntime()
const query = useInfiniteQuery({
  queryKey: keys.trashedChildren(props.id),
  queryFn: ({ pageParam, signal }) => notes.list({ view: 'trash', parent: props.id, cursor: pageParam, limit: pageSize }, signal),
  initialPageParam: undefined as string | undefined,
  getNextPageParam: (page) => page.nextCursor ?? undefined,
  gcTime: 0, // no event updates it
})
const items = computed(() => (query.data.value ? itemsOf(query.data.value) : []))
</script>

<template>
  <ErrorNote v-if="query.error.value instanceof ApiError" :error="query.error.value" :title="$t('error.title.load')" :retry="query.refetch" class="mt-8" />
  <section v-else-if="items.length" class="mt-8 border-t border-line pt-4" :aria-label="$t('tree.children')">
    <h2 class="mb-1 text-s font-medium text-muted">{{ $t('tree.children') }}</h2>
    <ul class="-mx-2.5">
      <li v-for="child in items" :key="child.id">
        <RouterLink :to="{ name: 'trash', params: { id: child.id } }" class="row">
          <NoteLabel :title="child.title" />
        </RouterLink>
      </li>
    </ul>
    <button v-if="query.hasNextPage.value" type="button" class="row -mx-2.5 text-s text-muted" @click="query.fetchNextPage()">{{ $t('common.more') }}</button>
  </section>
</template>
