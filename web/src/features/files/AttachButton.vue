<script setup lang="ts">
import { Paperclip } from '@lucide/vue'
import { useTemplateRef } from 'vue'
import SendingState from './SendingState.vue'

defineProps<{ unsent: { id: string; name: string }[]; stripped: { id: string; file: File }[] }>()
const emit = defineEmits<{ chosen: [files: File[]]; keep: [id: string] }>()
const input = useTemplateRef('input')

function choose() {
  emit('chosen', [...input.value!.files!])
  input.value!.value = '' // so that the same file can be chosen again
}

const open = () => input.value!.click()
defineExpose({ open })
</script>

<template>
  <div class="text-s text-muted">
    <button
      type="button"
      class="touch -ms-2 inline-flex items-center gap-1.5 rounded-md px-2 py-1 hover:bg-hover hover:text-text"
      @click="open"
    >
      <Paperclip class="size-4" aria-hidden="true" />{{ $t('files.add') }}
    </button>
    <p v-for="{ id, file } in stripped" :key="id" class="[overflow-wrap:anywhere]" data-test="stripped">
      {{ $t('files.stripped', { name: file.name }) }}
      <button type="button" class="touch min-h-6 text-accent underline underline-offset-2" @click="emit('keep', id)">
        {{ $t('files.keepMetadata') }}
      </button>
    </p>
    <p v-for="{ id, name } in unsent" :key="id" class="text-text [overflow-wrap:anywhere]">
      {{ name }} <SendingState :id="id" />
    </p>
    <input
      ref="input"
      type="file"
      multiple
      class="hidden"
      :aria-label="$t('files.add')"
      tabindex="-1"
      @change="choose"
    />
  </div>
</template>
