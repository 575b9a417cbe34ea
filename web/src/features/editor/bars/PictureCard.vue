<script setup lang="ts">
import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue'
import AppButton from '@/ui/AppButton.vue'
import { handleKey } from '@/ui/inputMethod'
import { isDrawingAt } from '../clipboard/drawing'
import { changePicture, editsDrawing, minWidth, selectedPicture } from '../format/picture'

/** The description and width of the selected picture. It asks for an address only if there is none. */
const props = defineProps<{ editor: EditorView; state: EditorState }>()
const addressField = useTemplateRef('addressField')
const picture = computed(() => selectedPicture(props.state))
const lacksAddress = computed(() => /^(?:https?:\/\/)?$/.test(picture.value?.address ?? '/'))

const address = ref('')
const description = ref('')
const width = ref<number | ''>('')
watch(
  () => picture.value?.description ?? '',
  (now) => (description.value = now),
  { immediate: true },
)
watch(
  () => picture.value?.width,
  (now) => (width.value = Number(now) || ''),
  { immediate: true },
)

const isDrawing = ref(false)
watch(
  () => picture.value?.address,
  async (now) => {
    isDrawing.value = false
    if (now && (await isDrawingAt(now))) isDrawing.value = picture.value?.address === now
  },
  { immediate: true },
)

function setAddress() {
  const text = address.value.trim()
  if (text) changePicture(props.editor, { address: /^https?:/i.test(text) ? text : `https://${text}` })
}
function setDescription() {
  if (description.value !== picture.value?.description)
    changePicture(props.editor, { description: description.value.trim() })
}
function setWidth() {
  if (width.value === (Number(picture.value?.width) || '')) return
  changePicture(props.editor, {
    width: width.value ? String(Math.min(9999, Math.max(minWidth, Math.round(width.value)))) : '',
  })
}
/** The cursor goes behind the picture, to write on. */
function finish(set: () => void) {
  set()
  const end = selectedPicture(props.editor.state)?.to
  if (end !== undefined) props.editor.dispatch({ selection: { anchor: end } })
  props.editor.focus()
}

onMounted(() => addressField.value?.focus())
</script>

<template>
  <div
    role="group"
    :aria-label="$t('editor.picture.label')"
    class="mt-1 flex max-w-[90vw] gap-1 rounded-lg border border-line bg-raised p-1 font-sans shadow-float"
    :class="isDrawing ? 'w-120' : 'w-96'"
    @keydown.esc.stop="handleKey($event, () => editor.focus())"
  >
    <input
      v-if="lacksAddress"
      ref="addressField"
      v-model="address"
      class="field min-w-0 flex-1"
      inputmode="url"
      :aria-label="$t('editor.picture.address')"
      placeholder="https://…"
      @change="setAddress"
      @keydown.enter="handleKey($event, () => finish(setAddress))"
    />
    <template v-else>
      <input
        v-model="description"
        class="field min-w-0 flex-1"
        :aria-label="$t('editor.picture.description')"
        :placeholder="$t('editor.picture.description')"
        @change="setDescription"
        @keydown.enter="handleKey($event, () => finish(setDescription))"
      />
      <span class="w-24 shrink-0">
        <input
          v-model="width"
          type="number"
          class="field w-full"
          :min="minWidth"
          :aria-label="$t('editor.picture.width')"
          :placeholder="$t('editor.picture.width')"
          @change="setWidth"
          @keydown.enter="handleKey($event, () => finish(setWidth))"
        />
      </span>
      <AppButton v-if="isDrawing" @click="state.facet(editsDrawing)()">{{ $t('drawing.edit') }}</AppButton>
    </template>
  </div>
</template>
