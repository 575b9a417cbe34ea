<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { namesOf, outlineOf } from '@/lib/markdown/headings'

/** The headings of a note. With `moveSection`, a person can reorder its sections here. */
const props = defineProps<{ body: string; moveSection?: (line: number, beforeLine?: number) => void }>()
const emit = defineEmits<{ reveal: [heading: { line: number; index: number }] }>()
const headings = computed(() => outlineOf(props.body))
const names = computed(() => namesOf(headings.value))
const list = useTemplateRef('list')

/** The name of the dragged heading, because others may add headings meanwhile. */
const dragged = ref<string>()
/** The index of the heading before which it would land. */
const landing = ref<number>()

function dragOver(event: DragEvent, index: number) {
  if (dragged.value === undefined) return
  event.preventDefault()
  const { top, height } = (event.currentTarget as Element).getBoundingClientRect()
  landing.value = index + Number(event.clientY > top + height / 2)
}

function move(index: number, before: number) {
  const heading = headings.value[index]
  if (heading) props.moveSection?.(heading.line, headings.value[before]?.line)
}

const drop = () => move(names.value.indexOf(dragged.value!), landing.value!)

function endDrag() {
  dragged.value = undefined
  landing.value = undefined
}

/** Moves a section past its neighbour, and keeps the focus on it. */
async function step(index: number, down: boolean) {
  const all = headings.value
  const { level, text } = all[index]!
  const peers = [...all.keys()].filter((at) => all[at]!.level <= level)
  const own = peers.indexOf(index)
  const before = down ? (peers[own + 2] ?? all.length) : peers[own - 1]
  if (before === undefined) return
  move(index, before)
  await nextTick()
  const links = [...list.value!.querySelectorAll('a')]
  links.find((link) => link.textContent === text)?.focus()
}
</script>

<template>
  <p v-if="!headings.length" class="px-2 py-3 text-s text-muted">{{ $t('outline.empty') }}</p>
  <ul v-else ref="list" class="flex flex-col text-s" :class="{ 'lands-below': landing === headings.length }">
    <li
      v-for="(heading, index) in headings"
      :key="index"
      :class="{ 'lands-above': landing === index }"
      @dragover="dragOver($event, index)"
      @drop.prevent="drop"
    >
      <a
        :href="`#${encodeURIComponent(names[index]!)}`"
        class="row w-full"
        :style="{ paddingInlineStart: `${0.5 + (heading.level - 1) * 0.75}rem` }"
        @click="emit('reveal', { line: heading.line, index })"
        @dragstart="dragged = moveSection && names[index]"
        @dragend="endDrag"
        @keydown.alt.up.prevent="step(index, false)"
        @keydown.alt.down.prevent="step(index, true)"
      >
        <bdi class="[overflow-wrap:anywhere]">{{ heading.text }}</bdi>
      </a>
    </li>
  </ul>
</template>

<style scoped>
.lands-above {
  box-shadow: 0 -2px var(--accent);
}
.lands-below {
  box-shadow: 0 2px var(--accent);
}
</style>
