<script setup lang="ts">
import AppButton from '@/ui/AppButton.vue'
import { saveFile } from '@/ui/file'
import type { Problem } from '@/features/import/report/problem'
import { sentenceOf } from '@/features/import/report/sentence'

/** How many problems the page lists. The file has all. */
const shown = 100

const props = defineProps<{ problems: Problem[] }>()
const save = () =>
  saveFile(
    new Blob([props.problems.map((one) => `${one.path}\t${sentenceOf(one)}\n`).join('')], { type: 'text/plain' }),
    'import.txt',
  )
</script>

<template>
  <h3 class="mt-7 mb-2 font-semibold">{{ $t('import.problems') }} ({{ problems.length }})</h3>
  <ul class="flex flex-col gap-2">
    <li v-for="(one, at) in problems.slice(0, shown)" :key="at">
      <span class="[overflow-wrap:anywhere]">{{ one.path }}</span>
      <span class="block text-s text-muted [overflow-wrap:anywhere]">{{ sentenceOf(one) }}</span>
    </li>
  </ul>
  <AppButton class="mt-3" @click="save">{{ $t('import.save') }}</AppButton>
</template>
