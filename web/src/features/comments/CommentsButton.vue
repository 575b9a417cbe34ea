<script setup lang="ts">
import { MessageSquare } from '@lucide/vue'
import { computed, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { useNotices } from '@/ui/notices'
import { useSession } from '@/data/session/store'
import { useModes } from '../layout/modes'
import { useThreads } from './queries'

/** Opens the comments. Shows how many threads are open. */
const props = defineProps<{ note: Note }>()
const modes = useModes()
const threads = useThreads(() => props.note.id)
const notices = useNotices()
const session = useSession()

/** Screen readers hear of new comments by others. */
watch(threads.data, (now, before) => {
  if (!now || !before) return
  const known = new Set(before.flatMap(({ comments }) => comments.map(({ id }) => id)))
  const fresh = now.flatMap(({ comments }) => comments).findLast(({ id, author }) => !known.has(id) && author.id !== session.user?.id)
  if (fresh) notices.say(t('comments.news', { name: fresh.author.name || t('common.someone') }))
})

const open = computed(() => threads.data.value?.filter(({ resolvedAt }) => !resolvedAt).length ?? 0)
</script>

<template>
  <IconButton
    :label="open ? $t('comments.count', open) : $t('rightRail.comments')"
    :pressed="modes.rightRail === 'comments'"
    class="relative"
    @click="modes.rightRail = modes.rightRail === 'comments' ? undefined : 'comments'"
  >
    <MessageSquare class="size-4.5" aria-hidden="true" />
    <span
      v-if="open"
      class="absolute start-1/2 bottom-1/2 min-w-4 rounded-full bg-accent px-1 text-[0.6875rem]/4 text-accent-text"
      aria-hidden="true"
      >{{ open }}</span
    >
  </IconButton>
</template>
