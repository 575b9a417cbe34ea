<script setup lang="ts">
import { ArrowUpRight, X } from '@lucide/vue'
import { computed, onBeforeUnmount, ref, useTemplateRef } from 'vue'
import { RouterLink } from 'vue-router'
import IconButton from '@/ui/IconButton.vue'
import { handleKey, isForInputMethod } from '@/ui/inputMethod'
import { isDay } from '@/lib/markdown/day'
import {
  identityOf,
  isSameName,
  isSameValue,
  labelOf,
  linkIn,
  spelledAs,
  textsOf,
  type Value,
  webLinkIn,
} from '@/lib/properties/value'
import { isSearch, useChoices } from './choices'
import ValueLabel from './ValueLabel.vue'
import ValueText from './ValueText.vue'

/** Edits the value that it was opened with. Whatever closes it saves, except Escape. */
const props = defineProps<{
  name: string
  value?: Value
  isList: boolean
  offered: string[]
  /** Not an event, because it is called while the component unmounts. */
  save(value: Value, previous?: Value): void
}>()
const emit = defineEmits<{ close: [] }>()
const root = useTemplateRef('root')
const field = useTemplateRef('field')

const { value: previous, isList, save } = props
const isPlain = !isList && !linkIn(String(previous))
const initial = isPlain ? String(previous ?? '') : ''
const typed = ref(initial)
/** The items of a list, or the one person, note or file. */
const chosen = ref(isPlain ? [] : textsOf(previous))
let isCancelled = false

const isChosen = (text: string) => chosen.value.some((one) => identityOf(one) === identityOf(text))
const search = computed(() => (typed.value === initial ? '' : typed.value))
const choices = useChoices(search, () => props.offered.filter((text) => !isChosen(text) && text !== typed.value))
const target = (text: string) => (linkIn(text)?.address.startsWith('/n/') ? linkIn(text)!.address : undefined)
const isFile = (text: string) => linkIn(text)?.address.startsWith('/files/')

/** The case matters in an address, and if it is all that the person has changed. */
const keepsCase = (text: string) => isSameName(text, initial) || !!webLinkIn(text)

function take(given: string): void {
  const text = keepsCase(given) ? given : spelledAs(props.offered, given)
  if (text && !isChosen(text)) chosen.value = isList ? [...chosen.value, text] : [text]
  typed.value = ''
}

function choose(text: string): void {
  take(text)
  if (isList && text) field.value?.focus()
  else emit('close')
}

function enter(event: KeyboardEvent): void {
  if (isForInputMethod(event)) return
  event.preventDefault()
  const first = isSearch(search.value) ? choices.value[0] : undefined
  if (first || isList) choose(first ?? typed.value.trim())
  else emit('close')
}

function step(by: number): void {
  const stops = [...root.value!.querySelectorAll<HTMLElement>('textarea, [data-choice]')]
  stops[stops.indexOf(document.activeElement as HTMLElement) + by]?.focus()
}

function cancel(): void {
  isCancelled = true
  emit('close')
}

function remove(text: string): void {
  chosen.value = chosen.value.filter((one) => one !== text)
  field.value?.focus()
}

onBeforeUnmount(() => {
  take(typed.value === initial ? initial : typed.value.trim())
  const value = isList ? chosen.value : (chosen.value[0] ?? '')
  if (!isCancelled && !isSameValue(value, previous)) save(value, previous)
})
</script>

<template>
  <div
    ref="root"
    class="flex flex-col gap-1"
    @keydown.down="step(1)"
    @keydown.up="step(-1)"
    @keydown.esc.stop="handleKey($event, cancel)"
  >
    <textarea
      ref="field"
      v-model="typed"
      class="field resize-none [field-sizing:content]"
      rows="1"
      dir="auto"
      :aria-label="name"
      :placeholder="$t('properties.hint')"
      @focus.once="field?.select()"
      @keydown.enter.exact="enter"
    />
    <div v-if="chosen.length" class="order-first flex flex-wrap gap-1">
      <ValueLabel v-for="text in chosen" :key="text" :text="text" class="flex min-w-0 items-center pe-0">
        <span class="truncate"><ValueText :text="text" :linked="isFile(text)" /></span>
        <RouterLink
          v-if="target(text)"
          :to="target(text)!"
          class="p-2"
          :aria-label="$t('properties.open', { name: labelOf(text) })"
        >
          <ArrowUpRight class="size-3.5" aria-hidden="true" />
        </RouterLink>
        <IconButton :label="$t('properties.remove', { name: labelOf(text) })" @click="remove(text)">
          <X class="size-3.5" aria-hidden="true" />
        </IconButton>
      </ValueLabel>
    </div>
    <button v-for="text in choices" :key="text" type="button" class="row menu-item" data-choice @click="choose(text)">
      <span class="truncate"><ValueText :text="text" /></span>
    </button>
    <span v-if="webLinkIn(typed)" class="row"
      ><span class="truncate"><ValueText :text="typed" linked /></span
    ></span>
    <label v-if="!isList && (!typed || isDay(typed))" class="row text-s text-muted">
      {{ $t('properties.date') }}
      <input
        type="date"
        class="touch min-w-0 flex-1 bg-transparent text-text"
        :value="typed"
        @keydown.down.stop
        @keydown.up.stop
        @keydown.enter="handleKey($event, () => emit('close'))"
        @change="
          isDay(($event.target as HTMLInputElement).value) && (typed = ($event.target as HTMLInputElement).value)
        "
      />
    </label>
  </div>
</template>
