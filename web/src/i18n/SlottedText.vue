<script setup lang="ts">
import { findText, type Key } from '.'
import { placeholder } from './catalog'

/** A text whose placeholders are filled by the slots of the same names. */
defineProps<{ text: Key }>()
</script>

<template>
  <template v-for="(part, index) in findText(text)?.split(placeholder)" :key="index">
    <slot v-if="index % 2" :name="part" />
    <template v-else>{{ part }}</template>
  </template>
</template>
