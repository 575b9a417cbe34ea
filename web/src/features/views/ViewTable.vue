<script setup lang="ts">
import { ArrowDown, ArrowUp } from '@lucide/vue'
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import type { PropertyOffer, Row } from '@/api/gen/note'
import { title } from '@/lib/properties/filter'
import type { Settings, Sort, View } from '@/lib/properties/view'
import ValueField from '../properties/ValueField.vue'
import StatusMark from '../trust/StatusMark.vue'
import { useCardLink } from './address'
import type { Editing } from './editing'
import InlineAdd from './InlineAdd.vue'
import NewRow from './NewRow.vue'
import { cellOf, namesIn, sharedProperties, shownProperties } from './rows'
import { propertyLabel, titleOf } from './words'

const props = defineProps<{
  view: View
  rows: Row[]
  count: number
  offers: PropertyOffer[]
  sharedOffers: PropertyOffer[]
  editing: Editing
  canAdd: boolean
  apply?(settings: Partial<Settings>): void
}>()
const emit = defineEmits<{ more: []; sort: [sort: Sort[]] }>()
const cardLink = useCardLink()
const names = computed(() => shownProperties(props.view, namesIn(props.rows)))

function orderOf(property: string): 'ascending' | 'descending' | undefined {
  const [first] = props.view.sort
  if (first?.property === property) return first.descending ? 'descending' : 'ascending'
}

/** Ascending, descending, and then the order of the tree. */
function sortBy(property: string): void {
  const order = orderOf(property)
  emit('sort', order === 'descending' ? [] : [{ property, descending: !!order }])
}

function addColumn(name: string): boolean {
  props.apply?.({ columns: [...new Set([title, ...sharedProperties(props.view, props.sharedOffers), name])] })
  return true
}
</script>

<template>
  <div class="relative overflow-x-auto">
    <table>
      <thead>
        <tr>
          <th v-for="name in [title, ...names]" :key="name" scope="col" :aria-sort="orderOf(name)">
            <button type="button" class="touch flex min-h-8 items-center gap-1 px-2" @click="sortBy(name)">
              <bdi>{{ propertyLabel(view, name) }}</bdi>
              <component
                :is="orderOf(name) === 'ascending' ? ArrowUp : ArrowDown"
                v-if="orderOf(name)"
                class="size-3.5"
                aria-hidden="true"
              />
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.id">
          <th scope="row">
            <RouterLink :to="cardLink(row.id)" class="touch flex min-h-8 items-center px-2 py-1">
              <bdi>{{ titleOf(row) }}</bdi>
            </RouterLink>
            <StatusMark :verification="row.verification" :is-retired="row.retired" class="px-2 pb-1" />
          </th>
          <td
            v-for="name in names"
            :key="name"
            :title="row.canEdit && !row.locked && !row.retired ? undefined : editing.whyNot(row, name)"
            @click="(row.locked || row.retired) && editing.refuses(row, name)"
          >
            <ValueField
              :label="`${propertyLabel(view, name)}, ${titleOf(row)}`"
              :value="cellOf(row, name)"
              :labelled="view.grouped.includes(name)"
              :offer="offers.find((offer) => offer.name === name)"
              :readonly="!!editing.whyNot(row, name)"
              :save="(value, previous) => editing.set(row, name, value, previous)"
            />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <div class="mt-1 flex items-center gap-1 text-s text-muted">
    <NewRow v-if="canAdd" :view="view" :editing="editing" />
    <!-- No column of another source would stay beside the new one. -->
    <InlineAdd
      v-if="apply && (!view.from || view.columns.length)"
      :text="$t('noteView.addColumn')"
      :field-label="$t('properties.name')"
      :add="addColumn"
    />
    <button v-if="rows.length < count" type="button" class="row" @click="emit('more')">{{ $t('common.more') }}</button>
    <span class="ms-auto shrink-0 px-2">{{
      !count && view.filters.length ? $t('noteView.none') : $t('noteView.count', count)
    }}</span>
  </div>
</template>
