import { autocompletion, type Completion, type CompletionContext, type CompletionResult, type CompletionSource, pickedCompletion } from '@codemirror/autocomplete'
import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { mentionAddress, mentionLink, noteLink } from '@/lib/markdown/links'
import type { Mentionable } from '../comments/mentions'
import { dueCompletion, taskAt } from './due'
import { optionParts } from './optionParts'

export interface Sources {
  /** People and groups of whose name a part begins so. `assigns` means that the mention is in a task. */
  people(begin: string, assigns: boolean): Promise<Mentionable[]>
  /** Somebody was mentioned. */
  mentioned(one: Mentionable, assigns: boolean): void
  /** What to say of those who do not see the note. */
  outside: string
  /** Notes that contain these words; without words the latest. */
  notes(words: string): Promise<{ id: string; title: string }[]>
  blocks?: CompletionSource
}

/** Offers people after an @, notes after two opening brackets, and a date after /due. */
export function linkCompletion(sources: Sources): Extension {
  async function people(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/@[^\s@]*$/)
    if (!typed || /[^\s(]$/.test(context.state.sliceDoc(Math.max(0, typed.from - 1), typed.from)) || isCode(context)) return null
    const assigns = taskAt(context.state, context.pos) !== undefined
    const found = await sources.people(typed.text.slice(1), assigns)
    const options = found.map((one) => ({
      ...option(`@${one.name}`, mentionLink(one.name, mentionAddress(one)), () => sources.mentioned(one, assigns)),
      detail: one.outside ? sources.outside : undefined,
    }))
    return { from: typed.from, options, filter: false }
  }
  async function notes(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/\[\[[^[\]]*$/)
    if (!typed || isCode(context)) return null
    const found = await sources.notes(typed.text.slice(2).trim())
    return { from: typed.from, options: found.map(({ id, title }) => option(title, noteLink(id, title))), filter: false }
  }
  const override = [people, notes, dueCompletion, ...(sources.blocks ? [sources.blocks] : [])]
  return autocompletion({ override, icons: false, addToOptions: optionParts, activateOnTypingDelay: 150 })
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
