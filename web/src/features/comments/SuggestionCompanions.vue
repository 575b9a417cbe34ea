<script setup lang="ts">
import { computed } from 'vue'
import type { Thread } from '@/api/gen/note'
import { useThreads } from './queries'
import SuggestedWords from './SuggestedWords.vue'
import { companionsOf } from './suggestions'

/** The suggestions that are accepted with one. Of many or long ones it shows only the number, since all are listed. */
const props = defineProps<{ noteId: string; thread: Thread }>()
const [maxCount, maxLength] = [5, 1_000]
const { data } = useThreads(() => props.noteId)
const all = computed(() => (props.thread.companions ? companionsOf(props.thread, data.value ?? []) : []))
const length = computed(() =>
  all.value.reduce((sum, { replaces = '', replacement = '' }) => sum + replaces.length + replacement.length, 0),
)
const shown = computed(() => (all.value.length > maxCount || length.value > maxLength ? [] : all.value))
</script>

<template>
  <div v-if="all.length" class="flex flex-col gap-1 border-s-2 border-line ps-2" data-test="companions">
    <p class="text-s text-muted">{{ $t('suggestions.companions', all.length) }}</p>
    <SuggestedWords
      v-for="{ id, replaces, replacement } in shown"
      :key="id"
      :replaces="replaces"
      :replacement="replacement"
    />
  </div>
</template>
