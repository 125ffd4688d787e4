/** A check-up that ends between two runs, while its system is kept for the next one, leaves nothing behind. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const sandbox = emptySandbox()

/** A run writes its files after it has left its system. */
function hasFinishedRun(): boolean {
  const runs = join(sandbox.data, 'runs')
  return existsSync(runs) && readdirSync(runs).some((run) => existsSync(join(runs, run, 'report.json')))
}

it.each(['SIGINT', 'SIGKILL'] as const)('after %s', async (signal) => {
  const going = sandbox.start(['checkup', 'faultline', '--set', 'cluster.nodes=1', '--only', 'crash'])
  await until('the first run has ended', () => hasFinishedRun() || going.child.exitCode !== null)
  kill(going.pid, signal)
  const { code, stderr } = await going.ended
  expect(code, stderr).toBe(signal === 'SIGINT' ? 130 : null)
  if (signal === 'SIGKILL')
    await until('the janitor is done', () => sandbox.processes().length + sandbox.labFolders().length === 0)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})
