/** The lists of scenarios and of faults. */
import { shots } from './axe'
import { expect, testInSharedWindow as test } from './lab'

test('scenarios and the catalogue of faults are listed, opened and read by keyboard', async ({ lab: { page } }) => {
  const shot = shots(page)
  await page.keyboard.press('Control+6')
  expect(await page.getByRole('main').innerText()).not.toMatch(/\b0 incidents/) // while they are being read
  const incidents = page.getByRole('list', { name: 'Incidents' })
  await expect(incidents.getByRole('listitem').first()).toBeVisible()
  const second = incidents.getByRole('button').nth(1)
  await second.focus()
  await page.keyboard.press('Enter')
  await expect(second).toHaveAttribute('aria-current', 'true')
  for (const which of ['bad', 'good']) {
    const configuration = page.locator(`[data-configuration="${which}"]`)
    await expect(configuration.getByRole('button', { name: new RegExp(`^Run ${which}: `) })).toBeEnabled()
    await expect(configuration).toContainText('not run yet')
  }
  await shot('scenarios')

  await page.getByRole('button', { name: '← Experiments' }).click()
  await page.getByRole('searchbox').fill('switch')
  await page.getByRole('region', { name: 'Real incidents' }).getByRole('button').first().press('Enter')
  await expect(incidents.locator('[aria-current]')).toContainText('switch')

  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).press('Enter')
  await page.getByRole('button', { name: 'Fault catalogue' }).press('Enter')
  await page.getByRole('searchbox', { name: 'Search faults' }).fill('latency')
  const latency = page.locator('[data-fault="latency"]')
  await latency.locator('summary').focus()
  await page.keyboard.press('Enter')
  await expect(latency).toContainText('required')
  await shot('faults')
})
