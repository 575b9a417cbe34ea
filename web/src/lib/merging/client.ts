import { ChangeSet, type Text } from '@codemirror/state'
import type { LateChange, NewEdit, TextVersion } from '@/api/gen/note'
import type { Origin } from '@/api/notes'
import { randomHex } from '@/api/random'
import { assistantMark } from './author'
import { checksumOf } from './checksum'
import { stringOf, textOf } from './text'
import { wholeCharacters } from './whole'
import { type Anchor, followed, maxWords } from './words'

/** An edit that the server has not confirmed. The change is in CodeMirror's JSON. */
export interface UnsentEdit {
  key: string
  change: unknown[]
  unmapped?: { version: number; base: string; change: unknown[] }
}

/** For how many versions positions can be located. */
const maxPassed = 100

/** The note service takes this many edits in one late change. */
const maxLateEdits = 100

/**
 * An edit whose key begins with this goes on with its author's last words. Where somebody else inserts at the same
 * place, it comes first; otherwise the letters of two people would alternate. The note service has the same rule.
 */
const continuing = 'continue-'
export const comesFirst = (key: string): boolean => key.startsWith(continuing)

/** An edit as it was typed, with the version and the text that were on the screen. */
interface Unmapped {
  version: number
  base: Text
  change: ChangeSet
}

interface Pending {
  /** It is known to be late without asking the server, such as one that was typed offline. */
  late?: boolean
  /** The time of its first keystroke. */
  typedAt: number
  key: string
  change: ChangeSet
  /** It was mapped, or this or another tab may have sent it, so its key must not be used for more text. */
  sealed: boolean
  /** Set once `change` is mapped over somebody else's edit. */
  unmapped?: Unmapped
  /** It was sent as a late change. Only the response to that says what became of it. */
  merging?: boolean
  /** The server has it. It remains as the base of the edits after it. */
  stored?: boolean
}

const jsonOf = (change: ChangeSet) => change.toJSON() as unknown[]

function unsentOf({ key, change, unmapped }: Pending): UnsentEdit {
  const edit: UnsentEdit = { key, change: jsonOf(change) }
  if (unmapped) edit.unmapped = { ...unmapped, base: stringOf(unmapped.base), change: jsonOf(unmapped.change) }
  return edit
}

/** The age of a stored edit is unknown, so it counts as old. */
function pendingOf({ key, change, unmapped }: UnsentEdit, version: number): Pending {
  const edit: Pending = { key, change: ChangeSet.fromJSON(change), sealed: true, late: true, typedAt: -Infinity }
  edit.unmapped = unmapped && {
    version: Math.min(unmapped.version, version), // a recovery may have lost it
    base: textOf(unmapped.base),
    change: ChangeSet.fromJSON(unmapped.change),
  }
  return edit
}

/** What somebody else did to the text. The change starts from this client's text. */
export interface Theirs {
  change: ChangeSet
  by: string
}

/**
 * One person's copy of a text that several people type in. The server orders all edits. It sends
 * each version with its edits; versions may arrive twice and with gaps.
 *
 * At most one edit is under way; what is typed meanwhile becomes the next one. An edit has its key
 * before it is sent: after a crash it may be sent again, and the server applies it once.
 */
export class TextClient {
  /** This person's text: `saved` with the unsent edits. */
  text: Text
  private pending: Pending[] = []
  /** Where this person's last edit ends in `text`. */
  private typedTo: number | undefined
  /** What the last versions have changed in the server's text, one change for each. */
  private readonly passed: ChangeSet[] = []
  /** The key of the first edit of each of these versions. */
  private readonly passedKeys: (string | undefined)[] = []

  constructor(
    /** The last version this client has. */
    public version: number,
    /** The server's text at that version. */
    public saved: Text,
    edits: readonly UnsentEdit[] = [],
    private readonly newKey: () => string = () => randomHex(12),
  ) {
    this.text = saved
    for (const edit of edits) {
      this.pending.push(pendingOf(edit, version))
      this.text = this.pending.at(-1)!.change.apply(this.text)
    }
  }

  /** The edits that the server has not confirmed; each starts from the text after the one before. */
  get unsent(): UnsentEdit[] {
    return this.pending.map(unsentOf)
  }

  /** That of the first unsent edit. */
  get origin(): Origin {
    const { unmapped, typedAt } = this.pending[0]!
    return { checksum: this.checksum, seen: unmapped?.version ?? this.version, typedAt }
  }

  /** Identifies `saved` together with `version`. */
  get checksum(): string {
    return checksumOf(this.saved)
  }

  /** The oldest version whose later edits this client remembers. */
  get oldest(): number {
    return this.version - this.passed.length
  }

  /** Whether this client remembers that it has taken this very version. */
  hasTaken({ version, edits }: TextVersion): boolean {
    return this.passedKeys[version - this.oldest - 1] === edits[0]?.key
  }

  get isSaved(): boolean {
    return this.pending.length === 0
  }

  /** The length of the text after each edit that the server may lack. */
  get unsentLengths(): number[] {
    return this.pending.filter(({ stored }) => !stored).map(({ change }) => change.newLength)
  }

  /**
   * Whether the unsent edits must be merged by sentences if they have missed those of others. Their age does not
   * count here: the server judges that.
   */
  get isLate(): boolean {
    return this.isMerging || this.pending.some(({ late }) => late)
  }

  /** Whether an unsent edit was sent as a late change. Those after it must go the same way. */
  get isMerging(): boolean {
    return this.pending.some(({ merging }) => merging)
  }

  /** Whether an unsent edit is known to have missed another. */
  get hasMissed(): boolean {
    return this.isMerging || this.pending.some(({ unmapped }) => unmapped)
  }

  setLate(late: boolean): void {
    for (const edit of this.pending) edit.late = late
  }

  /** Whether a version has no edit but the one that was sent last. */
  isOwn({ edits }: TextVersion): boolean {
    if (this.isMerging) return false
    return edits.every(({ key, change }) => key === this.pending[0]?.key || this.isSameClick(change))
  }

  /** The person changed the text. */
  type(typed: ChangeSet): void {
    const change = wholeCharacters(typed, this.text)
    this.text = change.apply(this.text)
    const last = this.pending.at(-1)
    const typedAt = Date.now()
    const prefix = this.continues(change) ? continuing : ''
    if (!last || last.sealed) this.pending.push({ key: prefix + this.newKey(), change, sealed: false, typedAt })
    else last.change = last.change.compose(change)
    change.iterChangedRanges((_from, _to, _newFrom, end) => (this.typedTo = end))
    if (this.pending.at(-1)!.change.empty) this.pending.pop()
  }

  /** Ends the last edit. What is typed next gets another key. */
  seal(): void {
    for (const edit of this.pending) edit.sealed = true
  }

  /** What to send now; the same edit until a version contains it. */
  request(): NewEdit | undefined {
    const [first] = this.pending
    if (!first) return undefined
    first.sealed = true
    return { version: this.version, key: first.key, change: first.change.toJSON() as unknown[] }
  }

  /**
   * The oldest unsent edits that were typed into the same version, unmapped, for the server to merge. It skips
   * those that it has.
   */
  lateChange(): LateChange {
    const oldest = this.pending.find(({ unmapped }) => unmapped)?.unmapped
    const edits = this.pending.filter(({ unmapped }) => unmapped?.version === oldest?.version).slice(0, maxLateEdits)
    for (const edit of edits) edit.sealed = edit.merging = true
    return {
      version: oldest?.version ?? this.version,
      base: stringOf(oldest?.base ?? this.saved),
      edits: edits.map(({ key, change, unmapped }) => ({ key, change: jsonOf(unmapped?.change ?? change) })),
    }
  }

  /** Whether more was typed after the edit with this key. */
  continuesAfter(key: string): boolean {
    return this.pending.at(-1)?.key !== key
  }

  /** Makes one edit of those up to this key, which the server has merged. They lead to the base of the next one. */
  join(key: string): void {
    const merged = this.pending.splice(0, this.pending.findIndex((edit) => edit.key === key) + 1)
    const change = merged.map((edit) => edit.change).reduce((all, next) => all.compose(next))
    const { late, typedAt } = this.pending[0]!
    this.pending.unshift({ key, change, late, typedAt, sealed: true, merging: true, stored: true })
  }

  /**
   * Takes a version from the server. Returns what it changes in this client's text, or undefined
   * if versions before it are missing. Throws a RangeError, and changes nothing, if the edits belong
   * to another text.
   */
  receive({ version, edits }: TextVersion): Theirs[] | undefined {
    if (version <= this.version) return []
    if (version > this.version + 1) return undefined
    const changes = edits.map(({ change }) => ChangeSet.fromJSON(change))
    if (changes.some((change, i) => change.length !== (changes[i - 1]?.newLength ?? this.saved.length))) {
      throw new RangeError('the edits belong to another text')
    }
    const { length } = this.saved
    const news: Theirs[] = []
    for (const [i, change] of changes.entries()) {
      const { key, actorId, assistant, change: json } = edits[i]!
      const mine = this.pending[0]?.key === key || this.isSameClick(json) ? this.pending.shift()! : undefined
      const after = change.apply(this.saved)
      if (!mine && !change.empty) this.keepUnmapped()
      if (!mine) news.push({ change: this.mapped(change), by: assistant ? actorId + assistantMark : actorId })
      else if (!mine.change.apply(this.saved).eq(after)) {
        // Sent again after a crash, with less text than the first time.
        news.push({ change: this.mapped(mine.change.invert(this.saved).compose(change)), by: actorId })
      }
      this.saved = after
    }
    for (const { change } of news) this.text = change.apply(this.text)
    this.version = version
    this.passed.push(changes.reduce((all, next) => all.compose(next), ChangeSet.empty(length)))
    this.passedKeys.push(edits[0]?.key)
    if (this.passed.length > maxPassed) {
      this.passed.shift()
      this.passedKeys.shift()
    }
    return news
  }

  /**
   * Where a position in the server's text of this version is in the person's text; undefined if
   * this client does not have the version, or it was long ago.
   */
  locate(version: number, position: number): number | undefined {
    const later = this.passed.length - (this.version - version)
    if (version > this.version || later < 0) return undefined
    const inSaved = this.passed.slice(later).reduce((at, change) => change.mapPos(Math.min(at, change.length), 1), position)
    return this.pending.reduce((at, { change }) => change.mapPos(at), Math.min(inSaved, this.saved.length))
  }

  /**
   * Where words of a version of the note are in the server's text of this client's version; undefined
   * if it is not known.
   */
  follow(anchor: Anchor, version: number): Anchor | undefined {
    const later = this.passed.length - (this.version - version)
    if (version > this.version || later < 0) return undefined
    const now = this.passed.slice(later).reduce(followed, anchor)
    return now.text || now.gone || now.to - now.from > maxWords ? now : { ...now, text: this.saved.sliceString(now.from, now.to) }
  }

  /** Where words of the server's text of `version` are in the person's text. */
  place(anchor: Anchor): Anchor {
    return this.pending.reduce((before, { change }) => followed(before, change), anchor)
  }

  /** The server created the note, with the first edit if `sent`. */
  created(sent: boolean): void {
    if (sent) this.saved = this.pending.shift()!.change.apply(this.saved)
    this.version = 1
  }

  /**
   * Makes one new edit of those that the server lacks. Call this only if it has rejected the edit
   * under way. `versions` are all that this client has not taken.
   */
  regroup(versions: TextVersion[] = []): void {
    const keys = new Set(versions.flatMap(({ edits }) => edits.map(({ key }) => key)))
    const storedCount = this.pending.findLastIndex(({ key, stored }) => stored || keys.has(key)) + 1
    const [first, ...rest] = this.pending.splice(storedCount)
    for (const edit of this.pending) edit.stored = true
    if (!first) return
    const change = rest.reduce((all, next) => all.compose(next.change), first.change)
    const { late, typedAt } = first
    const unmapped = rest.length ? undefined : first.unmapped // the person has revised the mapped text
    if (!change.empty) this.pending.push({ key: this.newKey(), change, sealed: !!unmapped, late, typedAt, unmapped })
  }

  private continues(change: ChangeSet): boolean {
    let found = false
    change.iterChangedRanges((from, to) => (found ||= from === to && from === this.typedTo))
    return found
  }

  /** Whether a change of the saved text flips the box of a task as the first unsent edit does. That counts once. */
  private isSameClick(theirs: unknown[]): boolean {
    const mine = this.pending[0]?.change
    if (!mine || mine.length !== mine.newLength || JSON.stringify(mine) !== JSON.stringify(theirs)) return false
    let isBox = true
    mine.iterChangedRanges((from, to) => (isBox &&= /^\[[ xX/-]\]$/.test(this.saved.sliceString(from - 1, to + 1))))
    return isBox
  }

  /** Remembers the unsent edits as they were typed, because the server may find them late. */
  private keepUnmapped(): void {
    let base = this.saved
    for (const edit of this.pending) {
      edit.unmapped ??= { version: this.version, base, change: edit.change }
      edit.sealed = true
      base = edit.change.apply(base)
    }
  }

  /** Maps a change of the saved text over the unsent edits, and these over the change. */
  private mapped(theirs: ChangeSet): ChangeSet {
    for (const edit of this.pending) {
      const mine = edit.change
      edit.change = mine.map(theirs, comesFirst(edit.key))
      theirs = theirs.map(mine, !comesFirst(edit.key))
    }
    this.typedTo &&= theirs.mapPos(Math.min(this.typedTo, theirs.length))
    return theirs
  }
}
