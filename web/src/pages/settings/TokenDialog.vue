<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { ApiTokenDraft, ApiTokenWithSecret } from '@/api/gen/user'
import { locale } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import { fullDate } from '@/ui/dates'
import ErrorNote from '@/ui/ErrorNote.vue'
import HandOver from '@/ui/HandOver.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import TokenLimits from './TokenLimits.vue'

const emit = defineEmits<{ created: [] }>()
const open = defineModel<boolean>('open', { required: true })
const { people } = useRuntime()
const session = useSession()

const lifetimes = [7, 30, 90, 365]
const blank = (): ApiTokenDraft => ({ name: '', scope: 'read', expiresInDays: 30 })
const draft = ref(blank())
const { busy, failure, run } = useSubmit()
/** The server returns the token only once; it is kept while the dialog is open. */
const made = ref<ApiTokenWithSecret>()
const scopes = computed(() => (session.can('manage-people') ? (['read', 'write', 'admin'] as const) : (['read', 'write'] as const)))

watch(open, (now) => {
  if (now) return
  draft.value = blank()
  made.value = failure.value = undefined
})

const submit = () =>
  run(async () => {
    const { name, scope, expiresInDays, below, onlySuggest, noSharing } = draft.value
    const limits = { read: { below }, write: { below, onlySuggest, noSharing }, admin: {} }[scope]
    made.value = await people.createToken({ name: name.trim(), scope, expiresInDays, ...limits })
    emit('created')
  })
</script>

<template>
  <AppDialog v-model:open="open" :title="made ? made.name : $t('tokens.create')">
    <HandOver
      v-if="made"
      :link="made.token"
      :label="$t('tokens.token')"
      :hint="$t('tokens.handOver')"
      :ends="$t('invitations.ends', { when: fullDate(made.expiresAt, locale) })"
      :copy-label="$t('tokens.copy')"
      :copied="$t('tokens.copied')"
    />
    <form v-else class="flex flex-col gap-4 overflow-y-auto px-5 pt-1 pb-5" @submit.prevent="submit">
      <div class="flex flex-col gap-1">
        <label for="token-name" class="font-medium">{{ $t('settings.name') }}</label>
        <input id="token-name" v-model="draft.name" class="field" required maxlength="100" autocomplete="off" aria-describedby="token-hint" />
        <p id="token-hint" class="text-s text-muted">{{ $t('tokens.hint') }}</p>
      </div>
      <div class="flex flex-col gap-1">
        <label for="token-scope" class="font-medium">{{ $t('tokens.may') }}</label>
        <select id="token-scope" v-model="draft.scope" class="field">
          <option v-for="scope in scopes" :key="scope" :value="scope">{{ $t(`tokens.scope.${scope}`) }}</option>
        </select>
      </div>
      <TokenLimits
        v-show="draft.scope !== 'admin'"
        v-model:below="draft.below"
        v-model:only-suggest="draft.onlySuggest"
        v-model:no-sharing="draft.noSharing"
        :writes="draft.scope === 'write'"
      />
      <div class="flex flex-col gap-1">
        <label for="token-expiry" class="font-medium">{{ $t('tokens.expiry') }}</label>
        <select id="token-expiry" v-model="draft.expiresInDays" class="field">
          <option v-for="days in lifetimes" :key="days" :value="days">{{ $t('tokens.days', days) }}</option>
        </select>
      </div>
      <p v-if="failure?.field === 'name'" role="alert" class="text-danger">{{ $t('error.field.name') }}</p>
      <ErrorNote v-else-if="failure" :error="failure" />
      <AppButton type="submit" kind="primary" class="min-h-10 w-fit" :busy="busy" :disabled="busy">{{ $t('tokens.create') }}</AppButton>
    </form>
  </AppDialog>
</template>
