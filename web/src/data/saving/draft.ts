import { TextClient } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'
import { changeBetween, stringOf, textOf } from '@/lib/merging/text'
import type { Draft } from '../offline/drafts'
import { Copy } from './copy'
import { FieldEdits } from './fields'

export const empty: Content = { title: '', body: '', tags: [] }

/** A copy without Vue's proxies, which IndexedDB cannot store. */
export const plain = ({ title, body, tags }: Content): Content => ({ title, body, tags: [...tags] })

/** The copy of a note that a draft has. */
export function copyIn(draft: Draft): Copy {
  const { base = { ...empty, version: 0 }, mine, edits, first, fieldsVersion, sentTitles, wanted } = draft
  const text = new TextClient(base.version, textOf(base.body), edits)
  if (!edits) {
    // Written by a version of this app that sent whole texts.
    if (first) text.type(changeBetween(text.text, textOf(first.body)))
    text.request()
    text.type(changeBetween(text.text, textOf(mine.body)))
  }
  if (wanted) text.type(changeBetween(text.text, textOf(wanted.body)))
  text.setLate(true)
  const copy = new Copy(text, new FieldEdits(base, fieldsVersion ?? base.version, wanted ?? mine, new Set(sentTitles)))
  if (draft.diverged) copy.markDiverged()
  return copy
}

type DraftContent = Pick<Draft, 'noteId' | 'base' | 'fieldsVersion' | 'sentTitles' | 'mine' | 'edits' | 'diverged'>

/** What a draft keeps of a copy. A note without an id has no base. */
export function draftOf({ text, fields, mine, isDiverged }: Copy, noteId: string | undefined): DraftContent {
  return {
    noteId,
    base: noteId ? { ...plain({ ...fields.base, body: stringOf(text.saved) }), version: text.version } : undefined,
    fieldsVersion: fields.version,
    sentTitles: [...fields.sentTitles],
    mine: plain(mine),
    edits: text.unsent,
    diverged: isDiverged,
  }
}
