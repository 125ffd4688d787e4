/** A day of the course in a real window. */
import { expectAccessible } from './axe'
import { expect, newestResult, shoot, test } from './lab'
import { cutOff, resize } from './layout'

process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS'] = '3000'

test('a trainee finds a bad release among the recent changes, rolls it back, and changes a setting', async ({
  lab,
}) => {
  const { page } = lab
  await page.keyboard.press('Control+7')
  await expect(page.locator('[data-course="services"]')).toContainText('0 of 16 played')
  await shoot(page, 'course')
  await page.getByRole('button', { name: 'Play “Bookshop, day 1”' }).click()
  await page.getByRole('button', { name: 'Start', exact: true }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()

  await page.getByRole('button', { name: 'Change a setting' }).click()
  const release = page.getByRole('row').filter({ hasText: 'Support coupons' })
  await expect(release).toContainText('ordersVersion 3.8 → 4.0')
  await expect(page.getByRole('list', { name: 'Messages' })).toContainText('Pager')
  expect(await cutOff(page, ['.trainee button'])).toEqual([])
  await shoot(page, 'course-changes')
  await release.getByRole('button').click()
  await expect(page.locator('[data-action="rollback"][data-state="done"]')).toBeVisible()
  await expect(page.getByLabel('Value of ordersVersion')).toHaveValue('3.8')

  await page.getByLabel('Value of catalogTimeout').fill('3s')
  await page.keyboard.press('Enter')
  await expect(page.locator('[data-action="set"][data-state="done"]')).toBeVisible()
  await page.getByRole('button', { name: 'Add replicas' }).click()
  await page.getByRole('menuitem', { name: 'catalog' }).click()
  await expect(page.locator('[data-action="scale"][data-state="on"]')).toBeVisible()
  await resize(lab, 1024, 700)
  expect(await cutOff(page, ['.strip button', '.trainee .actions button'])).toEqual([])
  await expectAccessible(page)
  await shoot(page, 'course-small')

  await page.getByRole('button', { name: 'End the drill…' }).click()
  await page.getByLabel('What is wrong?').last().selectOption('bad-change')
  await page.getByRole('button', { name: 'See the debrief' }).click()
  await expect(page.getByRole('article')).toContainText('Version 4.0 of orders')
  expect((await newestResult(page)).drill!.truth).toMatchObject([{ cause: 'bad-change', nodes: ['orders'] }])
  await shoot(page, 'course-debrief')
})
