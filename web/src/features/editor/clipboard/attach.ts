import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { computed, inject, nextTick, type Ref, ref, shallowRef, watch, watchEffect } from 'vue'
import { t } from '@/i18n'
import { countLostMedia } from '@/lib/paste/media'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import { useLive } from '@/data/live/store'
import { arrivalKey } from '../../files/arrival'
import { hasCameraData } from '../../files/metadata'
import { useFiles } from '../../files/store'
import { nodeAround } from '../marks/blocks'
import { indentAt } from '../marks/prefix'
import { prefixAt } from '../marks/read'
import { writesMarkdown } from '../repair/edit'
import { ownCopy } from './content'

interface Attachments {
  extension: Extension
  take(chosen: File[]): void
  /** Adds a file without a link to it, and returns the Markdown for one. */
  add(file: File): Promise<string>
  /** The photos that were added without their place and camera data, until the editor closes. */
  stripped: Readonly<Ref<{ id: string; file: File }[]>>
  /** Replaces one of them by the photo as it was chosen. */
  keepMetadata(id: string): Promise<void>
  /** New files that have not arrived, without the pictures. The editor draws them as links, which show no progress. */
  unsent: Readonly<Ref<{ id: string; name: string }[]>>
}

/** Files in a note that is being written. */
export function useAttachments(view: () => EditorView | undefined, session: EditSession): Attachments {
  const files = useFiles()
  const live = useLive()
  const notices = useNotices()
  const stripped = shallowRef<{ id: string; file: File }[]>([])
  const linked = ref<{ id: string; name: string }[]>([])

  /** The id of the note. A new one has none before it was sent, which may be after this page has closed. */
  const note = () =>
    new Promise<string>((found) => {
      if (session.id) return found(session.id)
      const stop = session.listen({
        confirmed: ({ id }) => {
          stop()
          found(id)
        },
      })
    })

  async function insert(chosen: File[]) {
    const editor = view()
    if (!editor || !chosen.length) return
    if (!session.id && live.state !== 'live') return notices.fail(t('files.newNote'))
    for (const file of chosen) {
      const { id, markdown } = await files.add(file, note(), false)
      const offerMetadata = (has: boolean) => has && (stripped.value = [...stripped.value, { id, file }])
      void hasCameraData(file).then(offerMetadata, () => undefined)
      if (!markdown.startsWith('!')) linked.value.push({ id, name: file.name })
      insertFile(editor, markdown, chosen.length > 1)
    }
    editor.focus()
  }
  const take = (chosen: File[]) => void insert(chosen)

  /** Others would see a gap until the file has arrived, so this gives it a moment. */
  async function add(file: File): Promise<string> {
    const patience = 2_000
    const { id, markdown } = await files.add(file, note(), false)
    let stop = () => {}
    await new Promise((done) => {
      stop = watch(() => files.progress.has(id), done)
      setTimeout(done, live.state === 'live' ? patience : 0)
    })
    stop()
    return markdown
  }

  const arrival = inject(arrivalKey)!
  watchEffect(async () => {
    if (!arrival.value) return
    const { files, point, isInText } = arrival.value
    await nextTick() // until a new editor is mounted
    arrival.value = undefined
    const editor = view()
    const anchor = point ? editor?.posAtCoords(point, false) : editor?.state.selection.main.to
    if (!isInText && anchor !== undefined) editor!.dispatch({ selection: { anchor } })
    take(files)
  })

  async function keepMetadata(id: string) {
    const photo = stripped.value.find((one) => one.id === id)
    stripped.value = stripped.value.filter((one) => one !== photo)
    const editor = view()
    if (!photo || !editor?.state.doc.toString().includes(id)) return
    const original = await files.add(photo.file, note(), true)
    const places = [...editor.state.doc.toString().matchAll(new RegExp(id, 'g'))]
    const changes = places.map(({ index }) => ({ from: index, to: index + id.length, insert: original.id }))
    editor.dispatch({ changes, userEvent: 'input', annotations: writesMarkdown })
    editor.focus()
    notices.show(t('files.keepsMetadata', { name: photo.file.name }))
  }

  const unsent = computed(() => {
    const earlier = files.unsentIn(session.id).filter(({ content }) => !content.type.startsWith('image/'))
    const all = new Map([...earlier, ...linked.value].map(({ id, name }) => [id, { id, name }]))
    return [...all.values()].filter(({ id }) => files.progress.has(id))
  })

  return {
    take,
    add,
    stripped,
    keepMetadata,
    unsent,
    extension: reportLostMedia(notices.fail),
  }
}

/** In code or a formula, a link would be text. So the cursor moves to a new line below that. */
function leaveCode(view: EditorView): void {
  const code = nodeAround(view.state, view.state.selection.main.from, /^(?:FencedCode|CodeBlock|Formula)$/, 0)
  if (!code) return
  const insert = `\n${indentAt(view.state, code.from)}`
  view.dispatch({
    changes: { from: code.to, insert },
    selection: { anchor: code.to + insert.length },
    userEvent: 'input.block',
    annotations: writesMarkdown,
  })
}

/** Inserts the link to a file. Outside tables, a picture has a line of its own, and so has each of several files. */
export function insertFile(view: EditorView, markdown: string, isOneOfSeveral: boolean): void {
  leaveCode(view)
  const { state } = view
  const { from, to } = state.selection.main
  const { to: start, containers, block } = prefixAt(state, from)
  const hasOwnLine = markdown.startsWith('!') && block !== 'table'
  const gap = containers.length ? '\n' : '\n\n'
  const spaceBeside = (at: number) => (/[\p{L}\d[)]/u.test(state.sliceDoc(at, at + 1)) ? ' ' : '')
  const before = !state.sliceDoc(start, from).trim() ? '' : hasOwnLine ? gap : spaceBeside(from - 1)
  const after = hasOwnLine || isOneOfSeveral ? '\n' : spaceBeside(to)
  view.dispatch(state.replaceSelection(before + markdown + after), { scrollIntoView: true, userEvent: 'input.paste' })
}

/** Reports the pictures and players that a pasted text arrives without. Other handlers insert the text. */
function reportLostMedia(report: (text: string) => void): Extension {
  return EditorView.domEventHandlers({
    paste({ clipboardData }, view) {
      const html = clipboardData?.getData('text/html')
      if (!html || html.includes(ownCopy) || view.state.readOnly) return false
      const count = countLostMedia(html)
      if (count) report(t('paste.media', count))
      return false
    },
  })
}
