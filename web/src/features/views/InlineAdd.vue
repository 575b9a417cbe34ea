<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { nextTick, ref, useTemplateRef } from 'vue'
import { handleKey, isForInputMethod } from '@/ui/inputMethod'

/** A button that becomes a field for a name. `add` returns whether it has taken the name; if not, it stays. */
const props = defineProps<{
  text: string
  label?: string
  fieldLabel: string
  add(name: string): boolean | Promise<boolean>
}>()
const field = useTemplateRef('field')
const button = useTemplateRef('button')
const isOpen = ref(false)
const name = ref('')

async function show(open: boolean): Promise<void> {
  name.value = ''
  isOpen.value = open
  await nextTick()
  const target = open ? field.value : button.value
  target?.focus()
}

/** The field stays for the next one. */
async function submit(): Promise<void> {
  const wanted = name.value.trim()
  name.value = ''
  if (!wanted || (await props.add(wanted))) return
  isOpen.value = true
  name.value = `${wanted} ${name.value}`.trim()
}

function enter(event: KeyboardEvent): void {
  if (isForInputMethod(event)) return
  event.preventDefault()
  void (name.value.trim() ? submit() : show(false))
}

async function leave(): Promise<void> {
  await nextTick() // the editor may only have moved the view, and then gives the focus back
  if (document.activeElement === field.value) return // also while the person is in another window
  isOpen.value = false
  void submit()
}
</script>

<template>
  <input
    v-if="isOpen"
    ref="field"
    v-model="name"
    class="field"
    maxlength="300"
    dir="auto"
    :aria-label="fieldLabel"
    :placeholder="fieldLabel"
    @keydown.enter="enter"
    @keydown.esc.stop="handleKey($event, () => show(false))"
    @blur="leave"
  />
  <button
    v-else
    ref="button"
    type="button"
    class="row text-s whitespace-nowrap text-muted"
    :aria-label="label"
    @click="show(true)"
  >
    <Plus class="size-4" aria-hidden="true" />{{ text }}
  </button>
</template>
