<script setup lang="ts">
import { Bell } from '@lucide/vue'
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Notification } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useComments } from '@/features/comments/store'
import PageFrame from '@/features/layout/PageFrame.vue'
import { useNotifications } from '@/features/inbox/queries'
import NotificationRow from './NotificationRow.vue'

const { list, items, unread, read } = useNotifications()
const comments = useComments()
const attempt = useAttempt()
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))

/** The link opens the note; this opens the comment beside it. */
function open({ id, threadId, readAt }: Notification) {
  if (threadId) comments.open(threadId)
  if (!readAt) void attempt(() => read({ ids: [id] }))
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
    void router.replace({ name: 'note', params: { id: clicked.noteId } })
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
        <li v-for="one in items" :key="one.id" data-test="notification"><NotificationRow :notification="one" @open="open(one)" /></li>
      </ul>
      <AppButton v-if="list.hasNextPage.value" class="mt-4" :busy="list.isFetchingNextPage.value" @click="list.fetchNextPage()">{{ $t('common.more') }}</AppButton>
    </template>
  </PageFrame>
</template>
