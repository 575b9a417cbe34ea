<script setup lang="ts">
import { computed } from 'vue'
import { hueOf, hues } from './hue'

const props = defineProps<{ name: string; id: string; small?: boolean }>()

const initials = computed(() => {
  const parts = props.name.replace(/\s\(.*\)$/, '').trim().split(/\s+/)
  const letter = (part = '') => [...part][0]?.toLocaleUpperCase() ?? ''
  return letter(parts[0]) + (parts.length > 1 ? letter(parts.at(-1)) : '')
})
const hue = computed(() => hues[hueOf(props.id)])
</script>

<template>
  <span
    class="badge inline-flex shrink-0 items-center justify-center rounded-full font-semibold select-none"
    :class="small ? 'size-6' : 'size-8'"
    :style="{ '--hue': hue }"
    aria-hidden="true"
    >{{ initials || '?' }}</span
  >
</template>

<style scoped>
.badge {
  background: light-dark(oklch(0.91 0.05 var(--hue)), oklch(0.36 0.06 var(--hue)));
  color: light-dark(oklch(0.38 0.09 var(--hue)), oklch(0.93 0.04 var(--hue)));
  font-size: 0.6875rem;
  letter-spacing: 0.02em;
}
</style>
