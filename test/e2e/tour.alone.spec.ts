/**
 * A run from Experiments over Live to Results, and the records of its faults. It runs alone, because the diagnosis
 * takes the delays of a busy computer for jitter.
 */
import { readFile } from 'node:fs/promises'
import { headlineOf } from '@shared/result/outcome'
import type { Report } from '@shared/run/report'
import { shots } from './axe'
import { expect, saveInto, shoot, testInSharedWindow as test } from './lab'

test('a run goes by clicking from Home over Live to Results; its faults are seen where they act, and each has its record', async ({
  lab: { app, page, data },
}) => {
  const shot = shots(page)
  await shoot(page, 'home')
  await page.getByRole('navigation').getByRole('button', { name: 'Experiments' }).click()
  await page.getByRole('button', { name: 'Run “A tour of the faults”' }).click()

  const list = page.getByRole('region', { name: 'Active faults' })
  // All of them last for 6 s. On a busy machine that is too short to look at one after the other.
  await Promise.all([
    expect(list.getByText('slow-link')).toBeVisible(),
    expect(page.locator('[data-zone]')).toHaveCount(2),
    expect(page.locator('[data-link="n1-n3"]')).toHaveAttribute('data-state', 'slow'),
    expect(page.locator('[data-link="n4-n2"]')).toHaveAttribute('data-state', 'touched'),
    expect(page.locator('[data-node="n5"]').getByRole('img', { name: /^slow-disk: fsync-slow 40ms/ })).toBeVisible(),
    expect(page.locator('[data-node="n2"]').getByRole('img', { name: /^wrong-clock: clock-step 5s/ })).toBeVisible(),
    expect(list.locator('[data-family="storage"]')).toContainText(/fsync-slow 40ms\s*[\d.]+ ms/),
  ])
  await shot('live-tour')

  const verdict = page.locator('.headline')
  await expect(verdict).toBeVisible()
  for (const chart of ['Requests', 'Availability', 'Response']) {
    await expect(page.getByRole('img', { name: new RegExp(`^${chart}: [1-9]\\d* values`) })).toBeVisible()
  }
  const lane = page.getByRole('button', { name: /^slow-disk \(fsync-slow\) on n5/ })
  await lane.focus()
  await page.keyboard.press('Enter')
  const record = page.getByRole('dialog', { name: 'slow-disk' })
  await expect(record).toContainText(/configured 40 ms, measured [\d.]+/)
  const stages = record.locator('[data-table="stages-slow-disk"]')
  for (const stage of ['planned', 'requested', 'acknowledged', 'effect confirmed', 'undone'])
    await expect(stages.getByRole('cell', { name: stage, exact: true })).toBeVisible()
  await expect(record).toContainText('NODE n5')
  await shot('fault-record')
  await page.keyboard.press('Escape')
  await expect(record).toBeHidden()
  await shot('result-tour')

  await page.locator('[data-id="faults"] > summary').click()
  await page.locator('[data-table="recovery"]').getByRole('button', { name: 'Details of crash-1' }).click()
  await expect(page.getByRole('dialog', { name: 'crash-1' })).toContainText('SIGNAL')
  const steps = page.locator('[data-table="steps-crash-1"]')
  for (const step of ['effective', 'new leader elected', 'service restored'])
    await expect(steps.getByRole('cell', { name: step, exact: true })).toBeVisible()
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Expand all' }).click()
  await expect(page.locator('[data-table="checks"] tbody tr')).toHaveCount(5)
  await expect(page.locator('[data-table="round-trips"]')).toContainText('With Toxiproxy')
  const diagnosis = page.locator('[data-id="diagnosis"]')
  await expect(diagnosis.locator('[data-table="compared"]')).toContainText(/crash-1\s*Crash\s*Crash\s*✓ yes/)
  const evidence = diagnosis.getByRole('button', { name: /on the timeline$/ }).first()
  await evidence.click()
  await expect(page.locator('.readout')).toContainText(await evidence.innerText())
  await expect(page.locator('.timeline')).toBeInViewport({ ratio: 1 })

  await saveInto(app, data)
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.getByRole('menuitem', { name: 'JSON' }).click()
  const saved = page.getByText(/^Saved: /)
  await expect(saved).toBeVisible()
  const report = JSON.parse(await readFile((await saved.innerText()).replace('Saved: ', ''), 'utf8')) as Report
  expect(report.end).toBe('COMPLETED')
  expect(report.cleanup.done).toBe(report.cleanup.of)
  await expect(verdict).toContainText(headlineOf(report))
  await expect(page.locator('[data-table="expectations"] tbody tr')).toHaveCount(report.expectations.length)

  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  const row = page.locator(`tr[data-run="${report.run}"]`)
  await expect(row).toContainText(headlineOf(report))
  const started = await row.locator('td.one-line').innerText()
  await row.getByRole('button').click()
  await expect(verdict).toContainText(headlineOf(report))
  await expect(page.locator('article header').first()).toContainText(started)
  await expect(page.getByText(report.run, { exact: true }).first()).toBeVisible()
})
