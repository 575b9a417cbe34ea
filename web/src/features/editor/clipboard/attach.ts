import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { computed, type Ref, ref, shallowRef } from 'vue'
import { t } from '@/i18n'
import { countLostMedia } from '@/lib/paste/media'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import { useLive } from '@/data/live/store'
import { hasCameraData } from '../../files/metadata'
import { useFiles } from '../../files/store'
import { prefixAt } from '../marks/read'
import { writesMarkdown } from '../repair/edit'
import { ownCopy } from './content'

interface Attachments {
  extension: Extension
  take(chosen: File[]): void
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
      void hasCameraData(file).then((has) => has && (stripped.value = [...stripped.value, { id, file }]), () => undefined)
      if (!markdown.startsWith('!')) linked.value.push({ id, name: file.name })
      insertFile(editor, markdown, chosen.length > 1)
    }
    editor.focus()
  }
  const take = (chosen: File[]) => void insert(chosen)

  async function keepMetadata(id: string) {
    const photo = stripped.value.find((one) => one.id === id)
    stripped.value = stripped.value.filter((one) => one !== photo)
    const editor = view()
    if (!photo || !editor?.state.doc.toString().includes(id)) return
    const original = await files.add(photo.file, note(), true)
    const changes = [...editor.state.doc.toString().matchAll(new RegExp(id, 'g'))].map(({ index }) => ({ from: index, to: index + id.length, insert: original.id }))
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
    stripped,
    keepMetadata,
    unsent,
    extension: [takeFiles(take), reportLostMedia(notices.fail)],
  }
}

/** Inserts the link to a file. A picture has a line of its own, and so has each of several files. */
export function insertFile(view: EditorView, markdown: string, isOneOfSeveral: boolean): void {
  const { state } = view
  const { from } = state.selection.main
  const { to: start, containers } = prefixAt(state, from)
  const isPicture = markdown.startsWith('!')
  const gap = containers.length ? '\n' : '\n\n'
  const before = isPicture && state.sliceDoc(start, from).trim() ? gap : ''
  const after = isPicture || isOneOfSeveral ? '\n' : ''
  view.dispatch(state.replaceSelection(before + markdown + after), { scrollIntoView: true, userEvent: 'input.paste' })
}

/** Takes files that are pasted, or dropped where they belong. */
function takeFiles(take: (files: File[]) => void): Extension {
  return EditorView.domEventHandlers({
    paste({ clipboardData }, view) {
      const files = [...(clipboardData?.files ?? [])]
      // Word processors add a picture of copied text. A copied picture comes with a bare <img>.
      if (!files.length || clipboardData!.getData('text/plain') || view.state.readOnly) return false
      take(files)
      return true
    },
    drop(event, view) {
      const files = [...(event.dataTransfer?.files ?? [])]
      if (!files.length || view.state.readOnly) return false
      view.dispatch({ selection: { anchor: view.posAtCoords({ x: event.clientX, y: event.clientY }, false) } })
      take(files)
      return true
    },
  })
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
