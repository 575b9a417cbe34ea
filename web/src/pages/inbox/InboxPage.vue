<script setup lang="ts">
import { Bell } from '@lucide/vue'
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Notification, Task } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useComments } from '@/features/comments/store'
import PageFrame from '@/features/layout/PageFrame.vue'
import { useNotifications } from '@/features/inbox/queries'
import { useChanges } from '@/features/tasks/changes'
import DueDialog from '@/features/tasks/DueDialog.vue'
import TaskRow from '@/features/tasks/TaskRow.vue'
import NotificationRow from './NotificationRow.vue'
import { placeOf } from './place'

const { list, items, unread, read } = useNotifications()
const comments = useComments()
const attempt = useAttempt()
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const { shown, change, tick, pick, picker } = useChanges()

// No event says that a quoted line has changed.
void list.refetch({ cancelRefetch: false })

/** The link opens the note; this opens the comment beside it. */
function open({ id, threadId, readAt }: Notification) {
  if (threadId) {
    comments.open(threadId)
    comments.choose(threadId)
  }
  if (!readAt) void attempt(() => read({ ids: [id] }))
}

async function tickIn({ id, readAt }: Notification, task: Task) {
  await tick(task)
  if (!readAt) await attempt(() => read({ ids: [id] }))
}

/** Somebody clicked a notification outside of the app. */
const route = useRoute()
const router = useRouter()
watch(
  [() => route.query.open, items],
  ([id]) => {
    const clicked = items.value.find((one) => one.id === id)
    if (!clicked) return
    open(clicked)
    void router.replace(placeOf(clicked))
  },
  { immediate: true },
)
</script>

<template>
  <PageFrame :title="$t('inbox.title')">
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="list.isPending.value" :rows="5" />
    <EmptyState v-else-if="!items.length" :icon="Bell" :text="$t('inbox.empty')" />
    <template v-else>
      <AppButton v-if="unread" class="mb-3" @click="attempt(() => read({ until: items[0]!.id }))">{{ $t('inbox.readAll') }}</AppButton>
      <ul :aria-label="$t('inbox.title')" class="-mx-3">
        <li v-for="one in items" :key="one.id" class="rounded-lg hover:bg-hover" data-test="notification">
          <NotificationRow :notification="one" @open="open(one)" />
          <div v-if="one.tasks" class="-mt-3 ps-13 pe-3 pb-1">
            <TaskRow
              v-for="task in one.tasks"
              :key="task.line"
              :task="shown(task)"
              in-note
              @tick="tickIn(one, task)"
              @pick="pick(task)"
              @open="open(one)"
            />
          </div>
        </li>
      </ul>
      <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </template>
    <DueDialog
      v-if="picker.task"
      v-model:open="picker.isOpen"
      :day="shown(picker.task).due || undefined"
      @chosen="change(picker.task, { due: $event })"
    />
  </PageFrame>
</template>
