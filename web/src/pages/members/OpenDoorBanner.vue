<script setup lang="ts">
import { DoorOpen } from '@lucide/vue'
import { RouterLink } from 'vue-router'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useAdmission } from '@/data/session/admission'

const { query: { data: admission }, choose } = useAdmission()
const attempt = useAttempt()
const notices = useNotices()

async function close() {
  if (await attempt(() => choose({ signUp: 'invitation' }))) notices.show(t('admission.closedNow'))
}
</script>

<template>
  <aside v-if="admission?.openToStrangers" class="flex shrink-0 flex-wrap items-center justify-center gap-x-2 bg-warn-soft px-4 py-1.5 text-center text-s text-text" :aria-label="$t('admission.title')">
    <DoorOpen class="size-4 shrink-0 text-warn max-md:hidden" aria-hidden="true" />
    <span>{{ $t('admission.warning') }}</span>
    <RouterLink v-if="admission.fixed" to="/settings/workspace/joining" class="touch inline-flex items-center font-medium underline underline-offset-2">{{ $t('admission.how') }}</RouterLink>
    <button v-else type="button" class="touch font-medium underline underline-offset-2" @click="close">{{ $t('admission.close') }}</button>
  </aside>
</template>
