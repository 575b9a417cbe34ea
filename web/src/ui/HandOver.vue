<script setup lang="ts">
import { Copy } from '@lucide/vue'
import { nextTick, onMounted, useTemplateRef } from 'vue'
import { t } from '@/i18n'
import AppButton from './AppButton.vue'
import { copyText } from './clipboard'
import { useNotices } from './notices'

/** A secret that is shown once: a link that the owner hands over, or an API token. */
const props = defineProps<{ link: string; label: string; hint: string; ends: string; copyLabel?: string; copied?: string }>()
const notices = useNotices()
const field = useTemplateRef('field')
onMounted(() => void nextTick(() => field.value?.select()))

async function copy() {
  if (await copyText(props.link)) notices.show(props.copied ?? t('note.linkCopied'))
}
</script>

<template>
  <div class="flex flex-col gap-3 px-5 pt-1 pb-5">
    <p id="hand-over-hint" class="text-muted">{{ hint }}</p>
    <div class="flex flex-wrap gap-2">
      <input
        ref="field"
        class="field min-w-40 flex-1 font-mono text-s"
        readonly
        :value="link"
        :aria-label="label"
        aria-describedby="hand-over-hint"
        data-test="hand-over"
        @focus="field?.select()"
      />
      <AppButton kind="primary" class="min-h-10" @click="copy"><Copy class="size-4" aria-hidden="true" />{{ copyLabel ?? $t('note.copyLink') }}</AppButton>
    </div>
    <p class="text-s text-muted">{{ ends }}</p>
  </div>
</template>
