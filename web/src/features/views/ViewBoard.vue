<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Row, RowList } from '@/api/gen/note'
import { useNotices } from '@/ui/notices'
import type { Settings, View } from '@/lib/properties/view'
import ValueText from '../properties/ValueText.vue'
import BoardCard from './BoardCard.vue'
import { useDrag } from './drag'
import type { Editing } from './editing'
import InlineAdd from './InlineAdd.vue'
import { cellOf, type Column, columnsOf, movedValue } from './rows'
import { columnLabel, titleOf } from './words'

/** `rows` are those of `list`, with the person's recent changes. */
const props = defineProps<{
  view: View
  list: RowList
  rows: Row[]
  editing: Editing
  canAdd: boolean
  apply?(settings: Partial<Settings>): void
}>()
const emit = defineEmits<{ more: [column: Column] }>()
const { t } = useI18n()
const notices = useNotices()
const board = useTemplateRef('board')

interface Card {
  row: Row
  column: string
}

const property = computed(() => props.view.groupBy!.property)
const columns = computed(() => columnsOf(props.view, props.list, props.rows))
const values = computed(() => columns.value.map(({ value }) => value))

function move({ row, column }: Card, to: string): void {
  if (to === column || props.editing.refuses(row, property.value)) return
  const previous = cellOf(row, property.value)
  props.editing.set(row, property.value, movedValue(previous, column, to), previous)
  notices.say(t('noteView.moved', { title: titleOf(row), column: columnLabel(props.view, to) }))
}

/** The card is a new element in its new column. */
async function moveWithFocus(card: Card, to: string): Promise<void> {
  move(card, to)
  await nextTick()
  const grip = `[data-column="${CSS.escape(to)}"] [data-grip="${card.row.id}"]`
  board.value?.querySelector<HTMLElement>(grip)?.focus()
}

const { drag, press } = useDrag<Card>({
  board,
  mayBegin: ({ row }) => !props.editing.refuses(row, property.value),
  drop: move,
})

function offsetOf(row: Row, column: string): string | undefined {
  const { card, x, y } = drag.value ?? {}
  return card?.row.id === row.id && card.column === column ? `${x}px ${y}px` : undefined
}

function addColumn(value: string): boolean {
  props.apply?.({ groupOrder: [...new Set([...values.value.filter(Boolean), value])] })
  return true
}
</script>

<template>
  <div ref="board" class="relative flex gap-2 overflow-x-auto overflow-y-hidden pb-2 select-none">
    <div
      v-for="column in columns"
      :key="column.value"
      role="group"
      class="flex w-52 shrink-0 grow flex-col gap-1.5 rounded-lg p-1.5"
      :class="drag?.over === column.value ? 'bg-accent-soft' : 'bg-sunken'"
      :aria-label="columnLabel(view, column.value)"
      :data-column="column.value"
    >
      <div class="flex gap-2 px-1.5 py-0.5 text-s">
        <span class="truncate font-medium"><ValueText :text="column.value || columnLabel(view, '')" /></span>
        <span class="text-muted" data-test="count">{{ column.count }}</span>
      </div>
      <BoardCard
        v-for="row in column.cards"
        :key="row.id"
        :view="view"
        :row="row"
        :column="column.value"
        :columns="values"
        :why-not="editing.whyNot(row, property)"
        :class="offsetOf(row, column.value) && 'z-10 cursor-grabbing shadow-float'"
        :style="{ translate: offsetOf(row, column.value) }"
        @pointerdown="press($event, { row, column: column.value })"
        @move="moveWithFocus({ row, column: column.value }, $event)"
      />
      <button
        v-if="column.cards.length < column.count"
        type="button"
        class="row text-s text-muted"
        @click="emit('more', column)"
      >
        {{ $t('common.more') }}
      </button>
      <InlineAdd
        v-if="canAdd"
        :text="$t('noteView.new')"
        :label="$t('noteView.newIn', { column: columnLabel(view, column.value) })"
        :field-label="$t('noteView.newTitle')"
        :add="(title) => editing.create(view, title, column.value)"
      />
    </div>
  </div>
  <div v-if="list.moreGroups" class="text-s text-muted">{{ $t('noteView.moreGroups') }}</div>
  <InlineAdd v-if="apply" :text="$t('noteView.addColumn')" :field-label="$t('noteView.value')" :add="addColumn" />
</template>
