import { ensureSyntaxTree, indentUnit } from '@codemirror/language'
import { type ChangeSet, Compartment, EditorState, type Extension, type Text, Transaction } from '@codemirror/state'
import { EditorView, highlightSpecialChars, placeholder } from '@codemirror/view'
import { noteLanguage } from '@/lib/markdown/syntax'
import { copyFormatted, copyOnlySelection } from './clipboard/copy'
import { dragText } from './clipboard/drag'
import { pasteAddress, pasteText } from './clipboard/paste'
import { otherCursors } from './collaboration/cursors'
import { drawing } from './drawing/drawing'
import { styling } from './drawing/styling'
import { undoHistory } from './history/undo'
import { keepCounting } from './lists/keep'
import { settleNumbers } from './lists/settle'
import { cursorFilter } from './marks/cursor'
import { editFilter } from './repair/filter'
import { rowEnds } from './repair/tables'
import { passage } from './scrolling/passage'
import { parseAt, parseTimeout, screenLength } from './scrolling/viewport'
import { lineBelow } from './table/below'
import { tableKeys } from './table/keys'
import { commonKeys, sourceKeys } from './typing/commonKeys'
import { passGaps } from './typing/gaps'
import { inputMethods } from './typing/inputMethods'
import { writeKeys } from './typing/keys'
import { tabFocus } from './typing/tabFocus'
import { typeOver } from './typing/typeOver'

export interface EditorOptions {
  text: string | Text
  /** A state with the same text, whose selection and undo history the editor continues. */
  resumed?: EditorState
  label: string
  describedBy: string
  placeholder: string
  nonce: string
  /** Shows the text as it is stored. */
  markdown?: boolean
  more?: Extension
  /** A transaction that it refuses is dropped. */
  allows?: (tr: Transaction) => boolean
  /** The person changed the text. */
  typed(change: ChangeSet): void
  /** The person moved the cursor or selected text. */
  moved(): void
}

/** Write hides the marks, and every gesture acts on what is visible. */
const write: Extension = [
  drawing,
  editFilter,
  inputMethods,
  passGaps,
  cursorFilter,
  copyOnlySelection,
  dragText,
  writeKeys,
  tableKeys,
  rowEnds,
  lineBelow,
]

/** Holds `write`, or the keys for plain Markdown. */
const mode = new Compartment()

/** A Markdown editor that grows with its text. */
export function createEditor(parent: HTMLElement, options: EditorOptions): EditorView {
  const state = createState(options)
  // By itself, CodeMirror parses for 20 ms, and shows the rest as raw Markdown until the browser is idle.
  ensureSyntaxTree(state, Math.min(state.doc.length, screenLength), parseTimeout)
  // The next state has that tree, and a cursor outside the hidden marks.
  const next = state.update({ selection: state.selection, annotations: Transaction.addToHistory.of(false) }).state
  const { allows = () => true } = options
  return new EditorView({
    parent,
    state: next,
    dispatchTransactions: (all, view) => view.update(all.every(allows) ? all : []),
  })
}

function createState(options: EditorOptions): EditorState {
  const { resumed } = options
  return EditorState.create({
    doc: options.text,
    selection: resumed?.selection,
    extensions: [
      EditorView.cspNonce.of(options.nonce),
      EditorView.lineWrapping,
      EditorView.exceptionSink.of((err) => reportError(err)), // CodeMirror would only log it
      EditorView.perLineTextDirection.of(true),
      EditorView.contentAttributes.of({
        'aria-label': options.label,
        'aria-describedby': options.describedBy,
        spellcheck: 'true',
        autocorrect: 'on',
        autocapitalize: 'sentences',
      }),
      placeholder(options.placeholder),
      // Control characters, and those that reverse text. Joiners and marks of direction belong to their scripts.
      highlightSpecialChars({ specialChars: /(?!\t)[\p{Cc}\u202d\u202e]/gu }),
      undoHistory(resumed),
      indentUnit.of('   '),
      keepCounting,
      settleNumbers,
      options.more ?? [],
      commonKeys,
      tabFocus,
      noteLanguage,
      pasteAddress,
      pasteText,
      copyFormatted,
      typeOver,
      otherCursors,
      passage,
      styling,
      mode.of(options.markdown ? sourceKeys : write),
      EditorView.updateListener.of((update) => {
        for (const tr of update.transactions) {
          if (tr.docChanged && !tr.annotation(Transaction.remote)) options.typed(tr.changes)
        }
        if (update.selectionSet || update.focusChanged) options.moved()
      }),
    ],
  })
}

/** Shows the text as it is stored, or as it will be read. */
export function showMarkdown(view: EditorView, on: boolean): void {
  view.dispatch({ effects: mode.reconfigure(on ? sourceKeys : write) })
}

/** Scrolls a line, counted from 0, to the upper part of the screen. */
export function showLine(view: EditorView, line: number): void {
  const at = view.state.doc.line(Math.min(line + 1, view.state.doc.lines)).from
  parseAt(view, at)
  view.dispatch({ effects: EditorView.scrollIntoView(at, { y: 'start', yMargin: 80 }) })
}

/** Scrolls to a line and puts the cursor at its end. */
export function revealLine(view: EditorView, line: number): void {
  view.dispatch({ selection: { anchor: view.state.doc.line(Math.min(line + 1, view.state.doc.lines)).to } })
  showLine(view, line)
  view.focus()
}
