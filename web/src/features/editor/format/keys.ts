import type { KeyBinding } from '@codemirror/view'
import { formats } from '../marks/pieces'
import { changeBullets, changeNumbers, changeTasks, setHeading, tick } from './lines'
import { toggleLink } from './link'
import { toggleFormat } from './toggle'

export const formatKeys: KeyBinding[] = [
  { key: 'Mod-b', run: toggleFormat(formats.bold) },
  { key: 'Mod-i', run: toggleFormat(formats.italic) },
  { key: 'Mod-k', run: (view) => !view.state.selection.main.empty && toggleLink(view) }, // otherwise the app's search
  { key: 'Mod-Shift-k', run: toggleLink },
  { key: 'Mod-Enter', run: tick },
  ...[0, 1, 2, 3].map((level) => ({ key: `Mod-Alt-${level}`, run: setHeading(level) })),
  { key: 'Mod-Shift-7', run: changeNumbers },
  { key: 'Mod-Shift-8', run: changeBullets },
  { key: 'Mod-Shift-9', run: changeTasks },
]
