<script setup lang="ts">
import AppButton from './AppButton.vue'
import AppDialog from './AppDialog.vue'
import ErrorNote from './ErrorNote.vue'
import { useSubmit } from './submit'

const props = defineProps<{ title: string; body: string; confirm: string; incomplete?: boolean; harmless?: boolean; action: () => Promise<unknown> }>()
const open = defineModel<boolean>('open', { required: true })
const { busy, failure, run } = useSubmit()

const confirmed = () =>
  run(async () => {
    await props.action()
    open.value = false
  })
</script>

<template>
  <AppDialog v-model:open="open" :title="title" :description="body">
    <!-- Enter in a field confirms only what is harmless. -->
    <form class="contents" novalidate @submit.prevent="harmless && confirmed()">
      <div v-if="$slots.default" class="scroll flex min-h-0 flex-col gap-3 px-5 pb-4"><slot /></div>
      <ErrorNote v-if="failure" :error="failure" class="mx-5 mb-3" />
      <footer class="flex flex-wrap justify-end gap-2 border-t border-line px-5 py-3">
        <AppButton kind="quiet" @click="open = false">{{ $t('common.cancel') }}</AppButton>
        <AppButton v-if="harmless" type="submit" kind="primary" :busy="busy" :disabled="busy || incomplete">
          {{ confirm }}
        </AppButton>
        <AppButton v-else kind="danger" :busy="busy" :disabled="busy || incomplete" @click="confirmed">
          {{ confirm }}
        </AppButton>
      </footer>
    </form>
  </AppDialog>
</template>
