/** A statement shares the fate of its own transaction only. `integration/faults/postgresql` shows it on a real server. */
import { expect, it } from 'vitest'
import { commitOf, wasCommitted } from '../../../src-main/call-by-call/search/calls'
import { call, sent } from './recorded-attempts'

const DEBIT = 'app->db UPDATE accounts SET balance = balance - ?'

/** A transaction is rolled back, and then repeated. @param around returns the transaction of the debit beside it */
function repeated(around: (transaction: number) => number | undefined) {
  const calls = (['rollback', 'commit'] as const).flatMap((end, transaction) => [
    call('app->db BEGIN', { kind: 'transaction', transaction, transactionStep: 'begin' }),
    call(DEBIT, { kind: 'write', transaction: around(transaction) }),
    call(`app->db ${end.toUpperCase()}`, { kind: 'transaction', transaction, transactionStep: end }),
  ])
  return sent(200, calls, { accounts: { changed: 1 } })
}

it.each([
  { where: 'in it', around: (transaction: number) => transaction, times: 1 },
  { where: 'in no transaction', around: () => undefined, times: 2 },
  { where: 'in another one that is still open', around: () => 7, times: 0 },
])('beside a repeated transaction, a debit $where acts $times times', ({ around, times }) => {
  const sending = repeated(around)
  const debits = sending.calls.filter((one) => one.kind === 'write' && wasCommitted(one, sending.calls))
  expect(debits).toHaveLength(times)
  expect(commitOf(sending.calls[4]!, sending.calls)).toBe(times === 1 ? sending.calls[5] : null)
})
