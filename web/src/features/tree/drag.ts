import { ref, type Ref } from 'vue'
import type { Move, NoteItem } from '@/api/gen/note'
import { useMoving } from './moving'
import { canEdit } from './queries'

/** The note that is being dragged, and its row with all below it. A page cannot read the data of a drag before its end. */
let dragged: { item: NoteItem; branch: Element } | undefined

/** Milliseconds over a closed note before it opens. */
const opensAfter = 700

type Zone = 'before' | 'into' | 'after'

/** Lets a row be dragged, and others be dropped before, into and after it. */
export function useDrag(row: { item: NoteItem; before?: string }, open: Ref<boolean>, expand: () => void) {
  const moving = useMoving()
  const zone = ref<Zone>()
  let since = 0

  function zoneAt({ clientY, currentTarget }: DragEvent): Zone | undefined {
    const target = currentTarget as HTMLElement
    if (!dragged || dragged.branch.contains(target)) return undefined
    const { top, height } = target.getBoundingClientRect()
    const part = (clientY - top) / height
    const wanted = part < 0.25 ? 'before' : part > 0.75 ? 'after' : 'into'
    const toTop = !targetOf(wanted).parentId
    return (toTop ? dragged.item.role === 'owner' : canEdit(row.item)) ? wanted : undefined
  }

  function targetOf(where: Zone): Move {
    const { id, parentId = null } = row.item
    if (where === 'into') return { parentId: id }
    if (where === 'before') return { parentId, after: row.before ?? null }
    return open.value ? { parentId: id, after: null } : { parentId, after: id } // the line is above its first child
  }

  const handlers = {
    dragstart(event: DragEvent) {
      dragged = { item: row.item, branch: (event.currentTarget as Element).parentElement! }
      event.dataTransfer!.effectAllowed = 'move'
      event.dataTransfer!.setData('application/x-noteworks-note', row.item.id) // Firefox drags nothing without data
    },
    dragend: () => (dragged = undefined),
    dragover(event: DragEvent) {
      const now = zoneAt(event)
      if (now !== zone.value) since = event.timeStamp
      zone.value = now
      if (now) event.preventDefault()
      if (now === 'into' && event.timeStamp - since > opensAfter) expand()
    },
    dragleave: () => (zone.value = undefined),
    drop(event: DragEvent) {
      const where = zoneAt(event)
      zone.value = undefined
      if (!where) return
      event.preventDefault()
      void moving.move([dragged!.item], targetOf(where))
    },
  }
  return { zone, handlers }
}

/** Lets an owner drop a note at the top of their own notes. */
export function useDropOnTop() {
  const moving = useMoving()
  const over = ref(false)
  const handlers = {
    dragover(event: DragEvent) {
      over.value = dragged?.item.role === 'owner'
      if (over.value) event.preventDefault()
    },
    dragleave: () => (over.value = false),
    drop(event: DragEvent) {
      event.preventDefault()
      over.value = false
      if (dragged) void moving.move([dragged.item], { parentId: null, after: null })
    },
  }
  return { over, handlers }
}
