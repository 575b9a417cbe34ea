<script setup lang="ts">
import { Download } from '@lucide/vue'
import { onBeforeUnmount, shallowRef } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { saveFile } from '@/ui/file'
import { useRuntime } from '@/data/runtime'
import { archiveTimeout } from '@/features/export/download'

const { send } = useRuntime()
const attempt = useAttempt()

/** Stops the download that runs. */
const stopping = shallowRef<AbortController>()
onBeforeUnmount(() => stopping.value?.abort())

async function download() {
  const { signal } = (stopping.value = new AbortController())
  await attempt(async () => {
    try {
      saveFile(
        await send<Blob>('/api/v1/archive', { file: true, timeout: archiveTimeout, signal }),
        `workspace-${new Date().toISOString().slice(0, 10)}.zip`,
      )
    } catch (err) {
      if (!signal.aborted) throw err
    }
  })
  stopping.value = undefined
}
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-2 text-l font-semibold">{{ $t('import.archive') }}</h2>
    <p class="mb-4 text-muted">{{ $t('import.archiveHint') }}</p>
    <div v-if="stopping" class="flex flex-wrap items-center gap-3">
      <span role="status">{{ $t('import.archiving') }}</span>
      <AppButton @click="stopping.abort()">{{ $t('import.stop') }}</AppButton>
    </div>
    <AppButton v-else @click="download"
      ><Download class="size-4" aria-hidden="true" />{{ $t('import.archiveAll') }}</AppButton
    >
  </section>
</template>
