/** Measures the references of a drill in the window, which needs two valid runs. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { drillOfText } from '../../src-main/drills/library'
import { expect, saveInto, shoot, test } from './lab'
import { writeSlowDisk } from './training'

test('a measurement can be stopped, and a finished one travels in the sealed file', async ({ lab }) => {
  const { page } = lab
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'Drills' }).click()
  await button('Write a drill').click()
  await writeSlowDisk(page)
  await page.getByLabel('Time limit').fill('8s')
  await page.getByRole('group', { name: 'Step 1' }).getByLabel('Start').fill('1s')
  await page.getByRole('group', { name: 'Step 1' }).getByLabel('Duration').fill('5s')

  await button('Measure').click()
  await expect(page.getByText(/^Measuring while nobody acts: 0:0[1-9]/)).toBeVisible()
  await button('Stop').click()
  await expect(page.getByText(/^Damage is scored only in a measured drill/)).toBeVisible()

  await button('Measure').click()
  await expect(page.getByText(/^Measuring with the remedy/)).toBeVisible({ timeout: 120_000 })
  await expect(page.getByText(/^Measured: /)).toBeVisible({ timeout: 120_000 })
  await shoot(page, 'drill-form-measured')
  await saveInto(lab.app, lab.data)
  await button('Hand out…').click()
  await expect(page.getByText(/Weather-stations\.drill$/)).toBeVisible()
  const [reference] = drillOfText(readFileSync(join(lab.data, 'Weather-stations.drill'), 'utf8')).references!
  expect(reference!.byTheBook).toBeLessThan(reference!.unattended)
  expect(await page.evaluate(() => window.faultline.call('runs:list', {}))).toEqual({ ok: true, value: [] })

  await page.getByLabel('Time limit').fill('9s')
  await expect(page.getByText(/^Damage is scored only in a measured drill/)).toBeVisible()
})
