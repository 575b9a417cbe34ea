<script setup lang="ts">
import { computed, onMounted, ref, useId, useTemplateRef } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { isName } from '@/lib/properties/set'
import { isFlag, isSameName, type Value } from '@/lib/properties/value'
import { hasTyped } from '@/ui/fold'
import { handleKey } from '@/ui/inputMethod'

/** Asks for the name and the kind of a property. `taken` are the note's own names. */
const props = defineProps<{ offers: PropertyOffer[]; taken: string[] }>()
const emit = defineEmits<{ add: [name: string, value: Value]; close: [] }>()
const field = useTemplateRef('field')
const problemId = useId()

const emptyValues = { text: '', list: [], flag: 'false' } satisfies Record<string, Value>
const name = ref('')
const kind = ref<keyof typeof emptyValues>('text')
const problem = ref('')
const isTaken = (wanted: string) => props.taken.some((one) => isSameName(one, wanted))
const choices = computed(() => props.offers.filter((one) => !isTaken(one.name) && hasTyped(one.name, name.value)))

function choose({ name, list, values }: PropertyOffer): void {
  emit('add', name, emptyValues[list ? 'list' : values.length && values.every(isFlag) ? 'flag' : 'text'])
}

function submit(): void {
  const wanted = name.value.trim()
  const offer = choices.value.find((one) => one.name.toLowerCase() === wanted.toLowerCase())
  if (!wanted) emit('close')
  else if (isTaken(wanted)) problem.value = t('properties.exists')
  else if (!isName(wanted)) problem.value = t('properties.badName')
  else if (offer && kind.value === 'text') choose(offer)
  else emit('add', wanted, emptyValues[kind.value])
}

onMounted(() => field.value?.focus())
</script>

<template>
  <form
    class="mt-1 flex flex-col gap-2"
    @submit.prevent="submit"
    @keydown.esc.stop="handleKey($event, () => emit('close'))"
  >
    <div class="flex flex-wrap gap-2">
      <input
        ref="field"
        v-model="name"
        class="field w-auto min-w-40 flex-1"
        :aria-label="$t('properties.name')"
        :placeholder="$t('properties.name')"
        :aria-invalid="!!problem"
        :aria-describedby="problemId"
        @input="problem = ''"
      />
      <select v-model="kind" class="field w-auto" :aria-label="$t('properties.kind')">
        <option v-for="(_, one) in emptyValues" :key="one" :value="one">{{ $t(`properties.kinds.${one}`) }}</option>
      </select>
      <AppButton type="submit">{{ $t('properties.add') }}</AppButton>
      <AppButton kind="quiet" @click="emit('close')">{{ $t('common.cancel') }}</AppButton>
    </div>
    <p :id="problemId" role="alert" class="text-s text-danger empty:hidden">{{ problem }}</p>
    <div v-if="choices.length" class="flex flex-wrap gap-1.5 text-s">
      <button
        v-for="offer in choices.slice(0, 12)"
        :key="offer.name"
        type="button"
        class="touch min-h-6 rounded-full bg-hover px-2.5"
        @click="choose(offer)"
      >
        <bdi>{{ offer.name }}</bdi>
      </button>
    </div>
  </form>
</template>
