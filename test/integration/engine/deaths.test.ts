/** Whichever process is killed during a run, the message is clear, the run is readable, and nothing is left behind. */
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox, kill } from './command-line'
import { expectErrored, expectGone, expectNothingLeft, midRun, NOTHING, onlyRun, PAUSE_PLAN, slowPlan } from './mid-run'
import { until } from '../../until'

const sandbox = emptySandbox()

describe('in the middle of a run', () => {
  it('the janitor is killed, and then the engine: another janitor has taken over and ends all processes, and the run is kept as ERRORED with its records', async () => {
    const burning = PAUSE_PLAN.replace(
      'timeline:\n',
      'timeline:\n  - { id: burn, at: 0s, for: 18s, fault: cpu, share: 30%, target: follower }\n',
    )
    const mid = await midRun(sandbox, burning)
    await until('the CPU burner runs', () => sandbox.byEntry('burner.js').length === 1)
    const [janitor] = sandbox.byEntry('janitor.js')
    kill(janitor!, 'SIGKILL')
    await until('another janitor watches', () => sandbox.byEntry('janitor.js').some((pid) => pid !== janitor))
    expect(mid.going.child.exitCode).toBeNull()
    mid.going.child.kill('SIGKILL')
    await expectGone(sandbox, mid)
    const run = await onlyRun(sandbox)
    expect(run).toMatchObject({ title: 'a bad moment', end: 'ERRORED' })
    const shown = await sandbox.run('show', run.run, '--json')
    expect(shown.code).toBe(0)
    const report = JSON.parse(shown.stdout) as Report
    expect(report).toMatchObject({ end: 'ERRORED', verdict: 'INCONCLUSIVE' })
    expect(report.requests.ok).toBeGreaterThan(0)
    expect(report.faults.find(({ id }) => id === 'fault-1')!.effective_ms).not.toBeNull()
  })

  it('the generator is killed: the run ends ERRORED and cleans up', async () => {
    const mid = await midRun(sandbox)
    kill(sandbox.byEntry('workload.js')[0]!, 'SIGKILL')
    await expectErrored(sandbox, mid, 'load generator')
  })

  it('Toxiproxy is killed, and the next one hangs: each is replaced, the faults stay active, and the run completes as invalid', async () => {
    const { going, ports } = await midRun(sandbox, slowPlan(7, '0s', '6s'))
    const [killed] = sandbox.byEntry('toxiproxy-server')
    kill(killed!, 'SIGKILL')
    await until('it is replaced', () => going.stderr().includes('exited unexpectedly (SIGKILL): restarted'))
    const [stopped] = sandbox.byEntry('toxiproxy-server')
    expect(stopped).not.toBe(killed)
    kill(stopped!, 'SIGSTOP')
    const ended = await going.ended
    expect(ended.stderr).toMatch(/Toxiproxy hung \(.* took longer than 2 s\): restarted/)
    expect(ended.code).toBe(98)
    const report = JSON.parse(ended.stdout) as Report
    expect(report).toMatchObject({ end: 'COMPLETED', valid: false })
    expect(report.invalid.filter((reason) => reason.startsWith('Toxiproxy'))).toHaveLength(2)
    expect(report.faults.map(({ undone_ms }) => undone_ms)).not.toContain(null)
    expect(report.cleanup.done).toBe(report.cleanup.of)
    await expectNothingLeft(sandbox, { ports })
  })

  it('engine and janitor are killed: the next start cleans up, and does not touch another lab', async () => {
    const beside = await sandbox.up('--nodes', '1')
    const besidePids = sandbox.processes()
    const [besideLab] = sandbox.labFolders()
    const { going } = await midRun(sandbox)
    const janitor = sandbox.byEntry('janitor.js').find((pid) => !besidePids.includes(pid))!
    kill(janitor, 'SIGSTOP')
    going.child.kill('SIGKILL')
    kill(janitor, 'SIGKILL')
    await going.ended
    expect(sandbox.processes().length).toBeGreaterThan(besidePids.length) // the paused node and Toxiproxy
    expect(await onlyRun(sandbox)).toMatchObject({ end: 'ERRORED' })
    expect(sandbox.processes().toSorted()).toEqual(besidePids.toSorted())
    expect(sandbox.labFolders()).toEqual([besideLab])
    expect((await fetch(`${beside.line.nodes[0]!.client}/healthz`)).status).toBe(200)
    beside.going.child.kill('SIGINT')
    expect((await beside.going.ended).code).toBe(0)
    expect(sandbox.leftovers()).toEqual(NOTHING)
  })
})
