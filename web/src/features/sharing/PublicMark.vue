<script setup lang="ts">
import { Globe } from '@lucide/vue'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import { useWorkspace } from '@/data/session/workspace'
import { isWorking, mayHaveParent } from './public'
import { useLinks, usePublicAbove } from './queries'

/** Tells the editors and commenters of a note that visitors can read it. */
const props = defineProps<{ note: Note; iconOnly?: boolean }>()

/** Milliseconds. No event says that a colleague has published the note. */
const refetchInterval = 60_000
const links = useLinks(() => props.note, refetchInterval).data
const isBelow = () => mayHaveParent(props.note)
const above = usePublicAbove(() => props.note, isBelow, refetchInterval).data
const workspace = useWorkspace().data

const hasLink = computed(() => links.value?.some(isWorking))
const isPublic = computed(
  () => !workspace.value?.publicLinksForbidden && !props.note.draft && (hasLink.value || above.value),
)
</script>

<template>
  <span
    v-if="isPublic"
    class="flex shrink-0 items-center gap-1 text-s font-medium text-warn"
    :title="$t('tree.public')"
    data-test="public-mark"
  >
    <Globe class="size-3.5" aria-hidden="true" />
    <span :class="{ 'sr-only': iconOnly }">{{ $t('share.public') }}</span>
  </span>
</template>
