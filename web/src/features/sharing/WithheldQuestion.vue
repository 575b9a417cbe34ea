<script setup lang="ts">
import { onUnmounted } from 'vue'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { decide } from './withheld'

/** The question of `askingBeforeShowing`. */
function answer(agrees: boolean): Promise<void> {
  decide.value?.(agrees)
  decide.value = undefined
  return Promise.resolve()
}
onUnmounted(() => answer(false))
</script>

<template>
  <ConfirmDialog
    :open="!!decide"
    :title="$t('editor.withheld.titleOfUnseen')"
    :body="$t('editor.withheld.body')"
    :confirm="$t('editor.withheld.confirm')"
    :action="() => answer(true)"
    @update:open="answer(false)"
  />
</template>
