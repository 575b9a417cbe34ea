<script setup lang="ts">
import { X } from '@lucide/vue'
import { computed, reactive } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import AppButton from '@/ui/AppButton.vue'
import AppDialog from '@/ui/AppDialog.vue'
import IconButton from '@/ui/IconButton.vue'
import { builtIn, title } from '@/lib/properties/filter'
import { maxCalendarFilters, maxFilters, maxSorts, type View } from '@/lib/properties/view'
import type { Choices } from './address'
import FilterRow from './FilterRow.vue'
import { propertiesOf } from './rows'
import { propertyLabel } from './words'

/** Chooses the person's own filters and order. */
const props = defineProps<{ view: View; offers: PropertyOffer[] }>()
const emit = defineEmits<{ choose: [choices: Choices]; close: [] }>()
const { view } = props
const sort = reactive(view.sort.map((one) => ({ ...one })))
const filters = reactive(view.filters.map((one) => ({ ...one })))
const names = computed(() => propertiesOf(view, props.offers))
const choices = (all: string[]) => all.map((name) => ({ name, label: propertyLabel(view, name) }))

function submit(): void {
  emit('choose', { sort, filters })
  emit('close')
}
</script>

<template>
  <AppDialog
    :open="true"
    :title="$t('noteView.mine.title')"
    :description="$t('noteView.mine.hint')"
    top
    wide
    @update:open="emit('close')"
  >
    <form class="scroll flex flex-col gap-4 px-5 pt-1 pb-5" @submit.prevent="submit">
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
          v-if="filters.length < (view.date ? maxCalendarFilters : maxFilters - 1)"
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
