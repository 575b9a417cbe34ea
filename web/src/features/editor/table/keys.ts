import { Prec } from '@codemirror/state'
import { keymap } from '@codemirror/view'
import { goBelow } from './below'
import {
  addColumn, addRow, breakLine, cellBelow, leaveAtEnd, moveColumnLeft, moveColumnRight, moveRowDown, moveRowUp, nextCell, previousCell, removeColumn, removeRow,
  toCellEdge,
} from './commands'

/** The keys for tables. Elsewhere they do what they always do. */
export const tableKeys = Prec.high(
  keymap.of([
    { key: 'Tab', run: nextCell, shift: previousCell },
    { key: 'Enter', run: cellBelow, shift: breakLine },
    { key: 'Home', run: toCellEdge('from'), shift: toCellEdge('from', true) },
    { key: 'End', run: toCellEdge('to'), shift: toCellEdge('to', true) },
    { mac: 'Mod-ArrowLeft', run: toCellEdge('from'), shift: toCellEdge('from', true) },
    { mac: 'Mod-ArrowRight', run: toCellEdge('to'), shift: toCellEdge('to', true) },
    { key: 'ArrowRight', run: leaveAtEnd },
    { key: 'ArrowDown', run: goBelow },
    { key: 'Alt-ArrowUp', run: moveRowUp },
    { key: 'Alt-ArrowDown', run: moveRowDown, shift: addRow },
    { key: 'Alt-ArrowLeft', run: moveColumnLeft },
    { key: 'Alt-ArrowRight', run: moveColumnRight, shift: addColumn },
    { key: 'Alt-Backspace', shift: removeRow },
    { key: 'Alt-Delete', shift: removeColumn },
  ]),
)
