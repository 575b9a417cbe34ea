<script setup lang="ts">
import { MessageSquarePlus, PencilLine } from '@lucide/vue'
import { onBeforeUnmount, onMounted, shallowRef, useTemplateRef } from 'vue'

/** Buttons beside the text that is selected inside an element. */
const props = defineProps<{ inside: HTMLElement | null }>()
const emit = defineEmits<{ comment: [suggests: boolean] }>()
const place = shallowRef<{ left: string; top: string }>()
const bar = useTemplateRef('bar')
let pressed = false

/** Pixels between the selection and the buttons, and their size with some room. */
const [gap, width, height] = [6, 272, 52]

function update() {
  const selection = getSelection()
  const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined
  place.value = undefined
  if (pressed || !range || range.collapsed || !range.toString().trim() || !props.inside?.contains(range.commonAncestorContainer)) return
  const last = [...range.getClientRects()].at(-1)
  if (!last || last.bottom < 0 || last.top > innerHeight) return
  const top = last.bottom + gap + height > innerHeight ? last.top - gap - height : last.bottom + gap
  place.value = { left: `${Math.max(8, Math.min(last.right, innerWidth - width))}px`, top: `${top}px` }
}
function press(event: PointerEvent) {
  if (bar.value?.contains(event.target as Node)) return
  pressed = event.type === 'pointerdown'
  if (!pressed) setTimeout(update) // the selection changes after the event
}

const listeners = [
  ['selectionchange', update],
  ['pointerdown', press],
  ['pointerup', press],
  ['pointercancel', press],
  ['scroll', update],
] as [string, EventListener][]
onMounted(() => listeners.forEach(([type, listener]) => document.addEventListener(type, listener, { capture: true, passive: true })))
onBeforeUnmount(() => listeners.forEach(([type, listener]) => document.removeEventListener(type, listener, { capture: true })))
</script>

<template>
  <div
    v-if="place"
    ref="bar"
    class="fixed z-20 flex overflow-hidden rounded-md border border-line bg-raised text-s font-medium shadow-float"
    :style="place"
    @pointerdown.stop
    @mousedown.prevent
  >
    <button type="button" class="touch inline-flex min-h-8 items-center gap-1.5 px-2.5 hover:bg-hover" data-test="comment-on-selection" @click="emit('comment', false)">
      <MessageSquarePlus class="size-4" aria-hidden="true" />{{ $t('comments.comment') }}
    </button>
    <button type="button" class="touch inline-flex min-h-8 items-center gap-1.5 border-s border-line px-2.5 hover:bg-hover" data-test="suggest-on-selection" @click="emit('comment', true)">
      <PencilLine class="size-4" aria-hidden="true" />{{ $t('suggestions.suggest') }}
    </button>
  </div>
</template>
