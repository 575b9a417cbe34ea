<script setup lang="ts">
import { ListPlus } from '@lucide/vue'
import { computed, nextTick, onBeforeUnmount, ref, shallowReactive, useTemplateRef, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import SlottedText from '@/i18n/SlottedText.vue'
import { usePhone } from '@/ui/media'
import { useNotices } from '@/ui/notices'
import { useScrolledAway, useWidth } from '@/ui/observed'
import TimeAgo from '@/ui/TimeAgo.vue'
import { blockIn } from '@/lib/markdown/frontMatter'
import { showsChildren } from '@/lib/markdown/view'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { useLive } from '@/data/live/store'
import { useWriterName, writerOf } from '@/data/people/writer'
import { useSession } from '@/data/session/store'
import { provideArrivals } from '@/features/files/arrival'
import NoteChildren from '@/features/tree/NoteChildren.vue'
import NotePath from '@/features/tree/NotePath.vue'
import NoteStatus from '@/features/trust/NoteStatus.vue'
import RetiredNotice from '@/features/trust/RetiredNotice.vue'
import { useFirstFrame } from '@/features/layout/firstFrame'
import { useEditorFocus } from '@/features/layout/focus'
import { useModes } from '@/features/layout/modes'
import { useNotePlace } from '@/features/place/note'
import { useLatePart } from './latePart'
import NoteHeader from './NoteHeader.vue'
import {
  CommentedView,
  ConflictNotice,
  EmbedDock,
  MarkdownEditor,
  NoteFiles,
  PropertyForm,
  RecoveryNotice,
  RightRail,
} from './parts'
import { usePassage } from './passage'
import RefusalNotice from './RefusalNotice.vue'
import TagField from './TagField.vue'
import TitleField from './TitleField.vue'
import { useSessionView } from './view'

const props = defineProps<{ session: EditSession; note?: Note }>()
const account = useSession()
const nameOf = useWriterName()
const live = useLive()
const notices = useNotices()
const modes = useModes()
const phone = usePhone()
const firstFrame = useFirstFrame()
const focus = useEditorFocus()
const view = useSessionView(computed(() => props.session))

const editor = useLatePart<InstanceType<typeof import('./MarkdownEditor.vue').default>>('editor')
const reader = useLatePart<InstanceType<typeof import('@/features/comments/CommentedView.vue').default>>('reader')
const pane = useTemplateRef<HTMLElement>('pane')
const titleField = useTemplateRef('titleField')
const paneWidth = useWidth(() => pane.value)
const titleIsAway = useScrolledAway(() => titleField.value?.$el)
/** Where the history shows a version, in place of the note. */
const stage = useTemplateRef<HTMLElement>('stage')
const paneStyle = computed(() => ({ '--free-width': `${paneWidth.value - 64}px` }))
/** Measuring makes the browser lay the page out, so it waits until the history can be open. */
const stageStyle = computed(() => modes.rightRail && { ...paneStyle.value, width: `${pane.value?.offsetWidth}px` })
const role = computed(() => props.note?.role ?? 'owner')
const isEditor = computed(() => role.value === 'owner' || role.value === 'editor')
const editsRetired = ref(false)
const canEdit = computed(() => isEditor.value && !props.note?.locked && (!props.note?.retirement || editsRetired.value))
const writing = computed(() => canEdit.value && modes.mode === 'write')
const isNew = !props.session.id || (props.note?.version === 1 && !props.note.title && !props.note.body && props.note.createdBy.id === account.user?.id)

const block = computed(() => view.value && { ...blockIn(props.session.doc), version: props.session.version })
const isAddingProperty = ref(false)
/** The form stays once it was there, because it shows a new property before the text has it. */
const hasForm = ref(false)
watch(() => isAddingProperty.value || !!block.value?.text, (is) => (hasForm.value ||= is), { immediate: true })

const editing = useEditing()
const conflict = computed(() => editing.conflicts.get(props.note?.id ?? ''))

/** Screen readers hear who else writes, at most this often, in milliseconds. */
const newsPause = 60_000
const saidAt = new Map<string, number>()
const stop = props.session.listen({
  edited: (_, by) => {
    if (by === account.user?.id || Date.now() - (saidAt.get(by) ?? 0) < newsPause) return
    saidAt.set(by, Date.now())
    notices.say(t('note.merged', { name: nameOf(writerOf(by)) }))
  },
})
onBeforeUnmount(stop)
watch(
  () => live.state === 'live' && live.present.length > 0,
  (present) => props.session.setCollaborators(present),
  { immediate: true },
)
onBeforeUnmount(() => props.session.setCollaborators(false))
watch(
  () => live.state === 'live',
  (connected) => props.session.setConnected(connected, live.wasInterrupted),
  { immediate: true },
)

const editedBy = computed(() => {
  const by = props.note?.updatedBy
  if (!by) return ''
  return by.id === account.user?.id && !by.assistant ? 'you' : nameOf(by)
})

// Before the editor gets the focus, because the cursor depends on the lines on the screen.
useNotePlace({ session: props.session, pane, view: () => editor.value ?? reader.value, writing })

/** The editor gets the focus as soon as it has loaded. */
let awaited = false
function focusEditor() {
  if (!canEdit.value) return
  modes.mode = 'write'
  awaited = !editor.value
  editor.value?.focus()
}
watch(editor, async (arrived) => {
  if (!arrived || !awaited) return
  awaited = false
  await nextTick()
  arrived.focus()
})
watch(() => focus.wanted, focusEditor)
provideArrivals(() => pane.value, () => canEdit.value, () => (modes.mode = 'write'))
const isCopy = !!props.note && focus.unnamed === props.note.id
if (isCopy) focus.unnamed = undefined
watch(titleField, (field) => (isCopy ? field?.select() : isNew && field?.focus()), { once: true })

usePassage(pane, () => (writing.value ? editor.value : reader.value))

/** The addresses of the loaded embeds, and the buttons that loaded them. */
const embeds = shallowReactive(new Map<string, HTMLElement>())
function closeEmbed(address: string) {
  const next = editor.value ?? embeds.get(address)
  next?.focus()
  embeds.delete(address)
}

async function reveal(heading: { line: number; index: number }) {
  await new Promise(requestAnimationFrame) // the address changes first, which saves the place for Back
  if (writing.value) editor.value?.revealLine(heading.line)
  else reader.value?.reveal(heading.index)
}
</script>

<template>
  <div v-if="view" class="flex min-w-0 flex-1 flex-col" @embed.prevent="embeds.set($event.detail, $event.target)">
    <NoteHeader
      v-if="firstFrame.isOver"
      :session="session"
      :note="note"
      :can-edit="canEdit"
      :shows-title="titleIsAway"
    />
    <div v-else class="h-14 shrink-0 border-b border-line" />
    <EmbedDock v-if="embeds.size" :addresses="[...embeds.keys()]" @close="closeEmbed" />
    <div class="panes relative flex min-h-0 flex-1" :class="{ 'with-comments': modes.rightRail === 'comments' }">
      <div
        ref="stage"
        class="stage scroll absolute z-20 h-full bg-surface empty:hidden"
        :style="stageStyle"
        data-test="version"
      />
      <div ref="pane" class="pane scroll min-w-0 flex-1" :style="paneStyle" data-test="note-scroll">
        <div class="mx-auto max-w-[44rem] px-5 pt-6 pb-[30vh] md:px-8 md:pt-10">
          <ConflictNotice v-if="note && conflict" :note-id="note.id" :session="session" v-bind="conflict" class="sticky top-2 z-10 mb-6" />
          <RecoveryNotice
            v-if="view.serverNote"
            :session="session"
            :server-note="view.serverNote"
            class="top-2 z-10 mb-6 md:sticky"
          />
          <RefusalNotice v-if="view.refusal" :session="session" :refusal="view.refusal" class="mb-6" />
          <p v-if="view.deviceFails" role="alert" class="mb-6 rounded-lg bg-warn-soft px-3 py-2.5">{{ $t('save.tabOnly') }}</p>
          <RetiredNotice
            v-if="note?.retirement"
            v-model:edited="editsRetired"
            :note-id="note.id"
            :retirement="note.retirement"
            :is-editor="isEditor"
            class="mb-6"
          />
          <NotePath v-if="note" :note="note" />
          <TitleField
            ref="titleField"
            :title="view.mine.title"
            :readonly="!canEdit"
            @typed="session.edit({ title: $event })"
            @leave="focusEditor"
          />
          <div class="mt-3 mb-7 flex flex-wrap items-center gap-x-4 gap-y-2 text-s text-muted">
            <span v-if="note && editedBy" class="py-0.5" data-test="edited-by">
              <SlottedText v-if="editedBy === 'you'" text="note.you">
                <template #when><TimeAgo :date="note.updatedAt" /></template>
              </SlottedText>
              <SlottedText v-else text="note.edited">
                <template #name><bdi>{{ editedBy }}</bdi></template>
                <template #when><TimeAgo :date="note.updatedAt" /></template>
              </SlottedText>
            </span>
            <div class="flex min-w-0 items-center gap-1">
              <TagField :tags="view.mine.tags" :readonly="!canEdit" @change="session.edit({ tags: $event })" />
              <button
                v-if="canEdit"
                type="button"
                class="touch-square flex min-h-6 items-center justify-center gap-1 rounded-full px-2 hover:bg-hover"
                @click="isAddingProperty = true"
              >
                <ListPlus class="size-3.5" aria-hidden="true" />
                <span class="whitespace-nowrap max-md:sr-only">{{ $t('note.addProperty') }}</span>
              </button>
            </div>
          </div>
          <NoteStatus
            v-if="note && (note.verification || note.locked)"
            :note="note"
            :version="block?.version ?? note.version"
            :is-editor="isEditor"
            class="-mt-5 mb-7"
          />
          <div
            v-if="hasForm && block"
            class="-mt-5 mb-5"
            :style="{ minHeight: `${Math.min(block.entries.length, phone ? 3 : Infinity) * 2}rem` }"
          >
            <PropertyForm
              v-model:adding="isAddingProperty"
              :session="session"
              :block="block.text"
              :version="block.version"
              :parent-id="note?.parentId ?? undefined"
              :readonly="!canEdit"
            />
          </div>
          <p v-if="role === 'viewer' || role === 'commenter'" class="mb-6 text-s text-muted">{{ $t(`note.readOnly.${role}`) }}</p>
          <MarkdownEditor v-if="writing" ref="editor" :session="session" :note-id="note?.id" :note="note" />
          <CommentedView
            v-else-if="view.mine.body"
            ref="reader"
            :session="session"
            :source="view.mine.body"
            :label="$t('note.body')"
            :note-id="note?.id"
            :can-comment="role !== 'viewer'"
            :can-edit="canEdit"
          />
          <p v-else-if="!note?.hasChildren" class="text-muted">{{ $t('note.nothing') }}</p>
          <NoteFiles
            v-if="note && view?.mine.body.includes('/files/')"
            :note-id="note.id"
            :body="view.mine.body"
            :is-writing="writing"
          />
          <NoteChildren v-if="note" :note="note" :unlisted="showsChildren(note.body)" class="relative" />
        </div>
      </div>
      <RightRail
        v-if="modes.rightRail && note"
        :note="note"
        :session="session"
        :stage="stage"
        :move-section="editor?.moveSection"
        @reveal="reveal"
      />
    </div>
  </div>
</template>

<style scoped>
.panes {
  --sheet-height: 70dvh;
}
/* On a phone, the note ends above the sheet of comments, so that their words can be scrolled into view. */
@media (width < 48rem) {
  .with-comments {
    --sheet-height: 60dvh;
  }
  .with-comments .pane {
    margin-bottom: var(--sheet-height);
  }
}
/* The note stays in its place behind a version, but takes no focus. */
.stage:not(:empty) + .pane {
  visibility: hidden;
}
/* A table that is wider than the text uses the free width on both sides. */
@media screen and (width >= 48rem) {
  :is(.pane, .stage) :deep(:is(.prose > table, .nw-table-in-0:not(.nw-quoted))) {
    position: relative;
    left: 50%;
    translate: -50%;
    width: max-content;
    min-width: 100%;
    max-width: max(100%, var(--free-width));
    contain: none;
  }
  .pane :deep(.nw-view:has([data-column]:nth-child(4), thead th:nth-child(5))) {
    position: relative;
    left: 50%;
    translate: -50%;
    width: clamp(100%, var(--free-width), 72rem);
  }
  .pane :deep(.cm-content) {
    min-width: 0;
  }
}
</style>
