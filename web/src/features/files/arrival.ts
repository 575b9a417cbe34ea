import { type InjectionKey, onScopeDispose, provide, type ShallowRef, shallowRef } from 'vue'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'

/** Files that were pasted, or dropped at a point of the window. */
export interface Arrival {
  files: File[]
  point?: { x: number; y: number }
  /** They were pasted into the text, so they replace what is selected there. */
  isInText?: boolean
}

/** The files that wait for the editor, which may not have loaded yet. */
export const arrivalKey: InjectionKey<ShallowRef<Arrival | undefined>> = Symbol('arrival')

/** Word processors add a picture of copied text. A copied file comes with its name, and a picture with a bare <img>. */
function hasFormattedText(data: DataTransfer): boolean {
  const { body } = new DOMParser().parseFromString(data.getData('text/html'), 'text/html')
  return !!data.getData('text/plain').trim() && !!(body.textContent.trim() || data.getData('text/rtf'))
}

/** Takes the files that are pasted or dropped into a note's pane. `arrived` must open the editor. */
export function provideArrivals(pane: () => Element | null, canEdit: () => boolean, arrived: () => void): void {
  const arrival = shallowRef<Arrival>()
  const notices = useNotices()
  provide(arrivalKey, arrival)
  const listening = new AbortController()
  onScopeDispose(() => listening.abort())
  const options = { capture: true, signal: listening.signal }

  /** What lands on a comment or a dialog is not for the note's readers. */
  function take({ target }: Event, files: Arrival) {
    const isForNote = canEdit() && (target === document.body || pane()?.contains(target as Node))
    if (!isForNote) return notices.showOnce(t('files.notHere'))
    arrival.value = files
    arrived()
  }

  function paste(event: ClipboardEvent) {
    const { clipboardData: data, target } = event
    if (!data?.files.length) return
    const hasText = hasFormattedText(data)
    if (hasText && data.files.length === 1 && data.files[0]!.type.startsWith('image/')) return
    if (!hasText) event.preventDefault()
    take(event, { files: [...data.files], isInText: !!(target as Element).closest('.cm-content') })
  }

  /** A picture that is dragged within the page is a file, too. */
  const ownDrag = 'application/x-noteworks-drag'
  function drag(event: DragEvent) {
    const { dataTransfer: data, clientX: x, clientY: y } = event
    if (!data?.types.includes('Files') || data.types.includes(ownDrag)) return
    event.preventDefault()
    if (event.type === 'drop') take(event, { files: [...data.files], point: { x, y } })
  }

  addEventListener('paste', paste, options)
  addEventListener('dragstart', ({ dataTransfer }) => dataTransfer?.setData(ownDrag, 'true'), options)
  addEventListener('dragover', drag, options)
  addEventListener('drop', drag, options)
}
