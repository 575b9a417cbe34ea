<script setup lang="ts">
import { CirclePause } from '@lucide/vue'
import { watchEffect } from 'vue'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { useSuspension } from '@/data/session/suspension'

const suspension = useSuspension()
watchEffect(() => (document.title = `${t('suspended.title')} · ${t('app.name')}`))
</script>

<template>
  <main class="grid h-full place-items-center p-6">
    <div role="status" class="flex max-w-md flex-col items-start gap-4">
      <CirclePause class="size-8 text-muted" :stroke-width="1.5" aria-hidden="true" />
      <h1 class="text-xl font-semibold tracking-tight">{{ $t('suspended.title') }}</h1>
      <p class="text-muted">{{ $t('suspended.body') }}</p>
      <AppButton @click="suspension.check">{{ $t('network.now') }}</AppButton>
    </div>
  </main>
</template>
