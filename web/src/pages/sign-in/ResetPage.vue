<script setup lang="ts">
import { computed, ref, watchEffect } from 'vue'
import { RouterLink, useRoute, useRouter } from 'vue-router'
import type { FactorProof } from '@/api/factors'
import type { FactorQuestion } from '@/api/gen/user'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { codeIn } from '@/data/session/codes'
import { useSession } from '@/data/session/store'
import PasswordField from './PasswordField.vue'
import SecondStep from './SecondStep.vue'

const route = useRoute()
const router = useRouter()
const session = useSession()
watchEffect(() => (document.title = t('reset.title')))

/** Removed from the address bar, where other people could read or copy it. */
const code = ref(codeIn(route.hash, 'reset'))
if (code.value) void router.replace({ path: route.path })

const password = ref('')
const endTokensAndLinks = ref(false)
const { busy, failure, run } = useSubmit()
const useless = computed(() => !code.value || failure.value?.field === 'code')
const weak = computed(() => failure.value?.field === 'password')

const question = ref<FactorQuestion>()

async function reset(proof?: FactorProof) {
  await session.resetPassword({ code: code.value, password: password.value, endTokensAndLinks: endTokensAndLinks.value, ...proof })
  await router.replace('/')
}

async function submit() {
  await run(() => reset())
  question.value = failure.value?.secondFactor
  if (question.value) failure.value = undefined
}
</script>

<template>
  <SecondStep v-if="question" v-model="question" :answer="reset" @back="question = undefined" />
  <main v-else class="scroll grid h-full place-items-center px-5 py-10">
    <div class="w-full max-w-88">
      <p class="mb-8 flex items-center gap-2.5 text-s font-medium text-muted">
        <img src="/icon.svg" alt="" width="24" height="24" />{{ $t('app.name') }}
      </p>
      <h1 class="mb-6 text-xl font-semibold tracking-tight text-balance">{{ $t('reset.title') }}</h1>
      <p v-if="useless" role="alert">{{ $t('reset.useless') }}</p>
      <form v-else class="flex flex-col gap-4" @submit.prevent="submit">
        <PasswordField v-model="password" :label="$t('settings.next')" is-new :invalid="weak" />
        <label class="touch flex cursor-pointer items-start gap-3">
          <input v-model="endTokensAndLinks" type="checkbox" class="mt-1 size-4 shrink-0 accent-(--accent)" />
          <span>{{ $t('reset.takeBack') }}<span class="block text-s text-muted">{{ $t('reset.takeBackHint') }}</span></span>
        </label>
        <p v-if="weak" role="alert" class="text-danger">{{ $t('error.field.password') }}</p>
        <ErrorNote v-else-if="failure" :error="failure" />
        <AppButton type="submit" kind="primary" class="min-h-11 w-full" :busy="busy" :disabled="busy">{{ $t('reset.submit') }}</AppButton>
      </form>
      <p class="mt-6"><RouterLink :to="{ name: 'sign-in' }" class="touch inline-flex items-center font-medium text-accent underline underline-offset-2">{{ $t('signIn.toSignInLink') }}</RouterLink></p>
    </div>
  </main>
</template>
