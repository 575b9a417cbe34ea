<script setup lang="ts">
import { ref } from 'vue'
import type { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { apiErrorOf } from '@/ui/failure'
import PasswordField from '../session/PasswordField.vue'

/** Asks for the current password, and does something with it. */
const props = defineProps<{ label: string; action: (password: string) => Promise<unknown> }>()
const password = ref('')
const busy = ref(false)
const failure = ref<ApiError>()

async function submit() {
  if (busy.value) return
  busy.value = true
  failure.value = undefined
  try {
    await props.action(password.value)
  } catch (err) {
    failure.value = apiErrorOf(err)
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <form class="flex flex-col gap-4" @submit.prevent="submit">
    <PasswordField v-model="password" :label="$t('settings.current')" :invalid="failure?.field === 'currentPassword'" />
    <slot />
    <p v-if="failure?.field === 'currentPassword'" role="alert" class="text-danger">{{ $t('settings.wrongPassword') }}</p>
    <ErrorNote v-else-if="failure" :error="failure" />
    <AppButton type="submit" kind="primary" class="min-h-10 w-fit" :busy="busy">{{ label }}</AppButton>
  </form>
</template>
