// The block that a person holds, while they drag it or its menu is open.
import { type EditorState, StateEffect, StateField } from '@codemirror/state'
import { Decoration, EditorView } from '@codemirror/view'
import { type Block, movableAt } from './block'

type Range = Pick<Block, 'from' | 'to'>

/** Takes a block; null lets it go. */
export const grab = StateEffect.define<Range | null>()

const highlight = Decoration.mark({ class: 'nw-grabbed' })

/** Follows the edits of others. If they delete the block, nothing is held. */
const held = StateField.define<Range | null>({
  create: () => null,
  update(range, { effects, changes }) {
    const effect = effects.find((one) => one.is(grab))
    if (effect) return effect.value as Range | null
    if (!range) return null
    const [from, to] = [changes.mapPos(range.from, 1), changes.mapPos(range.to, -1)]
    return from < to ? { from, to } : null
  },
  provide: (field) =>
    EditorView.decorations.from(field, (range) =>
      range ? Decoration.set(highlight.range(range.from, range.to)) : Decoration.none,
    ),
})

export const grabbing = [held, EditorView.theme({ '.nw-grabbed': { backgroundColor: 'var(--accent-soft)' } })]

/** The held block as it is now. */
export function grabbed(state: EditorState): Block | undefined {
  const range = state.field(held)
  return range ? movableAt(state, range.from) : undefined
}
