/** Call by call in the window: it is started for a system, shows its findings as they come, and leads to their plans. */
import { findOnPath } from '../../src-main/setup/run.mjs'
import { expectAccessible } from './axe'
import { expect, test } from './lab'
import { expectToFit } from './layout'
import { chooseMore } from './screens'

const RUN_MS = 120_000
const isInstalled = (program: string): boolean => findOnPath(program, process.env['PATH']) !== null

test('call by call shows a finding of the ticket shop with its diagram, and opens its plan', async ({ lab }) => {
  test.skip(
    !isInstalled('initdb') || !['valkey-server', 'redis-server'].some(isInstalled),
    'needs PostgreSQL and Redis',
  )
  test.setTimeout(2 * RUN_MS)
  const { page } = lab
  await page.getByRole('navigation').getByRole('button', { name: 'Systems' }).click()
  await page.getByRole('button', { name: 'A ticket shop with four bugs' }).click()
  await chooseMore(page, 'Call by call')
  await page.getByRole('button', { name: 'Run them' }).click()

  await expect(page.getByRole('listitem').filter({ hasText: /^order .* if / })).not.toHaveCount(0, { timeout: RUN_MS })
  await expectAccessible(page)
  await expectToFit(lab, 'call-by-call-progress')
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await page.getByRole('button', { name: 'Open the result' }).click({ timeout: RUN_MS })

  const diagram = page.getByRole('table', { name: 'Calls under the fault' }).first()
  await expect(diagram.getByRole('img', { name: 'user → orders' }).first()).toBeVisible()
  await expect(diagram).toContainText(/never arrives|the answer is lost|is killed/)
  await expect(page.getByText(/^faultline run order-.*\.yaml$/).first()).toBeVisible()
  await expect(page.getByText('Usual remedy:').first()).toBeVisible()
  await expect(page.getByText('Availability')).toHaveCount(0)
  await expectAccessible(page)
  await expectToFit(lab, 'call-by-call-result')

  await page.getByRole('main').getByRole('button', { name: 'Plan', exact: true }).click()
  await page.getByRole('menuitem', { name: /^Plan of finding 1/ }).click()
  await expect(page.getByText('orSimilar')).toBeVisible()
  await expect(page.getByRole('tab')).toHaveText(['Call by call', 'Services', 'Expectations'])
  await expect(page.getByRole('button', { name: 'Add fault' })).toHaveCount(0)
  await expectAccessible(page)
  await expectToFit(lab, 'call-by-call-plan')
})
