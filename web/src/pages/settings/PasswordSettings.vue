<script setup lang="ts">
import { computed, ref } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import FactorList from './FactorList.vue'

const { people } = useRuntime()
const session = useSession()
const workspace = useWorkspace()
const notices = useNotices()
/** Whether the person can sign in only with the identity provider. */
const withProvider = computed(() => !!workspace.data.value?.identityProvider && (session.user?.hasPassword === false || workspace.data.value.passwordSignIn === false))

const current = ref('')
const next = ref('')
const { busy, failure, run } = useSubmit()

const savePassword = () =>
  run(async () => {
    await people.updateMe({ currentPassword: current.value, newPassword: next.value })
    current.value = next.value = ''
    notices.show(t('settings.passwordSaved'))
  })

/** The form explains a wrong or weak password itself. */
const explained = computed(() => {
  if (failure.value?.field === 'currentPassword') return t('settings.wrongPassword')
  return failure.value?.field === 'newPassword' ? t('error.field.password') : ''
})
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-4 text-l font-semibold">{{ $t('settings.password') }}</h2>
    <p v-if="withProvider" class="text-muted">{{ $t('settings.withProvider', { provider: workspace.data.value?.identityProvider }) }}</p>
    <form v-else class="flex max-w-sm flex-col gap-4" @submit.prevent="savePassword">
      <input class="sr-only" type="text" autocomplete="username" :value="session.user?.email" tabindex="-1" aria-hidden="true" readonly />
      <div class="flex flex-col gap-1">
        <label for="current-password" class="font-medium">{{ $t('settings.current') }}</label>
        <input id="current-password" v-model="current" class="field" type="password" required autocomplete="current-password" maxlength="1024" />
      </div>
      <div class="flex flex-col gap-1">
        <label for="new-password" class="font-medium">{{ $t('settings.next') }}</label>
        <input id="new-password" v-model="next" class="field" type="password" required minlength="10" maxlength="128" autocomplete="new-password" aria-describedby="new-password-hint" />
        <p id="new-password-hint" class="text-s text-muted">{{ $t('signIn.passwordHint') }}</p>
      </div>
      <p v-if="explained" role="alert" class="text-danger">{{ explained }}</p>
      <ErrorNote v-else-if="failure" :error="failure" />
      <AppButton type="submit" class="w-fit" :busy="busy" :disabled="busy">{{ $t('settings.savePassword') }}</AppButton>
    </form>
  </section>
  <FactorList v-if="!withProvider && workspace.data.value?.passwordSignIn !== false" />
</template>
