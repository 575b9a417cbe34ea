<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, useId } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import IconButton from '@/ui/IconButton.vue'
import { dayOperators, type Filter, verification } from '@/lib/properties/filter'
import { labelOf } from '@/lib/properties/value'
import { verificationStates } from '../trust/state'

const props = defineProps<{ choices: { name: string; label: string }[]; offers: PropertyOffer[] }>()
const emit = defineEmits<{ remove: [] }>()
const filter = defineModel<Filter>({ required: true })
const valuesId = useId()

const conditions = (['equals', 'contains', 'empty', 'me', ...dayOperators] as const).flatMap((operator) => [
  { operator, not: false },
  { operator, not: true },
])
/** The opposite of a comparison with today is listed only if the filter has it. */
const isUsual = ({ operator, not }: Omit<Filter, 'property'>) => !not || !dayOperators.some((one) => one === operator)
const values = computed(() => props.offers.find(({ name }) => name === filter.value.property)?.values ?? [])

function change(part: Partial<Filter>): void {
  filter.value = { ...filter.value, ...part }
}

const property = computed({ get: () => filter.value.property, set: (property) => change({ property }) })
const condition = computed({
  get: () =>
    conditions.findIndex(({ operator, not }) => operator === filter.value.operator && not === !!filter.value.not),
  set: (at) => change(conditions[at]!),
})
/** The name of an offered person or note stands for its link, which survives a new name. */
const value = computed({
  get: () => labelOf(filter.value.value ?? ''),
  set: (typed) => change({ value: values.value.find((text) => labelOf(text) === typed) ?? typed }),
})
</script>

<template>
  <div class="flex w-full items-center gap-2 max-md:flex-wrap">
    <select v-model="property" class="field" :aria-label="$t('noteView.property')">
      <option v-for="{ name, label } in choices" :key="name" :value="name">{{ label }}</option>
    </select>
    <select v-model="condition" class="field max-md:flex-1" :aria-label="$t('noteView.condition')">
      <template v-for="({ operator, not }, at) in conditions" :key="at">
        <option v-if="at === condition || isUsual({ operator, not })" :value="at">
          {{ not ? $t(`noteView.not.${operator}`) : $t(`noteView.is.${operator}`) }}
        </option>
      </template>
    </select>
    <select
      v-if="filter.operator === 'equals' && property === verification"
      v-model="value"
      class="field max-md:flex-1"
      :aria-label="$t('noteView.value')"
      required
    >
      <option v-for="state in verificationStates" :key="state" :value="state">{{ $t(`trust.state.${state}`) }}</option>
    </select>
    <input
      v-else-if="filter.operator === 'equals' || filter.operator === 'contains'"
      v-model="value"
      class="field max-md:flex-1"
      :aria-label="$t('noteView.value')"
      :list="valuesId"
    />
    <datalist :id="valuesId"><option v-for="text in values" :key="text" :value="labelOf(text)" /></datalist>
    <IconButton :label="$t('properties.remove', { name: filter.property })" @click="emit('remove')">
      <X class="size-4" aria-hidden="true" />
    </IconButton>
  </div>
</template>
