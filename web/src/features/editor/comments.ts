import { type Extension, StateEffect, StateField } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, keymap } from '@codemirror/view'
import type { Words } from '../merging/words'

export interface Commented extends Words {
  thread: string
  active: boolean
}

/** Marks the words that have comments. */
export const markComments = StateEffect.define<readonly Commented[]>()

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, tr) =>
    tr.effects.reduce((all, effect) => (effect.is(markComments) ? drawn(effect.value) : all), before.map(tr.changes)),
  provide: (field) => EditorView.decorations.from(field),
})

const drawn = (all: readonly Commented[]): DecorationSet =>
  Decoration.set(
    all.map(({ from, to, thread, active }) =>
      Decoration.mark({ tagName: 'mark', class: active ? 'nw-comment nw-comment-active' : 'nw-comment', attributes: { 'data-thread': thread } }).range(from, to),
    ),
    true,
  )

/** Marks of comments; a click on one opens its thread, and Alt Enter comments on the selected text. */
export function comments({ open, begin }: { open(thread: string): void; begin(): void }): Extension {
  return [
    marks,
    EditorView.domEventHandlers({
      click: (event, view) => {
        const thread = (event.target as Element).closest<HTMLElement>('[data-thread]')?.dataset.thread
        if (thread && view.state.selection.main.empty) open(thread)
      },
    }),
    keymap.of([
      {
        key: 'Alt-Enter',
        run: () => {
          begin()
          return true
        },
      },
    ]),
  ]
}
