import { isolateHistory } from '@codemirror/commands'
import { type ChangeSet, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { hideName, movedPlace, peopleWithCursors, type Place, placeCursor, removeCursor } from './cursors'

/** Milliseconds from one look at a composition to the next. */
const interval = 50
/** Milliseconds for which a name is shown after its person has moved. */
const nameTime = 2_600

export interface SharedTextOptions {
  /** Gets the person's edits. They start from the text with all edits of others. */
  typed(change: ChangeSet): void
  nameOf(person: string): string
}

/**
 * Shows other people's edits and cursors in an editor. While an input method composes text, they
 * wait, because a change of the text would interrupt it.
 */
export class SharedText {
  /** Edits that are not shown yet. They start from the editor's text. */
  private held: ChangeSet | undefined
  /** Cursors that have moved, in the text with all edits. */
  private readonly moved = new Map<string, Place>()
  /** The people who have the note open. The cursor of anybody else disappears with the name. */
  private present: readonly string[] = []
  private readonly names = new Map<string, ReturnType<typeof setTimeout>>()
  private timer: ReturnType<typeof setTimeout> | undefined
  private composed = false
  private waiting: (() => void) | undefined

  constructor(
    private readonly view: EditorView,
    private readonly options: SharedTextOptions,
  ) {}

  /** Whether the editor lacks edits of others. */
  get isHolding(): boolean {
    return this.held !== undefined
  }

  /** The person changed the editor's text. */
  typed(change: ChangeSet): void {
    const { held } = this
    const mine = held ? change.map(held) : change
    this.held = held?.map(change, true)
    this.mapMoved(mine)
    this.options.typed(mine)
  }

  /** Somebody changed the text. Their cursor is after the change; without a person there is none. */
  edited(change: ChangeSet, person?: string): void {
    this.held = this.held?.compose(change) ?? change
    this.mapMoved(change)
    let end = 0
    change.iterChanges((_fromA, _toA, _fromB, toB) => (end = toB))
    if (person) this.moved.set(person, { anchor: end, head: end })
    this.show()
  }

  /** The server has made a change that the person asked for. They can undo it, unless it must wait with others. */
  requested(change: ChangeSet): void {
    if (this.held || this.view.compositionStarted) return this.edited(change)
    this.mapMoved(change)
    const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(true), isolateHistory.of('full')]
    this.view.dispatch({ changes: change, annotations, userEvent: 'remote' })
  }

  /** Somebody moved their cursor. The place is in the text with all edits. */
  place(person: string, place: Place): void {
    this.moved.set(person, place)
    this.show()
  }

  /**
   * Calls `act` as soon as the editor has all edits and nobody composes text; the last one if several
   * wait.
   */
  whenShown(act: () => void): void {
    if (!this.held && !this.view.compositionStarted) return act()
    this.waiting = act
    this.show()
  }

  setPresent(present: readonly string[]): void {
    this.present = present
    const gone = peopleWithCursors(this.view.state).filter((person) => !present.includes(person))
    if (gone.length) this.view.dispatch({ effects: gone.map((person) => removeCursor.of(person)) })
  }

  destroy(): void {
    clearTimeout(this.timer)
    this.names.forEach((timer) => clearTimeout(timer))
  }

  private mapMoved(change: ChangeSet): void {
    for (const [person, place] of this.moved) this.moved.set(person, movedPlace(place, change))
  }

  private show(): void {
    clearTimeout(this.timer)
    const composing = this.view.compositionStarted
    // The editor may read the composed text only a moment after the composition has ended.
    if (composing || this.composed) {
      this.composed = composing
      this.timer = setTimeout(() => this.show(), interval)
      return
    }
    const effects = [...this.moved].map(([person, place]) => placeCursor.of({ ...place, person, name: this.options.nameOf(person), named: true }))
    this.moved.forEach((_, person) => this.hideLater(person))
    this.moved.clear()
    const changes = this.held
    this.held = undefined
    const keepPlace = changes && placeKeeper(this.view, changes)
    this.view.dispatch({
      changes,
      effects,
      annotations: [Transaction.addToHistory.of(false), Transaction.remote.of(true), Transaction.userEvent.of('remote')],
    })
    // Asking for a height makes the editor measure at once. Only then does it keep the lines on the screen in
    // their place: it forgets the change when another transaction comes before it measures by itself.
    if (changes) this.view.lineBlockAtHeight(0)
    keepPlace?.()
    const { waiting } = this
    this.waiting = undefined
    waiting?.()
  }

  private hideLater(person: string): void {
    clearTimeout(this.names.get(person))
    const hide = () => this.view.dispatch({ effects: (this.present.includes(person) ? hideName : removeCursor).of(person) })
    this.names.set(person, setTimeout(hide, nameTime))
  }
}

/**
 * Returns what scrolls the first line on the screen back to its place after a change. The editor does that
 * only while it has the focus, and browsers do not always.
 */
function placeKeeper(view: EditorView, changes: ChangeSet): (() => void) | undefined {
  const pane = view.hasFocus ? null : view.dom.closest('.scroll')
  const hidden = pane ? pane.getBoundingClientRect().top - view.documentTop : 0
  if (!pane || hidden <= 0) return undefined
  const { from, top } = view.lineBlockAtHeight(hidden)
  const before = view.documentTop + top
  return () => {
    const moved = view.documentTop + view.lineBlockAt(changes.mapPos(from, 1)).top - before
    if (Math.abs(moved) >= 1) pane.scrollTop += moved
  }
}
