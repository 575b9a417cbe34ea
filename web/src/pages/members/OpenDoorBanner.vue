<script setup lang="ts">
import { DoorClosed, DoorOpen } from '@lucide/vue'
import { RouterLink } from 'vue-router'
import type { AdmissionChoice } from '@/api/gen/user'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useAdmission } from '@/data/session/admission'

/** Tells those who manage the workspace that strangers can sign up, or that they no longer can. */
const { query: { data: admission }, choose } = useAdmission()
const attempt = useAttempt()
const notices = useNotices()
const action = 'touch inline-flex items-center font-medium underline underline-offset-2'

async function save(choice: AdmissionChoice, done: string) {
  if (await attempt(() => choose(choice))) notices.show(t(done))
}
const close = () => save({ signUp: 'invitation' }, 'admission.closedNow')
const reopen = () => save({ signUp: 'open' }, 'admission.saved')
const keep = () => save({ signUp: 'invitation', providerAdmits: admission.value?.providerAdmits }, 'admission.saved')
</script>

<template>
  <aside
    v-if="admission?.openToStrangers || admission?.wasOpen"
    class="flex shrink-0 flex-wrap items-center justify-center gap-x-3 bg-warn-soft px-4 py-1.5 text-center text-s"
    :aria-label="$t('admission.title')"
  >
    <component
      :is="admission.wasOpen ? DoorClosed : DoorOpen"
      class="size-4 shrink-0 text-warn max-md:hidden"
      aria-hidden="true"
    />
    <template v-if="admission.wasOpen">
      <span>{{ $t(admission.providerAdmits ? 'admission.wasOpenProvider' : 'admission.wasOpen') }}</span>
      <button type="button" :class="action" @click="keep">{{ $t('admission.keep') }}</button>
      <button type="button" :class="action" @click="reopen">{{ $t('admission.reopen') }}</button>
    </template>
    <template v-else>
      <span>{{ $t('admission.warning') }}</span>
      <RouterLink v-if="admission.fixed" to="/settings/workspace/joining" :class="action">
        {{ $t('admission.how') }}
      </RouterLink>
      <button v-else type="button" :class="action" @click="close">{{ $t('admission.close') }}</button>
    </template>
  </aside>
</template>
