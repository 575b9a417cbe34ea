<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { useInfiniteQuery, useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import TraceLink from '@/ui/TraceLink.vue'
import { pieces } from '../merging/diff'
import type { EditSession } from '../saving/session'
import { useNoteCache } from '../cache/cache'
import { keys } from '../runtime/keys'
import { usePeople } from '../people/store'
import { useRuntime } from '../runtime'
import { restoreRevision } from './restore'

const props = defineProps<{ note: Note; session: EditSession }>()
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()
const people = usePeople()
const notices = useNotices()
const { t } = useI18n()
const chosen = ref<number>()
const busy = ref(false)
const failure = ref<ApiError>()

const list = useInfiniteQuery({
  queryKey: computed(() => keys.revisions(props.note.id)),
  queryFn: ({ pageParam, signal }) => notes.revisions(props.note.id, pageParam, signal),
  initialPageParam: undefined as string | undefined,
  getNextPageParam: (page) => page.nextCursor ?? undefined,
})
const revisions = computed(() => list.data.value?.pages.flatMap((page) => page.items) ?? [])
const listError = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const detail = useQuery({
  queryKey: computed(() => keys.revision(props.note.id, chosen.value ?? 0)),
  queryFn: ({ signal }) => notes.revision(props.note.id, chosen.value!, signal),
  enabled: computed(() => chosen.value !== undefined),
})
const detailError = computed(() => (detail.error.value instanceof ApiError ? detail.error.value : undefined))
const shown = computed(() => (detail.data.value ? pieces(props.note.body, detail.data.value.body) : []))
const canRestore = computed(() => ['owner', 'editor'].includes(props.note.role) && chosen.value !== props.note.version)

async function restore(version: number) {
  failure.value = undefined
  await props.session.flush()
  if (props.session.unsent) return notices.show(t('history.unsentFirst'))
  busy.value = true
  try {
    const note = await restoreRevision(notes, props.note.id, version, props.session.version)
    cache.store(note)
    props.session.remote(note)
    void client.invalidateQueries({ queryKey: keys.revisions(note.id) })
    notices.show(t('history.restored', { n: version }))
    chosen.value = undefined
  } catch (err) {
    failure.value = apiErrorOf(err)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <div v-if="chosen !== undefined" class="flex flex-col gap-3 p-4">
    <button type="button" class="row -ms-2 w-fit text-s text-muted" @click="chosen = undefined">
      <ArrowLeft class="size-4 rtl:-scale-x-100" aria-hidden="true" />{{ $t('history.back') }}
    </button>
    <ErrorNote v-if="detailError" :error="detailError" :title="$t('error.title.load')" :retry="detail.refetch" />
    <SkeletonLines v-else-if="!detail.data.value" :rows="2" />
    <template v-else>
      <div>
        <p class="text-s text-muted">{{ $t('history.version', { n: chosen }) }} · {{ people.known(detail.data.value.author.id) || detail.data.value.author.name }} · <TimeAgo :date="detail.data.value.createdAt" /></p>
        <h3 class="mt-1 font-text text-l font-bold" dir="auto">{{ detail.data.value.title || $t('common.untitled') }}</h3>
        <p v-if="detail.data.value.tags.length" class="text-s text-muted">{{ $t('history.tags', { tags: detail.data.value.tags.join(', ') }) }}</p>
        <TraceLink :trace="detail.data.value.traceId" class="mt-1 text-muted" />
      </div>
      <ErrorNote v-if="failure" :error="failure" />
      <AppButton v-if="canRestore" :busy="busy" :disabled="busy" @click="restore(chosen)">{{ $t('history.restore') }}</AppButton>
      <p class="font-text whitespace-pre-wrap [overflow-wrap:anywhere]" dir="auto"><template v-for="(piece, i) in shown" :key="i"><mark v-if="piece.changed">{{ piece.text }}</mark><template v-else>{{ piece.text }}</template></template></p>
    </template>
  </div>
  <div v-else class="p-3">
    <ErrorNote v-if="listError" :error="listError" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="4" />
    <p v-else-if="!revisions.length" class="px-2 py-3 text-s text-muted">{{ $t('history.empty') }}</p>
    <ol v-else class="flex flex-col gap-px">
      <li v-for="revision in revisions" :key="revision.version">
        <button type="button" class="row w-full items-start py-2" @click="chosen = revision.version">
          <span class="min-w-0 flex-1">
            <span class="flex items-baseline gap-2">
              <bdi class="truncate font-medium">{{ people.known(revision.author.id) || revision.author.name || $t('common.someone') }}</bdi>
              <span v-if="revision.version === note.version" class="rounded-full bg-accent-soft px-2 text-s">{{ $t('history.current') }}</span>
            </span>
            <span class="flex gap-1 text-s text-muted">{{ $t('history.version', { n: revision.version }) }} · <TimeAgo :date="revision.createdAt" /></span>
          </span>
        </button>
      </li>
    </ol>
    <AppButton v-if="list.hasNextPage.value" kind="quiet" class="mt-2 w-full" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
  </div>
</template>
