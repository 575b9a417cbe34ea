<script setup lang="ts">
import { CircleAlert, CircleCheck } from '@lucide/vue'
import { nextTick, onMounted, ref, useTemplateRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Check } from '@/api/gen/user'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useRuntime } from '@/data/runtime'
import { useWorkspace } from '@/data/session/workspace'

/** The owner's tests of the identity provider and of the mail server. */
type Kind = 'signIn' | 'mail'
const { people } = useRuntime()
const workspace = useWorkspace()
const route = useRoute()
const router = useRouter()
const busy = ref<Kind>()
const result = ref<Check & { kind: Kind }>()
const failure = ref<ApiError>()
const shown = useTemplateRef('shown')
/** Where the tab keeps the attempt while the owner is at the provider. */
const kept = 'nw-check'

async function run(kind: Kind, request: () => Promise<Check>) {
  busy.value = kind
  result.value = failure.value = undefined
  try {
    const check = await request()
    if (check.url) {
      sessionStorage.setItem(kept, check.attempt ?? '')
      return location.assign(check.url)
    }
    result.value = { ...check, kind }
    await nextTick()
    shown.value?.focus()
  } catch (err) {
    failure.value = apiErrorOf(err)
  } finally {
    busy.value = undefined
  }
}

onMounted(async () => {
  // The router has decoded the fragment, so all behind the name is the provider's query.
  const answer = /^#answer=(.+)/.exec(route.hash)?.[1]
  const attempt = sessionStorage.getItem(kept)
  if (!answer || !attempt) return
  sessionStorage.removeItem(kept)
  await router.replace(route.path)
  await run('signIn', () => people.checkSignIn({ attempt, answer }))
})
</script>

<template>
  <section class="border-t border-line py-7">
    <h2 class="mb-1 text-l font-semibold">{{ $t('checks.title') }}</h2>
    <p class="mb-4 text-muted">{{ $t('checks.hint') }}</p>
    <div class="flex flex-wrap gap-2">
      <AppButton v-if="workspace.data.value?.identityProvider" :busy="busy === 'signIn'" :disabled="!!busy" @click="run('signIn', () => people.checkSignIn({}))">
        {{ $t('checks.signIn.run') }}
      </AppButton>
      <AppButton v-if="workspace.data.value?.sendsMail" :busy="busy === 'mail'" :disabled="!!busy" @click="run('mail', people.checkMail)">{{ $t('checks.mail.run') }}</AppButton>
    </div>
    <ErrorNote v-if="failure" :error="failure" class="mt-4" />
    <div v-if="result" ref="shown" tabindex="-1" class="mt-4 flex flex-col gap-3 rounded-lg border border-line p-3 outline-none" data-test="check">
      <p class="flex items-center gap-2 font-medium">
        <component :is="result.works ? CircleCheck : CircleAlert" class="size-5 shrink-0" :class="result.works ? 'text-ok' : 'text-danger'" aria-hidden="true" />
        {{ $t(`checks.${result.kind}.${result.works ? 'works' : 'fails'}`) }}
      </p>
      <pre lang="en" class="font-mono text-s whitespace-pre-wrap text-muted [overflow-wrap:anywhere]">{{ result.said }}</pre>
      <p v-for="change in result.changes" :key="change" lang="en">{{ change }}</p>
    </div>
  </section>
</template>
