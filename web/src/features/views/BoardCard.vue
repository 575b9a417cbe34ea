<script setup lang="ts">
import { GripVertical, Lock } from '@lucide/vue'
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { Row } from '@/api/gen/note'
import { useNotices } from '@/ui/notices'
import { isFlag, isSameName, textsOf, type Value } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'
import ValueView from '../properties/ValueView.vue'
import StatusMark from '../trust/StatusMark.vue'
import { useCardLink } from './address'
import { cellOf, movedValue, shownProperties } from './rows'
import { columnLabel, propertyLabel, titleOf } from './words'

/** Its grip has a menu of the other columns, and the arrow keys move it from there. */
const props = defineProps<{
  view: View
  row: Row
  column: string
  columns: string[]
  whyNot?: string
  /** Where it can go within its column. */
  shifts: { label: string; after: string | null }[]
}>()
const emit = defineEmits<{ move: [to: string, after?: string | null] }>()
const notices = useNotices()
const cardLink = useCardLink()

/** The heading of the column already shows its value. */
function shownValue(name: string): Value | undefined {
  const value = cellOf(props.row, name)
  return isSameName(name, props.view.groupBy!.property) ? movedValue(value, props.column, '') : value
}

const fields = computed(() => {
  const all = shownProperties(props.view, []).map((name) => ({ name, value: shownValue(name) }))
  return all.filter(({ value }) => textsOf(value).length && value !== 'false')
})
const targets = computed(() => [...props.columns.filter(Boolean), ''].filter((value) => value !== props.column))

function step(by: number): void {
  const to = props.columns[props.columns.indexOf(props.column) + by]
  if (to !== undefined) emit('move', to)
}

const grip = 'touch-square flex size-8 shrink-0 items-center justify-center rounded-md text-muted hover:bg-hover'
</script>

<template>
  <div class="flex items-start rounded-md border border-line bg-raised">
    <RouterLink :to="cardLink(row.id)" class="flex min-w-0 flex-1 flex-col gap-0.5 py-1.5 ps-2.5" draggable="false">
      <bdi class="touch flex items-center font-medium">{{ titleOf(row) }}</bdi>
      <StatusMark :verification="row.verification" :is-retired="row.retired" />
      <span v-for="{ name, value } in fields" :key="name" class="text-s text-muted" :title="propertyLabel(view, name)">
        <template v-if="isFlag(value)">✓ {{ propertyLabel(view, name) }}</template>
        <template v-else>
          <span class="sr-only">{{ `${propertyLabel(view, name)}: ` }}</span>
          <ValueView :value="value" :labelled="view.grouped.includes(name)" />
        </template>
      </span>
    </RouterLink>
    <button
      v-if="whyNot"
      type="button"
      :class="grip"
      :aria-label="whyNot"
      :title="whyNot"
      @click="notices.showOnce(whyNot)"
    >
      <Lock class="size-3.5" aria-hidden="true" />
    </button>
    <DropdownMenuRoot v-else :modal="false">
      <DropdownMenuTrigger
        :class="grip"
        class="touch-none"
        :aria-label="$t('noteView.move', { title: titleOf(row) })"
        :data-grip="row.id"
        @keydown.left.prevent="step(-1)"
        @keydown.right.prevent="step(1)"
      >
        <GripVertical class="size-4" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent
          align="end"
          :collision-padding="8"
          class="float scroll z-30 max-h-80 w-56 rounded-lg bg-raised p-1 shadow-float outline-none"
        >
          <DropdownMenuItem v-for="to in targets" :key="to" class="row menu-item" @select="emit('move', to)">
            <bdi class="truncate">{{ columnLabel(view, to) }}</bdi>
          </DropdownMenuItem>
          <DropdownMenuItem
            v-for="{ label, after } in shifts"
            :key="label"
            class="row menu-item text-muted"
            @select="emit('move', column, after)"
          >
            {{ label }}
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
