import type { KeyBinding } from '@codemirror/view'
import { tick } from './lines'
import { toggleLink } from './link'
import { formats } from './pieces'
import { toggleFormat } from './toggle'

export const formatKeys: KeyBinding[] = [
  { key: 'Mod-b', run: toggleFormat(formats.bold) },
  { key: 'Mod-i', run: toggleFormat(formats.italic) },
  { key: 'Mod-Shift-k', run: toggleLink },
  { key: 'Mod-Enter', run: tick },
]
