import { autocompletion, type Completion, type CompletionContext, type CompletionResult, type CompletionSource, pickedCompletion } from '@codemirror/autocomplete'
import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { mentionAddress, mentionLink, noteLink } from '@/lib/markdown/links'
import type { Mentionable } from '../comments/mentions'
import { optionParts } from './optionParts'

export interface Sources {
  /** People and groups of whose name a part begins so. */
  people(begin: string): Promise<Mentionable[]>
  /** Somebody was mentioned. */
  mentioned(one: Mentionable): void
  /** What to say of those who do not see the note. */
  outside: string
  /** Notes that contain these words; without words the latest. */
  notes(words: string): Promise<{ id: string; title: string }[]>
  blocks?: CompletionSource
}

/** Offers people after an @, and notes after two opening brackets. */
export function linkCompletion(sources: Sources): Extension {
  async function people(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/@[^\s@]*$/)
    if (!typed || /[^\s(]$/.test(context.state.sliceDoc(Math.max(0, typed.from - 1), typed.from)) || isCode(context)) return null
    const found = await sources.people(typed.text.slice(1))
    return { from: typed.from, options: found.map((one) => ({ ...option(`@${one.name}`, mentionLink(one.name, mentionAddress(one)), () => sources.mentioned(one)), detail: one.outside ? sources.outside : undefined })), filter: false }
  }
  async function notes(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/\[\[[^[\]]*$/)
    if (!typed || isCode(context)) return null
    const found = await sources.notes(typed.text.slice(2).trim())
    return { from: typed.from, options: found.map(({ id, title }) => option(title, noteLink(id, title))), filter: false }
  }
  return autocompletion({ override: [people, notes, ...(sources.blocks ? [sources.blocks] : [])], icons: false, addToOptions: optionParts, activateOnTypingDelay: 150 })
}

/** Replaces what was typed, and closing brackets that the person has typed already. */
function option(label: string, link: string, done = () => {}): Completion {
  const apply = (view: EditorView, completion: Completion, from: number, to: number) => {
    const closing = label.startsWith('@') ? 0 : /^\]{0,2}/.exec(view.state.sliceDoc(to, to + 2))![0].length
    view.dispatch({
      changes: { from, to: to + closing, insert: `${link} ` },
      selection: { anchor: from + link.length + 1 },
      userEvent: 'input.complete',
      annotations: pickedCompletion.of(completion),
    })
    done()
  }
  return { label, apply }
}

function isCode({ state, pos }: CompletionContext): boolean {
  return /Code/.test(syntaxTree(state).resolveInner(pos, -1).name)
}
