<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import { useInfiniteQuery, useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed, ref, type Ref, useTemplateRef, watch } from 'vue'
import type { Note, RevisionItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { isFocusLost } from '@/ui/focus'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import TraceLink from '@/ui/TraceLink.vue'
import type { EditSession } from '@/data/saving/session'
import { useNoteCache } from '@/data/cache/cache'
import { keys } from '@/data/runtime/keys'
import { useWriterName } from '@/data/people/writer'
import { useRuntime } from '@/data/runtime'
import { askingBeforeShowing } from '../sharing/withheld'
import { restoreRevision } from './restore'
import VersionView from './VersionView.vue'

/** `stage` is where a version is shown. Without it, it stays in the panel. */
const props = defineProps<{ note: Note; session: EditSession; stage?: HTMLElement | null }>()
const versionView = useTemplateRef('versionView')
const { notes } = useRuntime()
const client = useQueryClient()
const cache = useNoteCache()
const nameOf = useWriterName()
const notices = useNotices()
const chosen = ref<number>()
/** The version with which the chosen one is compared. */
const other = ref<number>()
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
const useRevision = (version: Ref<number | undefined>) =>
  useQuery({
    queryKey: computed(() => keys.revision(props.note.id, version.value ?? 0)),
    queryFn: ({ signal }) => notes.revision(props.note.id, version.value!, signal),
    enabled: computed(() => version.value !== undefined),
  })
const [detail, otherDetail] = [useRevision(chosen), useRevision(other)]
const detailError = computed(() => [detail.error.value, otherDetail.error.value].find((err) => err instanceof ApiError))
const retry = () => (detail.error.value ? detail : otherDetail).refetch()
/** What is shown: the later one of the two versions, with its differences from the earlier one. */
const shown = computed(() => {
  const [one, two] = [detail.data.value, otherDetail.data.value]
  if (!one || other.value === undefined) return one && { later: one }
  return two && (one.version > two.version ? { later: one, earlier: two } : { later: two, earlier: one })
})
/** The open version stays in the choice when it is no longer listed, because somebody went on typing. */
const others = computed(() => {
  const all = revisions.value.filter(({ version }) => version !== chosen.value)
  const open = otherDetail.data.value
  return open && !all.some(({ version }) => version === open.version) ? [open, ...all] : all
})

/** Opens a version, compared with the one before it. */
async function choose(version: number) {
  const before = () => revisions.value.find((one) => one.version < version)?.version
  if (before() === undefined && list.hasNextPage.value) await list.fetchNextPage()
  chosen.value = version
  other.value = before()
}

// The focus goes into an opened version, and from there back to its row.
const root = useTemplateRef<HTMLElement>('root')
watch(
  chosen,
  (_, closed) => {
    const row = root.value?.querySelector<HTMLElement>(`[data-version="${closed}"] button`)
    if (isFocusLost()) (row ?? root.value?.querySelector('button'))?.focus()
  },
  { flush: 'post' },
)

function authorsOf({ author, coAuthors }: RevisionItem): string {
  return new Intl.ListFormat(locale.value).format([...coAuthors, author].map(nameOf))
}
const canRestore = computed(() => ['owner', 'editor'].includes(props.note.role) && chosen.value !== props.note.version)

async function restore(version: number) {
  failure.value = undefined
  await props.session.flush()
  if (props.session.unsent) return notices.show(t('history.unsentFirst'))
  busy.value = true
  try {
    const note = await askingBeforeShowing((agrees) =>
      restoreRevision(notes, props.note.id, version, props.session.version, agrees),
    )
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
  <div v-if="chosen !== undefined" ref="root" class="flex flex-col gap-3 p-4">
    <button type="button" class="row -ms-2 w-fit text-s text-muted" @click="chosen = undefined">
      <ArrowLeft class="size-4 rtl:-scale-x-100" aria-hidden="true" />{{ $t('history.back') }}
    </button>
    <ErrorNote v-if="detailError" :error="detailError" :title="$t('error.title.load')" :retry="retry" />
    <template v-if="detail.data.value">
      <div>
        <p class="text-s text-muted">{{ $t('history.version', { n: chosen }) }} · <bdi>{{ authorsOf(detail.data.value) }}</bdi> · <TimeAgo :date="detail.data.value.createdAt" /></p>
        <TraceLink :trace="detail.data.value.traceId" class="mt-1 text-muted" />
      </div>
      <ErrorNote v-if="failure" :error="failure" />
      <AppButton v-if="canRestore" :busy="busy" :disabled="busy" @click="restore(chosen)">{{ $t('history.restore') }}</AppButton>
      <label v-if="others.length" class="flex flex-col gap-1 text-s text-muted">
        {{ $t('history.compare') }}
        <select v-model="other" class="field">
          <option :value="undefined">{{ $t('history.alone') }}</option>
          <option v-for="one in others" :key="one.version" :value="one.version">{{ $t('history.version', { n: one.version }) }} · {{ authorsOf(one) }}</option>
        </select>
      </label>
    </template>
    <template v-if="shown">
      <AppButton v-if="shown.earlier" @click="versionView?.showNextChange()">
        {{ $t('history.next') }}
      </AppButton>
      <Teleport :to="stage" :disabled="!stage">
        <VersionView
          ref="versionView"
          :key="`${chosen} ${other}`"
          v-bind="shown"
          :label="$t('history.version', { n: chosen })"
          :class="stage && 'mx-auto max-w-[44rem] px-8 py-10'"
        />
      </Teleport>
    </template>
    <SkeletonLines v-else-if="!detailError" :rows="2" />
  </div>
  <div v-else ref="root" class="p-3">
    <ErrorNote v-if="listError" :error="listError" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="4" />
    <p v-else-if="!revisions.length" class="px-2 py-3 text-s text-muted">{{ $t('history.empty') }}</p>
    <ol v-else class="flex flex-col gap-px">
      <li v-for="revision in revisions" :key="revision.version" :data-version="revision.version">
        <button type="button" class="row w-full items-start py-2" @click="choose(revision.version)">
          <span class="min-w-0 flex-1">
            <span class="flex items-baseline gap-2">
              <bdi class="min-w-0 text-start font-medium [overflow-wrap:anywhere]">{{ authorsOf(revision) }}</bdi>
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
