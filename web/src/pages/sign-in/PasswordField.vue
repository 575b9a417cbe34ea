<script setup lang="ts">
import { Eye, EyeOff } from '@lucide/vue'
import { ref } from 'vue'

defineProps<{ label: string; isNew?: boolean; invalid?: boolean }>()
const password = defineModel<string>({ required: true })
const visible = ref(false)
</script>

<template>
  <div class="flex flex-col gap-1">
    <label for="password" class="font-medium">{{ label }}</label>
    <div class="relative">
      <input
        id="password"
        v-model="password"
        class="field pe-11"
        :type="visible ? 'text' : 'password'"
        :autocomplete="isNew ? 'new-password' : 'current-password'"
        required
        :minlength="isNew ? 10 : undefined"
        :maxlength="isNew ? 128 : 1024"
        :aria-describedby="isNew ? 'password-hint' : undefined"
        :aria-invalid="invalid || undefined"
      />
      <button
        type="button"
        class="touch-square absolute inset-y-0 end-0 inline-flex w-10 items-center justify-center rounded-md text-muted hover:text-text"
        :aria-label="$t(visible ? 'signIn.hide' : 'signIn.show')"
        :aria-pressed="visible"
        @click="visible = !visible"
      >
        <component :is="visible ? EyeOff : Eye" class="size-4.5" aria-hidden="true" />
      </button>
    </div>
    <p v-if="isNew" id="password-hint" class="text-s text-muted">{{ $t('signIn.passwordHint') }}</p>
  </div>
</template>
