<script setup lang="ts">
import type { ImportWords } from '@/i18n/import'
import AppButton from '@/ui/AppButton.vue'
import { saveFile } from '@/ui/file'
import { type Problem, sentenceOf } from '@/features/import/problem'

/** How many problems the page lists. The file has all. */
const shown = 100

const props = defineProps<{ problems: Problem[]; words: ImportWords }>()
const sentence = (problem: Problem) => sentenceOf(problem, props.words)
const save = () => saveFile(new Blob([props.problems.map((one) => `${one.path}\t${sentence(one)}\n`).join('')], { type: 'text/plain' }), 'import.txt')
</script>

<template>
  <h3 class="mt-7 mb-2 font-semibold">{{ words.problems }} ({{ problems.length }})</h3>
  <ul class="flex flex-col gap-2">
    <li v-for="(one, at) in problems.slice(0, shown)" :key="at">
      <span class="[overflow-wrap:anywhere]">{{ one.path }}</span>
      <span class="block text-s text-muted [overflow-wrap:anywhere]">{{ sentence(one) }}</span>
    </li>
  </ul>
  <AppButton class="mt-3" @click="save">{{ words.save }}</AppButton>
</template>
