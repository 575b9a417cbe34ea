<script setup lang="ts">
import { FileCode, FileText, FileType, Printer } from '@lucide/vue'
import { ref } from 'vue'
import type { Note } from '@/api/gen/note'
import AppDialog from '@/ui/AppDialog.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useExporting } from './exporting'

defineProps<{ note: Note; content: { title: string; body: string } }>()
const emit = defineEmits<{ close: [] }>()
const icons = { word: FileText, html: FileCode, markdown: FileType, print: Printer }
const below = ref(false)
const { progress, failure, run } = useExporting(() => emit('close'))
</script>

<template>
  <AppDialog :open="true" :title="$t('export.title')" @update:open="emit('close')">
    <div class="scroll flex flex-col gap-1 px-2.5 py-1">
      <label v-if="note.hasChildren" class="row touch">
        <input
          v-model="below"
          type="checkbox"
          class="mx-0.5 size-4 shrink-0 accent-(--accent)"
          :disabled="!!progress"
        />
        {{ $t('export.below') }}
      </label>
      <button
        v-for="(icon, format) in icons"
        :key="format"
        type="button"
        class="row shrink-0 py-2 aria-disabled:opacity-60"
        :aria-disabled="!!progress"
        data-autofocus
        @click="run(format, { id: note.id, isRetired: !!note.retirement, ...content }, below)"
      >
        <component :is="icon" class="size-5 shrink-0 text-muted" aria-hidden="true" />
        <span>
          <span class="block font-medium">{{ $t(`export.format.${format}`) }}</span>
          <span class="block text-s text-muted">{{ $t(`export.hint.${format}`) }}</span>
        </span>
      </button>
    </div>
    <div class="px-5 pt-1 pb-3">
      <p v-if="failure === 'defect'" role="alert" class="rounded-lg bg-danger-soft p-3">
        {{ $t('export.defect') }}
      </p>
      <ErrorNote v-else-if="failure" :error="failure" :title="$t('export.failed')" />
      <p role="status" class="min-h-[1lh]">{{ progress }}</p>
    </div>
  </AppDialog>
</template>
