<script setup lang="ts">
import { ArrowLeft, NotebookPen } from '@lucide/vue'
import { computed, onBeforeUnmount, shallowRef, toRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import AppButton from '@/ui/AppButton.vue'
import EmptyState from '@/ui/EmptyState.vue'
import ErrorNote from '@/ui/ErrorNote.vue'
import IconButton from '@/ui/IconButton.vue'
import { usePhone } from '@/ui/media'
import SkeletonLines from '@/ui/SkeletonLines.vue'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { useNoteCache } from '@/data/cache/cache'
import { useNote, useNoteReader } from '@/data/cache/queries'
import { useSeen } from '@/data/cache/seen'
import { useCurrentList } from '@/data/cache/currentList'
import { useNewNote } from '@/features/actions/newNote'
import { useBack } from '@/features/layout/back'
import GoneNote from './GoneNote.vue'
import NotePane from './NotePane.vue'
import PartMissing from './PartMissing.vue'
import TrashedNote from './TrashedNote.vue'
import { useSessionView } from './view'

const props = defineProps<{ id: string; trashed: boolean }>()
const router = useRouter()
const editing = useEditing()
const cache = useNoteCache()
const read = useNoteReader()
const seen = useSeen()
const currentList = useCurrentList()
const goBack = useBack()
const newNote = useNewNote()
const phone = usePhone()

/** Notes that were never sent have such an id; all others have UUIDs. */
const isLocal = computed(() => /^[0-9a-f]{16}$/.test(props.id))
const known = computed(() => (void editing.pulse, editing.find(props.id)))
const noteId = computed(() => known.value?.id ?? props.id)
const query = useNote(noteId, {
  trashed: toRef(props, 'trashed'),
  enabled: computed(() => props.id !== '' && (!isLocal.value || known.value?.id !== undefined)),
})
const note = computed(() => (query.data.value?.id === noteId.value ? query.data.value : undefined))
const error = computed(() => (query.error.value instanceof ApiError ? query.error.value : undefined))
const missing = computed(() => error.value?.status === 404 || error.value?.status === 400)

const session = shallowRef<EditSession>()
const view = useSessionView(session)
let release = () => {}

watch(
  [() => props.id, () => props.trashed, note, known, () => editing.adopted],
  () => {
    const next = props.trashed ? undefined : known.value
    if (next && note.value) next.remote(note.value)
    else if (!props.trashed && note.value && !note.value.trashedAt && editing.adopted) void editing.open(note.value)
    if (next === session.value) return
    // A note that was deleted or unshared while it is open stays on the screen, so that its text
    // can be copied.
    if (!next && session.value?.isLost && (session.value.id === props.id || session.value.key === props.id)) return
    release()
    session.value = next
    release = next ? editing.hold(next) : () => {}
  },
  { immediate: true },
)
onBeforeUnmount(() => release())

// The editor opens with the cached text. If the note went away with its parent, only the server's response tells.
watch(
  () => !!session.value && error.value?.status === 404 && !query.isFetching.value,
  (isGone) => isGone && editing.lost(noteId.value),
  { immediate: true },
)

// An old link may lead into the person's trash. If it does not, the page goes on saying that the note is not found.
const isUnknownHere = computed(() => editing.adopted && !note.value && !session.value)
watch(
  () => (error.value?.status === 404 && !props.trashed && isUnknownHere.value ? noteId.value : undefined),
  (id) => id && void read(id, { trashed: true }).then(cache.store, () => {}),
  { immediate: true },
)

// A note may have moved to the trash or out of it since the last visit. One that went there with
// its parent is only marked stale, so the trash waits until it has been read again.
const belongsElsewhere = computed(() => (props.trashed ? !note.value?.trashedAt && !query.isStale.value : !!note.value?.trashedAt))
watch(
  () => (note.value && !session.value && editing.adopted && belongsElsewhere.value ? props.id : undefined),
  (id) => id && void router.replace({ name: props.trashed ? 'note' : 'trash', params: { id } }),
  { immediate: true },
)

// Replaces the temporary id in the address when the server has created the note.
watch(
  () => view.value?.id,
  (id) => {
    if (id && isLocal.value && session.value?.key === props.id) void router.replace({ name: 'note', params: { id } })
  },
)
watch(
  () => note.value && [note.value.id, note.value.version] as const,
  (now) => now && seen.markSeen(now[0], now[1]),
  { immediate: true },
)
watch(
  [() => view.value?.mine.title, currentList, () => props.id],
  () => {
    const title = props.id ? view.value?.mine.title || note.value?.title || t('common.untitled') : currentList.title
    document.title = `${title} · ${t('app.name')}`
  },
  { immediate: true },
)
</script>

<template>
  <main id="note" tabindex="-1" class="flex min-w-0 flex-1 outline-none" :aria-label="$t('note.label')">
    <div v-if="!id" class="grid flex-1 place-items-center">
      <EmptyState :icon="NotebookPen" :text="$t('note.choose')">
        <AppButton kind="primary" @click="newNote">{{ $t('rail.new') }}</AppButton>
      </EmptyState>
    </div>
    <TrashedNote v-else-if="note?.trashedAt && trashed" :key="`trash-${id}`" :note="note" />
    <NotePane v-else-if="session && view && !view.isLost" :key="view.key" :session="session" :note="note" />
    <div v-else class="flex min-w-0 flex-1 flex-col">
      <header v-if="phone" class="flex h-14 shrink-0 items-center ps-2">
        <IconButton :label="$t('common.back')" @click="goBack">
          <ArrowLeft class="size-5 rtl:-scale-x-100" aria-hidden="true" />
        </IconButton>
      </header>
      <GoneNote v-if="session && view" :key="`gone-${view.key}`" :session="session" />
      <GoneNote v-else-if="missing || (isLocal && !known && editing.adopted)" :id="error?.status === 404 && !trashed ? id : undefined" />
      <div v-else-if="error" class="flex-1 p-6">
        <ErrorNote :error="error" :title="$t('error.title.load')" :retry="query.refetch" class="mx-auto w-full max-w-xl" />
      </div>
      <PartMissing v-else-if="editing.missing && note" class="m-6" @retry="editing.open(note)" />
      <div v-else class="mx-auto w-full max-w-[44rem] px-6 pt-20 max-md:pt-6">
        <SkeletonLines :rows="4" />
      </div>
    </div>
  </main>
</template>
