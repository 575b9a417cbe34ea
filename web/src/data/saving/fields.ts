import type { Note, NoteChange } from '@/api/gen/note'
import { mergeTags, mergeTitle, sameTags } from '@/lib/merging/merge'

/** What people edit of a note besides its text. */
export interface Fields {
  title: string
  tags: string[]
}

/** New values from the server. What is missing has stayed the same in this version. */
export interface FieldNews extends Partial<Fields> {
  version: number
}

const sameFields = (a: Fields, b: Fields) => a.title === b.title && sameTags(a.tags, b.tags)

/**
 * One person's title and tags of a note. They are sent as a whole and merged three ways. If two
 * people rename a note at once, the title contains both names.
 */
export class FieldEdits {
  /** The last values sent. The server may have stored them though no answer came. */
  private sent: Fields | undefined
  private underWay = false
  /** News that came during a request and may contain its values. */
  private held: FieldNews[] = []
  /** The server's values at `version`. */
  private saved: Fields
  mine: Fields

  constructor(
    saved: Fields,
    /** The last version of the note whose title and tags are known. */
    public version: number,
    mine = saved,
    /** The titles that were sent without a response. If the server has one of them, it is not somebody else's. */
    readonly sentTitles = new Set<string>(),
  ) {
    this.saved = { title: saved.title, tags: saved.tags }
    this.mine = { title: mine.title, tags: mine.tags }
  }

  get base(): Fields {
    return this.saved
  }

  get isSaved(): boolean {
    return sameFields(this.mine, this.saved)
  }

  /** Returns whether anything has changed. */
  edit(change: Partial<Fields>): boolean {
    const mine = { ...this.mine, ...change }
    if (sameFields(mine, this.mine)) return false
    this.mine = mine
    return true
  }

  /** Drops what is not saved. */
  discard(): void {
    this.mine = this.saved
  }

  /** Takes news from the server. */
  learn(news: FieldNews): void {
    if (this.underWay) return void this.held.push(news)
    const isWhole = news.title !== undefined && news.tags !== undefined
    if (isWhole ? news.version <= this.version : news.version !== this.version + 1) return
    const { saved, mine } = this
    const { title = saved.title, tags = saved.tags } = news
    this.mine = {
      title: mergeTitle(this.sentTitles.has(title.trim()) ? title : saved.title, mine.title, title),
      tags: mergeTags(saved.tags, mine.tags, tags),
    }
    this.saved = { title, tags }
    this.version = news.version
  }

  /** Takes the values of a note, even if its version is not newer. */
  rewind(note: Note): void {
    this.version = 0
    this.learn(note)
  }

  /** The values that differ from the server's, to be sent now. `answered` or `failed` must follow. */
  request(values = this.mine): NoteChange {
    const { saved } = this
    this.sent = values
    this.sentTitles.add(values.title.trim())
    this.underWay = true
    return {
      ...(values.title === saved.title ? {} : { title: values.title }),
      ...(sameTags(values.tags, saved.tags) ? {} : { tags: values.tags }),
    }
  }

  /** The server has stored the values, perhaps trimmed. What was typed since then stays. */
  answered({ title, tags, version }: Note): void {
    const { sent, mine } = this
    this.mine = {
      title: mine.title === sent?.title ? title : mine.title,
      tags: sent && sameTags(mine.tags, sent.tags) ? tags : mine.tags,
    }
    this.saved = { title, tags }
    this.version = version
    this.sent = undefined
    this.sentTitles.clear()
    this.release()
  }

  /** The request failed; the server may have stored the values. */
  failed(): void {
    this.release()
  }

  private release(): void {
    this.underWay = false
    for (const news of this.held.splice(0)) this.learn(news)
  }
}
