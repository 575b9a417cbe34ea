<script setup lang="ts">
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { copyText } from '@/ui/clipboard'
import { saveFile } from '@/ui/file'
import { useNotices } from '@/ui/notices'

const props = defineProps<{ codes: string[] }>()
const emit = defineEmits<{ done: [] }>()
const notices = useNotices()

const lines = () => `${props.codes.join('\n')}\n`
const download = () => saveFile(new Blob([lines()], { type: 'text/plain' }), `recovery-codes-${location.hostname}.txt`)
async function copy() {
  if (await copyText(lines())) notices.show(t('common.copied'))
}
</script>

<template>
  <AppDialog open :title="$t('factors.codes')" :description="$t('factors.codesHint')" @update:open="emit('done')">
    <ul class="scroll mx-5 mb-4 grid gap-x-6 gap-y-1 rounded-lg border border-line px-4 py-3 font-mono sm:grid-cols-2" tabindex="0" :aria-label="$t('factors.codes')">
      <li v-for="code in codes" :key="code" data-test="recovery-code">{{ code }}</li>
    </ul>
    <footer class="flex flex-wrap justify-end gap-2 border-t border-line px-5 py-3">
      <AppButton @click="copy">{{ $t('factors.copy') }}</AppButton>
      <AppButton @click="download">{{ $t('factors.download') }}</AppButton>
      <AppButton kind="primary" @click="emit('done')">{{ $t('factors.kept') }}</AppButton>
    </footer>
  </AppDialog>
</template>
