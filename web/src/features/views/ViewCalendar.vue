<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { computed, nextTick, shallowRef, useTemplateRef, watch } from 'vue'
import type { Row } from '@/api/gen/note'
import { t } from '@/i18n'
import AppDialog from '@/ui/AppDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { useMinute } from '@/ui/minute'
import { useNotices } from '@/ui/notices'
import { useWidth } from '@/ui/observed'
import { addDays, addMonths, formatDay, today } from '@/lib/markdown/day'
import type { View } from '@/lib/properties/view'
import DayGrid from '../days/DayGrid.vue'
import CalendarCard from './CalendarCard.vue'
import { type Card, useDrag } from './drag'
import type { Editing } from './editing'
import InlineAdd from './InlineAdd.vue'
import { byDay, daysOf, movedDate } from './month'
import NewRow from './NewRow.vue'
import { cellOf } from './rows'
import { propertyLabel, titleOf } from './words'

/** A month. Where it is narrow, as on a phone, it is a list of the days that have notes. */
const props = defineProps<{
  view: View
  month: string
  rows: Row[]
  count: number
  editing: Editing
  canAdd: boolean
}>()
const emit = defineEmits<{ show: [month: string | undefined] }>()
const notices = useNotices()
const now = useMinute()
const board = useTemplateRef('board')
const width = useWidth(() => board.value)
/** Pixels. */
const leastWidth = 600
const isList = computed(() => width.value < leastWidth)

const property = computed(() => props.view.date!)
const first = computed(() => `${props.month}-01`)
const cards = computed(() => byDay(props.rows, (row) => cellOf(row, property.value)))
const isInMonth = (day: string) => day.startsWith(props.month)
const filled = computed(() => daysOf(props.month).filter((day) => isInMonth(day) && cards.value.has(day)))
const days = computed(() => (isList.value ? filled.value : daysOf(props.month)))
const thisDay = computed(() => today(now.value))
const inWords = (day: string) => formatDay(day, { dateStyle: 'full' })
const turn = (by: number) => emit('show', addMonths(first.value, by).slice(0, 7))

function move({ row, column: day }: Card, to: string): void {
  if (to === day || props.editing.refuses(row, property.value)) return
  const previous = cellOf(row, property.value)!
  props.editing.set(row, property.value, movedDate(previous, day, to), previous)
  notices.say(t('noteView.moved', { title: titleOf(row), column: inWords(to) }))
}

/** A card is a new element on its new day. In another month, it arrives later. */
const awaited = shallowRef<Card>()
watch([awaited, cards, days], async () => {
  await nextTick()
  const { row, column: day } = awaited.value ?? {}
  const grip = row && board.value?.querySelector<HTMLElement>(`[data-column="${day}"] [data-grip="${row.id}"]`)
  if (!grip) return
  if (document.activeElement === document.body) grip.focus()
  awaited.value = undefined
})

function moveWithFocus(card: Card, to: string): void {
  picked.value = undefined
  move(card, to)
  if (!isInMonth(to) && (isList.value || !days.value.includes(to))) emit('show', to.slice(0, 7))
  awaited.value = { ...card, column: to }
}

const picked = shallowRef<Card>()
const { drag, press, offsetOf } = useDrag({
  board,
  mayBegin: ({ row }) => !props.editing.refuses(row, property.value),
  drop: (card, { column }) => move(card, column),
})
</script>

<template>
  <div class="flex items-center gap-1">
    <span class="min-w-0 flex-1 truncate px-2 font-medium" aria-live="polite">
      {{ formatDay(first, { month: 'long', year: 'numeric' }) }}
    </span>
    <button type="button" class="row text-s" @click="emit('show', undefined)">{{ $t('tasks.group.today') }}</button>
    <IconButton :label="$t('tasks.previousMonth')" @click="turn(-1)">
      <ChevronLeft class="size-4 rtl:-scale-x-100" aria-hidden="true" />
    </IconButton>
    <IconButton :label="$t('tasks.nextMonth')" @click="turn(1)">
      <ChevronRight class="size-4 rtl:-scale-x-100" aria-hidden="true" />
    </IconButton>
  </div>
  <div v-if="!isList" class="grid grid-cols-7 text-s text-muted" aria-hidden="true">
    <span v-for="day in days.slice(0, 7)" :key="day" class="px-2">{{ formatDay(day, { weekday: 'short' }) }}</span>
  </div>
  <div ref="board" class="relative grid select-none" :class="{ 'grid-cols-7 border-s border-t border-line': !isList }">
    <div
      v-for="day in days"
      :key="day"
      role="group"
      class="group flex min-w-0 flex-col gap-1 p-1"
      :class="[
        !isList && 'min-h-20 border-e border-b border-line',
        drag?.over?.column === day ? 'bg-accent-soft' : !isInMonth(day) && 'bg-sunken',
      ]"
      :aria-label="inWords(day)"
      :aria-current="day === thisDay ? 'date' : undefined"
      :data-column="day"
      data-day
    >
      <span
        class="px-1 text-s"
        :class="day === thisDay ? 'font-semibold text-accent' : 'text-muted'"
        aria-hidden="true"
      >
        {{ isList ? formatDay(day, { weekday: 'long', day: 'numeric' }) : Number(day.slice(8)) }}
      </span>
      <CalendarCard
        v-for="row in cards.get(day)"
        :key="row.id"
        :view="view"
        :row="row"
        :can-move="!editing.whyNot(row, property)"
        :data-card="row.id"
        :class="{ 'z-10 cursor-grabbing shadow-float': offsetOf({ row, column: day }) }"
        :style="{ translate: offsetOf({ row, column: day }) }"
        @pointerdown="press($event, { row, column: day })"
        @step="moveWithFocus({ row, column: day }, addDays(day, $event))"
        @pick="picked = { row, column: day }"
      />
      <!-- Keys use the button below, and need not pass all days. -->
      <InlineAdd
        v-if="canAdd && !isList"
        text=""
        tabindex="-1"
        class="opacity-0 group-hover:opacity-100 focus:opacity-100 pointer-coarse:opacity-100"
        :label="$t('noteView.newOn', { day: inWords(day) })"
        :field-label="$t('noteView.newTitle')"
        :add="(title) => editing.create(view, title, day)"
      />
    </div>
  </div>
  <div class="mt-1 flex flex-wrap items-center gap-1 text-s text-muted">
    <NewRow v-if="canAdd" :view="view" :editing="editing" :column="isInMonth(thisDay) ? thisDay : first" />
    <span v-if="rows.length < count" class="ms-auto px-2">{{
      $t('noteView.cut', { n: rows.length, total: count })
    }}</span>
    <span v-else-if="!filled.length" class="ms-auto px-2">
      {{ $t('noteView.emptyMonth', { name: propertyLabel(view, property) }) }}
    </span>
  </div>
  <AppDialog
    v-if="picked"
    :open="true"
    :title="$t('noteView.move', { title: titleOf(picked.row) })"
    @update:open="picked = undefined"
  >
    <div class="scroll px-2.5 pt-1 pb-4 md:px-5">
      <DayGrid :day="picked.column" @chosen="moveWithFocus(picked, $event)" />
    </div>
  </AppDialog>
</template>
