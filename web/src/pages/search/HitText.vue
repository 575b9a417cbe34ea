<script setup lang="ts">
import { computed } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import TimeAgo from '@/ui/TimeAgo.vue'
import { splitIcon } from '@/ui/titleIcon'
import { oneLine, preview } from '@/lib/markdown/plain'
import MarkedText from './MarkedText.vue'

/** A note among results. Beside the note's icon, its title has no emoji. A clipped excerpt has one line. */
const props = defineProps<{ note: NoteItem; besideIcon?: boolean; clipped?: boolean }>()
const title = computed(() => (props.besideIcon ? splitIcon(props.note.title).text : props.note.title))
const words = computed(() => props.note.hit?.words.join(' ') ?? '')
const excerpt = computed(() => {
  const heading = oneLine(props.note.hit?.heading ?? '')
  const text = preview(props.note)
  return heading && heading !== props.note.title && !text.startsWith(heading) ? `${heading}: ${text}` : text
})
</script>

<template>
  <span class="block min-w-0 flex-1">
    <span class="flex items-baseline gap-2">
      <MarkedText class="min-w-0 truncate font-medium" :text="title || $t('common.untitled')" :query="words" />
      <span v-if="note.archived" class="shrink-0 rounded-full bg-hover px-2 text-s text-muted">{{ $t('search.archived') }}</span>
      <TimeAgo :date="note.updatedAt" class="ms-auto shrink-0 text-s text-muted" />
    </span>
    <bdi v-if="note.path" class="block truncate text-s text-muted" data-test="path">{{
      note.path.map(({ title }) => title || $t('common.untitled')).join(' / ')
    }}</bdi>
    <MarkedText
      v-if="note.hit"
      class="text-s text-muted"
      :class="clipped ? 'block truncate' : 'line-clamp-3 wrap-anywhere'"
      :text="excerpt"
      :query="words"
    />
    <span v-if="note.hit?.missingWords.length" class="block truncate text-s text-muted">{{ $t('search.missing', { words: note.hit.missingWords.join(', ') }) }}</span>
  </span>
</template>
