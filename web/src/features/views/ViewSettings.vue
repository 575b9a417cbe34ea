<script setup lang="ts">
import { ArrowUp } from '@lucide/vue'
import { computed, ref, useId, watch } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { isDay } from '@/lib/markdown/day'
import { created, title, updated, verification } from '@/lib/properties/filter'
import { comparing } from '@/lib/properties/order'
import { labelOf } from '@/lib/properties/value'
import { differences, type Settings, type View } from '@/lib/properties/view'
import { offeredValues, useOffers } from '../properties/offers'
import { likelyGroup, propertiesOf, sharedProperties } from './rows'
import SourceField from './SourceField.vue'
import { layoutOf, layouts, propertyLabel } from './words'

const props = defineProps<{ view: View; ownerId?: string; sharedOffers: PropertyOffer[] }>()
const emit = defineEmits<{ apply: [settings: Partial<Settings>]; close: [] }>()
const namesId = useId()
const { view } = props

const from = ref(view.from)
const sourceId = () => from.value?.id ?? props.ownerId
const offers = useOffers(sourceId, () => !!sourceId(), { deep: () => !!from.value?.deep })
const layout = ref(layoutOf(view))
const isBoard = computed(() => layout.value === 'board')
const dated = props.sharedOffers.find(({ values }) => values.some((one) => isDay(one.slice(0, 10))))
const date = ref(view.date ?? dated?.name ?? t('noteView.date'))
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
const names = computed(() => propertiesOf(view, offers.value))
const shown = computed(() => sharedProperties(view, from.value ? [] : props.sharedOffers))
const ticked = ref<string[]>()
const columns = computed({ get: () => ticked.value ?? shown.value, set: (all) => (ticked.value = all) })
const listed = computed(() => {
  const all = new Set([...columns.value, ...names.value, created, updated, verification])
  return [...all].map((name) => ({ name, label: propertyLabel(view, name) }))
})

function showEarlier(at: number): void {
  columns.value = columns.value.toSpliced(at - 1, 2, columns.value[at]!, columns.value[at - 1]!)
}

/** Applies only what differs, because somebody may change the rest meanwhile. */
function submit(): void {
  const chosen: Partial<Settings> = {
    from: from.value,
    date: layout.value === 'calendar' ? date.value.trim() : undefined,
    groupBy: isBoard.value ? { descending: false, ...view.groupBy, property: groupBy.value.trim() } : undefined,
    groupOrder: isBoard.value
      ? groupOrder.value.split('\n').flatMap((line) => valueOf(line.trim()) || [])
      : view.groupOrder,
    columns: String(columns.value) === String(shown.value) ? view.columns : [title, ...columns.value],
  }
  emit('apply', differences(view, chosen))
  emit('close')
}
</script>

<template>
  <AppDialog
    :open="true"
    :title="$t('noteView.settings')"
    :description="$t('noteView.source.hint')"
    top
    wide
    @update:open="emit('close')"
  >
    <form class="scroll flex flex-col gap-4 px-5 pt-1 pb-5" @submit.prevent="submit">
      <SourceField v-model="from" :owner-id="ownerId" />
      <div class="grid gap-3 md:grid-cols-2">
        <label class="flex flex-col gap-1">
          <span class="font-medium">{{ $t('noteView.layout') }}</span>
          <select v-model="layout" class="field">
            <option v-for="one in layouts" :key="one" :value="one">{{ $t(`noteView.${one}`) }}</option>
          </select>
        </label>
        <label v-if="isBoard" class="flex flex-col gap-1">
          <span class="font-medium">{{ $t('noteView.groupBy') }}</span>
          <input v-model="groupBy" class="field" required pattern=".*\S.*" :list="namesId" />
        </label>
        <label v-if="layout === 'calendar'" class="flex flex-col gap-1">
          <span class="font-medium">{{ $t('noteView.dateBy') }}</span>
          <input v-model="date" class="field" required pattern=".*\S.*" :list="namesId" />
        </label>
        <datalist :id="namesId"><option v-for="name in names" :key="name" :value="name" /></datalist>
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
      <div class="flex justify-end gap-2">
        <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
        <AppButton kind="primary" type="submit">{{ $t('noteView.apply') }}</AppButton>
      </div>
    </form>
  </AppDialog>
</template>
