<script setup lang="ts">
import { ref } from 'vue'
import { useAttempt } from '@/ui/attempt'
import { canPush, usePush } from './push'

/** Turns notifications of this device on and off. */
const { on, turnOn, turnOff } = usePush()
const attempt = useAttempt()
const busy = ref(false)
const denied = ref(false)

async function set(event: Event) {
  const box = event.target as HTMLInputElement
  busy.value = true
  await attempt(async () => {
    if (box.checked) denied.value = !(await turnOn())
    else await turnOff()
  })
  box.checked = on.value
  busy.value = false
}
</script>

<template>
  <label v-if="canPush" class="touch flex cursor-pointer items-start gap-3">
    <input type="checkbox" class="mt-1 size-4 accent-(--accent)" :checked="on" :disabled="busy" @change="set" />
    <span>
      {{ $t('settings.push') }}
      <span v-if="denied" role="alert" class="block text-danger">{{ $t('settings.pushDenied') }}</span>
    </span>
  </label>
  <p v-else class="text-muted">{{ $t('settings.pushMissing') }}</p>
</template>
