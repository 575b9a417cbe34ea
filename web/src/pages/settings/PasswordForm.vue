<script setup lang="ts">
import { ref } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import { useSubmit } from '@/ui/submit'
import PasswordField from '../sign-in/PasswordField.vue'

/** Asks for the current password, and does something with it. */
const props = defineProps<{ label: string; action: (password: string) => Promise<unknown> }>()
const password = ref('')
const { busy, failure, run } = useSubmit()

const submit = () => run(() => props.action(password.value))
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
