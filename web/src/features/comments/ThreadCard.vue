<script setup lang="ts">
import { Check, RotateCcw } from '@lucide/vue'
import { computed, nextTick, onMounted, ref, useId, useTemplateRef, watch } from 'vue'
import type { Note, Thread } from '@/api/gen/note'
import { randomUUID } from '@/api/random'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import { isFocusLost } from '@/ui/focus'
import ErrorNote from '@/ui/ErrorNote.vue'
import IconButton from '@/ui/IconButton.vue'
import { oneLine } from '@/lib/markdown/plain'
import type { EditSession } from '@/data/saving/session'
import { useSession } from '@/data/session/store'
import { useThreadActions } from './actions'
import CommentForm from './CommentForm.vue'
import CommentItem from './CommentItem.vue'
import SuggestionCompanions from './SuggestionCompanions.vue'
import { useComments } from './store'
import SuggestedWords from './SuggestedWords.vue'
import { isPending } from './suggestions'

/** `gone` means of a suggestion that it is outdated. */
const props = defineProps<{ note: Note; session: EditSession; thread: Thread; gone: boolean }>()
const comments = useComments()
const account = useSession()
const actions = useThreadActions(() => props.note.id)
const resolving = useThreadActions(() => props.note.id)
const form = useTemplateRef('form')
const about = useId()

const canComment = computed(() => props.note.role !== 'viewer')
const canEdit = computed(() => ['owner', 'editor'].includes(props.note.role))
const canResolve = computed(() => canEdit.value || (canComment.value && props.thread.comments[0]?.author.id === account.user?.id))
const suggests = computed(() => props.thread.replacement !== undefined)
/** A reply stays among the team, unless the thread has something by or for visitors. */
const isPrivate = computed(() => suggests.value || !props.thread.comments.some((one) => one.public || one.guest))
const pending = computed(() => isPending(props.thread))
const words = computed(() => {
  if (pending.value && props.thread.conflict) return t(props.gone ? 'conflict.outdated' : 'conflict.pending')
  if (pending.value) return t(props.gone ? 'suggestions.outdated' : 'suggestions.pending')
  if (suggests.value) return t(props.thread.accepted ? 'suggestions.accepted' : 'suggestions.rejected')
  if (!props.thread.quote) return t('comments.whole')
  const quote = oneLine(props.thread.quote) || props.thread.quote
  return props.gone ? t('comments.gone', { quote }) : t('comments.on', { quote })
})

const draft = computed({
  get: () => comments.draftOf(props.note.id, props.thread.id),
  set: (value) => comments.keep(props.note.id, props.thread.id, value),
})
const replying = ref(draft.value !== undefined)
const body = computed({
  get: () => draft.value?.body ?? '',
  set: (text) => (draft.value = text ? { id: draft.value?.id ?? randomUUID(), body: text } : undefined),
})

async function send(isPublic: boolean) {
  if (!(await actions.send(props.thread.id, { ...draft.value!, isPublic }))) return
  replying.value = false
  card.value?.focus()
}
watch(draft, (now, before) => {
  if (!now && before?.waits) replying.value = false // it was sent meanwhile
  if (now) replying.value = true // discarding it was undone
})
function cancel() {
  comments.discard(props.note.id, props.thread.id)
  replying.value = false
  card.value?.focus()
}
/** The thread then leaves its list. The focus goes to the next one. */
async function resolve(accept = false) {
  const next = card.value?.nextElementSibling
  if (!canResolve.value) return
  if (accept) await resolving.accept(props.thread.id, props.session.flush(), props.thread.conflict)
  else await resolving.change((api, id) => api.resolveThread(id, props.thread.id, !props.thread.resolvedAt))
  await nextTick()
  if (isFocusLost() && next instanceof HTMLElement) next.focus()
}

/** Keys for the focused thread; the list moves between threads. */
function press(event: KeyboardEvent) {
  if (event.target !== card.value || event.ctrlKey || event.metaKey || event.altKey) return
  if (event.key === 'Enter') comments.choose(props.thread.id)
  else if (event.key === 'r' && canComment.value) replying.value = true
  else if (event.key === 'd' && !card.value?.querySelector('form')) void resolve()
  else return
  event.preventDefault()
}
watch(form, (opened) => opened && replying.value && !body.value && opened.focus())

const card = useTemplateRef('card')
/**
 * Shows the card if somebody chose its thread. The focus stays in the text while somebody writes there,
 * unless they have begun a reply.
 */
function show() {
  if (comments.active !== props.thread.id) return
  card.value?.scrollIntoView({ block: 'nearest' })
  if (body.value) form.value?.focus()
  else if (isFocusLost()) card.value?.focus({ preventScroll: true })
}
onMounted(show)
watch(() => comments.active, show, { flush: 'post' })
</script>

<template>
  <article
    ref="card"
    tabindex="0"
    class="flex flex-col gap-3 rounded-lg border border-line bg-raised p-3 aria-current:border-accent"
    :aria-labelledby="about"
    :aria-current="comments.active === thread.id || undefined"
    data-test="thread"
    @keydown="press"
  >
    <header class="flex items-start gap-1">
      <button
        type="button"
        class="min-w-0 flex-1 border-s-2 ps-2 text-start text-s text-muted"
        :class="gone || !(thread.quote || suggests) ? 'border-line' : 'border-accent hover:text-text'"
        @click="comments.choose(thread.id)"
      >
        <span :id="about" class="line-clamp-2 [overflow-wrap:anywhere]" dir="auto">{{ words }}</span>
        <SuggestedWords v-if="suggests" :replaces="thread.replaces" :replacement="thread.replacement" />
      </button>
      <IconButton
        v-if="canResolve && !pending"
        class="-my-1.5 -me-1"
        :label="$t(thread.resolvedAt ? 'comments.reopen' : 'comments.resolve')"
        :disabled="resolving.busy.value"
        @click="resolve()"
      >
        <component :is="thread.resolvedAt ? RotateCcw : Check" class="size-4" aria-hidden="true" />
      </IconButton>
    </header>
    <ErrorNote v-if="resolving.failure.value" :error="resolving.failure.value" />
    <ol class="flex flex-col gap-4">
      <CommentItem v-for="comment in thread.comments" :key="comment.id" :note="note" :thread="thread" :comment="comment" />
    </ol>
    <SuggestionCompanions v-if="pending && !gone" :note-id="note.id" :thread="thread" />
    <div v-if="pending && canResolve" class="flex flex-wrap gap-2">
      <AppButton v-if="canEdit && !gone" kind="primary" :disabled="resolving.busy.value" @click="resolve(true)">{{ $t('suggestions.accept') }}</AppButton>
      <AppButton
        v-if="canEdit && thread.canKeepBoth"
        :disabled="resolving.busy.value"
        @click="resolving.keepBoth(thread.id, session.flush())"
      >
        {{ $t('conflict.keepBoth') }}
      </AppButton>
      <AppButton :disabled="resolving.busy.value" @click="resolve()">{{ $t(canEdit ? 'suggestions.reject' : 'suggestions.withdraw') }}</AppButton>
    </div>
    <CommentForm
      v-if="replying && canComment"
      ref="form"
      :note="note"
      v-model="body"
      is-draft
      :is-private="isPrivate"
      :label="$t('comments.reply')"
      :submit="$t('comments.reply')"
      :busy="actions.busy.value"
      :waits="draft?.waits"
      :failure="actions.failure.value"
      @send="send"
      @cancel="cancel"
    />
    <AppButton v-else-if="canComment" kind="quiet" class="-my-1 -ms-3 self-start text-muted" @click="replying = true">{{ $t('comments.reply') }}</AppButton>
  </article>
</template>
