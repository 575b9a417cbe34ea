<script setup lang="ts">
import { ArrowUp, X } from '@lucide/vue'
import { computed, reactive, ref, useId, watch } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { builtIn, created, title, updated } from '@/lib/properties/filter'
import { comparing } from '@/lib/properties/order'
import { labelOf } from '@/lib/properties/value'
import { differences, maxFilters, maxSorts, type Settings, type View } from '@/lib/properties/view'
import { offeredValues } from '../properties/offers'
import FilterRow from './FilterRow.vue'
import { likelyGroup, shownProperties } from './rows'
import { propertyLabel } from './words'

const props = defineProps<{ view: View; offers: PropertyOffer[]; sharedOffers: PropertyOffer[] }>()
const emit = defineEmits<{ apply: [settings: Partial<Settings>]; close: [] }>()
const namesId = useId()
const { view } = props

const isBoard = ref(!!view.groupBy)
/** A table that was a board still has its columns, which tell the property. */
const formerGroup = props.sharedOffers.find(({ values }) => values.some((one) => view.groupOrder.includes(one)))?.name
const firstGroup =
  view.groupBy?.property ??
  formerGroup ??
  likelyGroup(props.sharedOffers.map(({ name }) => name)) ??
  t('noteView.status')
const groupBy = ref(firstGroup)
/** A board's own columns, or else the values of the chosen property. */
const proposed = computed(() => {
  const property = groupBy.value.trim()
  if (property === firstGroup && view.groupOrder.length) return view.groupOrder
  const values = [...new Set(offeredValues(props.sharedOffers, property))]
  return values.sort(comparing(values))
})
/** A person or a note is shown by its name, unless another column has the same. */
function lineOf(value: string): string {
  const isAmbiguous = proposed.value.some((other) => other !== value && labelOf(other) === labelOf(value))
  return (isAmbiguous ? value : labelOf(value)).replace(/\s+/g, ' ').trim()
}
const valueOf = (line: string) => proposed.value.find((value) => lineOf(value) === line) ?? line
const typedOrder = ref<string>()
watch(groupBy, () => (typedOrder.value = undefined))
const groupOrder = computed({
  get: () => typedOrder.value ?? proposed.value.map(lineOf).join('\n'),
  set: (typed) => (typedOrder.value = typed),
})
const shown = shownProperties(
  view,
  props.offers.map(({ name }) => name),
)
const columns = ref([...shown])
const sort = reactive(view.sort.map((one) => ({ ...one })))
const filters = reactive(view.filters.map((one) => ({ ...one })))

/** The properties of the rows, and those that the view names. */
const names = computed(() => {
  const used = [...view.columns, ...[...view.sort, ...view.filters].map(({ property }) => property)]
  return [...new Set([...props.offers.map(({ name }) => name), ...used])].filter((name) => !builtIn.includes(name))
})
const choices = (all: string[]) => all.map((name) => ({ name, label: propertyLabel(view, name) }))
const listed = computed(() => choices([...new Set([...columns.value, ...names.value, created, updated])]))

function showEarlier(at: number): void {
  columns.value.splice(at - 1, 0, ...columns.value.splice(at, 1))
}

/** Applies only what differs, because somebody may change the rest meanwhile. */
function submit(): void {
  const chosen: Settings = {
    groupBy: isBoard.value ? { descending: false, ...view.groupBy, property: groupBy.value.trim() } : undefined,
    groupOrder: isBoard.value
      ? groupOrder.value.split('\n').flatMap((line) => valueOf(line.trim()) || [])
      : view.groupOrder,
    columns: String(columns.value) === String(shown) ? view.columns : [title, ...columns.value],
    sort,
    filters,
  }
  emit('apply', differences(view, chosen))
  emit('close')
}
</script>

<template>
  <AppDialog :open="true" :title="$t('noteView.settings')" top wide @update:open="emit('close')">
    <form class="scroll flex flex-col gap-4 px-5 pt-1 pb-5" @submit.prevent="submit">
      <div class="grid gap-3 md:grid-cols-2">
        <label class="flex flex-col gap-1">
          <span class="font-medium">{{ $t('noteView.layout') }}</span>
          <select v-model="isBoard" class="field">
            <option :value="false">{{ $t('noteView.table') }}</option>
            <option :value="true">{{ $t('noteView.board') }}</option>
          </select>
        </label>
        <label v-if="isBoard" class="flex flex-col gap-1">
          <span class="font-medium">{{ $t('noteView.groupBy') }}</span>
          <input v-model="groupBy" class="field" required pattern=".*\S.*" :list="namesId" />
          <datalist :id="namesId"><option v-for="name in names" :key="name" :value="name" /></datalist>
        </label>
        <label v-if="isBoard" class="flex flex-col gap-1 md:col-span-2">
          <span class="font-medium">{{ $t('noteView.groupOrder') }}</span>
          <textarea v-model="groupOrder" class="field" rows="3" dir="auto" />
        </label>
      </div>
      <fieldset class="min-w-0">
        <legend class="font-medium">{{ $t('noteView.shown') }}</legend>
        <div v-for="({ name, label }, at) in listed" :key="name" class="flex items-center">
          <label class="touch flex min-h-8 flex-1 items-center gap-2">
            <input v-model="columns" type="checkbox" class="size-4 accent-accent" :value="name" /><bdi>{{ label }}</bdi>
          </label>
          <IconButton
            v-if="at && at < columns.length"
            :label="$t('noteView.earlier', { name: label })"
            @click="showEarlier(at)"
          >
            <ArrowUp class="size-4" aria-hidden="true" />
          </IconButton>
        </div>
      </fieldset>
      <fieldset class="flex min-w-0 flex-col items-start gap-2">
        <legend class="mb-1 font-medium">{{ $t('noteView.sort') }}</legend>
        <div v-for="(one, at) in sort" :key="at" class="flex w-full items-center gap-2">
          <select v-model="one.property" class="field" :aria-label="$t('noteView.property')">
            <option v-for="{ name, label } in choices([...builtIn, ...names])" :key="name" :value="name">
              {{ label }}
            </option>
          </select>
          <select v-model="one.descending" class="field" :aria-label="$t('noteView.direction')">
            <option :value="false">{{ $t('noteView.ascending') }}</option>
            <option :value="true">{{ $t('noteView.descending') }}</option>
          </select>
          <IconButton
            :label="$t('properties.remove', { name: propertyLabel(view, one.property) })"
            @click="sort.splice(at, 1)"
          >
            <X class="size-4" aria-hidden="true" />
          </IconButton>
        </div>
        <AppButton v-if="sort.length < maxSorts" @click="sort.push({ property: title, descending: false })">
          {{ $t('noteView.addSort') }}
        </AppButton>
      </fieldset>
      <fieldset class="flex min-w-0 flex-col items-start gap-2">
        <legend class="mb-1 font-medium">{{ $t('noteView.filters') }}</legend>
        <FilterRow
          v-for="(_, at) in filters"
          :key="at"
          v-model="filters[at]!"
          :choices="choices([...names, ...builtIn])"
          :offers="offers"
          @remove="filters.splice(at, 1)"
        />
        <AppButton
          v-if="filters.length < maxFilters - 1"
          @click="filters.push({ property: names[0] ?? title, operator: 'equals', value: '', not: false })"
        >
          {{ $t('noteView.addFilter') }}
        </AppButton>
      </fieldset>
      <div class="flex justify-end gap-2">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton kind="primary" type="submit">{{ $t('noteView.apply') }}</AppButton>
      </div>
    </form>
  </AppDialog>
</template>
