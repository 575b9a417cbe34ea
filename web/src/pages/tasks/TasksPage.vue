<script setup lang="ts">
import { ListTodo } from '@lucide/vue'
import { useIsFetching, useQueryClient } from '@tanstack/vue-query'
import { computed, nextTick, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { TaskFilter } from '@/api/notes'
import { ApiError } from '@/api/problem'
import { today } from '@/lib/markdown/day'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useMinute } from '@/ui/minute'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { keys } from '@/data/runtime/keys'
import { useNewNote } from '@/features/actions/newNote'
import PageFrame from '@/features/layout/PageFrame.vue'
import { useChanges } from '@/features/tasks/changes'
import DueDialog from '@/features/tasks/DueDialog.vue'
import TaskRow from '@/features/tasks/TaskRow.vue'
import ReviewRow from '@/features/trust/ReviewRow.vue'
import { useReviews } from '@/features/trust/reviews'
import { type Row, rowsOf, useGroups } from './groups'
import TaskFilters from './TaskFilters.vue'

const client = useQueryClient()
const route = useRoute()
const router = useRouter()
const newNote = useNewNote()
const minute = useMinute()
const { shown, change, tick, pick, picker } = useChanges()

const parameter = (name: string): string | undefined => String(route.query[name] ?? '') || undefined
/** The page's address has it, so that the back button returns to it. */
const filter = computed<TaskFilter>({
  get: () => ({ person: parameter('person'), below: parameter('below'), done: parameter('done') === 'true' }),
  set: ({ person, below, done }) => void router.replace({ query: { person, below, done: done ? 'true' : undefined } }),
})
const isFiltered = computed(() => Object.values(filter.value).some(Boolean))

const allReviews = useReviews()
const reviews = computed(() => {
  const { person, below, done } = filter.value
  const all = person || done ? [] : (allReviews.data.value ?? [])
  return all.filter((note) => !below || [note, ...(note.path ?? [])].some(({ id }) => id === below))
})

/** The minute is old if no other page has used it. */
const day = computed(() => today(Math.max(minute.value, Date.now())))
const groups = useGroups(filter, day)
const failed = computed(() => groups.value.filter((group) => group.error))
const errors = computed(() => [...failed.value.map((group) => group.error), allReviews.error.value])
const error = computed(() => errors.value.find((err) => err instanceof ApiError))
const isPending = computed(() => allReviews.isPending.value || groups.value.some((group) => group.isPending))
function retry() {
  for (const group of failed.value) group.retry()
  void allReviews.refetch()
}
const isLoading = () => client.isFetching({ queryKey: keys.tasks }) > 0

/** The rows change when all groups have arrived. Otherwise a task with a new date would vanish for a moment. */
const rows = shallowRef<Row[]>([])
const loading = useIsFetching({ queryKey: keys.tasks })
watch(
  [() => rowsOf(groups.value), loading],
  ([now]) => {
    if (isPending.value) rows.value = []
    else if (!isLoading() || !rows.value.length) rows.value = now
  },
  { immediate: true },
)

/** A row loses the focus when its new date moves it. */
watch(rows, async () => {
  const focused = document.activeElement as HTMLElement | null
  await nextTick()
  if (focused?.isConnected && focused !== document.activeElement) focused.focus({ preventScroll: true })
})
</script>

<template>
  <PageFrame :title="$t('views.tasks')">
    <TaskFilters v-model="filter" />
    <p v-for="{ id, title } in groups[0]?.truncatedNotes" :key="id" class="mb-3 rounded-lg bg-warn-soft p-3">
      {{ $t('tasks.truncated', { title: title || $t('common.untitled') }) }}
    </p>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="retry" />
    <SkeletonLines v-else-if="isPending" :rows="5" />
    <EmptyState
      v-else-if="!rows.length && !reviews.length"
      :icon="ListTodo"
      :text="$t(isFiltered ? 'tasks.none' : 'tasks.empty')"
    >
      <AppButton v-if="isFiltered" @click="filter = {}">{{ $t('results.reset') }}</AppButton>
      <AppButton v-else @click="newNote()">{{ $t('rail.new') }}</AppButton>
    </EmptyState>
    <section v-if="reviews.length && !isPending" aria-labelledby="reviews">
      <h2 id="reviews" class="pt-5 font-semibold">
        {{ $t('trust.reviews') }} <span class="ms-1 font-normal text-muted">{{ reviews.length }}</span>
      </h2>
      <ul>
        <li v-for="note in reviews" :key="note.id"><ReviewRow class="border-b border-line py-1" :note="note" /></li>
      </ul>
    </section>
    <!-- One list for all groups, so that the focus finds a neighbour when a ticked row disappears. -->
    <ul v-if="rows.length && error?.status !== 404" :aria-label="$t('views.tasks')">
      <li v-for="{ key, task, begins, ends } in rows" :key="key">
        <h2 v-if="begins" class="pt-5 font-semibold" :class="begins.name === 'overdue' && 'text-danger'">
          {{ $t(`tasks.group.${begins.name}`) }} <span class="ms-1 font-normal text-muted">{{ begins.count }}</span>
        </h2>
        <TaskRow class="border-b border-line py-1" :task="shown(task)" @tick="tick(task)" @pick="pick(task)" />
        <AppButton v-if="ends?.hasMore" kind="quiet" class="mt-1" :busy="ends.isLoadingMore" @click="ends.loadMore()">
          {{ $t('common.more') }}<span class="sr-only">: {{ $t(`tasks.group.${ends.name}`) }}</span>
        </AppButton>
      </li>
    </ul>
    <DueDialog
      v-if="picker.task"
      v-model:open="picker.isOpen"
      :day="shown(picker.task).due || undefined"
      @chosen="change(picker.task, { due: $event })"
    />
  </PageFrame>
</template>
