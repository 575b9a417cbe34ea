<script setup lang="ts">
import { computed } from 'vue'
import { locale } from '@/i18n'
import { hasTables, type Plan } from '@/features/import/plan/plan'
import { encodings, usualEncoding } from '@/features/import/read/encoding'
import type { Reading } from '@/features/import/read/folders'

/** How the files are read. It shows only what matters for these files. */
const props = defineProps<{ plan: Plan }>()
const emit = defineEmits<{ change: [reading: Reading, field: string] }>()
const reading = computed(() => props.plan.folders.reading)
/** Shows whether the encoding is right. */
const sample = computed(() => [...props.plan.folders.notUnicode.values()][0]?.sample)

function labelOf(name: string, languages: string[]): string {
  const names = new Intl.DisplayNames(locale.value, { type: 'language' })
  return languages.length ? `${name} (${languages.map((tag) => names.of(tag)).join(', ')})` : name
}
</script>

<template>
  <label v-if="reading.hasRowNotes || hasTables(plan)" class="mb-5 flex items-center gap-2 max-md:min-h-11">
    <input
      id="import-rows"
      type="checkbox"
      class="size-4 accent-accent"
      :checked="reading.hasRowNotes"
      @change="emit('change', { hasRowNotes: !reading.hasRowNotes }, 'import-rows')"
    />
    {{ $t('import.rows') }}
  </label>
  <div v-if="sample !== undefined" class="mb-5 flex max-w-md flex-col gap-2">
    <label for="import-encoding" class="font-semibold">{{ $t('import.encoding') }}</label>
    <select
      id="import-encoding"
      class="field"
      aria-describedby="import-sample"
      :value="reading.encoding ?? usualEncoding"
      @change="emit('change', { encoding: ($event.target as HTMLSelectElement).value }, 'import-encoding')"
    >
      <option v-for="(languages, name) in encodings" :key="name" :value="name">{{ labelOf(name, languages) }}</option>
    </select>
    <p id="import-sample" class="text-s text-muted [overflow-wrap:anywhere]">
      {{ $t('import.sample') }} <bdi class="text-text">{{ sample }}</bdi>
    </p>
  </div>
</template>
