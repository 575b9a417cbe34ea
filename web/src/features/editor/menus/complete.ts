import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  type CompletionSource,
  pickedCompletion,
} from '@codemirror/autocomplete'
import { syntaxTree } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { randomUUID } from '@/api/random'
import { t } from '@/i18n'
import { mentionAddress, mentionLink, noteLink } from '@/lib/markdown/links'
import { taskAt } from '../marks/tasks'
import { dueCompletion } from './due'
import { emojiCompletion } from './emoji'
import { optionParts } from './optionParts'

/** Somebody who can be mentioned. */
export interface Mentionable {
  id: string
  name: string
  /** All members of a group. */
  group?: boolean
  /** Does not see the note. */
  outside?: boolean
  /** Sees the note, and cannot edit it. */
  readOnly?: boolean
}

export interface Sources {
  /** People and groups of whose name a part begins so. */
  people(begin: string): Promise<Mentionable[]>
  /** Somebody was mentioned. `assigns` means that the mention is in a task. */
  mentioned(one: Mentionable, assigns: boolean): void
  /** What to say of those who do not see the note. */
  outside: string
  /** Notes that contain these words; without words the latest. */
  notes(words: string): Promise<{ id: string; title: string }[]>
  /** Creates a note below this one. */
  create?(id: string, title: string): void
  blocks?: CompletionSource
}

/** An @ behind these characters is that of an e-mail address. */
const ofAddress = /[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\d_/]$/u

export function linkCompletion(sources: Sources): Extension {
  const override = completionSources(sources)
  return autocompletion({ override, icons: false, addToOptions: optionParts, activateOnTypingDelay: 150 })
}

/** Offers people after an @, notes after two opening brackets, emoji after a colon, and a date after /due. */
export function completionSources(sources: Sources): CompletionSource[] {
  async function people(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/[@＠](?:[^\s@＠\]]+ )?[^\s@＠\]]*$(?<! )/)
    if (!typed || isCode(context)) return null
    if (ofAddress.test(context.state.sliceDoc(Math.max(0, typed.from - 1), typed.from))) return null
    const assigns = taskAt(context.state, context.pos) !== undefined
    const found = await sources.people(typed.text.slice(1))
    const options = found.map((one) => ({
      ...option(`@${one.name}`, mentionLink(one.name, mentionAddress(one)), () => sources.mentioned(one, assigns)),
      detail: one.outside ? sources.outside : undefined,
    }))
    return { from: typed.from, options, filter: false }
  }
  async function notes(context: CompletionContext): Promise<CompletionResult | null> {
    const typed = context.matchBefore(/\[\[[^[\]]*$/)
    if (!typed || isCode(context)) return null
    const wanted = typed.text.slice(2).trim()
    const found = await sources.notes(wanted)
    const options = found.map(({ id, title }) => option(title, noteLink(id, title)))
    const { create } = sources
    if (create && wanted && !found.some(({ title }) => title.toLowerCase() === wanted.toLowerCase())) {
      const id = randomUUID()
      const label = t('editor.createNote', { title: wanted })
      options.push(option(label, noteLink(id, wanted), () => create(id, wanted)))
    }
    return { from: typed.from, options, filter: false }
  }
  const emoji = (context: CompletionContext) => (isCode(context) ? null : emojiCompletion(context))
  return [people, notes, emoji, dueCompletion, ...(sources.blocks ? [sources.blocks] : [])]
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
  return /Code|URL/.test(syntaxTree(state).resolveInner(pos, -1).name)
}
