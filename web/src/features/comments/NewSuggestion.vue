<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import type { Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { hasCommand } from '@/ui/platform'
import { isForInputMethod } from '@/ui/inputMethod'
import type { EditSession } from '@/data/saving/session'
import { useThreadActions } from './actions'
import { useAnchors } from './anchors'
import CommentForm from './CommentForm.vue'
import { lacksAnchor } from './draft'
import { replacementOf } from './replacement'
import { type CommentDraft, newThread, useComments } from './store'
import SuggestedWords from './SuggestedWords.vue'

const props = defineProps<{ note: Note; session: EditSession; draftKey: string; draft: CommentDraft }>()
const emit = defineEmits<{ close: [] }>()
const comments = useComments()
const actions = useThreadActions(() => props.note.id)
const part = (name: 'body' | 'replacement') =>
  computed({
    get: () => props.draft[name] ?? '',
    set: (text) => comments.keep(props.note.id, props.draftKey, { ...props.draft, [name]: text, waits: undefined }),
  })
const [body, replacement] = [part('body'), part('replacement')]
const words = computed(() => props.draft.visible ?? props.draft.quote)
const ready = computed(() => replacement.value !== words.value)
const anchors = useAnchors(
  props.session,
  () => undefined,
  () => props.draft,
)

/** The edit is made in the text as it is now. Undefined if the words have changed. */
function withEdit(draft: CommentDraft): CommentDraft | undefined {
  if (draft.visible === undefined) return draft
  const { doc, version } = props.session
  const place = anchors.placeOf(newThread)
  if (!place || doc.sliceString(place.from, place.to) !== draft.quote) return undefined
  const { from, to, insert } = replacementOf(doc.toString(), place, replacement.value)
  return { ...draft, edit: { anchor: { version, from, to }, replacement: insert } }
}

async function send() {
  if (!ready.value || lacksAnchor(props.draft)) return
  if (!props.session.isTextSaved) await props.session.flush()
  if (!props.session.isTextSaved) return useNotices().show(t('comments.textFirst'))
  const draft = withEdit(props.draft)
  if (!draft) actions.failure.value = new ApiError(409, 'words-changed', '', '')
  else if (await actions.send(props.draftKey, draft)) comments.choose(draft.id)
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
  <section
    class="flex flex-col gap-2 rounded-lg border border-accent bg-raised p-3"
    :aria-label="$t('suggestions.new')"
  >
    <SuggestedWords :replaces="words" :replacement="replacement" is-text />
    <label class="flex flex-col gap-1 text-s text-muted">
      {{ $t(words ? 'suggestions.replaceBy' : 'suggestions.insert') }}
      <textarea
        ref="field"
        v-model="replacement"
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
