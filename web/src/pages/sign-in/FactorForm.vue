<script setup lang="ts">
import { Fingerprint } from '@lucide/vue'
import { computed, nextTick, onMounted, ref, useTemplateRef } from 'vue'
import type { FactorProof } from '@/api/factors'
import type { FactorQuestion } from '@/api/gen/user'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { answerWithPasskey, canAnswer } from './passkey'

/** Asks for a passkey or a code: to sign in with it, or with an offer, to add it. */
const props = defineProps<{ question: FactorQuestion; answer: (proof: FactorProof) => Promise<unknown> }>()

const offer = computed(() => props.question.offer)
const options = computed(() => offer.value?.passkey ?? props.question.passkey)
const passkey = computed(() => canAnswer(options.value))
const appChosen = ref(false)
const asksCode = computed(() => !offer.value || !passkey.value || appChosen.value)
const app = computed(() => !!offer.value || !!props.question.app)

const code = ref('')
const { busy, failure, run } = useSubmit()
const refused = ref(false)

const form = useTemplateRef('form')
const field = useTemplateRef('field')
onMounted(() => form.value?.querySelector<HTMLElement>('button, input')?.focus())

async function chooseApp() {
  appChosen.value = true
  await nextTick()
  field.value?.focus()
}

async function send(proof: () => Promise<FactorProof | undefined>) {
  await run(async () => {
    refused.value = false
    const given = await proof()
    if (given) await props.answer(given)
    else refused.value = true
  })
  if (failure.value) field.value?.select()
}

const sendCode = () => send(() => Promise.resolve({ factorCode: code.value }))
const sendPasskey = () =>
  send(async () => {
    const answer = await answerWithPasskey(options.value!)
    return answer ? { passkey: answer } : undefined
  })
</script>

<template>
  <form ref="form" class="flex flex-col gap-4" @submit.prevent="sendCode">
    <div v-if="passkey && !appChosen" class="flex flex-col gap-1">
      <AppButton kind="primary" class="min-h-11 w-full" :busy="busy" @click="sendPasskey">
        <Fingerprint class="size-4.5" aria-hidden="true" />{{ $t(offer ? 'factors.createPasskey' : 'factors.usePasskey') }}
      </AppButton>
      <p class="text-s text-muted">{{ $t('factors.passkeyHint') }}</p>
    </div>
    <AppButton v-if="!asksCode" class="min-h-11 w-full" @click="chooseApp">{{ $t('factors.useApp') }}</AppButton>
    <template v-else>
      <div v-if="offer" class="flex flex-col items-center gap-3">
        <p class="self-start text-muted">{{ $t('factors.scan') }}</p>
        <img :src="offer.picture" :alt="$t('factors.picture')" width="192" height="192" class="rounded-md bg-white p-2" />
        <code class="text-center font-mono text-s select-all" data-test="app-key">{{ offer.secret.replace(/.{4}(?!$)/g, '$& ') }}</code>
      </div>
      <div class="flex flex-col gap-1">
        <label for="factor-code" class="font-medium">{{ $t(app ? 'factors.code' : 'factors.recoveryCode') }}</label>
        <input
          id="factor-code"
          ref="field"
          v-model="code"
          class="field font-mono"
          required
          maxlength="100"
          autocomplete="one-time-code"
          autocapitalize="off"
          spellcheck="false"
          :inputmode="offer ? 'numeric' : undefined"
          :aria-describedby="question.app ? 'factor-hint' : undefined"
        />
        <p v-if="question.app" id="factor-hint" class="text-s text-muted">{{ $t('factors.orRecovery') }}</p>
      </div>
      <AppButton type="submit" :kind="passkey && !appChosen ? 'plain' : 'primary'" class="min-h-11 w-full" :busy="busy">{{ $t('factors.continue') }}</AppButton>
    </template>
    <p v-if="refused" role="alert" class="text-danger">{{ $t('factors.passkeyFailed') }}</p>
    <ErrorNote v-else-if="failure" :error="failure" />
  </form>
</template>
