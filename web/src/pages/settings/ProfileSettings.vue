<script setup lang="ts">
import { ref } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useNotices } from '@/ui/notices'
import { useSubmit } from '@/ui/submit'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import AddressChange from './AddressChange.vue'

const { people } = useRuntime()
const session = useSession()
const workspace = useWorkspace()
const names = usePeople()
const notices = useNotices()
const name = ref(session.user?.name ?? '')
const { busy, failure, run } = useSubmit()

const saveName = () =>
  run(async () => {
    const user = await people.updateMe({ name: name.value.trim() })
    session.user = user
    names.remember(user.id, user.name)
    notices.show(t('settings.nameSaved'))
  })
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-4 text-l font-semibold">{{ $t('settings.account.profile') }}</h2>
    <form class="flex max-w-sm flex-col gap-4" @submit.prevent="saveName">
      <div class="flex flex-col gap-1">
        <span class="font-medium">{{ $t('settings.email') }}</span>
        <span class="text-muted [overflow-wrap:anywhere]">{{ session.user?.email }}</span>
        <AddressChange v-if="workspace.data.value?.sendsMail" />
      </div>
      <div class="flex flex-col gap-1">
        <label for="profile-name" class="font-medium">{{ $t('settings.name') }}</label>
        <input id="profile-name" v-model="name" class="field" required maxlength="100" autocomplete="name" />
      </div>
      <p v-if="failure?.field === 'name'" role="alert" class="text-danger">{{ $t('error.field.name') }}</p>
      <ErrorNote v-else-if="failure" :error="failure" />
      <AppButton type="submit" class="w-fit" :busy="busy" :disabled="busy || name.trim() === session.user?.name">{{ $t('settings.saveName') }}</AppButton>
    </form>
  </section>
</template>
