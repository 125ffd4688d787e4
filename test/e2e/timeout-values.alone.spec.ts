/** Comparing values for the timeout of a link, from a measurement like that of a check-up, which names no setting. */
import { execFileSync } from 'node:child_process'
import { inRoot } from '../../src-main/setup/places.mjs'
import { expectAccessible } from './axe'
import { expect, testWithData } from './lab'
import { expectToFit } from './layout'

const RUN_MS = 120_000

const test = testWithData((data) => {
  const system = inRoot('test', 'services', 'timeouts', 'values.yaml')
  const words = ['timeouts', system, '--only', 'backed', '--longest', '2s', '--set', 'timeouts.ask=failures', '--trust']
  const env = { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: data }
  execFileSync(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], { env, stdio: 'pipe' })
})
test.describe.configure({ timeout: 2 * RUN_MS })

test('one click finds the variable behind a timeout and compares values for it', async ({ lab }) => {
  const { page } = lab
  await page
    .getByRole('button', { name: /Timeouts of Values/ })
    .first()
    .click()
  const form = page.getByRole('region', { name: 'Compare values' })
  const start = form.getByRole('button', { name: 'Compare values' })
  await form.getByLabel('Link').selectOption('web->spare')
  await expect(form).toContainText("so it is probably in the code, or a library's default.")
  await expect(start).toBeHidden()
  await form.getByLabel('Link').selectOption('web->backed')
  await expect(form).toContainText('The lab first checks whether BACKED_TIMEOUT_MS sets this timeout.')
  await expect(form).toContainText('The latency of 100 ms is an assumption.')
  await form.getByLabel('Values').fill('50ms, 200ms')
  await expectAccessible(page)
  await start.click()

  await expect(page.getByText('Set BACKED_TIMEOUT_MS to 200 ms')).toBeVisible({ timeout: RUN_MS })
  await expect(page.getByRole('img', { name: /^Both costs of each value/ })).toBeVisible()
  await expect(page.getByText('This assumes a P99 of 100 ms.')).toBeVisible()
  await expectAccessible(page)
  await expectToFit(lab, 'timeout-values')

  // The run that has found the variable gives the link its range at once.
  await page.getByText('Runs', { exact: true }).last().click()
  await page
    .getByRole('row', { name: /^timeouts/ })
    .getByRole('button')
    .click()
  await form.getByLabel('Link').selectOption('web->backed')
  await form.getByLabel('Latency in production').fill('200ms')
  await expect(form).toContainText('The lower end is 400 ms')
  await expect(form.getByLabel('Values')).toHaveAttribute('placeholder', '200ms, 400ms, 550ms')
})
