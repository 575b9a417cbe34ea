import { type Extension, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, keymap, WidgetType } from '@codemirror/view'
import './suggested.css'
import type { Words } from '@/lib/merging/words'
import { insertedElement, type Suggested } from './suggestions'

export interface Commented extends Words {
  thread: string
  active: boolean
}

/** Marks the words that have comments, and shows suggestions. */
export const markComments = StateEffect.define<readonly (Commented | Suggested)[]>()

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, tr) =>
    tr.effects.reduce((all, effect) => (effect.is(markComments) ? drawn(effect.value) : all), before.map(tr.changes)),
  provide: (field) => EditorView.decorations.from(field),
})

class Inserted extends WidgetType {
  constructor(private readonly one: Suggested) {
    super()
  }
  override eq({ one }: Inserted) {
    return one.thread === this.one.thread && one.name === this.one.name
  }
  override toDOM() {
    return insertedElement(this.one)
  }
  override ignoreEvent() {
    return false
  }
}

function decorations(one: Commented | Suggested) {
  const { from, to, thread } = one
  const mark = (tagName: string, name: string) => (to > from ? [Decoration.mark({ tagName, class: name, attributes: { 'data-thread': thread } }).range(from, to)] : [])
  if ('inserted' in one) return [...mark('del', 'nw-struck'), Decoration.widget({ widget: new Inserted(one), side: -1 }).range(to)]
  return mark('mark', one.active ? 'nw-comment nw-comment-active' : 'nw-comment')
}

const drawn = (all: readonly (Commented | Suggested)[]): DecorationSet => Decoration.set(all.flatMap(decorations), true)

/** Marks of comments; a click on one opens its thread, and Alt Enter comments on the selected text. With Shift, it suggests. */
export function comments({ open, begin }: { open(thread: string): void; begin(suggests: boolean): void }): Extension {
  return [
    marks,
    EditorView.domEventHandlers({
      click: (event, view) => {
        const thread = (event.target as Element).closest<HTMLElement>('[data-thread]')?.dataset.thread
        // After a tap, the editor has not read the new selection yet.
        if (thread && (view.state.selection.main.empty || getSelection()?.isCollapsed)) open(thread)
      },
    }),
    keymap.of([
      {
        key: 'Alt-Enter',
        run: () => {
          begin(false)
          return true
        },
        shift: () => {
          begin(true)
          return true
        },
      },
    ]),
  ]
}
