<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, ref, useTemplateRef, watch, watchEffect } from 'vue'
import { RouterLink, useRoute, useRouter } from 'vue-router'
import type { FactorProof } from '@/api/factors'
import type { FactorQuestion } from '@/api/gen/user'
import { locale, t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import EmailField from '@/ui/EmailField.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'
import { useEditing } from '@/data/saving/store'
import { useSession } from '@/data/session/store'
import { isMissing, useWorkspace } from '@/data/session/workspace'
import ForgottenPassword from './ForgottenPassword.vue'
import { useInvitation } from './invitation'
import InvitationRequest from './InvitationRequest.vue'
import PasswordField from './PasswordField.vue'
import ProviderSignIn from './ProviderSignIn.vue'
import WorkspaceMissing from './WorkspaceMissing.vue'

const SecondStep = defineAsyncComponent(() => import('./SecondStep.vue'))

const route = useRoute()
const router = useRouter()
const session = useSession()
const { drafts } = useRuntime()
const workspace = useWorkspace()

const joining = computed(() => route.name === 'sign-up')
const title = computed(() => workspace.data.value?.title ?? t('app.name'))
const heading = computed(() => t(joining.value ? 'signIn.join' : 'signIn.welcome', { workspace: title.value }))
watchEffect(() => (document.title = heading.value))

const { code: invitation, details: invited, isChecking, hasEnded, forget } = useInvitation()

const policy = computed(() => workspace.data.value)
/** Why the page shows no sign-up form. With `domains`, it offers an invitation by e-mail. */
const barred = computed(() => {
  const rule = policy.value
  if (!joining.value || !rule) return undefined
  if (rule.signUp === 'closed') return 'closed'
  if (hasEnded.value) return 'ended'
  const byDomain = rule.signUp === 'open' && !!rule.emailDomains?.length
  if (invitation.value || (rule.signUp === 'open' && !byDomain)) return undefined
  if (byDomain && rule.sendsMail && passwords.value) return 'domains'
  return provider.value && (byDomain || rule.providerAdmits) ? 'provider' : 'invitation'
})
/**
 * The form waits until the workspace says how to sign in. While the server does not answer, it
 * assumes passwords.
 */
const waiting = computed(() => {
  if (joining.value) return workspace.isPending.value || isChecking.value
  return workspace.isPending.value && !workspace.failureCount.value
})
const passwords = computed(() => policy.value?.passwordSignIn !== false)
const provider = computed(() => policy.value?.identityProvider)
const fillable = computed(() => passwords.value && !barred.value && !waiting.value)
const domains = computed(() =>
  new Intl.ListFormat(locale.value, { type: 'disjunction' }).format(policy.value?.emailDomains ?? []),
)

const email = ref('')
const name = ref('')
const password = ref('')
const queued = ref(false)
const { busy, failure, run } = useSubmit()
const emailField = useTemplateRef('emailField')
const focusEmail = () => (emailField.value?.$el as HTMLElement | undefined)?.focus()
watch(invited, (details) => details?.email && (email.value = details.email), { immediate: true })
const kept = ref(0)
const isInMemory = ref(false)

watch(
  () => session.reason,
  async () => {
    if (!session.lastUserId) return
    isInMemory.value = useEditing().onlyInMemory().some(({ deviceFails }) => deviceFails)
    kept.value = (await drafts.all(session.lastUserId).catch(() => [])).length
  },
  { immediate: true },
)
watch(joining, () => {
  failure.value = undefined
  void nextTick(focusEmail)
})

const wrong = computed(() => failure.value?.status === 401 && failure.value.code !== 'guest-expired')
const taken = computed(() => failure.value?.status === 409)
/** Texts for the server's reasons to refuse a sign-up, by error code. */
const refusals: Record<string, string> = {
  'members-limit-reached': 'full',
  'invitation-invalid': 'invitation',
  'invitation-needed': 'needed',
  'email-domain-not-allowed': 'domain',
  'address-invited': 'invited',
  'sign-up-closed': 'closed',
}
const refusal = computed(() => refusals[failure.value?.code ?? ''])
const badAddress = computed(() => wrong.value || taken.value || badField.value === 'email' || refusal.value === 'domain' || refusal.value === 'invitation')
const badField = computed(() => {
  const field = failure.value?.field
  return field === 'email' || field === 'name' || field === 'password' ? field : undefined
})
/** Errors that the form explains. Others have a note of their own. */
const explained = computed(() => {
  if (wrong.value) return t('signIn.wrong')
  if (taken.value) return t('signIn.taken')
  if (refusal.value) return t(`signIn.refused.${refusal.value}`)
  return badField.value ? t(`error.field.${badField.value}`) : ''
})

const question = ref<FactorQuestion>()
const signIn = (proof?: FactorProof) => session.signIn({ email: email.value.trim(), password: password.value, ...proof }, () => (queued.value = true))

/** Somebody who has just signed up has an account by now. */
function back() {
  question.value = undefined
  void router.replace({ name: 'sign-in', query: route.query })
}

async function signUp() {
  const account = { email: email.value, name: name.value.trim(), password: password.value }
  await session.signUp({ ...account, invitation: invitation.value || undefined })
  forget()
}

async function submit() {
  await run(() => (joining.value ? signUp() : signIn()).finally(() => (queued.value = false)))
  question.value = failure.value?.secondFactor
  if (question.value) failure.value = undefined
  if (badAddress.value) focusEmail()
  if (refusal.value) void workspace.refetch() // the workspace's rules have changed since the page loaded
}
</script>

<template>
  <WorkspaceMissing v-if="isMissing(workspace.error.value)" />
  <SecondStep v-else-if="question" v-model="question" :answer="signIn" @back="back" />
  <main v-else class="scroll grid h-full place-items-center px-5 py-10">
    <div class="w-full max-w-88">
      <p class="mb-8 flex items-center gap-2.5 text-s font-medium text-muted">
        <img src="/icon.svg" alt="" width="24" height="24" />{{ $t('app.name') }}
      </p>
      <h1 class="text-xl font-semibold tracking-tight text-balance [overflow-wrap:anywhere]">{{ heading }}</h1>
      <p class="mt-1 mb-7 text-muted">{{ $t('signIn.tagline') }}</p>

      <div v-if="session.reason !== 'none'" role="status" class="mb-5 rounded-lg bg-warn-soft px-3 py-2.5">
        <p>{{ $t(session.reason === 'ended' ? 'signIn.ended' : 'signIn.signedOut') }}</p>
        <p v-if="isInMemory">{{ $t('save.tabOnly') }}</p>
        <p v-else-if="kept">{{ $t('signIn.draftsKept', kept) }}</p>
      </div>

      <InvitationRequest v-if="barred === 'domains'" :domains="domains" />
      <p v-else-if="barred" data-test="barred" :class="{ 'mb-4': provider }">
        {{ $t(`signIn.barred.${barred}`, { name: provider }) }}
      </p>
      <p v-else-if="joining && invitation && !waiting" class="mb-5 rounded-lg bg-accent-soft px-3 py-2.5">
        {{ $t(invited?.guest ? 'signIn.invitedAsGuest' : 'signIn.invited') }}
      </p>
      <form v-if="fillable" class="flex flex-col gap-4" @submit.prevent="submit">
        <div class="flex flex-col gap-1">
          <label for="email" class="font-medium">{{ $t('signIn.email') }}</label>
          <EmailField
            id="email"
            ref="emailField"
            v-model="email"
            autocomplete="username"
            required
            autofocus
            :aria-invalid="badAddress || undefined"
            :aria-describedby="explained ? 'form-error' : undefined"
          />
        </div>
        <div v-if="joining" class="flex flex-col gap-1">
          <label for="name" class="font-medium">{{ $t('signIn.name') }}</label>
          <input
            id="name"
            v-model="name"
            class="field"
            autocomplete="name"
            required
            maxlength="100"
            aria-describedby="name-hint"
            :aria-invalid="badField === 'name' || undefined"
          />
          <p id="name-hint" class="text-s text-muted">{{ $t('signIn.nameHint') }}</p>
        </div>
        <PasswordField v-model="password" :label="$t('signIn.password')" :is-new="joining" :invalid="wrong || badField === 'password'" />

        <p v-if="explained" id="form-error" role="alert" class="text-danger">{{ explained }}</p>
        <ErrorNote v-else-if="failure" :error="failure" />

        <AppButton type="submit" kind="primary" class="mt-1 min-h-11 w-full" :busy="busy" :disabled="busy">
          {{ busy ? $t('signIn.busy') : $t(joining ? 'signIn.create' : 'signIn.submit') }}
        </AppButton>
        <p v-if="queued" role="status" class="text-s text-muted">{{ $t('signIn.queued') }}</p>
      </form>
      <ProviderSignIn v-if="provider" :name="provider" :invitation="invitation" :kind="passwords ? 'plain' : 'primary'" :class="{ 'mt-4': passwords }" />

      <ForgottenPassword v-if="!joining && fillable && policy?.sendsMail" :email="email" />
      <p v-else-if="!joining && fillable" class="mt-6 text-s text-muted">{{ $t('signIn.forgotten') }}</p>
      <p v-if="joining || (fillable && policy?.signUp !== 'closed')" class="mt-6 text-muted">
        {{ $t(joining ? 'signIn.toSignIn' : 'signIn.toSignUp') }}
        <RouterLink
          :to="{ name: joining ? 'sign-in' : 'sign-up', query: route.query }"
          class="touch inline-flex items-center font-medium text-accent underline underline-offset-2"
          >{{ $t(joining ? 'signIn.toSignInLink' : 'signIn.toSignUpLink') }}</RouterLink
        >
      </p>
    </div>
  </main>
</template>
