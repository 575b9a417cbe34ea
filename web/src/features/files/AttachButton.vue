<script setup lang="ts">
import { Paperclip } from '@lucide/vue'
import { useTemplateRef } from 'vue'
import { useFileWords } from '@/i18n/files'
import SendingState from './SendingState.vue'

defineProps<{ unsent: { id: string; name: string }[] }>()
const emit = defineEmits<{ chosen: [files: File[]] }>()
const keepMetadata = defineModel<boolean>('keepMetadata', { required: true })
const input = useTemplateRef('input')
const words = useFileWords()

function choose() {
  emit('chosen', [...input.value!.files!])
  input.value!.value = '' // so that the same file can be chosen again
}
</script>

<template>
  <div class="text-s text-muted">
    <div class="-ms-2 flex flex-wrap items-center gap-x-3">
      <button type="button" class="touch inline-flex items-center gap-1.5 rounded-md px-2 py-1 hover:bg-hover hover:text-text" @click="input!.click()">
        <Paperclip class="size-4" aria-hidden="true" />{{ words.add }}
      </button>
      <label class="touch inline-flex items-center gap-1.5 px-2"><input v-model="keepMetadata" type="checkbox" />{{ words.keepMetadata }}</label>
    </div>
    <p v-if="keepMetadata">{{ words.keepsMetadata }}</p>
    <p v-for="{ id, name } in unsent" :key="id" class="text-text [overflow-wrap:anywhere]">{{ name }} <SendingState :id="id" /></p>
    <input ref="input" type="file" multiple class="hidden" :aria-label="words.add" tabindex="-1" @change="choose" />
  </div>
</template>
