<script setup lang="ts">
import { computed } from 'vue'
import { otherHalves } from './moves'
import { useThreads } from './queries'
import SuggestedWords from './SuggestedWords.vue'

/** The suggestions that are accepted with one. */
const props = defineProps<{ noteId: string; thread: string }>()
const maxShown = 3
const { data } = useThreads(() => props.noteId)
const halves = computed(() => otherHalves(props.thread, data.value ?? []).halves)
</script>

<template>
  <div v-if="halves.length" class="flex flex-col gap-1 border-s-2 border-line ps-2" data-test="other-halves">
    <p class="text-s text-muted">{{ $t('suggestions.moved.halves', halves.length) }}</p>
    <SuggestedWords
      v-for="{ id, replaces, replacement } in halves.slice(0, maxShown)"
      :key="id"
      :replaces="replaces"
      :replacement="replacement"
    />
    <p v-if="halves.length > maxShown" class="text-s text-muted" aria-hidden="true">…</p>
  </div>
</template>
