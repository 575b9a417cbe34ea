<script setup lang="ts">
import { ref } from 'vue'
import { useAttempt } from '@/ui/attempt'
import PushSwitch from '@/features/inbox/PushSwitch.vue'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'

const { people } = useRuntime()
const session = useSession()
const workspace = useWorkspace()
const attempt = useAttempt()

const mailBusy = ref(false)
async function setMail(event: Event) {
  const box = event.target as HTMLInputElement
  mailBusy.value = true
  await attempt(async () => void (session.user = await people.updateMe({ notificationMail: box.checked })))
  box.checked = session.user?.notificationMail !== false
  mailBusy.value = false
}
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-4 text-l font-semibold">{{ $t('settings.account.notifications') }}</h2>
    <PushSwitch v-if="workspace.data.value?.sendsPush" />
    <label v-if="workspace.data.value?.sendsMail" class="touch mt-3 flex cursor-pointer items-start gap-3">
      <input type="checkbox" class="mt-1 size-4 accent-(--accent)" :checked="session.user?.notificationMail !== false" :disabled="mailBusy" @change="setMail" />
      <span>{{ $t('settings.notificationMail') }}</span>
    </label>
  </section>
</template>
