<script setup lang="ts">
import { Copy } from '@lucide/vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { copyText } from '@/ui/clipboard'
import { useNotices } from '@/ui/notices'

const props = defineProps<{ url: string }>()
const notices = useNotices()

async function copy() {
  if (await copyText(props.url)) notices.show(t('note.linkCopied'))
}
</script>

<template>
  <a :href="url" target="_blank" rel="noopener" class="touch flex items-center wrap-anywhere text-accent underline">
    {{ url }}
  </a>
  <div class="mt-2 flex flex-wrap gap-2">
    <AppButton @click="copy"><Copy class="size-4" aria-hidden="true" />{{ $t('sites.copy') }}</AppButton>
    <slot />
  </div>
</template>
