/** Runs one incident: the bad configuration fails, the good one holds. The other incidents are run by hand. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox } from './command-line'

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
