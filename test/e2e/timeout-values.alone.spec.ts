/** Comparing values for the timeout of a link, from the result that has measured it. */
import { execFileSync } from 'node:child_process'
import { inRoot } from '../../src-main/setup/places.mjs'
import { expectAccessible } from './axe'
import { expect, testWithData } from './lab'
import { expectToFit } from './layout'

const RUN_MS = 120_000

const test = testWithData((data) => {
  const system = inRoot('test', 'services', 'timeouts', 'values.yaml')
  const words = ['timeouts', system, '--only', 'backed', '--longest', '2s', '--trust']
  const env = { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: data }
  execFileSync(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], { env, stdio: 'pipe' })
})
test.describe.configure({ timeout: 2 * RUN_MS })

test('a stated latency gives a link its range, and one click compares values for it', async ({ lab }) => {
  const { page } = lab
  await page
    .getByRole('button', { name: /Timeouts of Values/ })
    .first()
    .click()
  const form = page.getByRole('region', { name: 'Compare values' })
  const start = form.getByRole('button', { name: 'Compare values' })
  await expect(start).toBeDisabled()
  await form.getByLabel('Link').selectOption('web->spare')
  await expect(form).toContainText("It is probably in the code, or a library's default.")
  await form.getByLabel('Link').selectOption('web->backed')
  await form.getByLabel('Latency in production').fill('200ms')
  await expect(form).toContainText('The lower end is 400 ms')
  await expect(form.getByLabel('Values')).toHaveAttribute('placeholder', '200ms, 400ms, 550ms')
  await form.getByLabel('Values').fill('100ms, 400ms')
  await expectAccessible(page)
  await start.click()

  await expect(page.getByText('Set BACKED_TIMEOUT_MS to 400 ms')).toBeVisible({ timeout: RUN_MS })
  await expect(page.getByRole('img', { name: /^Both costs of each value/ })).toBeVisible()
  await expectAccessible(page)
  await expectToFit(lab, 'timeout-values')
})
