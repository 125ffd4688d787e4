/** The command line opens a recorded check-up. */
import { expect, it } from 'vitest'
import { dataFolderWith } from '../../records/judged'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const recordedCheckup = (): string => dataFolderWith('shop/checkup', sandbox.data).studies[0]!

it('checkup without a system lists the earlier check-ups', async () => {
  const id = recordedCheckup()
  expect((await sandbox.call('checkup')).stdout).toContain(id)
})

it('a check-up that is compared with itself has not got worse', async () => {
  const id = recordedCheckup()
  expect((await sandbox.call('compare', id, id)).stdout).toContain('0 experiments got worse')
})

it('the list of experiments says that the first two runs choose among more, and how to get them all', async () => {
  const { stdout } = await sandbox.call('checkup', 'shop', '--list')
  expect(stdout).toMatch(/^timeouts .*\ncall-by-call [^]*The first two runs[^]*--list --only "\*" lists them all/)
})
