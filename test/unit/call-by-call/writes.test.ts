/** What the judge makes of the rows that a store has committed, whatever the statements and the tables are called. */
import { describe, expect, it } from 'vitest'
import type { Row, Write } from '@shared/call-by-call/data/writes'
import { translated } from '@shared/languages/translated'
import { sumUp } from '../../../src-main/call-by-call/attempts/row-changes'
import { call, lostAnswer, lostCall, Run, sent } from './recorded-attempts'

const NOW_MS = Date.parse('2026-03-01T12:00:00Z')
const work = call('app->db UPDATE something')
const order = call('app->db INSERT INTO orders')

type Version = Record<string, string | number | null> | null

/** Returns the writes that take one row through these versions, each in a transaction of its own. */
function row(table: string, versions: Version[], more: Partial<Write> = {}): Write[] {
  const rows = versions.map(
    (one): Row | null =>
      one && Object.fromEntries(Object.entries(one).map(([name, v]) => [name, v === null ? v : `${v}`])),
  )
  return rows.slice(1).map((after, at) => ({ table, key: '1', transaction: at, before: rows[at]!, after, ...more }))
}

const column = (name: string, ...values: (string | number | null)[]): Write[] =>
  row(
    name.split('.')[0]!,
    values.map((value) => ({ [name.split('.')[1]!]: value })),
  )

/** @param values those that the request has sent */
function wrote(status: number, calls: Parameters<typeof sent>[1], writes: Write[], values: string[] = []) {
  const committed = { tables: [], unseen: [], writes: { db: writes }, stores: ['db'] }
  return sent(status, calls, {}, sumUp([committed], { sent: new Set(values), nowMs: NOW_MS }))
}

const retried = (writes: Write[], values?: string[]) => wrote(200, [lostAnswer(work), work], writes, values)
const learning = (writes: Write[], declared = {}, values?: string[]) =>
  new Run().learns('pay', wrote(200, [work], writes, values), declared)

describe('a write that is made twice', () => {
  it('is a finding with its numbers if it moves an amount', () => {
    const { findings, evidence } = learning(column('accounts.balance', 100, 70))
      .confirms(retried(column('accounts.balance', 100, 70, 40)))
      .judged()
    expect(findings).toMatchObject([{ kind: 'done-twice', certainty: 'fact' }])
    expect(findings[0]!.differences).toMatchObject([{ column: 'balance', values: { from: 100, to: 40, usual: 70 } }])
    expect(evidence).toContain('accounts.balance went from 100 to 40 (70 without the fault)')
  })

  it('is fine if it sets the same value again', () => {
    const run = learning(column('accounts.balance', 100, 70)).tries(retried(column('accounts.balance', 100, 70, 70)))
    expect(run.judged().tally).toEqual({ fine: 1 })
  })

  it('is fine if the first one was undone', () => {
    const run = learning(column('accounts.balance', 100, 70))
    expect(run.tries(retried(column('accounts.balance', 100, 70, 100, 70))).judged().tally).toEqual({ fine: 1 })
  })

  it.each([
    ['a transfer', (times: number) => [-30, 30].flatMap((step, key) => moved('accounts', step, times, `${key}`))],
    ['an amount that is subtracted twice in memory', (times: number) => column('a.sum', 100, 100 - 30 * times)],
    ['a large balance', (times: number) => column('a.sum', ...[9e12, 9e12 - 5, 9e12 - 10].slice(0, times + 1))],
    ['a large price', (times: number) => moved('accounts', -250_000, times)],
    ['a small fee on a new account', (times: number) => column('a.sum', ...[5, 3, 1].slice(0, times + 1))],
    ['a stock', (times: number) => moved('stock', -1, times)],
    ['a NULL that counts as 0', (times: number) => column('a.sum', null, ...[30, 60].slice(0, times))],
    ['an upsert', (times: number) => row('totals', [null, { sum: 30 }, { sum: 60 }].slice(0, times + 1))],
    ['a switch', (times: number) => column('lamps.on', ...['f', 't', 'f'].slice(0, times + 1))],
    ['a text that grows', (times: number) => column('a.tags', ...['x', 'x,y', 'x,y,y'].slice(0, times + 1))],
    ['a list in JSON', (times: number) => column('a.cart', ...['[]', '[1]', '[1,1]'].slice(0, times + 1))],
    ['a date', (times: number) => column('a.until', ...['2027-01-01', '2027-01-31', '2027-03-02'].slice(0, times + 1))],
    ['a table without a key', (times: number) => moved('a', -30, times).map((one) => ({ ...one, key: null }))],
    [
      'a key whose writes have merged',
      (times: number) => merged(row('credit:*', [{ value: 99 }, { value: 99 - 5 * times }])),
    ],
    ['a new key whose writes have merged', (times: number) => merged(row('sum:*', [null, { value: 5 * times }]))],
    [
      'a table named like a session',
      (times: number) => [1, 2].slice(0, times).flatMap((id) => added('therapy_sessions', id)),
    ],
  ])('is a finding for %s', (_, writes) => {
    const { findings, questions } = learning(writes(1))
      .confirms(retried(writes(2)))
      .judged()
    expect([findings.map(({ kind }) => kind), questions]).toEqual([['done-twice'], []])
  })

  it('is found across the repeat of the user', () => {
    const run = learning(column('accounts.balance', 100, 70))
    run.confirms(
      wrote(500, [lostAnswer(work)], column('accounts.balance', 70, 40)),
      wrote(200, [work], column('accounts.balance', 40, 10)),
    )
    expect(run.judged().evidence).toContain('went from 70 to 10 (40 without the fault)')
  })

  it('names the column that would hide it, if only snapshots are compared', () => {
    const { notSeen, blindSpots } = new Run().learns('pay', sent(200, [work], { accounts: { changed: 1 } })).judged()
    expect(notSeen).toContain('An update that is made twice would not show in accounts (db)')
    expect(blindSpots).toHaveLength(1)
  })
})

describe('a counter that goes up twice', () => {
  const [once, twice] = [column('pages.revision', 3, 4), column('pages.revision', 4, 5, 6)]
  const judged = (...intended: object[]) => learning(once, { intended }).confirms(retried(twice)).judged()

  it('is a question with its evidence, and no finding', () => {
    const { findings, questions } = judged()
    expect(findings).toEqual([])
    expect(questions).toMatchObject([{ entry: { finding: 'done-twice', effect: 'pages.revision' } }])
    expect(translated(questions![0]!.question)).toContain('Does it matter if pages.revision goes up twice for one pay?')
    expect(translated(questions![0]!.evidence)).toContain('went from 4 to 6 (5 without the fault)')
  })

  it('is asked about only once', () => {
    const { entry } = judged().questions![0]!
    expect(judged({ ...entry, because: 'a version' })).toMatchObject({ findings: [], questions: [], intended: [{}] })
    expect(judged({ ...entry, bug: true, because: 'billed' })).toMatchObject({ findings: [{}], questions: [] })
  })

  it.each(['pages.*', 'UPDATE pages SET revision = revision + ?'])('can be declared as %s', (effect) => {
    const raise = call('app->db UPDATE pages SET revision = revision + ?')
    const run = new Run().learns('edit', wrote(200, [raise], once), { intended: [{ effect, because: 'a version' }] })
    run.confirms(wrote(200, [lostAnswer(raise), raise], twice))
    expect(run.judged()).toMatchObject({ questions: [], intended: [{}] })
  })

  it('is not excused by the name of its table, and its excuse hides no other effect', () => {
    expect(judged({ effect: 'pages', because: 'they may be lost' }).questions).toHaveLength(1)
    const upsert = (times: number) => row('usage', [null, { units: 5 }, { units: 10 }].slice(0, times + 1))
    const run = learning([...upsert(1), ...added('charges', 1)], {
      intended: [{ effect: 'usage.units', because: 'rough' }],
    })
    run.confirms(retried([...upsert(2), ...added('charges', 1), ...added('charges', 2)]))
    expect(run.judged().findings).toMatchObject([{ differences: [{ name: 'charges' }] }])
  })

  it('is a finding if it has followed another amount in the request', () => {
    const run = learning(once, {}, ['1']).varies(wrote(200, [work], column('pages.revision', 4, 6), ['2']))
    expect(run.confirms(retried(twice)).judged()).toMatchObject({ findings: [{ kind: 'done-twice' }], questions: [] })
  })

  it('does not hide an amount beside it', () => {
    const run = learning([...once, ...moved('accounts', -30, 1)]).confirms(
      retried([...twice, ...moved('accounts', -30, 2)]),
    )
    expect(run.judged().findings).toMatchObject([{ differences: [{ name: 'accounts' }] }])
  })
})

it('a second row of history beside an overwritten value is a question, and beside an amount a finding', () => {
  const judged = (other: Write[]) =>
    learning([...other, ...added('edits', 1)], { isIdempotent: true }, ['new'])
      .confirms(retried([...other, ...added('edits', 1), ...added('edits', 2)], ['new']))
      .judged()
  expect(judged(column('pages.title', 'old', 'new'))).toMatchObject({ findings: [], questions: [{}] })
  expect(judged(moved('accounts', -30, 1))).toMatchObject({ findings: [{}], questions: [] })
})

describe('a failed request', () => {
  const failed = (usual: Write[], left: Write[], status = 500) =>
    new Run()
      .learns('order', wrote(201, [work, order], [...usual, ...added('orders', 1)]))
      .confirms(wrote(status, [work, lostCall(order)], left))
      .judged()

  it.each([
    ['a text', '2026-03-01 11:59:01', '2026-03-01 12:00:00.25'],
    ['seconds', NOW_MS / 1_000 - 5, NOW_MS / 1_000],
  ])('that has only noted a time as %s is not half done, so its 401 is a finding of its own', (_, ...times) => {
    const touch = column('tokens.anything', ...times)
    expect(failed(touch, touch, 401).findings).toMatchObject([{ kind: 'wrong-answer' }])
    expect(failed(touch, touch).notSeen).toContain('only a time is updated: tokens.anything (db)')
  })

  it('that has only set a time which was empty is a question', () => {
    const paid = column('carts.last_login', null, '2026-03-01 12:00:00')
    expect(failed(paid, paid)).toMatchObject({ findings: [], questions: [{ kind: 'half-done' }] })
  })

  it('that has set a counter back has failed cleanly, although its row differs', () => {
    const counted = (...values: number[]) =>
      row(
        'users',
        values.map((orders, at) => ({ orders, seen: `2026-03-01 12:00:0${at}` })),
      )
    expect(failed(counted(50, 70), counted(50, 70, 50)).tally).toEqual({ failed_cleanly: 1 })
    expect(failed(counted(50, 70), counted(50, 70)).findings).toMatchObject([{ kind: 'half-done' }])
  })

  it('that has only used up numbers of a sequence is a question', () => {
    const next = column('hibernate_sequence.next_val', 8, 9, 10)
    expect(failed(next, next)).toMatchObject({ findings: [], questions: [{ kind: 'half-done' }] })
  })
})

it('a column that gets another value than without a fault is a lost effect', () => {
  const run = learning(column('orders.state', 'new', 'paid'))
  run.confirms(wrote(200, [lostCall(work)], column('orders.state', 'new', 'failed')))
  expect(run.judged().evidence).toContain('orders.state did not get its new value')
})

it('the time of a login is not judged, also if the request adds a row to the same table', () => {
  const login = column('users.last_login_at', '2026-03-01 11:00:07', '2026-03-01 12:00:00')
  const { requests, notSeen } = learning([...login, ...added('users', 2)]).judged()
  expect(requests[0]!.footprint!.effects).toMatchObject([{ kind: 'added', name: 'users' }])
  expect(notSeen).toContain('only a time is updated: users.last_login_at (db)')
})

it('a state that is stored as a number is no amount', () => {
  const run = learning(column('orders.state', 0, 2)).tries(retried(column('orders.state', 0, 3, 2)))
  run.tries(wrote(500, [lostCall(work)], column('orders.state', 0, 4)))
  expect(run.judged().tally).toEqual({ fine: 1, failed_cleanly: 1 })
})

it('a debit that is refunded although the user got a success is lost, and not done twice', () => {
  const run = learning(column('a.sum', 100, 70)).confirms(wrote(200, [lostCall(work)], column('a.sum', 100, 70, 100)))
  expect(run.judged().findings).toMatchObject([{ kind: 'lost' }])
})

it('an id that is added to a set is one effect, and no blind spot', () => {
  const sendings = [7, 3, 9, 4].map((id) => wrote(200, [work], merged(row('readers', [null, { value: id }]))))
  const { requests, blindSpots } = new Run().learns('subscribe', sendings).judged()
  expect([requests[0]!.footprint!.effects, blindSpots]).toMatchObject([[{ kind: 'added' }], []])
})

it('a number that a GET puts into a cache is not judged', () => {
  const filled = merged(row('likes:*', [null, { value: 42 }], { expires: true }))
  const run = learning(filled, { isRead: true }).tries(wrote(200, [lostCall(work)], []))
  expect(run.judged().tally).toEqual({ fine: 1 })
})

it('a GET that takes from a balance is a write, and one that counts visits raises a question', () => {
  const judged = (step: number) =>
    learning(moved('a', step, 1), { isRead: true })
      .confirms(retried(moved('a', step, 2)))
      .judged()
  expect(judged(-5)).toMatchObject({ findings: [{ kind: 'done-twice' }] })
  expect(judged(1)).toMatchObject({ findings: [], questions: [{}] })
})

it('a record has no text of a row, and no long number', () => {
  const { changes } = wrote(
    200,
    [],
    row('cards', [
      { name: 'Ann', number: null },
      { name: 'Bob', number: 4242424 },
    ]),
  )
  expect(changes[0]!.cells).toHaveLength(2)
  expect(JSON.stringify(changes)).not.toMatch(/"Ann"|"Bob"|41111|42424/)
})

function moved(table: string, step: number, times: number, key = '1'): Write[] {
  const versions = Array.from({ length: times + 1 }, (_, at) => ({ value: 100 + at * step }))
  return row(table, versions, { key })
}

function added(table: string, id: number): Write[] {
  return row(table, [null, { id }], { key: `${id}` })
}

function merged(writes: Write[]): Write[] {
  return writes.map(({ transaction: _transaction, ...write }) => write)
}
