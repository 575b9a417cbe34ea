<script setup lang="ts">
import { computed } from 'vue'
import { I18nT } from 'vue-i18n'
import { RouterLink } from 'vue-router'
import type { Notification } from '@/api/gen/note'
import PersonBadge from '@/ui/PersonBadge.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { formatDay } from '@/lib/markdown/day'
import { oneLine } from '@/lib/markdown/plain'
import { usePeople } from '@/data/people/store'

const props = defineProps<{ notification: Notification }>()
const emit = defineEmits<{ open: [] }>()
const people = usePeople()
const name = computed(() => people.label(props.notification.actor))
const keypath = computed(() => `inbox.kind.${props.notification.due ? 'due' : props.notification.kind}`)
</script>

<template>
  <RouterLink
    :to="{ name: 'note', params: { id: notification.noteId } }"
    class="flex items-start gap-3 rounded-lg px-3 py-3 hover:bg-hover"
    @click="emit('open')"
  >
    <PersonBadge :id="notification.actor.id" :name="name" />
    <span class="min-w-0 flex-1 [overflow-wrap:anywhere]">
      <I18nT scope="global" tag="span" class="block" :class="!notification.readAt && 'font-medium'" :keypath="keypath">
        <template #name><bdi>{{ name }}</bdi></template>
        <template #title><bdi>{{ notification.noteTitle || $t('common.untitled') }}</bdi></template>
        <template #day>{{ notification.due && formatDay(notification.due) }}</template>
      </I18nT>
      <span v-if="notification.excerpt" class="line-clamp-2 text-muted" dir="auto">{{ oneLine(notification.excerpt) }}</span>
      <TimeAgo :date="notification.createdAt" class="text-s text-muted" />
    </span>
    <span v-if="!notification.readAt" class="mt-2 size-2 shrink-0 rounded-full bg-accent" role="img" :aria-label="$t('inbox.unread')" />
  </RouterLink>
</template>
