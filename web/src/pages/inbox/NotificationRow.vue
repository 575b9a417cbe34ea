<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { Notification } from '@/api/gen/note'
import { type Key, locale, t } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import PersonBadge from '@/ui/PersonBadge.vue'
import TimeAgo from '@/ui/TimeAgo.vue'
import { formatDay } from '@/lib/markdown/day'
import { oneLine } from '@/lib/markdown/plain'
import { usePeople } from '@/data/people/store'
import MarkdownWords from '@/features/reader/MarkdownWords.vue'
import { placeOf } from './place'

const props = defineProps<{ notification: Notification }>()
const emit = defineEmits<{ open: [] }>()
const people = usePeople()

/** The first few, and the number of the others. */
function listOf(all: string[], shown = 3): string {
  const others = all.length > shown ? [t('changes.others', all.length - shown)] : []
  return new Intl.ListFormat(locale.value).format([...all.slice(0, shown), ...others])
}

const names = computed(() => {
  const { actor, changes } = props.notification
  const authors = [actor, ...(changes ?? []).flatMap((change) => change.authors)]
  return listOf([...new Map(authors.map((author) => [author.id, people.label(author)])).values()])
})
const kind = computed(() => {
  const { kind, due, assigned, outcome, changes, replacement, threadId, commentId } = props.notification
  if (due) return 'due'
  if (assigned) return 'task'
  if (changes) return props.notification.noteTitle ? 'changes' : 'followed'
  const suggests = replacement !== undefined && commentId === threadId && kind === 'comment'
  return outcome ?? (suggests ? 'suggestion' : kind)
})
/** The titles of the changed notes, unless it is only the followed one. */
const changed = computed(() => {
  const { changes = [], noteId } = props.notification
  if (changes.every((change) => change.noteId === noteId)) return ''
  const counts = new Map<string, number>()
  for (const { title } of changes) counts.set(title, (counts.get(title) ?? 0) + 1)
  return listOf([...counts].map(([title, n]) => (title || t('common.untitled')) + (n > 1 ? ` (${n}×)` : '')))
})
/** A task has a row of its own. */
const quote = computed(() => (props.notification.tasks ? undefined : props.notification.quote))
const quoted = 'my-1 line-clamp-3 border-s-2 border-line ps-2 text-muted'
</script>

<template>
  <RouterLink :to="placeOf(notification)" class="flex items-start gap-3 px-3 py-3" @click="emit('open')">
    <PersonBadge :id="notification.actor.id" :name="people.label(notification.actor)" />
    <span class="min-w-0 flex-1 [overflow-wrap:anywhere]">
      <span class="block" :class="!notification.readAt && 'font-medium'">
        <SlottedText :text="`inbox.kind.${kind}` as Key">
          <template #name><bdi>{{ names }}</bdi></template>
          <template #title><bdi>{{ notification.noteTitle || $t('common.untitled') }}</bdi></template>
          <template #day>{{ notification.due && formatDay(notification.due) }}</template>
        </SlottedText>
      </span>
      <span v-if="notification.replacement !== undefined" :class="quoted" dir="auto">
        <del v-if="quote" class="me-1">{{ oneLine(quote) }}</del>
        <ins v-if="notification.replacement" class="text-text">{{ oneLine(notification.replacement) }}</ins>
      </span>
      <span v-else-if="quote" :class="quoted"><MarkdownWords :source="quote" /></span>
      <span v-if="notification.excerpt || changed" class="line-clamp-2 text-muted" dir="auto">
        {{ changed || oneLine(notification.excerpt) }}
      </span>
      <span v-if="notification.trashed" class="block text-muted">
        {{ $t('changes.trashed', notification.trashed) }}
      </span>
      <TimeAgo :date="notification.createdAt" class="text-s text-muted" />
    </span>
    <span
      v-if="!notification.readAt"
      class="mt-2 size-2 shrink-0 rounded-full bg-accent"
      role="img"
      :aria-label="$t('inbox.unread')"
    />
  </RouterLink>
</template>
