/** A power cut while another program flushes the disk. It runs alone, because the flushes would spoil other cuts. */
import { execFile } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { powerCutRefusal } from '../../../src-main/faults/power-cut'
import { newFolder } from '../../folder'
import { emptySandbox } from '../engine/command-line'
import { ledger, runDown } from './ledger'

const refusal = await powerCutRefusal(newFolder())
const sandbox = emptySandbox()

/** A flush before that could spoil the lab's trial of the disk, and the run would be refused. */
const isUnderLoad = (): boolean =>
  globSync(join(sandbox.data, 'labs/*/nodes/*/ledger')).some(
    (file) => readFileSync(file, 'utf8').split('\n').length > 5,
  )

it('does not hold for a program that never syncs, and names the flush', async ({ skip }) => {
  skip(refusal !== null, String(refusal))
  const over = new AbortController()
  const flushing = (async () => {
    while (!over.signal.aborted && !isUnderLoad()) await delay(50)
    for (; !over.signal.aborted; await delay(50)) await promisify(execFile)('sync', ['-f', sandbox.dir])
  })()
  const { report } = await runDown(sandbox, ledger(false), 1).finally(() => (over.abort(), flushing))
  expect(report.faults[0]).toMatchObject({ flushed: true, not_shown: expect.stringContaining('flushed the disk') })
  expect(report.verdict).toBe(report.lost_writes === 0 ? 'INCONCLUSIVE' : 'NOT_HELD')
})
