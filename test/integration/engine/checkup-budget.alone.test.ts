/** A check-up that its time budget has ended. */
import { expect, it } from 'vitest'
import type { Checkup } from '@shared/checkup/checkup'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

async function checkUp(budget: string): Promise<Checkup & { code: number | null }> {
  const words = ['faultline', '--set', 'cluster.nodes=1', '--only', 'crash-n1', '--budget', budget, '--json']
  const { code, stdout } = await sandbox.run('checkup', ...words)
  return { ...(JSON.parse(stdout) as Checkup), code }
}

it('begins anew with the same budget, and continues with a larger one', { timeout: 240_000 }, async () => {
  const [first, second, third] = [await checkUp('1s'), await checkUp('1s'), await checkUp('10m')]
  expect(first).toMatchObject({ code: 98, end: 'COMPLETED', left_out: ['crash-n1'] })
  expect(second.checkup).not.toBe(first.checkup)
  expect(third).toMatchObject({
    code: 0,
    checkup: second.checkup,
    rows: [{ runs: second.rows[0]!.runs }, { finding: null }],
  })
  expect(third).not.toHaveProperty('left_out')
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})
