/** The screens that the README and the handbook show. */
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { inRoot } from '../../src-main/setup/places.mjs'
import { endTheIncident, fixTheShop, playUntilUpdate, write } from '../e2e/game-day'
import { expect, startSample, test as testInOwnWindow, testInSharedWindow as test } from '../e2e/lab'
import { openBuiltIn } from '../e2e/screens'

async function take(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0)
  await page.screenshot({ path: inRoot('resources/screenshots', `${name}.png`), animations: 'disabled' })
}

test('system: the shop after the first step of a check-up', async ({ lab: { page } }) => {
  await openBuiltIn(page, 'Shop')
  await page.getByRole('button', { name: 'Start check-up' }).click()
  await expect(page.getByRole('button', { name: 'Open run' })).toBeVisible({ timeout: 120_000 })
  await page.getByRole('button', { name: 'Stop', exact: true }).click() // the rest takes minutes
  await expect(page.getByRole('button', { name: 'Check again', exact: true })).toBeVisible()
  await expect(page.getByText('Usual remedy')).toBeAttached()
  await take(page, 'system')
})

test('result: the sample has held', async ({ lab: { page } }) => {
  await startSample(page)
  await expect(page.locator('.headline')).toContainText(/(?<!NOT )HELD/)
  await expect(page.getByRole('slider', { name: 'Time' })).toBeVisible()
  await take(page, 'result')
})

test('live: a shop without a timeout waits for its payments', async ({ lab: { page } }) => {
  const text = readFileSync(inRoot('resources/scenarios/51-no-timeout/plan.yaml'), 'utf8').replace(
    'system: shop',
    'system: shop, settings: { payTimeout: 0s }',
  )
  await page.evaluate((plan) => window.faultline.call('run:start', { text: plan }), text)
  await page.keyboard.press('Control+3')
  await expect(page.locator('[data-row="view"] td').first()).toHaveText(/^0\s?%/)
  await page.waitForTimeout(2_000) // so that the charts show some of the outage
  await take(page, 'live')
  await page.getByRole('button', { name: 'Stop' }).click()
  await expect(page.getByRole('button', { name: 'Open the result' })).toBeVisible()
})

test('planner: a slow leader, then a crash', async ({ lab: { page } }) => {
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).click()
  await page.keyboard.type('A slow leader, then a crash')
  await page.getByLabel('Hypothesis').fill('Service recovers, and no write is lost.')
  await page.getByRole('searchbox').fill('slow network')
  await page.getByRole('searchbox').press('Enter')
  await page.getByRole('button', { name: 'Add fault' }).click()
  await page.getByRole('searchbox').fill('kill leader')
  await page.getByRole('searchbox').press('Enter')
  await page.getByRole('button', { name: 'Use same as latency-1' }).click()
  await expect(page.locator('.cm-content')).toContainText('same as latency-1')
  await take(page, 'planner')
})

testInOwnWindow('game-day: the windows of the master and of the team, and the postmortem', async ({ lab }) => {
  const master = await playUntilUpdate(lab)
  await expect(lab.page.getByRole('list', { name: 'Messages' })).toContainText('Customer support')
  await master.emulateMedia({ colorScheme: 'dark' })
  await take(master, 'game-day-master')
  await take(lab.page, 'game-day-team')

  await fixTheShop(lab.page)
  await expect(lab.page.getByRole('list', { name: 'Messages' })).toContainText('Resolved at')
  await lab.page.getByRole('tab', { name: 'Updates' }).click()
  await write(lab.page, 'Status update', 'The cache was down. It is back, and customers can order again.')
  await endTheIncident(master)
  await lab.page.getByRole('button', { name: 'See the debrief' }).click()
  await lab.page.getByRole('button', { name: 'Postmortem', exact: true }).click()
  await expect(lab.page.getByRole('textbox', { name: 'What helped' })).toHaveValue(/Restart cache/)
  await take(lab.page, 'game-day-postmortem')
})
