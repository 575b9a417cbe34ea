<script setup lang="ts">
import '@/i18n/pages'
import '@/i18n/tasks'
import { ListTodo } from '@lucide/vue'
import { useInfiniteQuery } from '@tanstack/vue-query'
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import type { Task } from '@/api/gen/note'
import type { TaskFilter } from '@/api/notes'
import { ApiError } from '@/api/problem'
import { today } from '@/lib/markdown/day'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useMinute } from '@/ui/minute'
import { useNotices } from '@/ui/notices'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useNewNote } from '@/features/actions/newNote'
import PageFrame from '@/features/layout/PageFrame.vue'
import DueDialog from '@/features/tasks/DueDialog.vue'
import { useChanges } from './changes'
import { rowsOf } from './rows'
import TaskFilters from './TaskFilters.vue'
import TaskRow from './TaskRow.vue'

const { notes } = useRuntime()
const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const notices = useNotices()
const newNote = useNewNote()
const minute = useMinute()
const { shown, change } = useChanges()

const parameter = (name: string): string | undefined => String(route.query[name] ?? '') || undefined
/** The page's address has it, so that the back button returns to it. */
const filter = computed<TaskFilter>({
  get: () => ({ person: parameter('person'), below: parameter('below'), done: parameter('done') === 'true' }),
  set: ({ person, below, done }) => void router.replace({ query: { person, below, done: done ? 'true' : undefined } }),
})
const isFiltered = computed(() => Object.values(filter.value).some(Boolean))

const list = useInfiniteQuery({
  queryKey: computed(() => [...keys.tasks, filter.value]),
  queryFn: ({ pageParam, signal }) => notes.tasks(filter.value, pageParam, signal),
  initialPageParam: undefined as string | undefined,
  getNextPageParam: (page) => page.nextCursor ?? undefined,
  staleTime: 0,
})
const pages = computed(() => list.data.value?.pages ?? [])
/** The minute is old if no other page has used it. */
const day = computed(() => today(Math.max(minute.value, Date.now())))
const rows = computed(() => rowsOf(pages.value.flatMap(({ items }) => items), day.value))
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))

/** A row loses the focus when its new date moves it. */
watch(rows, async () => {
  const focused = document.activeElement as HTMLElement | null
  await nextTick()
  if (focused?.isConnected && focused !== document.activeElement) focused.focus({ preventScroll: true })
})

async function tick(task: Task): Promise<void> {
  const done = !shown(task).done
  const isSaved = await change(task, { done })
  if (!isSaved) return
  const undo = { label: t('note.undo'), run: () => change(task, { done: !done }) }
  notices.show(t(done ? 'tasks.ticked' : 'tasks.reopened', { text: task.text }), undo)
}

const picked = shallowRef<Task>()
const picking = ref(false)
function pick(task: Task): void {
  picked.value = task
  picking.value = true
}
</script>

<template>
  <PageFrame :title="$t('views.tasks')">
    <TaskFilters v-model="filter" />
    <p v-for="{ id, title } in pages[0]?.truncatedNotes" :key="id" class="mb-3 rounded-lg bg-warn-soft p-3">
      {{ $t('tasks.truncated', { title: title || $t('common.untitled') }) }}
    </p>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="5" />
    <EmptyState v-else-if="!rows.length" :icon="ListTodo" :text="$t(isFiltered ? 'tasks.none' : 'tasks.empty')">
      <AppButton v-if="isFiltered" @click="filter = {}">{{ $t('results.reset') }}</AppButton>
      <AppButton v-else @click="newNote()">{{ $t('rail.new') }}</AppButton>
    </EmptyState>
    <!-- One list for all groups, so that the focus finds a neighbour when a ticked row disappears. -->
    <ul v-if="rows.length && error?.status !== 404" :aria-label="$t('views.tasks')">
      <li v-for="{ key, task, begins } in rows" :key="key">
        <h2 v-if="begins" class="pt-5 font-semibold" :class="begins === 'overdue' && 'text-danger'">
          {{ $t(`tasks.group.${begins}`) }}
        </h2>
        <TaskRow :task="shown(task)" @tick="tick(task)" @pick="pick(task)" />
      </li>
    </ul>
    <AppButton
      v-if="list.hasNextPage.value"
      class="mt-4"
      :busy="list.isFetchingNextPage.value"
      @click="list.fetchNextPage()"
    >
      {{ $t('common.more') }}
    </AppButton>
    <DueDialog
      v-if="picked"
      v-model:open="picking"
      :day="shown(picked).due || undefined"
      @chosen="change(picked, { due: $event })"
    />
  </PageFrame>
</template>
