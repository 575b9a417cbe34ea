<script setup lang="ts">
import { ref } from 'vue'
import AppButton from './AppButton.vue'
import ConfirmDialog from './ConfirmDialog.vue'

/** A button for what cannot be undone: it asks first. Attributes go to the button. */
defineOptions({ inheritAttrs: false })
defineProps<{ label: string; title: string; body: string; harmless?: boolean; action: () => Promise<unknown> }>()
const asking = ref(false)
</script>

<template>
  <AppButton v-bind="$attrs" @click="asking = true">{{ label }}</AppButton>
  <ConfirmDialog v-model:open="asking" :title :body :confirm="label" :harmless :action />
</template>
