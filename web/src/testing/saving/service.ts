// The note service's protocol in memory. Its merge is stricter than the real one, in which the same
// change counts once: here, only its key keeps an edit from being repeated.
import { ChangeSet } from '@codemirror/state'
import type { LiveData } from '@/api/gen/live/events'
import type { Changes, LateChange, MergedNote, NewEdit, NewNote, Note, NoteChange } from '@/api/gen/note'
import type { TextVersion } from '@/api/gen/note'
import type { Origin, Previous } from '@/api/notes'
import { ApiError } from '@/api/problem'
import { checksumOf } from '@/lib/merging/checksum'
import { comesFirst } from '@/lib/merging/client'
import { sameTags } from '@/lib/merging/merge'
import { changeBetween, textOf } from '@/lib/merging/text'

/** People in the model type each Chinese character only once, so that it can be followed. */
export const lettersIn = (text: string): string[] => text.match(/\p{Script=Han}/gu) ?? []

/** The letters that one text has more often than another. */
export function added(before: string, after: string): string[] {
  const letters = lettersIn(after)
  for (const old of lettersIn(before)) if (letters.includes(old)) letters.splice(letters.indexOf(old), 1)
  return letters
}

type Edits = TextVersion['edits']
type Kept = TextVersion & { typedAt: number }

const problem = (status: number, code: string, current?: Note) => new ApiError(status, code, '', '', { current })
const apply = (text: string, change: unknown) => ChangeSet.fromJSON(change).apply(textOf(text)).toString()

export class NoteService {
  readonly notes = new Map<string, Note>()
  /** The letters in suggestions. */
  readonly suggested: string[] = []
  /** Each letter as often as a request has added it to a text or a suggestion. */
  readonly received: string[] = []
  onEvent: (event: LiveData['note.v1.NoteChanged']) => void = () => undefined
  private readonly kept = new Map<string, Kept[]>()
  private readonly revisions = new Map<string, string>()
  private readonly editKeys = new Set<string>()
  private readonly createKeys = new Map<string, string>()

  /** Deletes what is kept only for a day. */
  forget(): void {
    this.kept.clear()
    this.createKeys.clear()
  }

  create(by: string, { id, title = '', body = '', tags = [] }: NewNote, key = ''): Note {
    id ??= this.createKeys.get(key) ?? `note-${this.notes.size}`
    if (key) this.createKeys.set(key, id)
    if (this.notes.has(id)) return this.read(id)
    const who = { id: by, name: by }
    const now = new Date().toISOString()
    this.received.push(...lettersIn(body))
    this.notes.set(id, {
      id, title, body, tags, version: 1, role: 'editor', owner: who, createdBy: who, updatedBy: who,
      createdAt: now, updatedAt: now, trashedAt: null,
      pinned: false, archived: false, restricted: false, hasChildren: false,
    })
    return this.read(id)
  }

  read(id: string): Note {
    return this.notes.get(id)!
  }

  /** Every earlier version is a revision here, so nobody has to decide about a late change. */
  revision(id: string, version: number): { body: string } {
    return { body: this.revisions.get(`${id} ${version}`) ?? this.read(id).body }
  }

  change(by: string, id: string, { title, tags }: Previous, change: NoteChange): Note {
    const note = this.read(id)
    if (note.title !== title || !sameTags(note.tags, tags)) throw problem(412, 'stale', note)
    this.commit(by, id, [], Date.now(), change)
    return this.read(id)
  }

  changes(id: string, since: number, checksum: string): Changes {
    const note = this.read(id)
    const versions = this.since(id, since)
    const [next] = versions.flatMap(({ edits }) => edits)
    if (checksum !== (next?.baseChecksum ?? checksumOf(textOf(note.body)))) throw problem(409, 'text-differs')
    return { version: note.version, versions }
  }

  type(by: string, id: string, { version, key, change: json }: NewEdit, origin: Origin): Changes {
    const hasKey = ({ edits }: TextVersion) => edits.some((edit) => edit.key === key)
    const missed = this.changes(id, version, origin.checksum).versions
    if (!missed.some(hasKey)) {
      const unseen = this.since(id, origin.seen).filter(({ edits }) => edits.length)
      const isLate = unseen.some(({ typedAt }) => Date.now() - Math.min(typedAt, origin.typedAt) > 3_000)
      if (isLate) throw problem(409, 'edit-late')
      const change = missed
        .flatMap(({ edits }) => edits)
        .reduce((own, other) => own.map(ChangeSet.fromJSON(other.change), comesFirst(key)), ChangeSet.fromJSON(json))
      change.iterChanges((_a, _b, _c, _d, inserted) => this.received.push(...lettersIn(inserted.toString())))
      this.commit(by, id, [{ key, actorId: by, change: change.toJSON() as unknown[] }], origin.typedAt)
    }
    const all = this.since(id, version)
    const versions = all.slice(0, all.findIndex(hasKey) + 1)
    return { version: versions.at(-1)!.version, versions }
  }

  /** The units are lines. People in the model neither add nor remove one. */
  merge(by: string, id: string, { base, edits }: LateChange, typedAt: number): MergedNote {
    const saved = this.read(id).body
    const done = edits.findLastIndex(({ key }) => this.editKeys.has(key)) + 1
    if (done === edits.length) return { note: this.read(id), conflicts: [] }
    const linesAfter = (count: number) =>
      edits.slice(0, count).reduce((text, { change }) => apply(text, change), base).split('\n')
    const [before, late] = [linesAfter(done), linesAfter(edits.length)]
    const merged = saved.split('\n').map((line, i) => {
      const letters = added(before[i]!, late[i]!)
      this.received.push(...letters)
      if (line === before[i]) return late[i]
      this.suggested.push(...letters)
      return line
    })
    const change = changeBetween(textOf(saved), textOf(merged.join('\n')))
    const made = edits.slice(done).map(({ key }, i, all) => {
      const own = i === all.length - 1 ? change : ChangeSet.empty(saved.length)
      return { key, actorId: by, change: own.toJSON() as unknown[] }
    })
    this.commit(by, id, made, typedAt)
    return { note: this.read(id), conflicts: [] }
  }

  private since(id: string, version: number): Kept[] {
    const versions = (this.kept.get(id) ?? []).filter((one) => one.version > version)
    if (versions.length < this.read(id).version - version) throw problem(410, 'changes-gone')
    return versions
  }

  private commit(by: string, id: string, edits: Edits, typedAt: number, { title, tags }: NoteChange = {}): void {
    const note = this.read(id)
    const version = note.version + 1
    this.revisions.set(`${id} ${note.version}`, note.body)
    if (edits[0]) edits[0].baseChecksum = checksumOf(textOf(note.body))
    for (const { key } of edits) this.editKeys.add(key)
    const body = edits.reduce((text, { change }) => apply(text, change), note.body)
    this.notes.set(id, { ...note, version, body, title: title ?? note.title, tags: tags ?? note.tags })
    this.kept.set(id, [...(this.kept.get(id) ?? []), { version, edits, typedAt }])
    this.onEvent({ noteId: id, version, actorId: by, title, tags: tags && { values: tags }, edits })
  }
}
