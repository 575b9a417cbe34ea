import { type ChangeDesc, type EditorState, type Extension, type Range, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { hueOf, hues } from '@/ui/hue'

/** Where another person is in the text. `head` is the cursor, `anchor` the selection's other end. */
export interface Place {
  anchor: number
  head: number
}

export interface Cursor extends Place {
  person: string
  name: string
  /** The name is shown. */
  named: boolean
}

/** Shows a person's cursor, or moves it. */
export const placeCursor = StateEffect.define<Cursor>()
/** Hides a person's name. */
export const hideName = StateEffect.define<string>()
export const removeCursor = StateEffect.define<string>()

export const movedPlace = ({ anchor, head }: Place, changes: ChangeDesc): Place => ({
  anchor: changes.mapPos(anchor),
  head: changes.mapPos(head),
})

class Caret extends WidgetType {
  constructor(private readonly cursor: Cursor) {
    super()
  }
  override eq({ cursor: { person, name, named } }: Caret) {
    return person === this.cursor.person && name === this.cursor.name && named === this.cursor.named
  }
  override toDOM() {
    const { person, name, named } = this.cursor
    const caret = document.createElement('span')
    caret.className = `nw-cursor nw-hue-${hueOf(person)}`
    caret.setAttribute('aria-hidden', 'true')
    caret.dir = 'auto' // the name must not decide the direction of the line
    if (named) caret.append(Object.assign(document.createElement('span'), { className: 'nw-cursor-name', textContent: name }))
    return caret
  }
}

const cursors = StateField.define<ReadonlyMap<string, Cursor>>({
  create: () => new Map(),
  update(before, tr) {
    const changed = tr.docChanged && before.size > 0
    if (!changed && !tr.effects.some((e) => e.is(placeCursor) || e.is(hideName) || e.is(removeCursor))) return before
    const after = new Map([...before].map(([id, cursor]) => [id, { ...cursor, ...movedPlace(cursor, tr.changes) }]))
    for (const effect of tr.effects) {
      if (effect.is(placeCursor)) after.set(effect.value.person, effect.value)
      else if (effect.is(removeCursor)) after.delete(effect.value)
      else if (effect.is(hideName)) {
        const cursor = after.get(effect.value)
        if (cursor) after.set(effect.value, { ...cursor, named: false })
      }
    }
    return after
  },
  provide: (field) => EditorView.decorations.from(field, drawn),
})

/** The people whose cursors are shown. */
export const peopleWithCursors = (state: EditorState): string[] => [...state.field(cursors).keys()]

/** The name of somebody who has just typed or moved their cursor in a range. */
export function activeIn(state: EditorState, { from, to }: { from: number; to: number }): string | undefined {
  const all = state.field(cursors, false)?.values() ?? []
  return [...all].find(({ named, head }) => named && head >= from && head <= to)?.name
}

function drawn(all: ReadonlyMap<string, Cursor>): DecorationSet {
  const ranges: Range<Decoration>[] = []
  for (const cursor of all.values()) {
    const { anchor, head, person } = cursor
    ranges.push(Decoration.widget({ widget: new Caret(cursor), side: -1 }).range(head))
    const selection = Decoration.mark({ class: `nw-their-selection nw-hue-${hueOf(person)}` })
    if (anchor !== head) ranges.push(selection.range(Math.min(anchor, head), Math.max(anchor, head)))
  }
  return Decoration.set(ranges, true)
}

const theme = EditorView.theme({
  ...Object.fromEntries(hues.map((hue, i) => [`.nw-hue-${i}`, { '--person': `oklch(0.55 0.09 ${hue})` }])),
  '.nw-their-selection': { backgroundColor: 'color-mix(in oklab, var(--person) 25%, transparent)' },
  '.nw-cursor': { position: 'relative', borderInlineStart: '2px solid var(--person)', marginInline: '-1px' },
  '.nw-cursor-name': {
    position: 'absolute',
    insetInlineStart: '-2px',
    bottom: '1.4em',
    padding: '0 0.4rem',
    borderRadius: '4px',
    backgroundColor: 'var(--person)',
    color: '#fff',
    fontFamily: 'var(--font-sans)',
    fontSize: '0.75rem',
    fontWeight: '500',
    lineHeight: '1.25rem',
    textIndent: '0',
    whiteSpace: 'nowrap',
    pointerEvents: 'none',
    zIndex: '5',
  },
})

/** Other people's cursors and selections. */
export const otherCursors: Extension = [cursors, theme]
