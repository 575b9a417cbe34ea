<script setup lang="ts">
import { GripVertical } from '@lucide/vue'
import { RouterLink } from 'vue-router'
import type { Row } from '@/api/gen/note'
import { textsOf } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'
import ValueView from '../properties/ValueView.vue'
import { useCardLink } from './address'
import { cellOf, shownProperties } from './rows'
import { propertyLabel, titleOf } from './words'

/** Its grip asks for another day, and the arrow keys move it by a day or a week. */
defineProps<{ view: View; row: Row; canMove: boolean }>()
const emit = defineEmits<{ step: [days: number]; pick: [] }>()
const cardLink = useCardLink()

function step(event: KeyboardEvent): void {
  const forwards = getComputedStyle(event.target as Element).direction === 'rtl' ? -1 : 1
  const days = { ArrowLeft: -forwards, ArrowRight: forwards, ArrowUp: -7, ArrowDown: 7 }[event.key]
  if (!days || event.altKey || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  emit('step', days)
}
</script>

<template>
  <div class="flex items-start rounded-md border border-line bg-raised text-s">
    <RouterLink
      :to="cardLink(row.id)"
      class="touch flex min-w-0 flex-1 flex-col justify-center ps-1.5"
      draggable="false"
    >
      <bdi class="line-clamp-2 font-medium" :class="{ 'text-muted line-through': row.retired }">{{ titleOf(row) }}</bdi>
      <template v-for="name in shownProperties(view, [])" :key="name">
        <span v-if="textsOf(cellOf(row, name)).length" class="text-muted" :title="propertyLabel(view, name)">
          <span class="sr-only">{{ `${propertyLabel(view, name)}: ` }}</span>
          <ValueView :value="cellOf(row, name)" />
        </span>
      </template>
    </RouterLink>
    <button
      v-if="canMove"
      type="button"
      class="touch-square flex size-6 shrink-0 touch-none items-center justify-center rounded-md text-muted"
      :aria-label="$t('noteView.move', { title: titleOf(row) })"
      :data-grip="row.id"
      @click="emit('pick')"
      @keydown="step"
    >
      <GripVertical class="size-3.5" aria-hidden="true" />
    </button>
  </div>
</template>
