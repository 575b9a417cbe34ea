<script setup lang="ts">
import { computed } from 'vue'
import { marked } from './highlight'

const props = defineProps<{ text: string; query: string }>()
const segments = computed(() => marked(props.text, props.query))
</script>

<template>
  <bdi><template v-for="(segment, index) in segments" :key="index"><mark v-if="segment.hit">{{ segment.text }}</mark><template v-else>{{ segment.text }}</template></template></bdi>
</template>
