<script setup lang="ts">
import { Pin, Users } from '@lucide/vue'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import { t } from '@/i18n'
import TimeAgo from '@/ui/TimeAgo.vue'
import { preview } from '@/lib/markdown/plain'
import { usePeople } from '@/data/people/store'
import { useSession } from '@/data/session/store'
import { besideList } from './beside'

const props = defineProps<{ item: NoteItem; current: boolean; unread: boolean; trash: boolean }>()
const session = useSession()
const people = usePeople()

const author = computed(() => {
  const by = props.item.updatedBy
  if (by.assistant) return t('common.assistant', { name: people.label(by) })
  return by.id === session.user?.id || !(by.name || people.known(by.id)) ? '' : people.label(by)
})
/** Only the notes in the trash have a path. */
const parent = computed(() => {
  const above = props.item.path?.at(-1)
  return above ? t('list.from', { title: above.title || t('common.untitled') }) : ''
})
const excerpt = computed(() => preview(props.item))
</script>

<template>
  <RouterLink
    :to="trash ? { name: 'trash', params: { id: item.id } } : besideList(item.id)"
    class="note-row relative block rounded-md px-3.5 py-2.5"
    :class="current ? 'bg-accent-soft' : 'hover:bg-hover'"
    :aria-current="current ? 'true' : undefined"
    data-list-item
  >
    <span class="flex items-center gap-1.5">
      <span v-if="unread" class="dot absolute start-1 size-1.5 rounded-full bg-accent" :title="$t('list.unread')" />
      <bdi class="min-w-0 flex-1 truncate font-medium" :class="unread && 'font-semibold'">{{ item.title || $t('common.untitled') }}</bdi>
      <span v-if="unread" class="sr-only">{{ $t('list.unread') }}</span>
      <Pin v-if="item.pinned" class="size-3.5 shrink-0 text-muted" role="img" :aria-label="$t('list.pinned')" />
      <Users v-if="item.shared || item.role !== 'owner'" class="size-3.5 shrink-0 text-muted" role="img" :aria-label="$t('list.shared')" />
    </span>
    <bdi class="excerpt mt-0.5 block text-s text-muted">{{ excerpt || '\u00a0' }}</bdi>
    <span class="mt-1 flex gap-1 text-s text-muted">
      <template v-for="(words, i) in [parent, author].filter(Boolean)" :key="i">
        <bdi class="min-w-0 truncate">{{ words }}</bdi>
        <span aria-hidden="true">·</span>
      </template>
      <TimeAgo :date="item.trashedAt ?? item.updatedAt" class="shrink-0" />
    </span>
  </RouterLink>
</template>

<style scoped>
.excerpt {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  line-clamp: 2;
  overflow-wrap: anywhere;
}
.note-row {
  min-height: 5.25rem;
}
.note-row:focus-visible {
  outline-offset: -2px;
}
.dot {
  inset-block-start: 1.2rem;
}
</style>
