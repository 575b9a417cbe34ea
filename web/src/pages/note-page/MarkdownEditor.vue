<script setup lang="ts">
import type { ChangeSet } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { getCurrentInstance, onBeforeUnmount, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue'
import type { Note } from '@/api/gen/note'
import { t } from '@/i18n'
import { cspNonce } from '@/ui/nonce'
import { useNotices } from '@/ui/notices'
import type { Words } from '@/lib/merging/words'
import { useNames } from '@/data/cache/names'
import type { EditSession } from '@/data/saving/session'
import { useLive } from '@/data/live/store'
import { useWriterName, writerOf } from '@/data/people/writer'
import { useSession } from '@/data/session/store'
import { useAnchors } from '@/features/comments/anchors'
import { decided } from '@/features/comments/undoable'
import { useNewThread } from '@/features/comments/begin'
import { useMentionable } from '@/features/comments/mentionable'
import { useThreads } from '@/features/comments/queries'
import SelectionButton from '@/features/comments/SelectionButton.vue'
import { newThread as draftId, useComments } from '@/features/comments/store'
import { isPending, useSuggested } from '@/features/comments/suggestions'
import DrawingDialog from '@/features/excalidraw/DrawingDialog.vue'
import AttachButton from '@/features/files/AttachButton.vue'
import { mountFiles, unmountFiles } from '@/features/files/mount'
import { useSettings } from '@/features/layout/settings'
import { usePlaces } from '@/features/place/store'
import { forgetNames, showNames } from '@/features/reader/names'
import { usePrint } from '@/features/reader/print'
import DueDialog from '@/features/tasks/DueDialog.vue'
import { useCreating } from '@/features/tree/creating'
import { showView } from '@/features/views/mount'
import { createBars } from '@/features/editor/bars/bars'
import EditorBars from '@/features/editor/bars/EditorBars.vue'
import { useAttachments } from '@/features/editor/clipboard/attach'
import { pasteNoteAddress } from '@/features/editor/clipboard/paste'
import { onBusy } from '@/features/editor/collaboration/busy'
import { type Commented, comments, markComments } from '@/features/comments/marks'
import { CursorExchange } from '@/features/editor/collaboration/exchange'
import { HiddenBlock } from '@/features/editor/collaboration/hiddenBlock'
import { SharedText } from '@/features/editor/collaboration/shared'
import { textAbove } from '@/features/editor/marks/withheld'
import WithheldDialog from '@/features/editor/collaboration/WithheldDialog.vue'
import { showsView } from '@/features/editor/drawing/view'
import { createEditor, revealLine, showMarkdown } from '@/features/editor/editor'
import { resume, snapshotOf } from '@/features/editor/history/snapshot'
import { onUndoStop } from '@/features/editor/history/undo'
import { blockCompletion } from '@/features/editor/menus/blocks'
import { linkCompletion } from '@/features/editor/menus/complete'
import { duePicker, setDue } from '@/features/editor/menus/due'
import BlockHandle from '@/features/editor/move/BlockHandle.vue'
import { moveSection } from '@/features/editor/move/commands'
import { createHandle } from '@/features/editor/move/handle'
import { showHeading, usePage } from '@/features/editor/page'
import { showPassage } from '@/features/editor/scrolling/passage'
import { drawAt, focusOnScreen, heightOf, positionAt } from '@/features/editor/scrolling/viewport'
import { tableBorders } from '@/features/editor/table/borders'
import { showing } from '@/features/editor/drawing/showing'
import { phrases } from '@/features/editor/phrases'
import { useDrawings } from './drawings'
import { useSessionView } from './view'

const props = defineProps<{ session: EditSession; noteId?: string; note?: Note }>()
const settings = useSettings()
const account = useSession()
const nameOf = useWriterName()
const live = useLive()
const notices = useNotices()
const { editors } = usePlaces().saved
const host = useTemplateRef('host')
const attach = useTemplateRef('attach')
const withheld = useTemplateRef('withheld')
let view: EditorView | undefined
let close = () => {}

let hidden: HiddenBlock
const inNote = ({ from, to }: Words) => ({ from: hidden.positionInNote(from), to: hidden.positionInNote(to) })
const inEditor = <T extends Words>(one: T): T => ({
  ...one,
  from: hidden.positionInEditor(one.from),
  to: hidden.positionInEditor(one.to),
})

const creating = useCreating()
const bars = createBars()
const handle = createHandle()
usePage(() => view)
usePrint(() => ({ ...props.session.mine, id: props.noteId }))

const discussion = useComments()
const threads = useThreads(() => props.noteId).data
const anchors = useAnchors(props.session, () => threads.value, () => discussion.draftOf(props.noteId ?? ''))
const newThread = useNewThread(() => props.session)
const comment = (suggests: boolean) =>
  newThread(view && inNote(view.state.selection.main), suggests, settings.saved.markdown)
const suggested = useSuggested(() => threads.value, anchors)

const mentionable = useMentionable(() => props.noteId)

const names = useNames()
const titleAt = (address: string) => names.want(address).then(() => names.at(address)?.present)

const attachments = useAttachments(() => view, props.session)
const drawings = useDrawings(() => view, props.session, attachments.add)
const app = getCurrentInstance()!.appContext
const asOnThePage = showing.of({
  show(content) {
    mountFiles(content, app)
    void showNames(content)
  },
  hide(content) {
    unmountFiles(content)
    forgetNames(content)
  },
})

const shown = useSessionView(shallowRef(props.session))
const owner = () => ({ id: props.noteId, canEdit: true, text: () => shown.value!.mine.body })
const views = showsView.of((element, block) => showView(element, { ...block, owner }, app))

const due = ref({ day: '', open: false })
const chooseDue = (day: string) => view && setDue(view, day)
function returnFocus(event: Event): void {
  event.preventDefault()
  if (view) focusOnScreen(view)
}

/** The words of open threads, and of the one that this person is writing. */
function commented(): Commented[] {
  const drafted = anchors.placeOf(draftId)
  const open = (threads.value ?? []).flatMap((thread) => {
    const { id } = thread
    const words = thread.resolvedAt || isPending(thread) ? undefined : anchors.placeOf(id)
    return words ? [{ ...words, thread: id, active: id === discussion.active }] : []
  })
  return drafted ? [...open, { ...drafted, thread: draftId, active: true }] : open
}
function showWords(editor: EditorView) {
  const words = discussion.wantsWords && anchors.placeOf(discussion.active ?? draftId)
  if (!words) return
  discussion.wantsWords = false
  editor.dispatch({ effects: EditorView.scrollIntoView(inEditor(words).from, { y: 'center' }) })
}

onMounted(() => {
  const { session } = props
  const snapshot = editors.get(session.id ?? '') ?? editors.get(session.key)
  hidden = new HiddenBlock(session.doc, !settings.saved.markdown)
  const editor = createEditor(host.value!, {
    text: hidden.text,
    resumed: snapshot ? resume(snapshot, hidden.text) : undefined,
    label: t('note.body'),
    describedBy: 'editor-hint',
    placeholder: t('editor.placeholder'),
    nonce: cspNonce(),
    markdown: settings.saved.markdown,
    more: [
      hidden.filter,
      textAbove.of(hidden.above),
      attachments.extension,
      drawings.extension,
      asOnThePage,
      views,
      onUndoStop.of((direction) => notices.showOnce(t(`editor.stopped.${direction}`))),
      phrases(),
      bars.extension,
      handle.extension,
      onBusy.of((name) => notices.show(t('editor.move.busy', { name }))),
      tableBorders,
      pasteNoteAddress(titleAt),
      comments({ open: discussion.open, begin: comment }),
      duePicker((day) => (due.value = { day, open: true })),
      linkCompletion({
        ...mentionable,
        create: (id, title) => void creating.linked({ id, title, parentId: props.noteId }),
        blocks: blockCompletion({ files: () => attach.value?.open(), drawing: drawings.begin }),
      }),
    ],
    allows: withheld.value!.allows,
    typed: (change) => shared.typed(change),
    moved: () => exchange.move(),
  })
  const shared = new SharedText(editor, {
    typed(typed) {
      const { change, repair } = hidden.typed(typed)
      session.type(change)
      if (repair) shared.edited(repair)
    },
    nameOf: (by) => nameOf(writerOf(by)),
  })
  const show = (change: ChangeSet, by?: string) => change.empty || shared.edited(change, by)
  function switchTo(markdown: boolean) {
    showMarkdown(editor, markdown)
    show(hidden.setHides(!markdown))
  }
  const exchange = new CursorExchange(editor, shared, session, hidden, live.select)
  decided.clear()
  function showEdit(change: ChangeSet, by: string) {
    const isOwn = by === account.user?.id
    if (!isOwn || !decided.delete(session.id!) || change.empty) return show(change, isOwn ? undefined : by)
    shared.requested(change)
    if (matchMedia('(pointer: fine)').matches) editor.focus() // for Ctrl Z; a phone would open its keyboard
  }
  const stop = session.listen({
    changed: () => exchange.update(),
    edited: (change, by) => showEdit(hidden.edited(change), by),
  })
  const markThreads = () =>
    editor.dispatch({ effects: markComments.of([...commented(), ...suggested()].map(inEditor)) })
  view = editor
  showHeading(editor)
  const stopWatching = [
    watch(() => settings.saved.markdown, switchTo),
    watch(
      () => (live.state === 'live' ? live.present : []),
      (present) => exchange.setPresent(present),
      { immediate: true },
    ),
    watch(() => live.selections, (moved) => exchange.show(moved), { flush: 'sync' }),
    watch([anchors.news, () => discussion.active], () => shared.whenShown(markThreads), { immediate: true }),
    watch([anchors.news, () => discussion.wantsWords], () => shared.whenShown(() => showWords(editor)), {
      flush: 'post',
      immediate: true,
    }),
  ]
  close = () => {
    const last = snapshotOf(editor.state)
    editors.set(session.id ?? session.key, last, last.length)
    stop()
    stopWatching.forEach((stopOne) => stopOne())
    exchange.destroy()
    shared.destroy()
    editor.destroy()
  }
})
onBeforeUnmount(() => close())

defineExpose({
  focus: () => view && focusOnScreen(view),
  positionAt(height: number) {
    const position = view && positionAt(view, height)
    return position === undefined ? undefined : hidden.positionInNote(position)
  },
  heightOf: (position: number) => view && heightOf(view, hidden.positionInEditor(position)),
  drawAt: (position: number) => view && drawAt(view, hidden.positionInEditor(position)),
  revealLine: (line: number) => view && revealLine(view, hidden.lineInEditor(line)),
  moveSection: (line: number, beforeLine?: number) =>
    view && moveSection(view, hidden.lineInEditor(line), beforeLine && hidden.lineInEditor(beforeLine)),
  showPassage: (line: number) => view && showPassage(view, hidden.lineInEditor(line)),
})
</script>

<template>
  <div ref="host" class="editor" />
  <EditorBars :bars="bars" :plain="settings.saved.markdown" />
  <BlockHandle v-if="!settings.saved.markdown" :handle="handle" />
  <AttachButton
    ref="attach"
    class="below-text"
    :unsent="attachments.unsent.value"
    :stripped="attachments.stripped.value"
    @chosen="attachments.take"
    @keep="attachments.keepMetadata"
  />
  <DrawingDialog
    v-if="drawings.open.value"
    :unsaved="drawings.open.value.elements"
    :read="drawings.open.value.address ? drawings.read : undefined"
    :save="drawings.save"
    @changed="drawings.changed"
    @closed="drawings.close"
    @discarded="drawings.discard"
  />
  <SelectionButton v-if="noteId" :inside="host" @comment="comment" />
  <DueDialog v-if="due.day" v-model:open="due.open" :day="due.day" @chosen="chooseDue" @closed="returnFocus" />
  <WithheldDialog
    ref="withheld"
    :note="note"
    :view="() => view"
    @agreed="session.showWithheld()"
    @closed="returnFocus"
  />
  <p id="editor-hint" hidden>{{ $t('editor.pastEnd') }}</p>
</template>

<style scoped>
/* A click below the text goes to its end. The button for files, and what follows the editor, lie on that space. */
.editor :deep(.cm-content) {
  padding-bottom: 40vh;
}
.below-text {
  position: relative;
  width: fit-content;
  margin-top: calc(1.75rem - 40vh);
}
.editor :deep(.nw-comment) {
  background: var(--mark);
  cursor: pointer;
}
.editor :deep(.nw-comment-active) {
  box-shadow: 0 2px 0 var(--accent);
}
</style>
