import { HighlightStyle, syntaxHighlighting, syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, RangeSetBuilder } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { IterMode } from '@lezer/common'
import { classHighlighter, tags as t } from '@lezer/highlight'
import { isClosed, stateOf } from '@/lib/markdown/box'
import { directionReach } from '@/lib/markdown/direction'
import { directionIn } from './direction'

const theme = EditorView.theme({
  '&': { color: 'var(--text)', backgroundColor: 'transparent', fontSize: '1rem' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-sans)', lineHeight: '1.625', overflow: 'visible' },
  // The editor keeps its lines in their place on the screen only while it has the focus. Otherwise the browser does.
  '&:not(.cm-focused) .cm-scroller': { overflowAnchor: 'auto' },
  '.cm-content': { padding: '0', caretColor: 'var(--accent)' },
  '.cm-line': { padding: '0' },
  '.cm-placeholder': { color: 'var(--text-muted)' },
  '.nw-code': { fontFamily: 'var(--font-mono)', fontSize: '0.875em', backgroundColor: 'var(--surface-sunken)', padding: '0 0.75rem' },
  '.nw-code span:not(.nw-diagram, .nw-diagram *, .nw-view *)': { fontSize: 'inherit' },
  // The bar is on one side for the whole quote, whatever the direction of a line is.
  '.nw-quote': { color: 'var(--text-muted)' },
  '.nw-quote-ltr': { borderLeft: '3px solid var(--line)', paddingLeft: '0.875rem' },
  '.nw-quote-rtl': { borderRight: '3px solid var(--line)', paddingRight: '0.875rem' },
  '.nw-h1, .nw-h2, .nw-h3': { paddingTop: '0.75em' },
  '.cm-line:first-child': { paddingTop: '0' },
  // Wrapped lines of a list item are indented like its text.
  '.nw-item': { paddingInlineStart: '1em', textIndent: '-1em' },
  '.nw-item.nw-task': { paddingInlineStart: '2.45em', textIndent: '-2.45em' },
  '.nw-done': { color: 'var(--text-muted)' },
  '.cm-tooltip.cm-tooltip-autocomplete': {
    backgroundColor: 'var(--surface-raised)', color: 'var(--text)', border: '1px solid var(--line)', borderRadius: '8px', padding: '4px',
    '& > ul': { fontFamily: 'inherit', maxWidth: 'min(24rem, 90vw)', maxHeight: '24rem' },
    '& > ul > completion-section': { padding: '0.5rem 0.625rem 0.125rem', border: 'none', opacity: '1', color: 'var(--text-muted)', fontSize: 'var(--text-s)', fontWeight: '500' },
    '& > ul > li:has(.nw-option-icon)': { display: 'flex', alignItems: 'center', gap: '0.625rem', fontSize: 'var(--text-m)' },
    '& > ul > li': { padding: '0.375rem 0.625rem', borderRadius: '6px', lineHeight: '1.4' },
    '& > ul > li[aria-selected]': { backgroundColor: 'var(--accent-soft)', color: 'var(--text)' },
  },
  '.nw-option-icon': { color: 'var(--text-muted)' },
  '.nw-option-shortcut': { marginInlineStart: 'auto', paddingInlineStart: '1rem', color: 'var(--text-muted)', fontFamily: 'var(--font-mono)', fontSize: 'var(--text-s)' },
})

const highlight = HighlightStyle.define([
  { tag: t.heading1, fontWeight: '600', fontSize: '1.5em', lineHeight: '1.3' },
  { tag: t.heading2, fontWeight: '600', fontSize: '1.25em', lineHeight: '1.4' },
  { tag: [t.heading3, t.heading4, t.heading5, t.heading6], fontWeight: '600' },
  { tag: t.strong, fontWeight: '600' },
  { tag: t.emphasis, fontStyle: 'italic' },
  { tag: t.strikethrough, textDecoration: 'line-through', '--nw-struck': 'line-through' },
  { tag: t.monospace, fontFamily: 'var(--font-mono)', fontSize: '0.875em' },
  {
    tag: [t.link, t.url],
    color: 'var(--accent)',
    textDecoration: 'underline var(--nw-struck,)',
    textUnderlineOffset: '2px',
  },
  { tag: [t.processingInstruction, t.contentSeparator, t.labelName], color: 'var(--text-muted)', fontWeight: '400' },
  { tag: t.atom, color: 'var(--accent)', fontFamily: 'var(--font-mono)', fontSize: '0.9em' },
])

const lineClasses: Record<string, string> = {
  FencedCode: 'nw-code',
  CodeBlock: 'nw-code',
  Blockquote: 'nw-quote',
  ATXHeading1: 'nw-h1',
  ATXHeading2: 'nw-h2',
  ATXHeading3: 'nw-h3',
}

/** Each line gets its own text direction, except in code and tables. Lines of code, quotes and headings get classes. */
const lines = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet
    constructor(view: EditorView) {
      this.decorations = decorate(view)
    }
    update(update: ViewUpdate) {
      const parsed = syntaxTree(update.startState) !== syntaxTree(update.state)
      if (update.docChanged || update.viewportChanged || parsed) this.decorations = decorate(update.view)
    }
  },
  { decorations: (plugin) => plugin.decorations },
)

function decorate(view: EditorView): DecorationSet {
  const found = new Map<number, string>()
  const add = (from: number, to: number, name: string) => {
    for (let at = view.state.doc.lineAt(from).from; at <= to; at = view.state.doc.lineAt(at).to + 1) {
      found.set(at, `${found.get(at) ?? ''} ${name}`)
    }
  }
  for (const { from, to } of view.visibleRanges) {
    let quoteEnd = -1
    add(from, to, '')
    syntaxTree(view.state).iterate({
      from,
      to,
      mode: IterMode.IgnoreMounts, // other languages have nodes with the same names
      enter: (node) => {
        const addVisible = (name: string) => add(Math.max(node.from, from), Math.min(node.to, to), name)
        const name = lineClasses[node.name]
        if (node.name === 'ListItem') add(node.from, node.from, 'nw-item')
        if (node.name === 'TaskMarker') add(node.from, node.from, 'nw-task')
        if (name) addVisible(name)
        if (node.name === 'Table') addVisible(`nw-${directionIn(view.state, node)}`)
        if (node.name === 'Blockquote' && node.from > quoteEnd) {
          addVisible(`nw-quote-${directionIn(view.state, node)}`)
          quoteEnd = node.to
        }
        const isDone = node.name === 'TaskMarker' && isClosed(stateOf(view.state.sliceDoc(node.from, node.to)))
        if (isDone) add(node.from, node.to, 'nw-done')
      },
    })
  }
  const builder = new RangeSetBuilder<Decoration>()
  for (const [at, name] of [...found].sort(([a], [b]) => a - b)) {
    const dir = /nw-code|nw-ltr/.test(name) ? 'ltr' : name.includes('nw-rtl') ? 'rtl' : ownDirection(view.state, at)
    builder.add(at, at, Decoration.line({ class: name.trim(), attributes: { dir, ...(name.includes('nw-code') && { spellcheck: 'false' }) } }))
  }
  return builder.finish()
}

/** With `auto`, a browser searches the line for a letter again for each element that is added to it. */
function ownDirection(state: EditorState, at: number): string {
  const line = state.doc.lineAt(at)
  return line.length > directionReach ? directionIn(state, line) : 'auto'
}

export const styling: Extension = [theme, syntaxHighlighting(highlight), syntaxHighlighting(classHighlighter), lines]
