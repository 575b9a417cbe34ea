<script setup lang="ts">
import { textsOf, type Value } from '@/lib/properties/value'
import ValueText from './ValueText.vue'

defineProps<{ value?: Value; linked?: boolean }>()
</script>

<template>
  <span class="flex min-w-0 flex-wrap items-center gap-1 [overflow-wrap:anywhere]">
    <span v-for="(text, at) in textsOf(value)" :key="at" :class="Array.isArray(value) && 'rounded-md bg-hover px-1.5'">
      <ValueText :text="text" :linked="linked" />
    </span>
  </span>
</template>
