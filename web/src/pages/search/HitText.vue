<script setup lang="ts">
import { Paperclip } from '@lucide/vue'
import { computed } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { t } from '@/i18n'
import TimeAgo from '@/ui/TimeAgo.vue'
import { splitIcon } from '@/ui/titleIcon'
import { oneLine, preview } from '@/lib/markdown/plain'
import StatusMark from '@/features/trust/StatusMark.vue'
import MarkedText from './MarkedText.vue'

/** A note among results. Beside the note's icon, its title has no emoji. A clipped excerpt has one line. */
const props = defineProps<{ note: NoteItem; besideIcon?: boolean; clipped?: boolean }>()
const title = computed(() => (props.besideIcon ? splitIcon(props.note.title).text : props.note.title))
const words = computed(() => props.note.hit?.words.join(' ') ?? '')
const file = computed(() => {
  const { name, type, page, sheet } = props.note.hit?.file ?? {}
  if (page) return t(type === 'application/pdf' ? 'search.filePage' : 'search.fileSlide', { name, page })
  return sheet ? t('search.fileSheet', { name, sheet }) : name
})
const excerpt = computed(() => {
  if (file.value) return props.note.excerpt // it is no Markdown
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
    <StatusMark :verification="note.verification" :is-retired="!!note.retirement" />
    <span v-if="file" class="flex items-center gap-1 text-s">
      <Paperclip class="size-3.5 shrink-0" aria-hidden="true" /><bdi class="truncate">{{ file }}</bdi>
    </span>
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
