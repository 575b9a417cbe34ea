import type { EditorState } from '@codemirror/state'
import { directionOf, directionReach } from '@/lib/markdown/direction'

/** The direction of a table, a quote or a long line. It reads only the beginning, however long the block is. */
export const directionIn = (state: EditorState, { from, to }: { from: number; to: number }): 'ltr' | 'rtl' =>
  directionOf(state.sliceDoc(from, Math.min(to, from + directionReach)))
