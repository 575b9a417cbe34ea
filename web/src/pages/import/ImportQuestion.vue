<script setup lang="ts">
import { computed } from 'vue'
import type { Question, Step } from '@/features/import/plan/placement'
import { someOf } from '@/features/import/report/problem'
import { askedAbout } from '@/features/import/report/summary'

/** Names the notes that are imported only if the person asks for them. */
const props = defineProps<{ question: Question; steps: Step[] }>()
const isWanted = defineModel<boolean>()
const titles = computed(() => askedAbout(props.steps, props.question).map(({ note }) => note.title || note.path))
</script>

<template>
  <div v-if="titles.length" class="rounded-lg border border-line p-3" :data-test="question">
    <p role="status" class="[overflow-wrap:anywhere]">
      {{ $t(`import.question.${question}`) }} <bdi class="font-medium">{{ someOf(titles) }}</bdi>
    </p>
    <label class="mt-2 flex items-center gap-2 max-md:min-h-11">
      <input v-model="isWanted" type="checkbox" class="size-4 shrink-0 accent-accent" />
      {{ $t(`import.answer.${question}`) }}
    </label>
  </div>
</template>
