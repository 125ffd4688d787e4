/** The first minute of a new user. It needs the machine alone, because it expects the verdict that the user sees. */
import { expect, newestResult, shoot, startSample, test } from './lab'

test('the sample runs to its end: its leader crashes and is replaced, and its expectations are met', async ({
  lab: { page },
}) => {
  await expect(page.getByRole('button', { name: /^Run the sample \(19 s\)/ })).toBeEnabled()
  await startSample(page)

  const leader = page.locator('[data-node][data-state="leader"]')
  await expect(page.locator('[data-node]')).toHaveCount(5)
  await expect(leader).toHaveCount(1)
  await expect(page.locator('.strip .fault')).toContainText('1 active fault')
  await expect(page.locator('[data-node][data-state="down"]')).toHaveCount(1)
  await expect(leader).toHaveCount(1)
  await shoot(page, 'sample-live')

  const verdict = page.locator('.headline')
  await expect(verdict).toBeVisible()
  const { report } = await newestResult(page)
  expect(report).toMatchObject({ end: 'COMPLETED', invalid: [], verdict: 'HELD', lost_writes: 0 })
  expect(report.cleanup.done).toBe(report.cleanup.of)
  await expect(verdict).toContainText('HELD')
  await expect(page.locator('.verdict')).toContainText('(the leader) crashed.')
  await expect(page.locator('p.opening.text').first()).toContainText(
    /\(the leader\) crashed\. n\d took over as the leader\./,
  )
  await shoot(page, 'sample-result')

  await page.getByRole('button', { name: 'Expand all' }).click()
  await expect(page.locator('[data-table="expectations"] tbody tr')).toHaveCount(report.expectations.length)
  const diagnosis = page.locator('[data-id="diagnosis"]')
  await expect(diagnosis.locator('[data-id^="incident-"] > summary').filter({ hasText: 'Crash' })).toHaveCount(1)
  await expect(diagnosis.locator('[data-table="compared"]')).toContainText(/crash-1\s*Crash\s*Crash\s*✓ yes/)
})
