/** Chooses the values of reads. A cache may have kept the answer to earlier ones, and also their failure. */
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { HeldRequest } from '../../load/named/sender'

/** A list may have no better value, so the drawing has to end. */
const DRAWS_MAX = 20

type Read = Pick<HeldRequest, 'name' | 'values'>

const idOf = ({ name, values }: Read): string => JSON.stringify([name, ...values])

export class ReadValues {
  /** the number of the last use of each */
  private readonly uses = new Map<string, number>()
  private readonly failed = new Set<string>()
  private count = 0

  note(read: Read, answer: SeenAnswer | undefined): void {
    this.uses.set(idOf(read), ++this.count)
    if (answer?.outcome === 'ok') this.failed.delete(idOf(read))
    else this.failed.add(idOf(read))
  }

  /** Whether the last sending with these values has got no good answer. */
  hasFailed(read: Read): boolean {
    return this.failed.has(idOf(read))
  }

  /**
   * Returns a read whose values have not failed, if there is one.
   * @param avoidsCaches the values that were used longest ago are preferred
   */
  choose<T extends Read>(first: T, drawAgain: () => T, avoidsCaches: boolean): T {
    const rankOf = (read: T): number =>
      this.hasFailed(read) ? Infinity : avoidsCaches ? (this.uses.get(idOf(read)) ?? 0) : 0
    let best = first
    for (let left = first.values.length > 0 ? DRAWS_MAX : 0; left > 0 && rankOf(best) > 0; left--) {
      const other = drawAgain()
      if (other.name === first.name && rankOf(other) < rankOf(best)) best = other
    }
    this.uses.set(idOf(best), ++this.count)
    return best
  }
}
