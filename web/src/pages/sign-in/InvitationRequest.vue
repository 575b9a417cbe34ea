<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { sendInvitation } from '@/api/people'
import AppButton from '@/ui/AppButton.vue'
import EmailField from '@/ui/EmailField.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import { useRuntime } from '@/data/runtime'

/** Mails an invitation to an address at one of `domains`, which verifies it. */
defineProps<{ domains: string }>()
const { anonymous } = useRuntime()
const email = ref('')
const isSent = ref(false)
const { busy, failure, run } = useSubmit()
const explained = computed(() => {
  if (failure.value?.code === 'email-domain-not-allowed') return 'signIn.refused.domain'
  return failure.value?.code === 'invalid-email' ? 'error.field.email' : ''
})

watch(email, () => {
  isSent.value = false
  failure.value = undefined
})

const send = () =>
  run(async () => {
    await sendInvitation(anonymous, email.value)
    isSent.value = true
  })
</script>

<template>
  <form class="flex flex-col gap-4" @submit.prevent="send">
    <div class="flex flex-col gap-1">
      <label for="email" class="font-medium">{{ $t('signIn.email') }}</label>
      <EmailField
        id="email"
        v-model="email"
        autocomplete="username"
        required
        autofocus
        :aria-invalid="!!explained || undefined"
        aria-describedby="email-hint"
      />
      <p id="email-hint" class="text-s text-muted [overflow-wrap:anywhere]">{{ $t('signIn.domains', { domains }) }}</p>
    </div>
    <p v-if="explained" role="alert" class="text-danger">{{ $t(explained) }}</p>
    <ErrorNote v-else-if="failure" :error="failure" />
    <p v-if="isSent" role="status" class="rounded-lg bg-accent-soft px-3 py-2.5">{{ $t('signIn.invitationSent') }}</p>
    <AppButton v-else type="submit" kind="primary" class="min-h-11 w-full" :busy="busy" :disabled="busy">
      {{ $t('signIn.sendInvitation') }}
    </AppButton>
  </form>
</template>
