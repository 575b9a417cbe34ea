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

/** The minute is old if no other page has used it. */
const day = computed(() => today(Math.max(minute.value, Date.now())))
const groups = useGroups(filter, day)
const failed = computed(() => groups.value.filter((group) => group.error))
const error = computed(() => failed.value.map((group) => group.error).find((err) => err instanceof ApiError))
const isPending = computed(() => groups.value.some((group) => group.isPending))
const retry = () => failed.value.forEach((group) => group.retry())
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
    <EmptyState v-else-if="!rows.length" :icon="ListTodo" :text="$t(isFiltered ? 'tasks.none' : 'tasks.empty')">
      <AppButton v-if="isFiltered" @click="filter = {}">{{ $t('results.reset') }}</AppButton>
      <AppButton v-else @click="newNote()">{{ $t('rail.new') }}</AppButton>
    </EmptyState>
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
