<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import type { Note } from '@/api/gen/note'
import { hasCommand } from '@/ui/platform'
import { isForInputMethod } from '@/ui/inputMethod'
import { useThreadActions } from './actions'
import CommentForm from './CommentForm.vue'
import { lacksAnchor } from './draft'
import { type CommentDraft, newThread, useComments } from './store'
import SuggestedWords from './SuggestedWords.vue'
import { markAround } from './suggestions'

const props = defineProps<{ note: Note; draftKey: string; draft: CommentDraft }>()
const emit = defineEmits<{ close: [] }>()
const comments = useComments()
const actions = useThreadActions(() => props.note.id)
const part = (name: 'body' | 'replacement') =>
  computed({
    get: () => props.draft[name] ?? '',
    set: (text) => comments.keep(props.note.id, props.draftKey, { ...props.draft, [name]: text, waits: undefined }),
  })
const [body, replacement] = [part('body'), part('replacement')]
/** The field lacks the marks around the words, and its text gets them back. */
const mark = markAround(props.draft.quote ?? '')
const inside = (all: string) => (mark && all.startsWith(mark) ? all.slice(mark.length, -mark.length) : all)
const words = computed({
  get: () => replacement.value.replace(/\S[^]*\S/, inside),
  set: (text) => (replacement.value = text.replace(/\S(?:[^]*\S)?/, (all) => mark + all + mark)),
})
const ready = computed(() => replacement.value !== props.draft.quote)

async function send() {
  const { id } = props.draft
  if (!ready.value || lacksAnchor(props.draft)) return
  if (await actions.send(props.draftKey, props.draft)) comments.choose(id)
}
function press(event: KeyboardEvent) {
  if (isForInputMethod(event)) return
  if (event.key === 'Escape' && !ready.value && !body.value) emit('close')
  else if (event.key === 'Enter' && hasCommand(event)) void send()
  else return
  event.preventDefault()
  event.stopPropagation()
}

const field = useTemplateRef('field')
onMounted(() => {
  if (props.draftKey !== newThread) return
  field.value?.focus()
  field.value?.select()
})
</script>

<template>
  <section class="flex flex-col gap-2 rounded-lg border border-accent bg-raised p-3" :aria-label="$t('suggestions.new')">
    <SuggestedWords :replaces="draft.quote" :replacement="replacement" />
    <label class="flex flex-col gap-1 text-s text-muted">
      {{ $t(draft.quote ? 'suggestions.replaceBy' : 'suggestions.insert') }}
      <textarea
        ref="field"
        v-model="words"
        class="field max-h-[40vh] min-h-16 text-m text-text [field-sizing:content]"
        rows="2"
        maxlength="10000"
        dir="auto"
        @keydown="press"
      />
    </label>
    <CommentForm
      v-model="body"
      :note="note"
      :label="$t('suggestions.why')"
      :submit="$t('suggestions.suggest')"
      :ready="ready"
      is-draft
      is-private
      :busy="actions.busy.value || lacksAnchor(draft)"
      :waits="draft.waits"
      :failure="actions.failure.value"
      @send="send"
      @cancel="emit('close')"
    />
  </section>
</template>
