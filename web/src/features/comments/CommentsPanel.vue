<script setup lang="ts">
import { ChevronRight, MessageSquare } from '@lucide/vue'
import { computed, nextTick, onScopeDispose, ref, useTemplateRef, watch } from 'vue'
import type { Note, Thread } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import type { EditSession } from '@/data/saving/session'
import AllSuggestions from './AllSuggestions.vue'
import { useAnchors } from './anchors'
import { anchored, lacksAnchor } from './draft'
import NewSuggestion from './NewSuggestion.vue'
import NewThread from './NewThread.vue'
import { useThreads } from './queries'
import { newThread, useComments } from './store'
import { isPending } from './suggestions'
import ThreadCard from './ThreadCard.vue'

const props = defineProps<{ note: Note; session: EditSession }>()
const comments = useComments()
const query = useThreads(() => props.note.id)
const anchors = useAnchors(props.session, () => query.data.value)
const error = computed(() => (query.error.value instanceof ApiError ? query.error.value : undefined))
const canComment = computed(() => props.note.role !== 'viewer')
const draft = computed(() => (canComment.value ? comments.draftOf(props.note.id) : undefined))
/** The new thread that is being written, and then those that are set aside. */
const forms = computed(() => [
  ...(draft.value ? [{ thread: newThread, draft: draft.value }] : []),
  ...comments.setAside(props.note.id),
])

function anchorDrafts() {
  const { isTextSaved, doc, version } = props.session
  for (const { thread, draft } of forms.value) {
    if (!isTextSaved || !lacksAnchor(draft)) continue
    comments.keep(props.note.id, thread, anchored(draft, doc.toString(), version))
  }
}
anchorDrafts()
onScopeDispose(props.session.listen({ changed: anchorDrafts }))

const isGone = (thread: Thread) => (void anchors.news.value, thread.replacement === undefined ? anchors.isGone(thread) : anchors.isOutdated(thread))
/** Threads about the whole note come first, then the others in the order of the text. */
const sorted = computed(() => {
  void anchors.news.value
  const places = new Map((query.data.value ?? []).map((thread) => [thread, thread.quote || thread.replacement ? (anchors.placeOf(thread.id)?.from ?? Infinity) : -1]))
  return [...places].sort(([, a], [, b]) => (a === b ? 0 : a - b)).map(([thread]) => thread)
})
const open = computed(() => sorted.value.filter(({ resolvedAt }) => !resolvedAt))
const resolved = computed(() => sorted.value.filter(({ resolvedAt }) => resolvedAt))
const showResolved = ref(false)

/** How many threads are drawn at first, and more after each click. */
const step = 25
const limit = ref(step)
watch(
  () => comments.active,
  (active) => {
    limit.value = Math.max(limit.value, open.value.findIndex(({ id }) => id === active) + 1)
    if (resolved.value.some(({ id }) => id === active)) showResolved.value = true
  },
  { immediate: true },
)

const list = useTemplateRef('list')
function move(event: KeyboardEvent) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const threads = [...list.value!.querySelectorAll<HTMLElement>('[data-test=thread]')]
  const at = threads.indexOf(event.target as HTMLElement)
  if (!step || at < 0) return
  event.preventDefault()
  threads[at + step]?.focus()
}
async function close(thread: string) {
  comments.discard(props.note.id, thread)
  await nextTick()
  list.value?.querySelector<HTMLElement>('button')?.focus()
}
</script>

<template>
  <div ref="list" class="flex flex-col gap-3 p-3" @keydown="move">
    <component
      :is="form.draft.replacement === undefined ? NewThread : NewSuggestion"
      v-for="form in forms"
      :key="form.thread === newThread ? comments.begun : form.thread"
      v-bind="form.draft.replacement === undefined ? { note } : { note, session }"
      :draft-key="form.thread"
      :draft="form.draft"
      @close="close(form.thread)"
    />
    <p v-if="draft && lacksAnchor(draft)" role="status" class="text-s text-muted">{{ $t('comments.textFirst') }}</p>
    <ErrorNote v-if="error" :error="error" :title="$t('error.title.load')" :retry="query.refetch" />
    <SkeletonLines v-else-if="query.isPending.value" :rows="3" />
    <template v-else>
      <EmptyState
        v-if="!sorted.length && !forms.length"
        :icon="MessageSquare"
        :text="$t(canComment ? 'comments.empty' : 'comments.none')"
      >
        <AppButton v-if="canComment" @click="comments.begin(note.id)">{{ $t('comments.onNote') }}</AppButton>
      </EmptyState>
      <AppButton v-else-if="canComment && !draft" @click="comments.begin(note.id)">
        {{ $t('comments.onNote') }}
      </AppButton>
      <AllSuggestions v-if="['owner', 'editor'].includes(note.role)" :note="note" :session="session" :pending="open.filter(isPending)" />
      <ThreadCard v-for="thread in open.slice(0, limit)" :key="thread.id" :note="note" :session="session" :thread="thread" :gone="isGone(thread)" />
      <AppButton v-if="open.length > limit" kind="quiet" @click="limit += step">{{ $t('common.more') }}</AppButton>
      <template v-if="resolved.length">
        <button type="button" class="row text-s text-muted" :aria-expanded="showResolved" @click="showResolved = !showResolved">
          <ChevronRight class="size-4 rtl:-scale-x-100" :class="{ 'rotate-90': showResolved }" aria-hidden="true" />{{ $t('comments.resolved', resolved.length) }}
        </button>
        <template v-if="showResolved">
          <ThreadCard v-for="thread in resolved.slice(0, limit)" :key="thread.id" :note="note" :session="session" :thread="thread" :gone="isGone(thread)" />
          <AppButton v-if="resolved.length > limit" kind="quiet" @click="limit += step">{{ $t('common.more') }}</AppButton>
        </template>
      </template>
    </template>
  </div>
</template>
