<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui'
import { computed } from 'vue'
import type { PropertyOffer } from '@/api/gen/note'
import { isFlag, textsOf, type Value } from '@/lib/properties/value'
import ValueEditor from './ValueEditor.vue'
import ValueView from './ValueView.vue'

/** A value that is edited in place. `label` names it for screen readers. */
const props = defineProps<{
  label: string
  value?: Value
  offer?: PropertyOffer
  readonly?: boolean
  labelled?: boolean
  placeholder?: string
  save(value: Value, previous?: Value): void
}>()
const open = defineModel<boolean>('open', { default: false })

const isEmpty = computed(() => !textsOf(props.value).length)
const offered = computed(() => props.offer?.values ?? [])
const isBox = computed(() =>
  isEmpty.value ? offered.value.length > 0 && offered.value.every(isFlag) : isFlag(props.value),
)
const isList = computed(() => Array.isArray(props.value) || (isEmpty.value && !!props.offer?.list))
</script>

<template>
  <label v-if="isBox" class="touch flex min-h-8 items-center px-2">
    <input
      type="checkbox"
      class="size-4 accent-accent"
      :aria-label="label"
      :checked="value === 'true'"
      :disabled="readonly"
      @change="save(String(value !== 'true'), value)"
    />
  </label>
  <ValueView v-else-if="readonly" :value="value" :labelled="labelled" linked class="min-h-8 px-2 py-1" />
  <PopoverRoot v-else v-model:open="open">
    <PopoverTrigger class="touch flex min-h-8 w-full items-center rounded-md px-2 py-1 text-start hover:bg-hover">
      <span class="sr-only">{{ label }}: </span>
      <span v-if="isEmpty" class="text-muted">{{ placeholder }}</span>
      <ValueView v-else :value="value" :labelled="labelled" />
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent
        align="start"
        :collision-padding="8"
        class="scroll z-30 max-h-[60dvh] w-80 max-w-[calc(100vw-1rem)] rounded-lg bg-raised p-1.5 shadow-float"
      >
        <ValueEditor
          :name="label"
          :value="value"
          :is-list="isList"
          :offered="offered"
          :save="save"
          @close="open = false"
        />
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
