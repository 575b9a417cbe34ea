<script setup lang="ts">
import { Download } from '@lucide/vue'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { saveFile } from '@/ui/file'

/** A picture as large as the screen allows. */
defineProps<{ name: string; address: string; content: Blob }>()
const open = defineModel<boolean>('open', { required: true })
</script>

<template>
  <AppDialog v-model:open="open" :title="name || $t('files.picture')" full>
    <img :src="address" :alt="name" class="min-h-0 w-full flex-1 object-contain px-2 md:px-5" />
    <footer class="flex justify-end px-5 py-3">
      <AppButton @click="saveFile(content, name)"
        ><Download class="size-4" aria-hidden="true" />{{ $t('files.save') }}</AppButton
      >
    </footer>
  </AppDialog>
</template>
