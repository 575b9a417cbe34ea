import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  pickedCompletion,
  startCompletion,
} from '@codemirror/autocomplete'
import type { EditorView } from '@codemirror/view'
import {
  AppWindow,
  AtSign,
  Calendar,
  CalendarDays,
  Code,
  Heading1,
  Heading2,
  Heading3,
  Highlighter,
  Image,
  Info,
  Link,
  List,
  ListCollapse,
  ListOrdered,
  ListTodo,
  Minus,
  Paperclip,
  PencilRuler,
  Quote,
  Sigma,
  SquareKanban,
  Superscript,
  Table,
  TableProperties,
  Type,
  Workflow,
} from '@lucide/vue'
import type { Component } from 'vue'
import { type AppTexts, locale, t } from '@/i18n'
import { fold } from '@/ui/fold'
import { withRegion } from '@/i18n/region'
import { translate } from '@/i18n/catalog'
import { embedTitle } from '@/lib/markdown/embeds'
import { fencedView, newBoard, newCalendar, newTable } from '@/lib/properties/template'
import { nodeAround } from '../marks/blocks'
import { continuation, indentAt, partOf } from '../marks/prefix'
import { prefixAt } from '../marks/read'
import { writesMarkdown } from '../repair/edit'
import { emptyTable } from '../table/commands'
import type { Illustrated } from './optionParts'

interface Block {
  name: keyof AppTexts['editor']['blocks']
  icon: Component
  /** What to type in place of using the menu. */
  shortcut?: string
  /** What the block begins with. The cursor goes to the ‸, or what is between two of them is selected. */
  text: string
  /** What follows once the text is there. */
  then?: (view: EditorView) => unknown
}

const groups = ['text', 'files', 'blocks', 'inline'] as const

export const kindIcons = {
  text: Type,
  title: Heading1,
  heading: Heading2,
  subheading: Heading3,
  list: List,
  numbers: ListOrdered,
  task: ListTodo,
  quote: Quote,
}

/** What the menu opens outside of the editor. */
export interface Dialogs {
  files?(): void
  drawing?(): void
}

function blocks(dialogs: Dialogs, footnote: string): Record<(typeof groups)[number], Block[]> {
  const columns = [t('editor.samples.toDo'), t('editor.samples.doing'), t('editor.samples.done')]
  const board = newBoard(t('editor.blocks.board'), t('editor.samples.property'), columns)
  const calendar = newCalendar(t('editor.blocks.calendar'), t('noteView.date'))
  return {
    text: [
      { name: 'heading', icon: Heading2, shortcut: '##', text: '## ‸' },
      { name: 'title', icon: Heading1, shortcut: '#', text: '# ‸' },
      { name: 'subheading', icon: Heading3, shortcut: '###', text: '### ‸' },
      { name: 'list', icon: List, shortcut: '-', text: '- ‸' },
      { name: 'numbers', icon: ListOrdered, shortcut: '1.', text: '1. ‸' },
      { name: 'task', icon: ListTodo, shortcut: '[]', text: '- [ ] ‸' },
      { name: 'quote', icon: Quote, shortcut: '>', text: '> ‸' },
    ],
    files: [
      { name: 'upload', icon: Paperclip, text: '‸', then: dialogs.files },
      { name: 'picture', icon: Image, shortcut: '![]()', text: '![](‸https://‸)' },
      { name: 'drawing', icon: PencilRuler, text: '‸', then: dialogs.drawing },
      { name: 'embed', icon: AppWindow, text: `[${t('editor.blocks.embed')}](‸https://‸ "${embedTitle}")` },
    ],
    blocks: [
      { name: 'table', icon: Table, shortcut: '| |', text: emptyTable().replace('|  |', '| ‸ |') + '\n' },
      { name: 'notes', icon: TableProperties, text: `${fencedView(newTable(t('editor.blocks.table')))}\n‸` },
      { name: 'board', icon: SquareKanban, text: `${fencedView(board)}\n‸` },
      { name: 'calendar', icon: CalendarDays, text: `${fencedView(calendar)}\n‸` },
      { name: 'callout', icon: Info, shortcut: '> [!tip]', text: '> [!tip]\n> ‸' },
      {
        name: 'fold',
        icon: ListCollapse,
        shortcut: '<details>',
        text: `<details>\n<summary>‸${t('editor.samples.title')}‸</summary>\n\n</details>`,
      },
      { name: 'code', icon: Code, shortcut: '```', text: '```\n‸\n```' },
      { name: 'formula', icon: Sigma, shortcut: '$$', text: '$$‸a^2 + b^2 = c^2‸$$' },
      {
        name: 'diagram',
        icon: Workflow,
        shortcut: '```mermaid',
        text: '```mermaid\n‸flowchart LR\n  A --> B --> C‸\n```',
      },
      { name: 'rule', icon: Minus, shortcut: '---', text: '---\n‸' },
    ],
    inline: [
      { name: 'note', icon: Link, shortcut: '[[', text: '[[‸', then: startCompletion },
      { name: 'mention', icon: AtSign, shortcut: '@', text: '@‸', then: startCompletion },
      { name: 'highlight', icon: Highlighter, shortcut: '==', text: `==‸${t('editor.samples.text')}‸==` },
      {
        name: 'footnote',
        icon: Superscript,
        shortcut: '[^1]',
        text: `‸${t('editor.samples.text')}‸${footnote}\n\n${footnote}: ${t('editor.blocks.footnote')}`,
      },
      {
        name: 'date',
        icon: Calendar,
        text: `${new Intl.DateTimeFormat(withRegion(locale.value), { dateStyle: 'long' }).format()}‸`,
      },
    ],
  }
}

/** The first mark of a footnote that a text does not have. */
function freeFootnote(text: string): string {
  let number = 1
  while (text.includes(`[^${number}]`)) number++
  return `[^${number}]`
}

const folded = (text: string) => fold(text).text.replace(/[^\p{L}\d]/gu, '')

/** 2 if a name or keyword of the block is what was typed, 1 if one begins so, and else 0. English counts, too. */
function matchOf(name: Block['name'], typed: string): number {
  const names = [locale.value, 'en'].flatMap((language) => {
    const words = translate(language, `editor.blocks.${name}`).split(' ')
    const keywords = translate(language, `editor.keywords.${name}`).split(',')
    return [...words.map((_, index) => words.slice(index).join('')), ...keywords].map(folded)
  })
  const wanted = folded(typed)
  return Number(names.includes(wanted)) + Number(names.some((one) => one.startsWith(wanted)))
}

/** Offers blocks after a slash on an empty line, also in an item or a quote. */
export function blockCompletion(dialogs: Dialogs) {
  return (context: CompletionContext): CompletionResult | null => {
    const prefix = prefixAt(context.state, context.pos)
    const { to: from, line } = prefix
    const text = context.state.sliceDoc(from, line.to)
    if (prefix.block !== 'text' || partOf(prefix, 'heading')) return null
    if (!/^\/[\p{L}\d\s-]*$/u.test(text) || context.pos < line.to) return null
    const typed = text.slice(1)
    const all = blocks(dialogs, freeFootnote(context.state.doc.toString()))
    const options = groups
      .flatMap((group) => all[group].map((block) => ({ ...block, group })))
      .filter(({ name }) => matchOf(name, typed) > 0)
      .sort((a, b) => matchOf(b.name, typed) - matchOf(a.name, typed))
      .map(({ group, name, icon, shortcut, text, then }): Illustrated => ({
        label: t(`editor.blocks.${name}`),
        section: typed ? undefined : { name: t(`editor.blockGroups.${group}`), rank: groups.indexOf(group) },
        icon,
        shortcut,
        apply(view, completion, start, end) {
          // A block takes the place of an empty item. Words and files go into it.
          const item = group === 'text' || group === 'blocks' ? partOf(prefix, 'item') : undefined
          insertBlock(view, completion, start - 1 - (item ? prefix.to - item.from : 0), end, text)
          then?.(view)
        },
      }))
    return { from: from + 1, options, filter: false }
  }
}

function insertBlock(view: EditorView, completion: Completion, from: number, to: number, block: string): void {
  const { state } = view
  const prefix = prefixAt(state, to)
  const indent = from < prefix.to ? indentAt(state, from) : continuation(state, prefix)
  // Directly below text, a table would belong to it, and a line would make it a heading.
  const isBelowText = prefix.line.from > 0 && /[^\s>]/.test(state.doc.lineAt(prefix.line.from - 1).text)
  const gap = isBelowText && /^(?:[|`>]|---)/.test(block) ? '\n' : ''
  const content = (gap + block).replaceAll('\n', `\n${indent}`)
  const [start, end] = [content.indexOf('‸'), content.lastIndexOf('‸')]
  view.dispatch({
    changes: { from, to, insert: content.replaceAll('‸', '') },
    selection: { anchor: from + start, head: from + Math.max(start, end - 1) },
    scrollIntoView: true,
    userEvent: 'input.complete',
    annotations: [pickedCompletion.of(completion), writesMarkdown],
  })
}

/** Opens the list of blocks at the cursor, as the slash does. In a table or in code, it opens below that. */
export function offerBlocks(view: EditorView): void {
  const { head } = view.state.selection.main
  const block = nodeAround(view.state, head, /^(?:Table|FencedCode)$/)
  const { from, text } = view.state.doc.lineAt(block?.to ?? head)
  const at = text.trim() ? from + text.length : from
  const insert = text.trim() ? '\n\n/' : '/'
  view.dispatch({
    changes: { from: at, to: from + text.length, insert },
    selection: { anchor: at + insert.length },
    scrollIntoView: true,
    userEvent: block ? 'input.block' : 'input.type',
    annotations: block ? writesMarkdown : [],
  })
  view.focus()
  startCompletion(view)
}
