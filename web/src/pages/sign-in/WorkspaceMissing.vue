<script setup lang="ts">
import { MapPinOff } from '@lucide/vue'

const host = location.host
</script>

<template>
  <main class="grid h-full place-items-center p-6">
    <div class="flex max-w-md flex-col items-start gap-4">
      <MapPinOff class="size-8 text-muted" :stroke-width="1.5" aria-hidden="true" />
      <h1 class="text-xl font-semibold tracking-tight">{{ $t('missing.title') }}</h1>
      <p class="text-muted">{{ $t('missing.body', { host }) }}</p>
    </div>
  </main>
</template>
