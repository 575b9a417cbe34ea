<script setup lang="ts">
import { FileText, Paperclip } from '@lucide/vue'
import { computed, watchEffect } from 'vue'
import { RouterLink } from 'vue-router'
import { splitIcon } from '@/ui/titleIcon'
import { formatDay, formatTime, isDay } from '@/lib/markdown/day'
import { isTime, linkIn, webLinkIn } from '@/lib/properties/value'
import { useNames } from '@/data/cache/names'
import FileView from '../files/FileView.vue'
import { fileAt } from '../files/link'

/** One text of a value. People and notes have today's names. With `linked`, notes, files and addresses open. */
const props = defineProps<{ text: string; linked?: boolean }>()
const names = useNames()
const link = computed(() => linkIn(props.text))
const file = computed(() => link.value && fileAt(link.value.address))
const label = computed(() => link.value && (names.at(link.value.address)?.present || link.value.label))
const hasIcon = computed(() => !!splitIcon(label.value ?? '').icon)
const webLink = computed(() => webLinkIn(props.text))
const words = computed(() => {
  if (isTime(props.text)) return formatTime(props.text)
  return isDay(props.text) ? formatDay(props.text) : (webLink.value?.label ?? props.text)
})
watchEffect(() => link.value && !file.value && void names.want(link.value.address))
</script>

<template>
  <bdi v-if="link?.isPerson" class="text-accent">@{{ label }}</bdi>
  <FileView v-else-if="link && file && linked" :id="file.id" :key="file.id" :name="link.label" size="" is-compact />
  <span v-else-if="file" class="text-accent">
    <Paperclip class="me-1 inline size-3.5 align-[-0.1em]" aria-hidden="true" /><bdi>{{ label }}</bdi>
  </span>
  <component
    :is="linked ? RouterLink : 'span'"
    v-else-if="link"
    :to="linked ? link.address : undefined"
    class="text-accent"
  >
    <FileText v-if="!hasIcon" class="me-1 inline size-3.5 align-[-0.1em]" aria-hidden="true" /><bdi>{{ label }}</bdi>
  </component>
  <a
    v-else-if="linked && webLink"
    :href="webLink.address"
    target="_blank"
    rel="noopener noreferrer"
    class="text-accent underline"
  >
    {{ words }}
  </a>
  <bdi v-else class="whitespace-pre-line">{{ words }}</bdi>
</template>
