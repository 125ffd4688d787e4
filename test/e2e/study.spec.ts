/** Compare starts from any plan, and the planner leads to the search for a breaking point. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expectAccessible } from './axe'
import { expect, shoot, testInSharedWindow as test } from './lab'
import { openCompare } from './screens'

const QUIET = `faultline: 1
title: Quiet
cluster: { nodes: 1 }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`
const SLOW = `faultline: 1
title: Slow leader
cluster: { nodes: 3 }
timeline: [{ id: slow, at: 1s, for: 3s, fault: latency, target: leader, latency: 80ms }]
expect: [{ metric: availability, is: ">= 99%" }]
`

function save(data: string, name: string, text: string): void {
  mkdirSync(join(data, 'plans'), { recursive: true })
  writeFileSync(join(data, 'plans', `${name}.yaml`), text)
}

test('a field of any plan is compared by a figure; the comparison stops and continues', async ({
  lab: { page, data },
}) => {
  save(data, 'quiet', QUIET)
  await openCompare(page)
  await page.getByLabel('Start from').selectOption({ label: 'Quiet' })
  await page.getByLabel('What to vary', { exact: true }).selectOption('load.rate')
  await page.getByLabel('Values to try').fill('20/s, 80/s')
  await page.getByRole('combobox', { name: 'Rank by' }).selectOption('goodput')
  await page.getByLabel('Runs of each').fill('1')
  await page.getByLabel('Runs of each').blur()
  await expect(page.getByText('At most 2 runs')).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Measure' }).click()
  await expect(page.getByText('Run 1 of at most 2')).toBeVisible()
  await page.getByRole('button', { name: 'Stop', exact: true }).click()
  await page.getByRole('button', { name: 'Continue', exact: true }).click()
  await expect(page.getByText('Run 2 of at most 2')).toBeVisible()
  await shoot(page, 'study-progress')
  await expect(page.getByRole('button', { name: 'Measure' })).toBeVisible()
  await expect(page.getByRole('cell', { name: 'rate 80/s' }).first()).toBeVisible()
  await expect(page.getByRole('button', { name: 'Continue', exact: true })).toBeHidden()
  await shoot(page, 'study-result')
})

test('a comparison of timeouts says which situation its plan lacks, and adds it', async ({ lab: { page, data } }) => {
  save(data, 'slow', SLOW)
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'More actions for slow' }).click()
  await page.getByRole('menuitem', { name: 'Compare' }).click()
  await page.getByLabel('What to vary', { exact: true }).selectOption({ label: 'Read timeout' })
  await page.getByLabel('Values to try').fill('250, 1s')
  await page.getByLabel('Values to try').blur()
  const missing = page.getByText(/no situation in which something is dead/)
  await expect(missing).toBeVisible()
  await shoot(page, 'study-missing')
  await page.getByRole('button', { name: 'Add what is missing' }).click()
  await expect(page.getByText(/id: dead-1.*fault: pause, target: leader/)).toBeVisible()
  await expect(missing).toBeHidden()
})

test('every number of a fault leads to the search for its breaking point', async ({ lab: { page, data } }) => {
  save(data, 'slow', SLOW)
  await page.getByRole('button', { name: 'Experiments', exact: true }).click()
  await page.getByRole('button', { name: 'Slow leader', exact: true }).click()
  await page
    .getByRole('group', { name: /^latency leader, from/ })
    .first()
    .click()
  const buttons = page.getByRole('button', { name: 'Find the breaking point' })
  await expect(buttons).toHaveCount(3) // for, latency and jitter
  await shoot(page, 'study-planner')
  await buttons.nth(1).click()
  await expect(page.getByRole('combobox', { name: 'What to vary' })).toHaveValue('timeline.slow.latency')
  await expect(page.getByRole('textbox', { name: 'From' })).toHaveValue('20ms')
  await expect(page.getByRole('textbox', { name: 'To' })).toHaveValue('320ms')
  await expect(page.getByRole('button', { name: 'Measure' })).toBeEnabled()
  await expectAccessible(page)
  await shoot(page, 'study-search')
})

test('the timeouts of trials can be typed, and the form shows the stalls that they have to survive', async ({
  lab: { page },
}) => {
  await openCompare(page)
  const typed = page.getByRole('textbox', { name: 'Election timeout of configuration 3, typed' })
  await typed.fill('1.5-3s')
  await typed.blur()
  await expect(page.getByRole('img', { name: /1500–3000 ms/ })).toBeVisible()
  await expect(page.getByLabel('Stalls to survive')).toHaveValue('400')
  await shoot(page, 'study-typed')
})
