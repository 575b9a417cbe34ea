<script setup lang="ts">
import { Bell } from '@lucide/vue'
import { computed, ref, watch, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import { useNotifications } from '@/features/inbox/queries'
import PageFrame from '@/features/layout/PageFrame.vue'
import NoteChanges from './NoteChanges.vue'

/** The differences in all notes of a follower's notification. */
const { list, items, read } = useNotifications()
const route = useRoute()
const router = useRouter()
const attempt = useAttempt()

/** As in the API. */
const maxChanged = 100
/** Each note needs two requests. */
const atOnce = 5

const shown = ref(atOnce)
const notification = computed(() => items.value.find(({ id }) => id === route.params.id))
const changes = computed(() => notification.value?.changes ?? [])
const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
const isSearching = computed(() => !notification.value && (list.isFetching.value || list.hasNextPage.value))

void list.refetch({ cancelRefetch: false }) // the device may have kept an older list
watchEffect(() => {
  if (isSearching.value && !list.isFetching.value && !error.value) void list.fetchNextPage()
})
watch(
  () => (notification.value?.readAt ? undefined : notification.value?.id),
  (id) => id && attempt(() => read({ ids: [id] })),
  { immediate: true },
)
</script>

<template>
  <PageFrame :title="$t('changes.title')">
    <template v-if="changes.length || notification?.trashed">
      <p v-if="notification?.trashed" class="mb-6">{{ $t('changes.trashed', notification.trashed) }}</p>
      <NoteChanges v-for="change in changes.slice(0, shown)" :key="change.noteId" :change="change" />
      <AppButton v-if="shown < changes.length" @click="shown += atOnce">{{ $t('common.more') }}</AppButton>
      <p v-else-if="changes.length === maxChanged" class="text-muted">{{ $t('changes.most') }}</p>
    </template>
    <ErrorNote v-else-if="error" :error="error" :title="$t('error.title.load')" :retry="list.refetch" />
    <SkeletonLines v-else-if="isSearching" :rows="5" />
    <EmptyState v-else :icon="Bell" :text="$t('changes.gone')">
      <AppButton @click="router.push({ name: 'inbox' })">{{ $t('inbox.title') }}</AppButton>
    </EmptyState>
  </PageFrame>
</template>
