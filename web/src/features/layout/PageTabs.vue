<script setup lang="ts">
import { RouterLink, useRoute } from 'vue-router'

/** Links to the parts of a page. Each part has its own path. */
defineProps<{ label: string; tabs: { path: string; label: string }[] }>()
const route = useRoute()
</script>

<template>
  <nav class="-mt-4 flex flex-wrap gap-x-4 border-b border-line" :aria-label="label">
    <RouterLink
      v-for="tab in tabs"
      :key="tab.path"
      :to="tab.path"
      :aria-current="tab.path === route.path ? 'page' : undefined"
      class="touch -mb-px flex min-h-10 items-center border-b-2 font-medium"
      :class="tab.path === route.path ? 'border-accent' : 'border-transparent text-muted hover:text-text'"
    >
      {{ tab.label }}
    </RouterLink>
  </nav>
</template>
