import { backoff } from '@/api/live/backoff'

/** Minimum milliseconds from one request to the next. */
const gap = 50
/** Milliseconds from the first unsent keystroke to its request while nobody else has the note open. */
const alone = 1_000
/** For titles, tags, new notes and further merges: milliseconds from the last key, and at most from the first. */
const pause = 600
const maxPause = 2_500

/** What a request is for: to send text, to merge more of it, to send title, tags or a new note, or to ask for news. */
export type Kind = 'text' | 'merge' | 'fields' | 'news'

/** Decides when a session sends its next request. */
export class Pace {
  /** Somebody else has the note open, so each keystroke is sent at once. */
  hasCollaborators = false
  /** Times of the first and of the last edit since the last request. */
  private first = 0
  private last = 0
  private sentAt = 0
  private failures = 0
  private retryAt = 0

  constructor(
    private readonly now: () => number = Date.now,
    private readonly random?: () => number,
  ) {}

  edited(): void {
    this.last = this.now()
    this.first ||= this.last
  }

  sent(): void {
    this.first = 0
    this.sentAt = this.now()
  }

  /**
   * `retryAfter`: milliseconds that the server asks to wait. The pause doubles with every second failure, so
   * that waiting does not make edits late after a short outage.
   */
  failed(retryAfter = 0): void {
    this.retryAt = this.now() + Math.max(retryAfter, backoff(Math.floor(this.failures++ / 2), this.random))
  }

  /** The last request succeeded, or there is a reason to retry at once. */
  recovered(): void {
    this.failures = this.retryAt = 0
  }

  /** Milliseconds until the next request may start. */
  wait(kind: Kind): number {
    return Math.max(0, Math.max(this.retryAt, this.sentAt + gap, this.due(kind)) - this.now())
  }

  private due(kind: Kind): number {
    if (kind === 'fields' || kind === 'merge') return Math.min(this.last + pause, this.first + maxPause)
    return kind === 'news' || this.hasCollaborators ? 0 : this.first + alone
  }
}
