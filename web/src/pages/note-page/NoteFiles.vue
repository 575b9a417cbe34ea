<script setup lang="ts">
import { useQuery } from '@tanstack/vue-query'
import { computed, watch, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { FileList } from '@/api/gen/note'
import { useAttempt } from '@/ui/attempt'
import { viewPdf } from '@/lib/viewer/open'
import { useRuntime } from '@/data/runtime'
import { searchStates, whyNotSearchable } from '@/features/files/searchable'
import { useFiles } from '@/features/files/store'

/** Learns which of a note's files the search finds, and opens the PDF that the page's address names. */
const props = defineProps<{ noteId: string; body: string; isWriting: boolean }>()
const { send } = useRuntime()
const files = useFiles()
const route = useRoute()
const router = useRouter()
const attempt = useAttempt()

/** Without pictures, whose addresses go on with their size. */
const linked = computed(() =>
  [...props.body.matchAll(/\/files\/([\da-f-]{36})(?!#)/g)]
    .map(([, id]) => id!)
    .filter((id) => !files.progress.has(id))
    .join(),
)

/** Milliseconds. The pause doubles, because a file may wait for long. */
const [firstPause, longestPause] = [2_000, 120_000]
const { data } = useQuery({
  queryKey: ['files', () => props.noteId, linked],
  queryFn: ({ signal }) => send<FileList>(`/api/v1/notes/${props.noteId}/files`, { signal }),
  enabled: () => !!linked.value,
  refetchInterval: ({ state }) =>
    !!state.data?.items.some(({ search }) => search === 'waiting') &&
    Math.min(firstPause * 2 ** (state.dataUpdateCount - 1), longestPause),
})
watchEffect(() => data.value?.items.forEach((file) => searchStates.set(file.id, file)))

/** The editor draws files as links, so they say it below the text. */
const unsearchable = computed(() =>
  data.value?.items.filter(
    ({ id, search }) => search !== 'waiting' && linked.value.includes(id) && whyNotSearchable(id),
  ),
)

watch(
  () => route.query.pdf,
  async (id) => {
    if (typeof id !== 'string' || !props.body.includes(`/files/${id}`)) return
    const { path, hash, query } = route
    const place = { page: Number(query.page) || 1, words: String(query.words ?? '').match(/\S+/g) ?? [] }
    await attempt(async () => viewPdf(await files.read(id), place))
    if (route.path === path && route.query.pdf === id) await router.replace({ path, hash })
  },
  { immediate: true },
)
</script>

<template>
  <div v-if="isWriting" class="relative text-s text-muted [overflow-wrap:anywhere]">
    <p v-for="{ id, name } in unsearchable" :key="id">
      <bdi>{{ name }}</bdi> · {{ whyNotSearchable(id) }}
    </p>
  </div>
</template>
