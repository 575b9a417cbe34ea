<script setup lang="ts">
import { ref, watch } from 'vue'
import { sendPasswordReset } from '@/api/people'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'

/** Sends a link for a new password to the address in the form above. */
const props = defineProps<{ email: string }>()
const { anonymous } = useRuntime()
const outcome = ref<'sent' | 'address'>()
const { busy, failure, run } = useSubmit()

watch(
  () => props.email,
  () => (outcome.value = failure.value = undefined),
)

async function send() {
  outcome.value = failure.value = undefined
  const email = props.email.trim()
  if (!email) {
    outcome.value = 'address'
    return
  }
  await run(async () => {
    try {
      await sendPasswordReset(anonymous, email)
      outcome.value = 'sent'
    } catch (err) {
      if (apiErrorOf(err).field !== 'email') throw err
      outcome.value = 'address'
    }
  })
}
</script>

<template>
  <div class="mt-6 flex flex-col gap-2">
    <AppButton kind="quiet" class="w-fit" :busy="busy" :disabled="busy" @click="send">{{ $t('signIn.sendReset') }}</AppButton>
    <p v-if="outcome" role="status" class="text-s text-muted">{{ $t(outcome === 'sent' ? 'signIn.resetSent' : 'signIn.resetAddress') }}</p>
    <ErrorNote v-if="failure" :error="failure" />
  </div>
</template>
