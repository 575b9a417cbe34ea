<script setup lang="ts">
import { Link2 } from '@lucide/vue'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import { useWorkspace } from '@/data/session/workspace'
import { useNoteActions } from '../actions/note'
import { everybody, useGroupShares } from './queries'

/** Copies the note's ordinary address, which gives nobody access. */
const props = defineProps<{ note: Note }>()
const { copyLink } = useNoteActions()
const workspace = useWorkspace().data
const groups = useGroupShares(() => props.note).data
const isForEverybody = computed(() => groups.value?.some(({ groupId }) => groupId === everybody))
</script>

<template>
  <div class="mb-5 flex items-center gap-3">
    <AppButton class="shrink-0" aria-describedby="colleague-link" @click="copyLink(note)">
      <Link2 class="size-4" aria-hidden="true" />{{ $t('note.copyLink') }}
    </AppButton>
    <p id="colleague-link" class="text-s text-muted">
      {{ isForEverybody ? $t('share.linkForEverybody', { workspace: workspace?.title ?? '' }) : $t('share.linkFor') }}
    </p>
  </div>
</template>
