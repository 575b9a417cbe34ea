<script setup lang="ts">
import { onUnmounted } from 'vue'
import ConfirmDialog from './ConfirmDialog.vue'
import { asked } from './question'

/** The question of `askingOn`. */
function answer(agrees: boolean): Promise<void> {
  asked.value?.decide(agrees)
  asked.value = undefined
  return Promise.resolve()
}
onUnmounted(() => answer(false))
</script>

<template>
  <ConfirmDialog
    :open="!!asked"
    :title="asked?.title ?? ''"
    :body="asked?.body ?? ''"
    :confirm="asked?.confirm ?? ''"
    :action="() => answer(true)"
    @update:open="answer(false)"
  />
</template>
