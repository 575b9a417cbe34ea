<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import ConfirmDialog from '@/ui/ConfirmDialog.vue'
import { useNotices } from '@/ui/notices'
import EmailField from '@/ui/EmailField.vue'
import { useRuntime } from '@/data/runtime'
import { codeIn } from '@/data/session/codes'
import { useSession } from '@/data/session/store'

const { people } = useRuntime()
const session = useSession()
const notices = useNotices()
const attempt = useAttempt()
const route = useRoute()
const router = useRouter()

const asking = ref(false)
const email = ref('')
const password = ref('')
watch(asking, () => (email.value = password.value = ''))

async function request() {
  await people.requestEmail({ email: email.value, currentPassword: password.value })
  notices.show(t('address.sent', { email: email.value }))
}

async function confirm(code: string) {
  await router.replace({ path: route.path })
  if (await attempt(async () => (session.user = await people.confirmEmail(code)))) notices.show(t('address.changed'))
}
watch(() => codeIn(route.hash, 'email'), (code) => code && void confirm(code), { immediate: true })
</script>

<template>
  <button type="button" class="touch w-fit text-accent underline underline-offset-2" @click="asking = true">{{ $t('address.change') }}</button>
  <ConfirmDialog v-model:open="asking" harmless :title="$t('address.change')" :body="$t('address.hint')" :confirm="$t('address.send')" :incomplete="!email" :action="request">
    <label class="flex flex-col gap-1 font-medium">
      {{ $t('address.next') }}<EmailField v-model="email" class="font-normal" autocomplete="email" />
    </label>
    <label v-if="session.user?.hasPassword" class="flex flex-col gap-1 font-medium">
      {{ $t('address.password') }}<input v-model="password" class="field font-normal" type="password" maxlength="1024" autocomplete="current-password" />
    </label>
  </ConfirmDialog>
</template>
