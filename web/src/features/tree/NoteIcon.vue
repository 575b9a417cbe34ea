<script setup lang="ts">
import { FileText } from '@lucide/vue'
import { computed } from 'vue'
import { splitIcon } from '@/ui/titleIcon'

const props = defineProps<{ title: string }>()
const icon = computed(() => splitIcon(props.title).icon)
</script>

<template>
  <span v-if="icon" class="emoji-icon">{{ icon }}</span>
  <FileText v-else class="h-4 w-4.5 shrink-0 text-muted" aria-hidden="true" />
</template>
