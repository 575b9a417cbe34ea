<script setup lang="ts">
import { FileText } from '@lucide/vue'
import { computed, watchEffect } from 'vue'
import { RouterLink } from 'vue-router'
import { formatDay, isDay } from '@/lib/markdown/day'
import { linkIn } from '@/lib/properties/value'
import { useNames } from '@/data/cache/names'

/** One text of a value. People and notes have today's names. With `linked`, notes and addresses are links. */
const props = defineProps<{ text: string; linked?: boolean }>()
const names = useNames()
const link = computed(() => linkIn(props.text))
const label = computed(() => link.value && (names.at(link.value.address)?.present || link.value.label))
const isAddress = computed(() => /^https?:\/\/\S+$/.test(props.text))
watchEffect(() => link.value && void names.want(link.value.address))
</script>

<template>
  <bdi v-if="link?.isPerson" class="text-accent">@{{ label }}</bdi>
  <component
    :is="linked ? RouterLink : 'span'"
    v-else-if="link"
    :to="linked ? link.address : undefined"
    class="text-accent"
  >
    <FileText class="me-1 inline size-3.5 align-[-0.1em]" aria-hidden="true" /><bdi>{{ label }}</bdi>
  </component>
  <a
    v-else-if="linked && isAddress"
    :href="text"
    target="_blank"
    rel="noopener noreferrer"
    class="text-accent underline"
  >
    {{ text }}
  </a>
  <bdi v-else class="whitespace-pre-line">{{ isDay(text) ? formatDay(text) : text }}</bdi>
</template>
