<script setup lang="ts">
import { computed } from 'vue'
import { asRead, difference } from './suggestions'

/** A suggestion as struck and inserted words, with a few of those that stay. They are Markdown, unless `isText`. */
const props = defineProps<{ replaces?: string; replacement?: string; isText?: boolean }>()
const context = 40
const parts = computed(() => {
  const { head, tail, ...changed } = difference(props.isText ? props : asRead(props))
  const [before, after] = [[...head], [...tail]]
  return { ...changed, head: before.length > context ? `…${before.slice(-context).join('')}` : head, tail: after.length > context ? `${after.slice(0, context).join('')}…` : tail }
})
</script>

<template>
  <span class="block whitespace-pre-wrap text-m text-text [overflow-wrap:anywhere]" dir="auto"
    >{{ parts.head }}<del v-if="parts.struck">{{ parts.struck }}</del><ins v-if="parts.inserted">{{ parts.inserted }}</ins>{{ parts.tail }}</span
  >
</template>

<style scoped>
del {
  background: var(--danger-soft);
  text-decoration: line-through var(--danger);
}
ins {
  background: var(--ok-soft);
  text-decoration: underline var(--ok);
}
</style>
