<script setup lang="ts">
import '@/i18n/pages'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { languages, type Language } from '@/i18n'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import { useAttempt } from '@/ui/attempt'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import PushSwitch from '../inbox/PushSwitch.vue'
import AdmissionSettings from '../members/AdmissionSettings.vue'
import { usePeople } from '../people/store'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'
import { useWorkspace } from '../session/workspace'
import PageFrame from '../layout/PageFrame.vue'
import AddressChange from './AddressChange.vue'
import AppList from './AppList.vue'
import ConnectionChecks from './ConnectionChecks.vue'
import ScimSettings from './ScimSettings.vue'
import FactorList from './FactorList.vue'
import SessionList from './SessionList.vue'
import TokenList from './TokenList.vue'
import WebhookList from './WebhookList.vue'
import { themes, useSettings, type Theme } from '../layout/settings'

const { people } = useRuntime()
const session = useSession()
const settings = useSettings()
const names = usePeople()
const notices = useNotices()
const { t } = useI18n()
const attempt = useAttempt()

const workspace = useWorkspace()
/** Whether the person can sign in only with the identity provider. */
const withProvider = computed(() => !!workspace.data.value?.identityProvider && (session.user?.hasPassword === false || workspace.data.value.passwordSignIn === false))

const name = ref(session.user?.name ?? '')
const current = ref('')
const next = ref('')
const busy = ref<'name' | 'password'>()
const failures = ref<{ name?: ApiError; password?: ApiError }>({})

async function submit(what: 'name' | 'password', action: () => Promise<void>) {
  busy.value = what
  failures.value = {}
  try {
    await action()
  } catch (err) {
    failures.value = { [what]: apiErrorOf(err) }
  } finally {
    busy.value = undefined
  }
}

const saveName = () =>
  submit('name', async () => {
    const user = await people.updateMe({ name: name.value.trim() })
    session.user = user
    names.remember(user.id, user.name)
    notices.show(t('settings.nameSaved'))
  })

const mailBusy = ref(false)
async function setMail(event: Event) {
  const box = event.target as HTMLInputElement
  mailBusy.value = true
  await attempt(async () => void (session.user = await people.updateMe({ notificationMail: box.checked })))
  box.checked = session.user?.notificationMail !== false
  mailBusy.value = false
}

const savePassword = () =>
  submit('password', async () => {
    await people.updateMe({ currentPassword: current.value, newPassword: next.value })
    current.value = next.value = ''
    notices.show(t('settings.passwordSaved'))
  })

/** The form explains a wrong or weak password itself. */
function explained(error: ApiError | undefined): string {
  if (!error) return ''
  if (error.field === 'currentPassword') return t('settings.wrongPassword')
  if (error.field === 'newPassword') return t('error.field.password')
  return error.field === 'name' ? t('error.field.name') : ''
}
</script>

<template>
  <PageFrame :title="$t('settings.title')">
    <AdmissionSettings v-if="session.can('manage-settings')" />
    <ConnectionChecks v-if="session.can('manage-settings')" />
    <ScimSettings v-if="session.can('provision')" />

    <section class="border-t border-line py-7">
      <h2 class="mb-4 text-l font-semibold">{{ $t('settings.profile') }}</h2>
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
        <p v-if="explained(failures.name)" role="alert" class="text-danger">{{ explained(failures.name) }}</p>
        <ErrorNote v-else-if="failures.name" :error="failures.name" />
        <AppButton type="submit" class="w-fit" :busy="busy === 'name'" :disabled="!!busy || name.trim() === session.user?.name">{{ $t('settings.saveName') }}</AppButton>
      </form>
    </section>

    <section v-if="workspace.data.value?.sendsMail || workspace.data.value?.sendsPush" class="border-t border-line py-7">
      <h2 class="mb-4 text-l font-semibold">{{ $t('settings.notifications') }}</h2>
      <PushSwitch v-if="workspace.data.value.sendsPush" />
      <label v-if="workspace.data.value.sendsMail" class="touch flex cursor-pointer items-start gap-3">
        <input type="checkbox" class="mt-1 size-4 accent-(--accent)" :checked="session.user?.notificationMail !== false" :disabled="mailBusy" @change="setMail" />
        <span>{{ $t('settings.notificationMail') }}</span>
      </label>
    </section>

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
        <p v-if="explained(failures.password)" role="alert" class="text-danger">{{ explained(failures.password) }}</p>
        <ErrorNote v-else-if="failures.password" :error="failures.password" />
        <AppButton type="submit" class="w-fit" :busy="busy === 'password'" :disabled="!!busy">{{ $t('settings.savePassword') }}</AppButton>
      </form>
    </section>

    <FactorList v-if="workspace.data.value?.passwordSignIn !== false" :has-password="!withProvider" />
    <SessionList />
    <AppList v-if="!workspace.data.value?.apiTokensForbidden" />
    <TokenList />
    <WebhookList v-if="session.can('share')" />

    <section class="border-t border-line py-7">
      <h2 class="mb-4 text-l font-semibold">{{ $t('settings.look') }}</h2>
      <div class="flex max-w-sm flex-col gap-5">
        <fieldset>
          <legend class="mb-1.5 font-medium">{{ $t('settings.theme') }}</legend>
          <div class="flex flex-wrap gap-2">
            <label v-for="theme in themes" :key="theme" class="touch flex cursor-pointer items-center gap-2 rounded-md border px-3 py-1.5 has-checked:border-accent has-checked:bg-accent-soft has-focus-visible:outline-2 has-focus-visible:outline-accent" :class="settings.saved.theme === theme ? '' : 'border-control'">
              <input v-model="settings.saved.theme" type="radio" name="theme" class="accent-(--accent)" :value="theme as Theme" />{{ $t(`theme.${theme}`) }}
            </label>
          </div>
        </fieldset>
        <div class="flex flex-col gap-1">
          <label for="language" class="font-medium">{{ $t('settings.language') }}</label>
          <select id="language" v-model="settings.saved.language" class="field w-auto!">
            <option v-for="(label, code) in languages" :key="code" :value="code as Language" :lang="code">{{ label }}</option>
          </select>
        </div>
        <label class="touch flex cursor-pointer items-start gap-3">
          <input v-model="settings.saved.singleKeys" type="checkbox" class="mt-1 size-4 accent-(--accent)" />
          <span>
            <span class="font-medium">{{ $t('settings.singleKeys') }}</span>
            <span class="block text-s text-muted">{{ $t('settings.singleKeysHint') }}</span>
          </span>
        </label>
      </div>
    </section>

    <p v-if="session.user?.version" class="border-t border-line py-7 text-s text-muted">Noteworks {{ session.user.version }}</p>
  </PageFrame>
</template>
