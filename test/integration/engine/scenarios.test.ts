/** Runs some incidents: the bad configuration fails, the good one holds. The others are run by hand. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox, isInstalled, Sandbox } from './command-line'

const sandbox = emptySandbox()

it('a leader that receives nothing blocks all writes unless it checks its quorum', async () => {
  const table = join(sandbox.dir, 'table.md')
  const ended = await sandbox.run('scenarios', 'run', '7', '--out', table, '--json')
  const { runs } = JSON.parse(ended.stdout) as { runs: { configuration: string; as_wanted: boolean; report: Report }[] }
  expect(runs.map(({ configuration, report }) => [configuration, report.verdict])).toEqual([
    ['bad', 'NOT_HELD'],
    ['good', 'HELD'],
  ])
  expect(runs.every(({ as_wanted }) => as_wanted)).toBe(true)
  // on a busy machine a run may be invalid, but its verdict is the same
  expect(ended.code).toBe(runs.every(({ report }) => report.valid) ? 0 : 98)
  expect(readFileSync(table, 'utf8')).toMatch(
    /^\| 07-leader-hears-nobody \| unavailability\.longest, recovery \| [\d.]+ m?s, .+ \| [\d.]+ m?s, .+ \|$/m,
  )
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})

const hasServers = isInstalled('initdb') && (isInstalled('valkey-server') || isInstalled('redis-server'))
const PORTS_OF_SHOP = 500

// These runs mostly wait, so they run at the same time, each with a part of this file's ports.
it.skipIf(!hasServers).concurrent.for([71, 72, 73, 74])(
  'scenario %i violates its check of the ticket shop, and holds with its remedy',
  { timeout: 240_000 },
  async (number, { expect: expectHere, onTestFinished }) => {
    const own = new Sandbox()
    onTestFinished(() => own.close())
    const first = parseInt(process.env['FAULTLINE_PORTS']!) + (number - 71) * PORTS_OF_SHOP
    const ports = { FAULTLINE_PORTS: `${first}-${first + PORTS_OF_SHOP - 1}` }
    const { stdout } = await own.start(['scenarios', 'run', String(number), '--json'], ports).ended
    const { runs } = JSON.parse(stdout) as { runs: { report: Report }[] }
    expectHere(runs.map(({ report }) => [report.verdict, report.expectations[0]!.observed])).toEqual([
      ['NOT_HELD', 'violated'],
      ['HELD', 'ok'],
    ])
    expectHere(own.leftovers()).toEqual({ processes: [], labs: [] })
  },
)
