<script setup lang="ts">
import { RouterLink } from 'vue-router'
</script>

<template>
  <main class="grid h-full place-items-center p-6">
    <div class="max-w-md">
      <h1 class="text-l font-semibold">{{ $t('missing.page') }}</h1>
      <p class="mt-2 text-muted">{{ $t('missing.pageBody') }}</p>
      <RouterLink to="/" class="mt-4 inline-block text-accent underline underline-offset-2">{{ $t('missing.home') }}</RouterLink>
    </div>
  </main>
</template>
