import { EditorView } from '@codemirror/view'

/** Lists are set in as on the page. The classes are nw-in-1, nw-in-2 and so on. */
const depths = Object.fromEntries(
  [1, 2, 3, 4, 5, 6, 7, 8].flatMap((depth) => [
    [`.cm-content .cm-line.nw-in-${depth}`, { paddingInlineStart: `${depth * 1.5}em`, textIndent: '0' }],
    [`.nw-table-in-${depth}`, { marginInlineStart: `${depth * 1.5}em` }],
  ]),
)

export const theme = EditorView.theme({
  '.nw-h1, .nw-h2, .nw-h3': { position: 'relative' },
  '.nw-hanging': { position: 'absolute', insetInlineEnd: '100%', fontSize: '0.6em', lineHeight: 'inherit', whiteSpace: 'pre' },
  ...depths,
  '.cm-content .cm-line.nw-first': { textIndent: '-1.5em' },
  '.nw-item-mark': { display: 'inline-block', minWidth: '1.5em', textIndent: '0', whiteSpace: 'pre' },
  '.nw-bullet': { color: 'var(--text-muted)', paddingInlineStart: '0.45em' },
  '.nw-item-mark .box': { verticalAlign: '-0.1em' },
  '.nw-rule': { background: 'linear-gradient(var(--line), var(--line)) center / 100% 1px no-repeat' },
  '.nw-inline-code': { padding: '0.1em 0.3em', borderRadius: '4px', backgroundColor: 'var(--surface-sunken)' },
  // A wide table scrolls, and does not make the editor wider.
  '.nw-table': { contain: 'inline-size', overflowX: 'auto', paddingTop: 'calc(var(--bar) - 1.75rem)', '--bar': '2.5rem' },
  '@media (pointer: coarse), (width < 48rem)': { '.nw-table': { '--bar': '3.25rem' } },
  '.nw-table.nw-table-close': { paddingTop: 'var(--bar)' },
  '.cm-content .cm-line.nw-row': { display: 'table-row', textIndent: '0' },
  '.cm-content .cm-line.nw-row-rule': { display: 'table-row', fontSize: '0', lineHeight: '0' },
  '.nw-cell': {
    display: 'table-cell',
    minWidth: '4.5rem',
    padding: '0.375rem 0.875rem',
    borderBottom: '1px solid var(--line)',
    verticalAlign: 'top',
    unicodeBidi: 'plaintext',
    fontFamily: 'var(--font-sans)',
    fontSize: 'var(--text-m)',
    wordBreak: 'normal',
    overflowWrap: 'break-word',
  },
  '.nw-cell:first-child': { paddingInlineStart: '0' },
  '.nw-row-head .nw-cell': { fontWeight: '600' },
  '.nw-cell.nw-center': { textAlign: 'center' },
  '.nw-cell.nw-end': { textAlign: 'right' },
  '.nw-below textarea': { display: 'block', width: '100%', padding: '0', border: 'none', outline: 'none', resize: 'none', background: 'none', font: 'inherit', caretColor: 'var(--accent)' },
  '.cm-line:has(> .nw-picture)': { position: 'relative' },
  '.nw-on-picture': { position: 'absolute', zIndex: '1', padding: '0 0.3em', borderRadius: '4px', backgroundColor: 'var(--surface-raised)', fontSize: '0.8em' },
  '.nw-picture img': { display: 'inline-block' },
  // In place of a picture that waits for a click, there is only room for the text.
  '.nw-on-picture + .nw-picture:has(button):not(:has(img)), .nw-on-picture + .cm-widgetBuffer + .nw-picture:has(button):not(:has(img))': { visibility: 'hidden' },
  '.nw-code-tools': { position: 'absolute', top: '0.25rem', insetInlineEnd: '0.375rem', display: 'flex', alignItems: 'center', gap: '0.25rem', fontFamily: 'var(--font-sans)', color: 'var(--text-muted)' },
  '.cm-line:has(> .nw-code-tools)': { position: 'relative' },
  '.nw-code-tools select': { maxWidth: '9rem', fontSize: 'var(--text-s)', backgroundColor: 'var(--surface-sunken)' },
  '.cm-line.nw-callout': { borderColor: 'var(--kind)', backgroundColor: 'color-mix(in oklab, var(--kind) 7%, transparent)', color: 'var(--text)' },
  '.cm-content .cm-line.nw-whole.nw-code': { padding: '0', backgroundColor: 'transparent' },
  // Not blocks: there would be an empty line above and below.
  '.nw-diagram, .formula-block': { display: 'inline-block', width: '100%', verticalAlign: 'top' },
  '.nw-footnote': { color: 'var(--text-muted)', fontSize: '0.9375rem' },
  '.nw-footnote-mark': { fontSize: '0.75em', lineHeight: '0', color: 'var(--accent)' },
  '.nw-fold-sign::before': { content: '"▾ "' },
  '.nw-fold-edge': { display: 'inline-block', width: '3em', borderTop: '1px dashed var(--control)', verticalAlign: 'middle' },
  '.nw-empty-heading::before': { content: '"#"', color: 'var(--text-muted)' },
  '.nw-definition': { color: 'var(--text-muted)', fontSize: '0.8em' },
  '.nw-tag': { color: 'var(--text-muted)', fontWeight: '400' },
  '.nw-link': { color: 'var(--accent)', textDecoration: 'underline', textUnderlineOffset: '2px' },
  '.nw-named': { font: 'inherit' },
  '.nw-address': { color: 'var(--text-muted)', cursor: 'pointer' },
})
