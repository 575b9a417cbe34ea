/** A map that drops the entries that were set longest ago when their total size exceeds a limit. */
export class LruMap<T> {
  private readonly entries = new Map<string, { value: T; size: number }>()
  private total = 0

  constructor(private readonly limit: number) {}

  get(key: string): T | undefined {
    return this.entries.get(key)?.value
  }

  /** A value that exceeds the limit alone is not stored. */
  set(key: string, value: T, size = 1): void {
    this.delete(key)
    if (size > this.limit) return
    this.entries.set(key, { value, size })
    this.total += size
    for (const oldest of this.entries.keys()) {
      if (this.total <= this.limit) break
      this.delete(oldest)
    }
  }

  private delete(key: string): void {
    this.total -= this.entries.get(key)?.size ?? 0
    this.entries.delete(key)
  }
}
