<script setup lang="ts">
import { Pencil } from '@lucide/vue'
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import type { PropertyOffer, Row, RowList } from '@/api/gen/note'
import { t } from '@/i18n'
import IconButton from '@/ui/IconButton.vue'
import { useNotices } from '@/ui/notices'
import { builtIn } from '@/lib/properties/filter'
import { linkIn, spelledAs } from '@/lib/properties/value'
import type { Settings, View } from '@/lib/properties/view'
import { offeredValues } from '../properties/offers'
import ValueLabel from '../properties/ValueLabel.vue'
import ValueText from '../properties/ValueText.vue'
import BoardCard from './BoardCard.vue'
import { type Card, useDrag } from './drag'
import type { Editing } from './editing'
import InlineAdd from './InlineAdd.vue'
import NewRow from './NewRow.vue'
import { cellOf, type Column, columnsOf, firstCards, movedValue, type Placement } from './rows'
import { columnLabel, titleOf } from './words'

/** `rows` are those of `list`, with the person's recent changes. */
const props = defineProps<{
  view: View
  list: RowList
  rows: Row[]
  sharedOffers: PropertyOffer[]
  editing: Editing
  canAdd: boolean
  apply?(settings: Partial<Settings>): void
}>()
const emit = defineEmits<{
  more: [column: Column]
  place: [placement: Placement]
  rename: [property: string, value: string]
}>()
const notices = useNotices()
const board = useTemplateRef('board')

const property = computed(() => props.view.groupBy!.property)
/** The columns before the last move, so that none vanishes with its last card. Other settings reset them. */
const keptOrder = ref<string[]>()
watch(
  () => JSON.stringify(props.view),
  () => (keptOrder.value = undefined),
)
const columns = computed(() => {
  const groupOrder = keptOrder.value ?? props.view.groupOrder
  return columnsOf({ ...props.view, groupOrder }, props.list, props.rows)
})
/** Only siblings have an order of their own. */
const canReorder = computed(() => props.canAdd && !props.view.sort.length && !props.view.from?.deep)
const values = computed(() => columns.value.map(({ value }) => value))

function place({ id }: Row, to: string, after: string | null): void {
  const column = columns.value.find(({ value }) => value === to)
  if (!canReorder.value || !column?.cards.length) return
  const next = column.cards[column.cards.findIndex((card) => card.id === after) + 1]
  if (next?.id !== id) emit('place', { id, after })
  if (!next && column.cards.length >= firstCards) emit('more', column)
}

function shiftsAt({ cards }: Column, at: number): { label: string; after: string | null }[] {
  if (!canReorder.value) return []
  const up = at > 0 && { label: t('noteView.up'), after: cards[at - 2]?.id ?? null }
  const down = at < cards.length - 1 && { label: t('noteView.down'), after: cards[at + 1]!.id }
  return [up, down].filter((shift) => !!shift)
}

/** Without `after`, the card keeps its place in the tree. */
function move({ row, column }: Card, to: string, after?: string | null): void {
  if (props.editing.refuses(row, property.value)) return
  if (after !== undefined) place(row, to, after)
  if (to === column) return
  keptOrder.value = values.value
  const previous = cellOf(row, property.value)
  props.editing.set(row, property.value, movedValue(previous, column, to), previous)
  notices.say(t('noteView.moved', { title: titleOf(row), column: columnLabel(props.view, to) }))
}

/** The card is a new element in its new column. */
async function moveWithFocus(card: Card, to: string, after?: string | null): Promise<void> {
  move(card, to, after)
  await nextTick()
  const grip = `[data-column="${CSS.escape(to)}"] [data-grip="${card.row.id}"]`
  board.value?.querySelector<HTMLElement>(grip)?.focus()
}

const { drag, press, offsetOf } = useDrag({
  board,
  mayBegin: ({ row }) => !props.editing.refuses(row, property.value),
  drop: (card, { column, after }) => move(card, column, after),
})

function landsAfter(column: string, id: string | null): boolean {
  const over = drag.value?.over
  return canReorder.value && over?.column === column && over.after === id
}

const canRename = (value: string) =>
  props.apply && props.canAdd && !props.view.from && value && !linkIn(value) && !builtIn.includes(property.value)

function rename(value: string): void {
  keptOrder.value = undefined
  emit('rename', property.value, value)
}

function addColumn(typed: string): boolean {
  const value = spelledAs(values.value, typed)
  const shared = [...props.view.groupOrder, ...offeredValues(props.sharedOffers, property.value)]
  props.apply?.({ groupOrder: [...new Set([...values.value.filter((one) => shared.includes(one)), value])] })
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
      :class="drag?.over?.column === column.value ? 'bg-accent-soft' : 'bg-sunken'"
      :aria-label="columnLabel(view, column.value)"
      :data-column="column.value"
    >
      <div
        class="group flex min-h-8 items-center gap-2 ps-1 text-s"
        :class="{ 'nw-lands-after': landsAfter(column.value, null) }"
      >
        <ValueLabel v-if="column.value" :text="column.value" class="truncate font-medium">
          <ValueText :text="column.value" />
        </ValueLabel>
        <bdi v-else class="truncate px-1.5 font-medium">{{ columnLabel(view, '') }}</bdi>
        <span class="text-muted" data-test="count">{{ column.count }}</span>
        <IconButton
          v-if="canRename(column.value)"
          class="ms-auto opacity-0 group-focus-within:opacity-100 group-hover:opacity-100 pointer-coarse:opacity-100"
          :label="$t('noteView.rename.value', { value: column.value })"
          @click="rename(column.value)"
        >
          <Pencil class="size-3.5" aria-hidden="true" />
        </IconButton>
      </div>
      <BoardCard
        v-for="(row, at) in column.cards"
        :key="row.id"
        :view="view"
        :row="row"
        :column="column.value"
        :columns="values"
        :why-not="editing.whyNot(row, property)"
        :shifts="shiftsAt(column, at)"
        :data-card="row.id"
        :class="{
          'z-10 cursor-grabbing shadow-float': offsetOf({ row, column: column.value }),
          'nw-lands-after': landsAfter(column.value, row.id),
        }"
        :style="{ translate: offsetOf({ row, column: column.value }) }"
        @pointerdown="press($event, { row, column: column.value })"
        @move="(to, after) => moveWithFocus({ row, column: column.value }, to, after)"
      />
      <button
        v-if="column.cards.length < column.count"
        type="button"
        class="row text-s text-muted"
        @click="emit('more', column)"
      >
        {{ $t('common.more') }}
      </button>
      <NewRow
        v-if="canAdd"
        :view="view"
        :editing="editing"
        :column="column.value"
        :label="$t('noteView.newIn', { column: columnLabel(view, column.value) })"
      />
    </div>
  </div>
  <div v-if="list.moreGroups" class="text-s text-muted">{{ $t('noteView.moreGroups') }}</div>
  <InlineAdd v-if="apply" :text="$t('noteView.addColumn')" :field-label="$t('noteView.value')" :add="addColumn" />
</template>
