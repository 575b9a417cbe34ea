<script setup lang="ts">
import { closeCompletion, completionStatus } from '@codemirror/autocomplete'
import { Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import { cspNonce } from '@/ui/nonce'
import { floatingTheme, hostedTooltip } from '../editor/bars/hosted'
import LinkCard from '../editor/bars/LinkCard.vue'
import { belowLink } from '../editor/bars/places'
import { createEditor } from '../editor/editor'
import { linkCompletion } from '../editor/menus/complete'
import { phrases } from '../editor/phrases'
import { linkAtCursor } from '../editor/repair/address'
import { useMentionable } from './mentionable'

/** A comment's Markdown, typed as in Write. `key` comes before the editor handles a key, and can stop that. */
const props = defineProps<{ noteId: string; label: string; describedBy: string }>()
const body = defineModel<string>({ required: true })
const emit = defineEmits<{ key: [event: KeyboardEvent] }>()
const host = useTemplateRef('host')
const sources = useMentionable(() => props.noteId)
const { create, host: link } = hostedTooltip()
let view: EditorView

onMounted(() => {
  const completion = linkCompletion({ ...sources, mentioned: (one) => sources.mentioned(one, false) })
  view = createEditor(host.value!, {
    text: body.value,
    label: props.label,
    describedBy: props.describedBy,
    placeholder: props.label,
    nonce: cspNonce(),
    more: [completion, phrases(), floatingTheme, belowLink(create)],
    typed: () => (body.value = view.state.doc.toString()),
    moved: () => undefined,
  })
  view.dispatch({ selection: { anchor: view.state.doc.length } })
})
onBeforeUnmount(() => view.destroy())
watch(body, (text) => {
  if (text === view.state.doc.toString()) return
  const changes = { from: 0, to: view.state.doc.length, insert: text }
  view.dispatch({ changes, annotations: Transaction.remote.of(true) })
})

function press(event: KeyboardEvent) {
  if (event.target !== view.contentDOM) return
  if (event.key === 'Tab') view.setTabFocusMode(true)
  if (event.key !== 'Escape' || completionStatus(view.state) !== 'active') return emit('key', event)
  closeCompletion(view)
  event.stopPropagation()
}

function typeAhead(event: CustomEvent<string>) {
  event.preventDefault()
  view.dispatch(view.state.replaceSelection(event.detail), { userEvent: 'input.type' })
}

defineExpose({ focus: () => view.focus(), finish: () => linkAtCursor(view) })
</script>

<template>
  <div ref="host" class="field comment-field scroll" @keydown.capture="press" @typeahead="typeAhead" />
  <Teleport v-if="link" :to="link.element"><LinkCard :editor="link.editor" :state="link.state" /></Teleport>
</template>

<style scoped>
.comment-field {
  max-height: 40vh;
  padding: 0;
}
.comment-field:focus-within {
  outline: 2px solid var(--accent);
  outline-offset: -1px;
}
.comment-field :deep(.cm-editor) {
  font-size: inherit;
}
.comment-field :deep(.cm-content) {
  min-height: 4rem;
  padding: 0.5rem 0.75rem;
}
</style>
