/** The relay is one more process that can die or stall, and one of its threads sleeps while connections hang. */
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'
import { expectErrored, expectGone, midRun, PAUSE_PLAN } from './mid-run'

const sandbox = emptySandbox()
const dropFor = (seconds: number): string =>
  PAUSE_PLAN.replace('faults: 20s, recovery: 7s', `faults: ${seconds}s, recovery: 3s, hold: 1s`).replace(
    'for: 18s, fault: pause, target: leader',
    'fault: partition, mode: drop, target: n1',
  )

// Only on Linux can a fault let new connections hang.
describe.skipIf(process.platform !== 'linux')('while a partition drops everything', () => {
  it('the engine is killed: no process and no port is left', async () => {
    const mid = await midRun(sandbox, dropFor(20))
    expect(sandbox.byEntry('relay.js')).toHaveLength(1)
    mid.going.child.kill('SIGKILL')
    await expectGone(sandbox, mid)
  })

  it('the relay is killed: the run ends ERRORED and cleans up', async () => {
    const mid = await midRun(sandbox, dropFor(20))
    kill(sandbox.byEntry('relay.js')[0]!, 'SIGKILL')
    await expectErrored(sandbox, mid, 'the relay exited unexpectedly')
  })

  it('the relay stalls for half a second: the run is invalid, and says why', async () => {
    const { going } = await midRun(sandbox, dropFor(4))
    const [relay] = sandbox.byEntry('relay.js')
    kill(relay!, 'SIGSTOP')
    const sinceMs = performance.now()
    await until('it has stalled long enough', () => performance.now() - sinceMs > 500)
    kill(relay!, 'SIGCONT')
    const { invalid } = JSON.parse((await going.ended).stdout) as Report
    expect(invalid).toContainEqual(expect.stringContaining('held up connections'))
  })
})
