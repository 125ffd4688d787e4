/** Holds back all that a service does on a connection, for as long as a fault delays its answers. */

/** A delay ends early if the service sends more pieces than this meanwhile. */
const DELAYED_MAX = 1_000

export class AnswerDelay {
  /** passes on what the service has done since the delay began; null = there is none */
  private delayed: (() => void)[] | null = null

  /** A delay that has begun earlier still ends at its own time. */
  begin(ms: number): void {
    const delayed = (this.delayed ??= [])
    setTimeout(() => this.delayed === delayed && this.end(), ms)
  }

  /** Returns false if there is no delay. Otherwise it calls `again` when that has ended. */
  holds(again: () => void): boolean {
    if (this.delayed?.length === DELAYED_MAX) this.end()
    return this.delayed?.push(again) !== undefined
  }

  end(): void {
    const delayed = this.delayed ?? []
    this.delayed = null
    for (const again of delayed) again()
  }
}
