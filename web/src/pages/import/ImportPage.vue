<script setup lang="ts">
import { Download } from '@lucide/vue'
import { ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import { saveFile } from '@/ui/file'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import PageFrame from '@/features/layout/PageFrame.vue'
import { exportTimeout } from '@/features/export/download'
import ImportNotes from './ImportNotes.vue'
import WholeWorkspace from './WholeWorkspace.vue'

const { send } = useRuntime()
const session = useSession()
const attempt = useAttempt()

const busy = ref(false)
async function download() {
  busy.value = true
  await attempt(async () =>
    saveFile(
      await send<Blob>('/api/v1/export', { file: true, timeout: exportTimeout }),
      `notes-${new Date().toISOString().slice(0, 10)}.zip`,
    ),
  )
  busy.value = false
}
</script>

<template>
  <PageFrame :title="$t('rail.moving')">
    <ImportNotes />
    <section class="border-t border-line py-7">
      <h2 class="mb-2 text-l font-semibold">{{ $t('import.export') }}</h2>
      <p class="mb-4 text-muted">{{ $t('import.exportHint') }}</p>
      <AppButton :busy="busy" :disabled="busy" @click="download"
        ><Download class="size-4" aria-hidden="true" />{{ $t('import.exportAll') }}</AppButton
      >
    </section>
    <WholeWorkspace v-if="session.can('download-archive')" />
  </PageFrame>
</template>
