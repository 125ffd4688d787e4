/** Timeouts in the window: they are measured for a system, shown as a picture, and lead to their plan. */
import { expectAccessible } from './axe'
import { expect, test } from './lab'
import { expectToFit } from './layout'
import { chooseMore, entry, openBuiltIn } from './screens'

const RUN_MS = 120_000

test('the timeouts of the shop are measured from its page, and shown on its map and in waterfalls', async ({ lab }) => {
  test.setTimeout(2 * RUN_MS)
  const { page } = lab
  await openBuiltIn(page, 'Shop')
  await chooseMore(page, 'Measure timeouts…')
  const start = page.getByRole('button', { name: 'Measure', exact: true })
  await page.getByLabel('Longest wait').fill('0')
  await expect(start).toBeDisabled()
  await page.getByLabel('Longest wait').fill('1.5')
  await expectToFit(lab, 'timeouts-start')
  await start.click()

  await expect(page.getByRole('listitem').filter({ hasText: /holding \d+ calls?/ })).not.toHaveCount(0, {
    timeout: RUN_MS,
  })
  await expectToFit(lab, 'timeouts-progress')
  await expectAccessible(page)

  await expect(page.locator('.headline')).toHaveText(/^\d+ flags?$/, { timeout: RUN_MS })
  await expect(page.getByRole('img', { name: /^Each link shows the longest time/ })).toContainText(
    /gateway->ordersnone within/,
  )
  await expect(page.locator('.waterfalls').getByRole('row', { name: /^payments POST/ })).toContainText(/\d m?s/)
  await expect(page.getByText('Availability')).toHaveCount(0)
  await expectAccessible(page)
  await expectToFit(lab, 'timeouts-result')

  await page.getByRole('main').getByRole('button', { name: 'Plan', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Save as plan' }).click()
  await expect(page.getByRole('tab')).toHaveText(['Timeouts', 'Services', 'Expectations'])
  await expect(page.getByRole('textbox', { name: 'Longest wait' })).toHaveValue('1.5s')
  await expect(page.getByRole('button', { name: 'Add fault' })).toHaveCount(0)
  await expectToFit(lab, 'timeouts-plan')

  await entry(page, 'Results').click()
  await expect(page.locator('[data-run] .badge')).toHaveText(/\d flags?$/)

  await entry(page, 'Systems').click()
  await expect(page.getByRole('button', { name: /^gateway → orders: none within/ })).toBeVisible()
})
