/**
 * A plan is run several times from the planner, and its result opens into the runs. The test needs the machine alone:
 * beside other windows, requests are sent late, and an invalid run does not count as held.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, testInSharedWindow as test } from './lab'

const PLAN = `faultline: 1
title: Quiet
cluster: { nodes: 1 }
load: { rate: 50/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

test('a plan runs twice, and the list has one entry for both runs', async ({ lab: { page, data } }) => {
  mkdirSync(join(data, 'plans'), { recursive: true })
  writeFileSync(join(data, 'plans', 'quiet.yaml'), PLAN)
  await page.getByRole('button', { name: 'Experiments', exact: true }).click()
  await page.getByRole('button', { name: 'Quiet', exact: true }).click()
  await page.getByLabel('Number of runs').fill('2')
  await expect(page.getByText('about 10 s')).toBeVisible()
  await page.getByRole('button', { name: 'Run 2 times' }).click()
  await expect(page.getByText('Run 2 of 2')).toBeVisible()
  await expect(page.getByText('HELD IN 2 OF 2')).toBeVisible()

  await page.getByRole('button', { name: 'Results', exact: true }).first().click()
  await expect(page.locator('tr[data-run]')).toHaveCount(1)
  await page.getByRole('button', { name: /^Open “Quiet”/ }).click()
  await page
    .getByRole('button', { name: /^\d{8}-\d{6}-\w{4}$/ })
    .first()
    .click()
  await expect(page.getByRole('heading', { name: 'Quiet' })).toBeVisible()
  await page.getByRole('button', { name: 'All 2 runs' }).click()
  await expect(page.getByText('HELD IN 2 OF 2')).toBeVisible()
})
