/** A user's whole way without YAML: open, record, check up, fix, see it gone, choose a timeout, and export. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inRoot } from '../../src-main/setup/places.mjs'
import { expectAccessible } from './axe'
import { answerWith, expect, saveInto, shoot, test } from './lab'
import { resize } from './layout'

test('a missing timeout is found, fixed in the code, seen to be gone, and gets a value', async ({ lab }) => {
  const { app, page, data } = lab
  const [folder, saved] = [join(data, 'quotes'), join(data, 'saved')]
  cpSync(inRoot('test/services/quotes'), folder, { recursive: true })
  mkdirSync(saved)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const map = page.getByRole('region', { name: 'Services and links' })
  const details = page.getByRole('region', { name: 'Details' })
  const weaknessIn = (list: string) =>
    page.getByRole('list', { name: list }).getByRole('button', { name: /web doesn’t time out on prices/ })
  await resize(lab, 1024, 700)

  await button('Describe your system').click()
  await answerWith(lab, join(folder, 'Procfile'))
  await button('Choose files…').click()
  await expect(button('Record')).toHaveClass(/primary/)
  await button('Record').click()
  await button('Run them').click()
  const recording = page.getByRole('region', { name: 'Recording' })
  await (
    await fetch(
      `${await recording
        .getByText(/^http:/)
        .first()
        .textContent()}/quote`,
    )
  ).text()
  await expect(recording).toContainText('GET /quote')
  await button('Finish').click()
  await expect(page.getByRole('region', { name: 'Requests', exact: true })).toContainText('GET /quote')

  await button('Start check-up').click()
  await expect(button('Run them').or(button('Stop'))).toBeVisible()
  if (await button('Run them').isVisible()) await button('Run them').click()
  await expect(map.locator('.tried')).not.toHaveCount(0)
  await weaknessIn('Just found').click()
  await expect(details.locator('.waterfalls')).toBeVisible()
  await expect(map.locator('[data-marks="web->prices"] .mark')).not.toHaveCount(0)
  await shoot(page, 'fix-in-progress')
  await expectAccessible(page)
  const shown = await map.evaluateHandle((region) => {
    const texts = new Set<string>()
    new MutationObserver(() => texts.add(region.textContent)).observe(region, { childList: true, subtree: true })
    return texts
  })
  await button('Stop').click() // the experiments under load remain
  await weaknessIn('Open').click()
  expect(await shown.evaluate((texts) => [...texts].join('\n'))).not.toContain('No check-up yet')
  await expect(map.getByRole('button', { name: /^web → prices: none within/ })).toBeVisible()
  await shoot(page, 'fix-found')

  const code = readFileSync(join(folder, 'web.mjs'), 'utf8')
  const signal = 'signal: AbortSignal.timeout(Number(process.env.PRICES_TIMEOUT_MS))'
  writeFileSync(join(folder, 'web.mjs'), code.replace('signal: null', signal))
  await button('Check again').click()
  await expect(weaknessIn('Gone')).toBeVisible()
  await expect(details).toContainText(/no longer show it.*When it was last seen/)
  await shoot(page, 'fix-gone')

  await map.getByRole('button', { name: /^web → prices: [78]\d\d ms/ }).click()
  await button('Compare values').click()
  await details.getByLabel('Values', { exact: true }).fill('50ms, 300ms')
  await shoot(page, 'fix-link')
  await details.locator('[type="submit"]').click()
  await expect(page.getByText('Set PRICES_TIMEOUT_MS to 300 ms')).toBeVisible()
  await shoot(page, 'fix-value')

  await page.getByRole('button', { name: /^← / }).click()
  await expect(weaknessIn('Gone')).toBeVisible()
  await map.getByRole('button', { name: 'Open report' }).click()
  await expect(page.getByText('Since this check-up, 1 weakness has gone.')).toBeVisible()
  await page.getByRole('button', { name: /^← / }).click()
  await saveInto(app, saved)
  await button('Save report').click()
  await page.getByRole('menuitem', { name: 'HTML' }).click()
  await expect.poll(() => readdirSync(saved)).toEqual([expect.stringMatching(/\.html$/)])
  await expect
    .poll(() => readFileSync(join(saved, readdirSync(saved)[0]!), 'utf8'))
    .toMatch(
      /Gone.*?web doesn’t time out on prices.*?no longer show it.*?Set PRICES_TIMEOUT_MS to 300.ms.*?Last check-up/s,
    )
})
