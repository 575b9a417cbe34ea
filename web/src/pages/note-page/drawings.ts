import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { nextTick, onBeforeUnmount, onMounted, type ShallowRef, shallowRef } from 'vue'
import { t } from '@/i18n'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { useSession } from '@/data/session/store'
import { isDrawingAt, putDrawing } from '@/features/editor/clipboard/drawing'
import { editsDrawing, selectedPicture } from '@/features/editor/format/picture'
import type { Elements } from '@/features/excalidraw/board'
import { leftDraft, newSlot, type Slot } from '@/features/excalidraw/drafts'
import { fileAt } from '@/features/files/link'
import { useFiles } from '@/features/files/store'

interface Open {
  /** The position in the editor's text, and the address of the picture there, unless the drawing is new. */
  at: number
  address?: string
  /** What is not saved yet. */
  elements?: Elements
  slot: Slot
}

/** How many characters above a drawing find its place again after a reload. */
const aboveLength = 200

export interface Drawings {
  extension: Extension
  /** The drawing that is open. */
  open: Readonly<ShallowRef<Open | undefined>>
  /** Begins a new one at the cursor. */
  begin(): void
  read(): Promise<Blob>
  changed(elements: Elements): void
  save(svg: string): Promise<void>
  discard(): Promise<void>
  close(): Promise<void>
}

/** The drawings of a note that is being written. `attach` returns the Markdown of a new file. */
export function useDrawings(
  view: () => EditorView | undefined,
  session: EditSession,
  attach: (file: File) => Promise<string>,
): Drawings {
  const files = useFiles()
  const { tabs } = useEditing()
  const user = useSession().user!.id
  const open = shallowRef<Open>()
  /** A new note gets its id while somebody draws. */
  const owners = () => [session.id ?? session.key, session.key].map((note) => `${user} ${note}`)

  onMounted(async () => {
    const { draft, slot } = (await leftDraft(owners(), tabs)) ?? {}
    const text = view()?.state.doc.toString()
    if (!draft || !slot || text === undefined || open.value) return slot?.release()
    const found = text.indexOf(draft.above)
    open.value = { ...draft, slot, at: found < 0 ? text.length : found + draft.above.length }
  })
  const stop = session.id ? undefined : session.listen({ confirmed: () => changed(open.value?.elements) })
  onBeforeUnmount(() => {
    stop?.()
    open.value?.slot.release()
  })

  function begin(place: Omit<Open, 'slot'>) {
    // An empty note is never sent, so it would be gone after a reload, and its drawing with it.
    if (!session.id && !session.mine.title) session.edit({ title: t('drawing.title') })
    open.value ??= { ...place, slot: newSlot(tabs.id) }
  }

  function changed(elements?: Elements) {
    if (!open.value || !elements) return
    const { at, address, slot } = Object.assign(open.value, { elements })
    const above = view()!.state.sliceDoc(Math.max(0, at - aboveLength), at)
    void slot.store({ owner: owners()[0]!, address, above, elements })
  }

  async function edit() {
    const picture = selectedPicture(view()!.state)
    if (picture && (await isDrawingAt(picture.address))) begin({ at: picture.from, address: picture.address })
  }

  async function close() {
    open.value?.slot.release()
    open.value = undefined
    await nextTick()
    view()?.focus()
  }

  async function discard() {
    await open.value?.slot.drop()
    await close()
  }

  async function save(svg: string) {
    const markdown = await attach(new File([svg], `${t('drawing.title')}.svg`, { type: 'image/svg+xml' }))
    putDrawing(view()!, open.value!, markdown.replace('.svg]', ']'))
    await discard()
  }

  const followPlace = EditorView.updateListener.of(({ changes }) => {
    if (open.value && open.value.at <= changes.length) open.value.at = changes.mapPos(open.value.at, 1)
  })

  return {
    extension: [followPlace, editsDrawing.of(() => void edit())],
    open,
    begin: () => begin({ at: view()!.state.selection.main.head }),
    read: () => files.read(fileAt(open.value!.address!)!.id),
    changed,
    save,
    discard,
    close,
  }
}
