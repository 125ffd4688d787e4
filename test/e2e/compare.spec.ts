/** Comparing configurations: a forecast at once, then trials on real clusters. */
import { expectAccessible } from './axe'
import { expect, shoot, testInSharedWindow as test } from './lab'
import { openCompare } from './screens'

test('a new user gets a forecast at once, and then measures it', async ({ lab: { page } }) => {
  await openCompare(page)
  const forecast = page.getByRole('region', { name: 'Forecast' })
  const caption = forecast.getByRole('img')
  await expect(caption).toBeVisible()
  const before = await caption.getAttribute('aria-label')
  await page.getByRole('slider', { name: 'Longest timeout of configuration 1' }).fill('2000')
  await expect(caption).not.toHaveAttribute('aria-label', before!)
  await expectAccessible(page)
  await shoot(page, 'compare-forecast')

  await page.getByRole('button', { name: 'Remove configuration 1' }).click()
  await page.getByLabel('Trials of each').fill('4')
  await page.getByRole('combobox', { name: 'Nodes', exact: true }).selectOption('3')
  await expect(forecast).toHaveAttribute('aria-busy', 'false') // a new forecast keeps what is being typed
  await page.getByRole('button', { name: 'Measure' }).click()
  await expect(page.getByText(/Trial \d+ of 12/)).toBeVisible()
  await expect(page.getByText('PROVISIONAL', { exact: true })).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Earlier comparisons' })).toBeVisible()
  await expect(page.getByText(/ is (better|recommended)$|^No clear winner$|^None is good enough$/)).toBeVisible()
  await shoot(page, 'compare-result')
  const settings = page.getByRole('heading', { name: 'Settings for other systems' })
  if (await settings.isVisible()) {
    await settings.click()
    await page.getByText('raft_multiplier = 1').scrollIntoViewIfNeeded()
    await shoot(page, 'compare-settings')
  }

  await page.getByRole('button', { name: 'Measure' }).click()
  // A stop can be over within a frame, so the panel is read before the engine has answered.
  const panel = await page.getByRole('button', { name: 'Stop', exact: true }).evaluate(async (stop: HTMLElement) => {
    stop.click()
    await Promise.resolve()
    return stop.closest('section')!.textContent
  })
  expect(panel).toContain('Stopping…')
  await expect(page.getByRole('button', { name: 'Measure' })).toBeVisible()
})

test('two varied values become a grid with a heatmap', async ({ lab: { page } }) => {
  await openCompare(page)
  await page.getByLabel('Vary another value').selectOption({ label: 'PreVote' })
  await page.getByLabel('PreVote of configuration 2').selectOption({ label: 'off' })
  await page.getByRole('button', { name: 'Compare all 6 combinations' }).click()
  const heatmap = page.getByRole('img', { name: /^Median of every combination.*150–300 ms · preVote false: \d+ ms/ })
  await expect(heatmap).toBeVisible()
  await expectAccessible(page)
  await shoot(page, 'compare-grid')
  await page.getByRole('button', { name: 'Use the same PreVote for all' }).click()
  await expect(heatmap).toBeHidden()
})
