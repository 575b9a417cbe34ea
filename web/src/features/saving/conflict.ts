import type { Note } from '@/api/gen/note'
import { stringOf, textOf } from '../merging/text'
import { mergeContent, type Content } from '../merging/merge'

/** Two versions of a note that only a person can merge. */
export interface Conflict {
  base: Content
  theirs: Note
  /** Both versions merged, with the person's changes to the proposal. */
  proposal: Content
  /** The proposal contains text that is stored nowhere else. */
  edited: boolean
}

/** The content of a note, with line breaks as the editor uses them. */
export const contentOf = ({ title, body, tags }: Content): Content => ({ title, body: stringOf(textOf(body)), tags })

/** Merges the two versions of a conflict, and merges again when one of them changes. */
export class Proposal {
  /** The proposal as it was generated. */
  private suggested: Content | undefined

  constructor(
    /** The proposal with the person's changes, if there are any. */
    public wanted?: Content,
  ) {}

  of(base: Content, theirs: Note, mine: Content): Conflict {
    const fresh = mergeContent(base, mine, contentOf(theirs))
    if (this.wanted && this.suggested) this.wanted = mergeContent(this.suggested, this.wanted, fresh)
    this.suggested = fresh
    return { base, theirs, proposal: this.wanted ?? fresh, edited: this.wanted !== undefined }
  }
}
