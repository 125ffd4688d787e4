/** Checks that a description declares, on the ticket shop with real PostgreSQL and Valkey. */
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { parsePlan } from '@shared/plan/parse'
import type { Report } from '@shared/run/report'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { TrialStep } from '@shared/descriptions/trial'
import { judge } from '../../../src-main/judge/judge'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { openStore } from '../../../src-main/store/store'
import { declaredChecks } from '../../recompute/declared-checks.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const ROWS = 'select * from charges where order_id = ${uuid}'
const UNMAILED = 'select count(*) from orders where id not in (select order_id from mails)'

/** Copies the shop without its short timeouts. After one, a slow charge would be repeated and a slow job dropped. */
function shopWith(checks: object): string {
  for (const folder of ['shop', 'ticket-shop'])
    cpSync(inRoot('resources', 'systems', folder), join(sandbox.dir, folder), { recursive: true })
  for (const file of globSync(join(sandbox.dir, '*shop', '*.mjs')))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(timeoutMs(?::| =)) \d+/g, '$1 60_000'))
  const shop = parse(readFileSync(inRoot('resources', 'systems', 'ticket-shop.yaml'), 'utf8')) as object
  return sandbox.file('ours.yaml', JSON.stringify({ ...shop, checks }))
}

/** One charge loses its answer. Then a query of the mailer stays unanswered, so it has a job when it is killed. */
async function runOf(isFixed: boolean, within: string) {
  shopWith({
    mailed: { each: 'order', then: { http: 'GET /orders/${id}', has: { mailed: true } }, within },
    'all-mailed': { finally: { sql: UNMAILED, in: 'db', is: 0 }, within },
    'one-row': { each: 'order', atMostOnce: { sql: ROWS, in: 'db' } },
    'one-call': { each: 'order', atMostOnce: { link: 'orders->payments', call: 'POST /charges' } },
  })
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1
title: Tickets
cluster: { system: ./ours.yaml, settings: { acknowledge: ${isFixed}, idempotencyKey: ${isFixed} } }
load: { rate: 8/s, arrivals: constant, mix: { order: 100 } }
phases: { warmup: 0s, baseline: 1s, faults: 5s, recovery: 1s }
timeline:
  - { id: lost, at: 0s, for: 2s, fault: lost-answer, as: reset, target: orders->payments, nth: 2 }
  - { id: held, at: 2s, for: 2s, fault: lost-call, target: mailer->db, first: 1 }
  - { id: killed, at: 4s, for: 500ms, fault: crash, target: mailer }
expect:
  - { metric: check, check: mailed, is: ok }
  - { metric: check, check: one-row, is: ok }
`,
  )
  const { stdout, stderr } = await sandbox.run('run', plan, '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  expect(report.end, stdout + stderr).toBe('COMPLETED')
  const database = join(sandbox.data, 'faultline.db')
  expect(report.checks).toMatchObject(declaredChecks(database, report.run))
  const store = openStore(database)
  try {
    const records = store.openRecords(report.run)
    const again = judge(records, parsePlan(records.header.planText, noDescriptions).plan!).report
    expect(JSON.parse(JSON.stringify(again.checks))).toEqual(report.checks)
  } finally {
    store.close()
  }
  return { report, verdicts: Object.fromEntries(report.checks!.map(({ name, verdict }) => [name, verdict])) }
}

it('finds the job that died with its worker and the order that was charged twice, and names both', async () => {
  const { report, verdicts } = await runOf(false, '6s')
  expect(verdicts).toEqual({
    mailed: 'violated',
    'all-mailed': 'violated',
    'one-row': 'violated',
    'one-call': 'violated',
    'order-stays': 'ok',
  })
  expect(report.verdict).toBe('NOT_HELD')
  expect(report.checks![2]).toMatchObject({ violations: 1, examples: [{ faults: ['lost'], found: '2 rows' }] })
  expect(report.faults.filter(({ unexercised }) => unexercised)).toEqual([])
  const { stdout } = await sandbox.run('show', report.run)
  expect(stdout).toContain(report.checks![0]!.examples[0]!.request)
})

it('finds nothing under the same faults once the shop is fixed', async () => {
  const { verdicts } = await runOf(true, '1m')
  expect(Object.values(verdicts)).toEqual(['ok', 'ok', 'ok', 'ok', 'ok'])
})

it('tries each check once, and says which ones a run could not use', async () => {
  const file = shopWith({
    mailed: { each: 'order', then: { sql: 'select * from mails where order_id = ${id}', in: 'db' }, within: '1m' },
    'no-table': { finally: { sql: 'select * from nothing', in: 'db' }, within: '0s' },
    'no-row': { each: 'order', atMostOnce: { sql: `${ROWS} and amount < 0`, in: 'db' }, within: '0s' },
    queued: { finally: { redis: 'LLEN jobs', in: 'queue', is: '<= 1' } },
    agrees: { finally: { command: 'echo ${printTime.ms}', is: 20 } },
    refutes: { finally: { command: 'false' }, within: '0s' },
  })
  const { code, stdout } = await sandbox.run('system', 'try', file, '--trust', '--json')
  const steps = (JSON.parse(stdout) as { steps: TrialStep[] }).steps.filter(({ step }) => step === 'check')
  expect(steps.map(({ request, ok, remedy }) => [request!.split(':')[0], ok, remedy])).toEqual([
    ['mailed', true, null],
    ['no-table', false, expect.stringContaining('unknown')],
    ['no-row', false, expect.stringContaining('checks.no-row')],
    ['queued', true, null],
    ['agrees', true, null],
    ['refutes', false, expect.stringContaining('checks.refutes')],
    ['order-stays', true, null],
  ])
  expect(code).toBe(99)
})
