<script setup lang="ts">
import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { ExternalLink, Unlink } from '@lucide/vue'
import { computed, onMounted, ref, useTemplateRef, watch } from 'vue'
import { base } from '@/api/base'
import { useAttempt } from '@/ui/attempt'
import { saveFile } from '@/ui/file'
import IconButton from '@/ui/IconButton.vue'
import { handleKey } from '@/ui/inputMethod'
import { markdown } from '@/lib/markdown/render'
import { destination } from '@/lib/paste/links'
import { pdfType, viewPdf } from '@/lib/viewer/open'
import { fileAt } from '../../files/link'
import { whyNotSearchable } from '../../files/searchable'
import { useFiles } from '../../files/store'
import { linkAt, type LinkPlace } from '../marks/links'
import { writesMarkdown } from '../repair/edit'

/** The address of the link at the cursor: to read, to change and to open. */
const props = defineProps<{ editor: EditorView; state: EditorState }>()
const field = useTemplateRef('field')
const files = useFiles()
const attempt = useAttempt()

/** The stored address. Only one with spaces or brackets has marks around it. */
function addressIn(state: EditorState): string {
  const { from, to } = linkAt(state)?.address ?? { from: 0, to: 0 }
  return state.sliceDoc(from, to).replace(/^<(.*)>$/, '$1')
}
const isMissing = (text: string) => /^(?:https?:\/\/)?$/.test(text)
const stored = computed(() => addressIn(props.state))
const address = ref(stored.value)
watch(stored, (now) => (address.value = now))

/** What people leave out: example.org is https://example.org. */
function complete(text: string): string {
  if (markdown.validateLink(text)) return text
  if (/^[^\s/:@]+@[^\s/:@]+$/.test(text)) return `mailto:${text}`
  if (/^[^\s/:]+:\d+(?:[/?#]|$)/.test(text)) return `http://${text}` // a host with a port
  return /^[\p{L}\d][\p{L}\d.-]*(?:[/?#]|$)/u.test(text) ? `https://${text}` : text
}

function change() {
  const { state } = props.editor
  const place = linkAt(state)
  const text = address.value.trim()
  if (!place || !text || complete(text) === addressIn(state)) return
  if (!markdown.validateLink(complete(text))) return keepAsText(place, text)
  const changes = { ...place.address, insert: destination(complete(text)) }
  props.editor.dispatch({ changes, userEvent: 'input', annotations: writesMarkdown })
}
/** An address that cannot be a link stands behind the words. */
function keepAsText({ from, words }: LinkPlace, text: string) {
  const { editor } = props
  remove()
  editor.dispatch({ selection: { anchor: from + words.length } })
  editor.dispatch(editor.state.replaceSelection(words ? ` (${text})` : text), { userEvent: 'input.paste.text' })
}
/** The cursor goes behind the link, to write on. */
function finish() {
  change()
  if (isMissing(addressIn(props.editor.state))) return remove()
  const end = linkAt(props.editor.state)?.to
  if (end !== undefined) props.editor.dispatch({ selection: { anchor: end } })
  props.editor.focus()
}
/** A new link that gets no address is words again. */
function cancel() {
  if (isMissing(stored.value)) remove()
  else props.editor.focus()
}
function remove() {
  const place = linkAt(props.editor.state)
  if (place) {
    const end = place.from + 1 + place.words.length
    const changes = [
      { from: place.from, to: place.from + 1 },
      { from: end, to: place.to },
    ]
    props.editor.dispatch({ changes, userEvent: 'input', annotations: writesMarkdown })
  }
  props.editor.focus()
}

/** A file has no page of its own. A PDF opens in the viewer, and any other is saved. */
function openFile(event: MouseEvent) {
  const file = fileAt(address.value)
  if (!file) return
  event.preventDefault()
  void attempt(async () => {
    const content = await files.read(file.id)
    return content.type === pdfType ? viewPdf(content) : saveFile(content)
  })
}
const notSearchable = computed(() => whyNotSearchable(fileAt(stored.value)?.id ?? ''))

// A new link has no address yet.
onMounted(() => {
  if (!isMissing(address.value)) return
  address.value = ''
  field.value!.focus()
})
</script>

<template>
  <div
    role="group"
    :aria-label="$t('editor.link.label')"
    :class="[
      'mt-1 flex w-80 max-w-[90vw] flex-wrap items-center gap-1',
      'rounded-lg border border-line bg-raised p-1 font-sans shadow-float',
    ]"
  >
    <input
      ref="field"
      v-model="address"
      class="field min-w-0 flex-1"
      inputmode="url"
      :aria-label="$t('editor.link.address')"
      placeholder="https://…"
      @change="change"
      @keydown.enter="handleKey($event, finish)"
      @keydown.esc.stop="handleKey($event, cancel)"
    />
    <a
      v-if="markdown.validateLink(address)"
      :href="address.startsWith('/') ? base + address : address"
      :target="address.startsWith('#') ? undefined : '_blank'"
      rel="noopener noreferrer"
      @click="openFile"
      :class="[
        'touch-square inline-flex size-8 shrink-0 items-center justify-center',
        'rounded-md text-muted hover:bg-hover hover:text-text',
      ]"
      :aria-label="$t('editor.link.open')"
      :title="$t('editor.link.open')"
      ><ExternalLink class="size-4.5" aria-hidden="true"
    /></a>
    <IconButton :label="$t('editor.link.remove')" @click="remove"
      ><Unlink class="size-4.5" aria-hidden="true"
    /></IconButton>
    <p v-if="notSearchable" class="w-full px-2 text-s text-muted">{{ notSearchable }}</p>
  </div>
</template>
