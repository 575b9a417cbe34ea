import { onBeforeUnmount, type Ref, shallowRef } from 'vue'
import type { Row } from '@/api/gen/note'

/** Pixels that the pointer moves before a press becomes a drag. */
const threshold = 6
/** So near to its edge, in pixels, the board scrolls by a step in each frame. */
const [edge, step] = [48, 8]

/** A row in a column of a board, or on a day of a calendar. */
export interface Card {
  row: Row
  column: string
}

/** Where a card would land. */
export interface Target {
  /** The `data-column` under the pointer. Only one with `data-day` ends where it is drawn. */
  column: string
  /** The last other `data-card` above the pointer. */
  after: string | null
}

export interface Drag {
  card: Card
  /** How far the card has moved in the board, in pixels. */
  x: number
  y: number
  over?: Target
}

export interface DragOptions {
  board: Readonly<Ref<HTMLElement | null>>
  mayBegin(card: Card): boolean
  drop(card: Card, target: Target): void
}

export interface Dragging {
  drag: Readonly<Ref<Drag | undefined>>
  press(event: PointerEvent, card: Card): void
  /** The CSS `translate` of a card while it is dragged. */
  offsetOf(card: Card): string | undefined
}

/** Drags a card by the mouse, or by a finger on its `data-grip`. Elsewhere, a finger scrolls. */
export function useDrag({ board, mayBegin, drop }: DragOptions): Dragging {
  const drag = shallowRef<Drag>()
  let gesture = new AbortController()
  let frame = 0

  function end(): void {
    gesture.abort()
    cancelAnimationFrame(frame)
    drag.value = undefined
  }

  function press(start: PointerEvent, card: Card): void {
    const element = board.value!
    const isOnGrip = !!(start.target as Element).closest('[data-grip]')
    if (start.button || (start.pointerType !== 'mouse' && !isOnGrip)) return
    end()
    gesture = new AbortController()
    const { signal } = gesture
    const scrolled = element.scrollLeft
    const id = (start.currentTarget as HTMLElement).dataset.card
    let pointer = start

    function follow(): void {
      const { clientX, clientY } = pointer
      const { left, right } = element.getBoundingClientRect()
      element.scrollLeft += step * (Number(clientX > right - edge) - Number(clientX < left + edge))
      const x = clientX - start.clientX + element.scrollLeft - scrolled
      drag.value = { card, x, y: clientY - start.clientY, over: targetAt(element, pointer, id) }
      frame = requestAnimationFrame(follow)
    }

    function move(event: PointerEvent): void {
      pointer = event
      if (drag.value || Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY) < threshold) return
      if (mayBegin(card)) follow()
      else end()
    }

    function release(event: PointerEvent): void {
      const wasDragged = !!drag.value
      end()
      if (!wasDragged) return
      ignoreClick()
      const target = targetAt(element, event, id)
      if (target) drop(card, target)
    }

    addEventListener('pointermove', move, { signal })
    addEventListener('pointerup', release, { signal })
    addEventListener('pointercancel', end, { signal })
    addEventListener('keydown', ({ key }) => key === 'Escape' && end(), { signal })
  }

  function offsetOf({ row, column }: Card): string | undefined {
    const { card, x, y } = drag.value ?? {}
    return card?.row.id === row.id && card.column === column ? `${x}px ${y}px` : undefined
  }

  onBeforeUnmount(end)
  return { drag, press, offsetOf }
}

function targetAt(board: HTMLElement, { clientX: x, clientY: y }: PointerEvent, dragged?: string): Target | undefined {
  const isUnder = (column: Element) => {
    const { left, right, top, bottom } = column.getBoundingClientRect()
    return left <= x && x <= right && (!column.matches('[data-day]') || (top <= y && y <= bottom))
  }
  const isAbove = (card: HTMLElement) => {
    const { top, height } = card.getBoundingClientRect()
    return card.dataset.card !== dragged && top + height / 2 < y
  }
  const column = [...board.querySelectorAll<HTMLElement>('[data-column]')].find(isUnder)
  if (!column) return undefined
  const above = [...column.querySelectorAll<HTMLElement>('[data-card]')].findLast(isAbove)
  return { column: column.dataset.column!, after: above?.dataset.card ?? null }
}

/** The click that ends a drag must not open the card. */
function ignoreClick(): void {
  function ignore(event: Event): void {
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('click', ignore, true)
  setTimeout(() => removeEventListener('click', ignore, true))
}
