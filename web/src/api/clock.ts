/** Translates times of this device into those of the server. The two clocks need not agree. */
export class ServerClock {
  /** Milliseconds that the server is ahead. */
  private offset: number | undefined

  /**
   * The server's clock showed `time` at some moment between `sent` and `received`. The estimate moves only as far as
   * that requires, so a response that was held up does not spoil it. In doubt, a time is taken to be earlier.
   */
  observe(time: number, sent: number, received: number): void {
    const least = time - received
    const most = time - sent
    this.offset = this.offset === undefined || this.offset > most ? least : Math.max(this.offset, least)
  }

  /** Milliseconds since 1970; undefined until the server has told its time. */
  at(local: number): number | undefined {
    return this.offset === undefined ? undefined : Math.max(0, local + this.offset)
  }
}

/** The clock of the note service. */
export const serverClock = new ServerClock()
