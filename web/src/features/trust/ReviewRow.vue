<script setup lang="ts">
import { BadgeAlert } from '@lucide/vue'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'
import { locale, t } from '@/i18n'
import { dayOf } from '@/ui/dates'

/** A review that is due. It leads to the note, because nobody should renew what they have not read. */
const props = defineProps<{ note: NoteItem }>()
const titleOf = ({ title }: { title: string }) => title || t('common.untitled')
const place = computed(() => props.note.path?.map(titleOf).join(' / '))
</script>

<template>
  <RouterLink :to="{ name: 'note', params: { id: note.id } }" class="group flex items-start gap-1" data-test="review">
    <span class="touch-square -ms-2 flex size-9 shrink-0 items-center justify-center">
      <BadgeAlert class="size-4.5 text-warn" aria-hidden="true" />
    </span>
    <span class="min-w-0 flex-1 py-1.5 wrap-anywhere max-md:pt-2.5">
      <span class="block group-hover:underline">{{ $t('trust.review', { title: titleOf(note) }) }}</span>
      <bdi v-if="place" class="block text-s text-muted">{{ place }}</bdi>
    </span>
    <span v-if="note.verification?.dueAt" class="touch flex h-9 shrink-0 items-center">
      <span class="due due-overdue">{{ dayOf(note.verification.dueAt, locale) }}</span>
    </span>
  </RouterLink>
</template>
