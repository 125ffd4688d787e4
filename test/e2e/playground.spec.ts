/** Faults by hand: a playground, saved as a plan that repeats it. */
import { findEtcd } from '../../src-main/setup/etcd.mjs'
import { expectAccessible } from './axe'
import { expect, newestResult, shoot, showsCompletedRun, testInSharedWindow as test } from './lab'

test('what is broken by hand in a playground becomes a plan that repeats it', async ({ lab: { page } }) => {
  await page.keyboard.press('Control+3')
  await page.getByRole('button', { name: 'Start playground' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()

  const leader = await page.locator('[data-map-node].leader').getAttribute('data-map-node')
  await page.locator(`[data-map-node="${leader}"]`).click()
  await shoot(page, 'playground-menu')
  await page.getByRole('menuitem', { name: 'Crash' }).click()
  const active = page.getByRole('region', { name: 'Active faults' })
  await expect(active.getByText('crash-1')).toBeVisible()
  await expect(page.locator('.strip .fault')).toContainText('1 active fault')
  await expect(page.locator(`[data-node="${leader}"]`)).toHaveAttribute('data-state', 'down')
  await expect(page.locator(`[data-map-node="${leader}"].down`)).toBeVisible()
  await expect(page.locator('[data-map-node].leader')).toBeVisible()
  await page.locator(`[data-map-node="${leader}"]`).click()
  await page.getByRole('menuitem', { name: 'Pause' }).click()
  await expect(page.getByText(`${leader} is not running.`)).toBeVisible()
  await active.getByRole('button', { name: 'End crash-1' }).click()
  await expect(active.getByText('crash-1')).toBeHidden()

  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await page.locator('[data-link="n1-n2"]').focus()
  await page.keyboard.press('Enter')
  await page.getByRole('menuitem', { name: 'Cut both directions' }).click()
  await expect(page.locator('[data-link="n1-n2"]')).toHaveAttribute('data-state', 'cut')
  await expectAccessible(page)
  await shoot(page, 'playground')
  await page.getByRole('button', { name: 'Stop' }).click()

  await showsCompletedRun(page)
  const byHand = await newestResult(page)
  await page.getByRole('button', { name: 'Plan', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Save as plan' }).click()
  const bars = page.locator('[data-fault]')
  await expect(bars).toHaveCount(2)
  const names = await bars.evaluateAll((all) => all.map((bar) => bar.getAttribute('aria-label')))
  expect(names[0]).toMatch(/^crash leader, from [\d.]+ m?s for [\d.]+ m?s$/)
  // the cut link by role as well, since another node may lead in the repeated run
  expect(names[1]).toMatch(/^partition (leader<->follower#\d|follower#\d<->(leader|follower#\d)), from/)

  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await showsCompletedRun(page)
  const repeated = await newestResult(page)
  const planned = ({ timeline }: typeof byHand) =>
    timeline.faults.map(({ id, fault, planned }) => ({ id, fault, planned }))
  expect(planned(repeated)).toEqual(planned(byHand))
  expect(repeated.timeline.faults.map(({ id, effective }) => [id, effective !== null])).toEqual([
    ['crash-1', true],
    ['partition-1', true],
  ])
})

test('a link between real etcd members is cut on the map, with the faults that etcd supports', async ({
  lab: { page },
}) => {
  test.skip(!(await findEtcd({ make: false })).ok, 'etcd is missing')
  await page.keyboard.press('Control+3')
  await page.getByLabel('System').selectOption('etcd')
  await page.getByRole('button', { name: 'Start playground' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible({ timeout: 60_000 })
  await expect(page.getByRole('region', { name: 'Cluster' })).toContainText(/etcd \d+\.\d+/)

  await page.locator('[data-map-node="n1"]').click()
  await expect(page.getByRole('menuitem', { name: 'Pause' })).toBeVisible()
  await expect(page.getByRole('menuitem', { name: /Slow disk/ })).toBeHidden()
  await page.keyboard.press('Escape')
  await page.locator('[data-link="n1-n2"]').click()
  await page.getByRole('menuitem', { name: 'Cut this direction' }).click()
  await expect(page.locator('[data-link="n1-n2"]')).toHaveAttribute('data-state', 'cut')
  await expect(page.locator('[data-link="n2-n1"]')).toHaveAttribute('data-state', 'ok')
  await shoot(page, 'playground-etcd')
  await page.getByRole('button', { name: 'Stop' }).click()
  await showsCompletedRun(page, 60_000)
  await expect(page.getByText(/^etcd \d+\.\d+/)).toBeVisible()
  await shoot(page, 'result-etcd')
})
