/** The engine is killed at bad moments: while it applies a fault, and while it undoes one. */
import { describe, expect, it } from 'vitest'
import { emptySandbox, kill } from './command-line'
import { expectGone, ledgerOf, midRun, onlyRun, slowPlan, stagesOf } from './mid-run'
import { until } from '../../until'

const sandbox = emptySandbox()

/** Stops Toxiproxy, so that the engine's next call to it doesn't return. */
const holdUpCalls = (): void => kill(sandbox.byEntry('toxiproxy-server')[0]!, 'SIGSTOP')

const hasLease = (): boolean => ledgerOf(sandbox).text.includes('"type":"lease"')

describe('the engine is killed', () => {
  it('while it applies a fault: the undo was on the disk before, and nothing is left', async () => {
    const mid = await midRun(sandbox, slowPlan(20, '1s', '18s'), 'Phase baseline begins') // 2 s before the fault
    expect(hasLease()).toBe(false)
    holdUpCalls()
    await until('the lease is on the disk', hasLease)
    mid.going.child.kill('SIGKILL')
    await expectGone(sandbox, mid)
    expect(await onlyRun(sandbox)).toMatchObject({ end: 'ERRORED' })
    // the ledger is written before the event, so the engine may be killed between the two
    expect([[], ['requested']]).toContainEqual(await stagesOf(sandbox))
  })

  it('while it undoes a fault: nothing is left', async () => {
    const mid = await midRun(sandbox, slowPlan(20, '0s', '4s'))
    holdUpCalls()
    await until('the undo has begun', () => mid.going.stderr().includes('Ending the delay'))
    mid.going.child.kill('SIGKILL')
    await expectGone(sandbox, mid)
    const stages = await stagesOf(sandbox)
    expect(stages).toContain('undo-requested')
    expect(stages).not.toContain('undone')
  })
})
