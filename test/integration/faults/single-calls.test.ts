/** Faults on single calls in a real run. The called service's log and the database's rows show which calls have acted. */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { listening } from '../../../src-main/lab/processes/ports'
import { Sandbox } from '../engine/command-line'
import { expectNothingLeft, recordedRun, type SandboxedRun } from './run-plan'

const TELLER = fileURLToPath(new URL('../../services/teller.mjs', import.meta.url))

/** Each fault has a symptom of its own, so the teller's log tells them apart. */
const ON_CHARGES = {
  'charge-lost': 'lost-call, as: reset, first: 2',
  'charge-unconfirmed': 'lost-answer, as: 504, route: POST /charges/:id, first: 2',
  'charge-silent': 'lost-answer, nth: 3',
  'charge-stalled': 'stalled-answer, first: 1',
  'charge-cut': 'cut-answer, first: 1',
  'no-such-route': 'lost-answer, route: /refunds',
  'too-late': 'lost-call, nth: 1000',
}
const ON_STATEMENTS = {
  'commit-lost': 'lost-call, as: reset, statement: COMMIT, first: 2',
  'commit-unconfirmed': 'lost-answer, statement: commit, first: 2',
  deadlock: 'database-error, statement: insert into notes, nth: 2',
  'read-only': 'database-error, error: read-only, statement: INSERT INTO notes*, first: 1',
  full: 'database-error, error: too-many-connections, first: 2',
  'commit-cut': 'cut-answer, statement: COMMIT, first: 1',
  'no-such-statement': 'lost-call, statement: DELETE FROM entries',
}

const entries = (faults: Record<string, string>, target: string): string[] =>
  Object.entries(faults).map(
    ([id, fault], at) => `{ id: ${id}, at: ${2 * at}s, for: 1500ms, target: ${target}, fault: ${fault} }`,
  )

const PLAN = `
faultline: 1
title: Single calls
cluster: { system: ./system.yaml }
load: { rate: 8/s, arrivals: constant, client: { readTimeout: 5s } }
phases: { warmup: 0s, baseline: 2s, faults: 14s, recovery: 2s }
timeline:
  - ${[...entries(ON_CHARGES, 'teller->payments'), ...entries(ON_STATEMENTS, 'teller->db')].join('\n  - ')}
expect:
  - { metric: availability, is: ">= 0%" }
`

const run = {} as SandboxedRun
let log: { number: number; charged: string; written: string; isStored: boolean }[] = []
const charges: string[] = []
const payments = createServer(({ url }, response) => charges.push(url!) && response.end('{"paid":true}'))

beforeAll(async () => {
  const sandbox = (run.sandbox = new Sandbox())
  const logFile = sandbox.file('teller.jsonl', '')
  sandbox.file(
    'system.yaml',
    `system: 1
name: Teller
services:
  teller:
    run: node ${TELLER}
    env: { PAYMENTS: "http://\${payments}", DATABASE_URL: "\${db.url}", LOG: ${logFile} }
  payments: { at: "127.0.0.1:${await listening(payments)}" }
  db: { use: postgresql }
requests: { pay: POST /pay }
`,
  )
  const ended = await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--json', '--trust')
  Object.assign(run, recordedRun(sandbox, ended))
  log = readFileSync(logFile, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
})

afterAll(async () => {
  payments.close()
  await run.sandbox.close()
})

/** Counts the requests by their result. */
const tally = (results: string[]): Record<string, number> =>
  Object.fromEntries(Array.from(Map.groupBy(results, String), ([result, all]) => [result, all.length]))

it('a charge whose answer is lost, stalled or cut has arrived, and a lost one has not', () => {
  const arrivals = (number: number): number => charges.filter((url) => url === `/charges/${number}`).length
  expect(tally(log.map(({ number, charged }) => `${charged}, arrived ${arrivals(number)}`))).toEqual({
    '200, arrived 1': log.length - 7,
    'ECONNRESET, arrived 0': 2,
    '504, arrived 1': 2,
    'timeout, arrived 1': 1,
    '200 timeout, arrived 1': 1,
    '200 incomplete, arrived 1': 1,
  })
})

it('a commit whose answer is lost or cut has acted, and a lost or failed transaction has not', () => {
  expect(tally(log.map(({ written, isStored }) => `${written}, ${isStored ? 'stored' : 'absent'}`))).toEqual({
    'ok, stored': log.length - 9,
    'COMMIT ECONNRESET, absent': 2,
    'COMMIT Query read timeout, stored': 2,
    'INSERT 40P01, absent': 1,
    'INSERT 25006, absent': 1,
    'LOGIN 53300, absent': 2,
    'COMMIT Connection terminated unexpectedly, stored': 1,
  })
})

const MISSES = {
  'no-such-route': /no call on teller->payments that matched \/refunds\. These calls did pass: POST \/charges\/\{id\}$/,
  'no-such-statement':
    /matched DELETE FROM entries\. These calls did pass: .*INSERT INTO entries \(number\) VALUES \(\?\)/,
  'too-late': /met \d+ matching calls, but not number 1000/,
}

it.each(Object.entries({ ...ON_CHARGES, ...ON_STATEMENTS }).filter(([id]) => !(id in MISSES)))(
  '%s is observed, and has hit as many calls as configured',
  (id, fault) => {
    const count = Number(/first: (\d)/.exec(fault)?.[1] ?? 1)
    expect(run.stages(id)).toEqual(expect.arrayContaining(['observed', 'undone']))
    expect(run.event(id, 'undone').unexercised).toBeUndefined()
    expect(run.size(id)).toMatchObject({ asked: count, seen: count })
  },
)

it.each(Object.entries(MISSES))('%s is not exercised, and the result says why', (id, why) => {
  expect(String(run.report.faults.find((fault) => fault.id === id)!.not_shown)).toMatch(why)
})

it('nothing stays behind', () => expectNothingLeft(run))
