<script setup lang="ts">
import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { Unlink } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import IconButton from '@/ui/IconButton.vue'
import { handleKey } from '@/ui/inputMethod'
import { useNames } from '@/data/cache/names'
import { markdownOfText } from '@/lib/markdown/text'
import { plain } from '@/lib/markdown/plain'
import { linkAt } from '../marks/links'
import { writesMarkdown } from '../repair/edit'

/** The words of the link to a note that is at the cursor. Without words of its own, it has the title. */
const props = defineProps<{ editor: EditorView; state: EditorState; address: string }>()
const names = useNames()
const name = computed(() => names.at(props.address))
const chosen = computed(() => {
  const written = plain(linkAt(props.state)?.words ?? '')
  return written === name.value?.present || name.value?.earlier?.includes(written) ? '' : written
})
const text = ref(chosen.value)
watch(chosen, (now) => (text.value = now))
const shown = () => markdownOfText(text.value.trim() || (name.value?.present ?? ''), 'link')

function change() {
  const place = linkAt(props.editor.state)
  if (!place || text.value === chosen.value || !shown()) return
  props.editor.dispatch({
    changes: { from: place.from + 1, to: place.from + 1 + place.words.length, insert: shown() },
    userEvent: 'input',
    annotations: writesMarkdown,
  })
}
function finish() {
  change()
  props.editor.focus()
}
function remove() {
  const place = linkAt(props.editor.state)
  if (place)
    props.editor.dispatch({
      changes: { from: place.from, to: place.to, insert: shown() || place.words },
      userEvent: 'input',
      annotations: writesMarkdown,
    })
  props.editor.focus()
}
</script>

<template>
  <div
    role="group"
    :aria-label="$t('editor.link.label')"
    :class="[
      'mt-1 flex w-80 max-w-[90vw] items-center gap-1',
      'rounded-lg border border-line bg-raised p-1 font-sans shadow-float',
    ]"
  >
    <input
      v-model="text"
      class="field min-w-0 flex-1"
      :aria-label="$t('editor.link.words')"
      :placeholder="$t('editor.link.title')"
      @change="change"
      @keydown.enter="handleKey($event, finish)"
      @keydown.esc.stop="handleKey($event, () => editor.focus())"
    />
    <IconButton :label="$t('editor.link.remove')" @click="remove"
      ><Unlink class="size-4.5" aria-hidden="true"
    /></IconButton>
  </div>
</template>
