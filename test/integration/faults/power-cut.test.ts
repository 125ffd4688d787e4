/** Power cuts of real processes: writes that were synced survive, and others are found as lost. */
import { mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { Report } from '@shared/run/report'
import { powerCutRefusal } from '../../../src-main/faults/power-cut'
import { programsOf } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'
import { emptySandbox } from '../engine/command-line'
import { ledger, planOf, runDown } from './ledger'
import type { RecordedRun } from './run-plan'

const refusal = await powerCutRefusal(newFolder())
const sandbox = emptySandbox()

/**
 * Any program can flush the disk, and some computers do so several times a minute. The result then says so, and the cut
 * is tried again.
 *
 * @param hasLoss whether the cut has dropped what it should. Then the flush came too early to matter
 */
async function unflushed<T extends { report: Report }>(
  attempt: () => Promise<T>,
  hasLoss: (result: T) => boolean,
): Promise<T> {
  for (let attempts = 1; ; attempts++) {
    const result = await attempt()
    if (attempts === 3 || hasLoss(result) || !result.report.faults?.some(({ flushed }) => flushed)) return result
  }
}

const lostWrites = ({ report }: RecordedRun) => report.expectations[0]!.observed
const run = (cluster: string, nodes: number, fault?: string): Promise<RecordedRun> =>
  unflushed(
    () => runDown(sandbox, cluster, nodes, fault),
    (cut) => Number(lostWrites(cut)) > 0,
  )

describe('on ext4', { timeout: 240_000 }, () => {
  beforeEach(({ skip }) => skip(refusal !== null, String(refusal)))

  it('a program that answers before it syncs loses writes, and keeps its config file', async () => {
    const cut = await run(ledger(false), 1)
    expect(cut.report.faults[0]!.dropped_bytes).toBeGreaterThan(0)
    expect(String(cut.event('down', 'observed').detail)).toMatch(/^n1 lost power; [\d,]+ unsynced bytes were dropped$/)
    expect(lostWrites(cut)).toBeGreaterThan(0)
  })

  it('it loses none in a crash', async () => {
    const crashed = await run(ledger(false), 1, 'crash')
    expect(lostWrites(crashed)).toBe(0)
    expect(crashed.report.faults[0]).not.toHaveProperty('dropped_bytes')
  })

  it('it loses none if it syncs, and its own syncs are not taken for a flush', async () => {
    const cut = await run(ledger(true), 1)
    expect(cut.stages('down')).toContain('observed')
    expect(cut.report.verdict).toBe('HELD')
    expect(lostWrites(cut)).toBe(0)
  })

  it('our nodes lose none, and none starts before all have lost their power', async () => {
    const cut = await run('system: faultline', 3)
    const changes = cut.events.filter(
      ({ kind, atNs }) => /^node-(exited|started)$/.test(kind) && atNs >= cut.event('down', 'requested').atNs,
    )
    expect(changes.slice(0, 6).map(({ kind }) => kind)).toEqual([
      ...Array(3).fill('node-exited'),
      ...Array(3).fill('node-started'),
    ])
    expect(cut.report.faults[0]!.dropped_bytes).toBeTypeOf('number')
    expect(lostWrites(cut)).toBe(0)
  })
})

// On other systems, every power cut is refused for another reason.
it.runIf(process.platform === 'linux')('on another file system, the run is refused before it starts', async () => {
  const data = mkdtempSync('/dev/shm/faultline-test-')
  onTestFinished(() => rmSync(data, { recursive: true, force: true }))
  const plan = sandbox.file('plan.yaml', planOf('system: faultline', 3, 'power-cut'))
  const { stdout } = await sandbox.start(['run', plan, '--json'], { FAULTLINE_DATA: data }).ended
  expect(JSON.parse(stdout).error).toMatchObject({ code: 'missing', message: expect.stringContaining('ext4') })
})

/** Each service keeps the names that it is sent in a store of its own. The last one has it in the user's folder. */
const STORES = {
  unsynced: { url: '${lax.url}', query: 'redis: "LPOS items ${uuid}", in: lax, is: ">= 0"' },
  synced: { url: '${safe.url}', query: 'redis: "LPOS items ${uuid}", in: safe, is: ">= 0"' },
  nofsync: { url: '${db.url}', query: 'sql: "select 1 from items where name = ${uuid}", in: db' },
  users: { url: 'sqlite:users.db', query: 'to: users, http: GET /, contains: "${uuid}"' },
}

const STORING = `system: 1
name: Stores
services:
  lax: { use: valkey, settings: { persistent: yes, appendfsync: no } }
  safe: { use: valkey, settings: { persistent: yes, appendfsync: always } }
  db: { use: postgresql, settings: { fsync: false }, seed: items.sql }
${forStores((name, { url }) => `${name}: { run: 'node "${join(import.meta.dirname, '../../services/stored.mjs')}"', env: { URL: "${url}" } }`)}
requests:
${forStores((name) => `${name}: { to: ${name}, http: "POST /\${uuid}" }`)}
checks:
${forStores((name, { query }) => `${name}: { each: ${name}, then: { ${query} } }`)}
`

function forStores(line: (name: string, store: { url: string; query: string }) => string): string {
  return Object.entries(STORES)
    .map((entry) => `  ${line(...entry)}`)
    .join('\n')
}

it.for([
  ['crash', 'ok'],
  ['power-cut', 'violated'],
])(
  'after a %s, the check of a part that does not sync is %s, and the user’s files keep all',
  { timeout: 240_000 },
  async ([fault, verdict], { skip }) => {
    skip(refusal !== null, String(refusal))
    try {
      for (const part of ['postgresql', 'valkey']) programsOf(part)
    } catch {
      skip('PostgreSQL or Redis is not installed')
    }
    sandbox.file('items.sql', 'create table items (id serial, name text);')
    sandbox.file('stores.yaml', STORING)
    const plan = `faultline: 1
title: The stores go down
cluster: { system: ./stores.yaml }
# PostgreSQL has to fill more than the page of its log that was synced before the load.
load: { rate: 100/s, mix: { unsynced: 10, synced: 10, nofsync: 70, users: 10 } }
phases: { warmup: 0s, baseline: 3s, faults: 4s, recovery: 3s }
timeline:
${['lax', 'safe', 'db', 'users'].map((node) => `  - { id: ${node}, at: 0s, for: 4s, fault: ${fault}, restart: 100ms, target: ${node} }`).join('\n')}
expect:
${forStores((name) => `- { metric: check, check: ${name}, is: ok }`)}
`
    const { report, stdout, stderr } = await unflushed(
      async () => {
        const ended = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
        return { ...ended, report: JSON.parse(ended.stdout) as Report }
      },
      (ended) => ended.report.expectations?.filter(({ held }) => held === false).length === 2,
    )
    expect(
      report.expectations?.map(({ observed }) => observed),
      stdout + stderr,
    ).toEqual([verdict, 'ok', verdict, 'ok'])
  },
)
