<script setup lang="ts">
import { nextTick, useTemplateRef, watch } from 'vue'
import { changes, moved } from '@/lib/merging/diff'
import { handleKey, isForInputMethod } from '@/ui/inputMethod'

const props = defineProps<{ title: string; readonly: boolean }>()
const emit = defineEmits<{ typed: [title: string]; leave: [] }>()
const field = useTemplateRef('field')

function typed() {
  const one = field.value!.value.replace(/\s*\n\s*/g, ' ')
  if (one !== field.value!.value) field.value!.value = one
  emit('typed', one)
}

// Keeps the cursor's place in the text when another person changes the title.
watch(
  () => props.title,
  async (title) => {
    const area = field.value
    if (!area || area.value === title) return
    const { selectionStart, selectionEnd } = area
    const edits = changes(area.value, title)
    area.value = title
    await nextTick()
    if (document.activeElement === area) area.setSelectionRange(moved(selectionStart, edits), moved(selectionEnd, edits))
  },
)

function select(): void {
  field.value?.focus()
  field.value?.select()
}
defineExpose({ focus: () => field.value?.focus(), select })
</script>

<template>
  <div class="grow" :data-value="title || $t('note.title')">
    <textarea
      ref="field"
      rows="1"
      dir="auto"
      class="title"
      :value="title"
      :readonly="readonly"
      :aria-label="$t('note.title')"
      :placeholder="$t('common.untitled')"
      maxlength="300"
      spellcheck="true"
      @input="typed"
      @keydown.enter="handleKey($event, () => emit('leave'))"
      @keydown.esc="!isForInputMethod($event) && field?.blur()"
    />
  </div>
</template>

<style scoped>
.grow {
  display: grid;
  font-size: var(--text-xl);
  line-height: 1.2;
  font-weight: 700;
  letter-spacing: -0.025em;
}
.grow::after {
  content: attr(data-value) ' ';
  visibility: hidden;
}
.grow::after,
.title {
  grid-area: 1 / 1;
  min-width: 0;
  /* A textarea clips at its edge. Tails and stacked accents reach beyond the line. */
  padding: 0.35em 0.15em;
  margin: -0.35em -0.15em;
  font: inherit;
  letter-spacing: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.title {
  resize: none;
  overflow: hidden;
  background: none;
  outline: none;
}
</style>
