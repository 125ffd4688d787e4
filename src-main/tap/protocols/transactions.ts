/** Numbers the transactions of a protocol in which a connection has one at a time. */
import type { TransactionStep } from '@shared/run/records/transactions'

/** No two transactions that pass this process have the same number. */
let lastNumber = 0
export const nextTransaction = (): number => ++lastNumber

export class Transactions {
  /** the one that the next request is in; undefined = none is open */
  private current: number | undefined

  /**
   * Returns the transaction of the request that is being read; undefined = it is in none.
   *
   * @param opensOne it begins one without a `BEGIN`, as a statement does without autocommit
   */
  enter(step: TransactionStep | undefined, opensOne = false): number | undefined {
    if (step === 'begin' || opensOne) this.current ??= nextTransaction()
    const number = this.current
    if (step === 'commit' || step === 'rollback') this.current = undefined
    return number
  }

  /**
   * Takes the server's word, because a transaction can also begin or end in other ways: within a text of several
   * statements, or in a deadlock. Call it only while no request is on its way.
   */
  follow(isOpen: boolean): void {
    this.current = isOpen ? (this.current ?? nextTransaction()) : undefined
  }
}
