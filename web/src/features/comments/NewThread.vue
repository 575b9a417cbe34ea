<script setup lang="ts">
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import { randomUUID } from '@/api/random'
import { oneLine } from '@/lib/markdown/plain'
import { useThreadActions } from './actions'
import CommentForm from './CommentForm.vue'
import { lacksAnchor } from './draft'
import { type CommentDraft, newThread, useComments } from './store'

const props = defineProps<{ note: Note; draftKey: string; draft: CommentDraft }>()
const emit = defineEmits<{ close: [] }>()
const comments = useComments()
const actions = useThreadActions(() => props.note.id)
const keep = (draft?: CommentDraft) => comments.keep(props.note.id, props.draftKey, draft)
const body = computed({ get: () => props.draft.body, set: (text) => keep({ ...props.draft, body: text, waits: undefined }) })

/** The server cannot find the words any more. The next attempt is about the whole note. */
const lost = ['words-gone', 'changes-gone', 'invalid-anchor']

async function send(isPublic: boolean) {
  const { id, body } = props.draft
  if (await actions.send(props.draftKey, { ...props.draft, isPublic })) comments.choose(id)
  else if (lost.includes(actions.failure.value?.code ?? '')) keep({ id: randomUUID(), body })
}
</script>

<template>
  <section class="flex flex-col gap-2 rounded-lg border border-accent bg-raised p-3" :aria-label="$t('comments.new')">
    <p class="line-clamp-2 text-s text-muted [overflow-wrap:anywhere]" dir="auto">
      {{ draft.quote ? $t('comments.on', { quote: oneLine(draft.quote) || draft.quote }) : $t('comments.whole') }}
    </p>
    <CommentForm
      v-model="body"
      :note="note"
      :focused="draftKey === newThread"
      is-draft
      :label="$t('comments.new')"
      :submit="$t('comments.comment')"
      :busy="actions.busy.value || lacksAnchor(draft)"
      :waits="draft.waits"
      :failure="actions.failure.value"
      @send="send"
      @cancel="emit('close')"
    />
  </section>
</template>
