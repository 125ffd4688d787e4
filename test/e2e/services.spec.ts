/** A system of services in the window: the playground, the result with its film, the planner and a drill. */
import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { dataFolderWith } from '../records/judged'
import { expectAccessible } from './axe'
import {
  expect,
  isShooting,
  newestResult,
  saveInto,
  shoot,
  SHOTS,
  showsCompletedRun,
  testInChinese,
  testInSharedWindow as test,
  testWithData,
} from './lab'
import { cutOff, expectToFit, resize } from './layout'
import { sendFrames, servicesFrame } from './live-frames'
import { chooseMore, openBuiltIn } from './screens'

process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS'] = '3000'

const OF_CLUSTERS = /\b(quorum|term|leader\w*|commit\w*|elect\w+|raft|followers?)\b/gi

async function expectNothingOfClusters(part: Locator): Promise<void> {
  expect.soft((await part.innerText()).match(OF_CLUSTERS)).toBeNull()
}

/** The middle of a curve's frame may be beside the curve, so this uses the keyboard. */
async function onLink(page: Page, link: string, action: string | RegExp): Promise<void> {
  await page.locator(`[data-link="${link}"] [role=button]`).press('Enter')
  await page.getByRole('menuitem', { name: action }).click()
}

test('the shop is broken by hand, its film plays, and the faults become a plan', async ({ lab }) => {
  const { app, page, data } = lab
  await openBuiltIn(page, 'Shop')
  await page.getByRole('tab', { name: 'Requests' }).click()
  await expect(page.getByRole('region', { name: 'Requests' })).toContainText('POST /orders')
  await expectToFit(lab, 'services-system')
  await chooseMore(page, 'Compare')
  const fields = page.getByLabel('What to vary', { exact: true })
  await expect(fields.getByRole('option').nth(1)).toHaveText('payTimeout')
  expect((await fields.getByRole('option').allTextContents()).join()).not.toMatch(/elect|leader|cluster\.|load\./i)
  const figures = await page.getByRole('combobox', { name: 'Rank by' }).locator('option').allTextContents()
  expect(figures).toContain('P99 response time')
  expect(new Set(figures).size).toBe(figures.length)
  await fields.selectOption({ label: 'payTimeout' })
  await page.getByLabel('Values to try').fill('300ms, 3s')
  await page.getByLabel('Values to try').blur()
  await expect(page.getByRole('button', { name: 'Measure' })).toBeEnabled()
  await expect(page.locator('.screen')).not.toContainText(/leader|fault:|metric:/i)
  const hangs = page.getByRole('checkbox', { name: /: Hangs$/ })
  for (const one of await hangs.all()) await one.uncheck()
  await expect(page.getByText('Tick “Hangs” on the link that has this timeout.')).toBeVisible()
  await page.getByRole('checkbox', { name: /→ payments: Hangs$/ }).check()
  await expect(page.getByText('Tick “Hangs” on the link that has this timeout.')).toBeHidden()
  await expect(page.getByRole('list', { name: 'Expectations' })).toContainText(
    /during the partition on \w+→payments: at most/,
  )
  await expectToFit(lab, 'services-compare')
  await page.getByRole('button', { name: '← Shop' }).click()
  await page.getByRole('button', { name: 'Playground' }).click()
  await expect(page.locator('[data-label="orders->payments"]')).toHaveText(/^[1-9][\d.]*\/s$/)
  await expect(page.locator('[data-link]')).toHaveCount(6)

  await page.locator('[data-link="stock->cache"] [role=button]').press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Refuse connections' })).toBeVisible()
  await expect(page.getByRole('menuitem', { name: /503/ })).toBeHidden() // the cache doesn't speak HTTP
  await page.keyboard.press('Escape')
  await onLink(page, 'orders->payments', 'Answer all calls with 503')
  await expect(page.locator('[data-label="orders->payments"] .mark')).toHaveText('→ 503')
  await expect(page.locator('[data-row="order"]')).toContainText('503')
  await onLink(page, 'gateway->stock', 'Delay answers by 300 ms')
  await expect(page.locator('[data-label="gateway->stock"] .mark')).toHaveText('← 300ms')
  await page.getByRole('button', { name: 'Actions: cache' }).click()
  await page.getByRole('menuitem', { name: 'Crash' }).click()
  await expect(page.locator('[data-service="cache"]')).toHaveAttribute('data-state', 'down')
  await page.getByRole('button', { name: 'Actions: orders', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Deploy another value…' }).click()
  const deployment = page.getByRole('dialog', { name: 'Deploy to orders' })
  await deployment.getByLabel('Setting or variable').selectOption('payTimeout')
  await deployment.getByLabel('New value').fill('soon')
  await deployment.getByRole('button', { name: 'Deploy' }).click()
  await expect(deployment).toContainText('payTimeout: ')
  await shoot(page, 'services-deploy')
  await deployment.getByLabel('New value').fill('700ms')
  await deployment.getByRole('button', { name: 'Deploy' }).click()
  await expect(page.locator('[data-fault$="deploy-1"]')).toContainText('was started with')
  await expectNothingOfClusters(page.locator('.screen'))
  await expectAccessible(page)
  await expectToFit(lab, 'services-live')
  await resize(lab, 1024, 700)
  await expect.poll(() => cutOff(page, ['[data-service]', '[data-row] > *', '.plot'])).toEqual([])
  await page.getByRole('button', { name: 'Stop' }).click()

  await showsCompletedRun(page)
  await expectNothingOfClusters(page.locator('.screen'))
  await expectToFit(lab, 'services-result')
  const { timeline } = await newestResult(page)
  await page.getByRole('button', { name: 'Film', exact: true }).click()
  const player = page.getByRole('complementary', { name: 'Film of the run' })
  await player.getByRole('button', { name: 'Next event' }).focus()
  for (const _ of timeline.faults) await page.keyboard.press(']')
  await expect(player.locator('[data-label="gateway->stock"] .mark')).toHaveText('← 300ms')
  await expectToFit(lab, 'services-player')

  await saveInto(app, data)
  await player.getByRole('button', { name: 'Save film' }).click()
  await expect(page.getByText(/^Saved: /)).toBeVisible()
  const file = join(
    data,
    readdirSync(data).find((name) => name.endsWith('.html'))!,
  )
  const hash = `t=${(timeline.faults.at(-1)!.effective![0] + 50) / 1_000}`
  const film = await app.evaluate(
    async ({ BrowserWindow }, at) => {
      const window = new BrowserWindow({ width: 1024, height: 700, useContentSize: true })
      await window.loadFile(at.file, { hash: at.hash })
      const text = (await window.webContents.executeJavaScript(
        `new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => resolve(document.querySelector('.film').innerText))))`,
      )) as string
      const picture = at.isShooting ? (await window.webContents.capturePage()).toPNG().toString('base64') : ''
      window.destroy()
      return { text, picture }
    },
    { file, hash, isShooting },
  )
  if (isShooting) writeFileSync(join(SHOTS, 'services-film.png'), film.picture, 'base64')
  for (const shown of ['→ 503', '← 300ms', 'cache']) expect.soft(film.text).toContain(shown)
  expect.soft(film.text.match(OF_CLUSTERS)).toBeNull()

  await page.getByRole('button', { name: 'Plan', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Run again with…' }).click()
  const again = page.getByRole('dialog')
  await again.getByLabel('payTimeout').fill('300ms')
  await again.getByLabel('payTimeout').blur()
  await expect(again.getByRole('button', { name: 'Run', exact: true })).toBeEnabled()
  await expect(again.getByLabel(/Election timeout|Heartbeat|Nodes/)).toHaveCount(0)
  await expectToFit(lab, 'services-run-again')
  await again.getByRole('button', { name: 'Cancel' }).click()

  await page.getByRole('button', { name: 'Plan', exact: true }).click()
  await page.getByRole('menuitem', { name: 'Save as plan' }).click()
  await expect(page.locator('[data-fault]')).toHaveCount(4)
  await expect(page.locator('.cm-content')).not.toContainText('outline')
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeEnabled()
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'Results' }).click()
  await expect(page.locator('[data-run]')).toHaveCount(1)
  await expectNothingOfClusters(page.locator('.screen'))
})

test('twelve services with a cluster among them fit on the map', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+3')
  await sendFrames(lab, servicesFrame())
  await expect(page.locator('[data-map-node].leader')).toHaveAttribute('data-map-node', 'db2')
  await expect(page.locator('[data-link="catalog->db"]')).toHaveAttribute('data-state', 'cut')
  await expect.poll(() => cutOff(page, ['[data-service]'])).toEqual([])
  await expectToFit(lab, 'services-many')

  await resize(lab, 1024, 700)
  await expect(page.locator('[data-service="recommendationService"] .name')).toHaveText(['recommendation', 'Service'])
  await expect(page.locator('[data-row="get_rank_update"]')).toContainText('over 500 ms')
  await expect.poll(() => cutOff(page, ['.strip .title', '.strip dd', '[data-row] > *'])).toEqual([])
  // The map of so many services pushes the rest down.
  await page.locator('.screen').evaluate((screen) => screen.scrollTo(0, screen.scrollHeight))
  expect(await cutOff(page, ['[data-fault] > *', '[data-fault] span', '.log .source'])).toEqual([])
})

const testWithShopRuns = testWithData((data) => dataFolderWith('shop/checkup', data))

testWithShopRuns('two runs of the shop are shown side by side', async ({ lab: { page } }) => {
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: 'Results' }).click()
  await page.locator('[data-run]').locator('button.fold').click()
  const runs = page.locator('[data-run].part')
  await expect(runs).toHaveCount(2)
  for (const run of await runs.all()) await run.getByRole('checkbox').check()
  await page.locator('.screen').getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(page.locator('.comparison table').first()).toBeVisible()
  await expectNothingOfClusters(page.locator('.screen'))
  await shoot(page, 'services-side-by-side')
})

test('the planner makes a valid plan for the shop without typing YAML', async ({ lab }) => {
  const { page } = lab
  const text = page.locator('.cm-content')
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'New plan' }).click()
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await page.getByLabel('System').selectOption('shop')
  await page.getByRole('tab', { name: 'Load' }).click()
  await page.getByLabel('browse').fill('200')
  await page.getByLabel('browse').blur()
  await expect(text).toContainText('mix: { order: 50, view: 50, browse: 200 }')
  await shoot(page, 'services-mix')

  await page.getByRole('tab', { name: 'Fault' }).click()
  await expect(page.getByRole('button', { name: /^transfer/ })).toBeHidden()
  await page.getByRole('button', { name: /^latency/ }).click()
  await page.getByRole('button', { name: 'orders → payments' }).press('Enter')
  await page.getByRole('button', { name: 'answers', exact: true }).click()
  await expect(text).toContainText('target: payments->orders')
  await expectAccessible(page)
  await expectToFit(lab, 'services-planner')

  await page.getByRole('tab', { name: 'Expectations' }).click()
  await page.getByLabel('Metric').first().selectOption('calls')
  await expect(text).toContainText('link: gateway->orders')
  await expect(page.getByRole('button', { name: 'Run', exact: true })).toBeEnabled()
  await expectNothingOfClusters(page.locator('.screen'))
  await shoot(page, 'services-expectations')
})

testInChinese('a trainee finds the frozen replica of the shop, and isolating it helps', async ({ lab }) => {
  const { page } = lab
  await page.keyboard.press('Control+7')
  await page.getByRole('button', { name: '开始“结算下单”' }).click()
  await expectNothingOfClusters(page.locator('.screen'))
  await shoot(page, 'services-drill-brief')
  await page.getByRole('button', { name: '开始', exact: true }).click()
  await page.getByRole('tab', { name: '调用' }).click({ timeout: 120_000 })
  await expect(page.locator('[data-row="view"] td').first()).toHaveText(/^0\s?%/)
  await expect(page.locator('[data-map-node].running')).toHaveCount(2)
  await expectAccessible(page)
  await expectToFit(lab, 'services-drill')

  await page.getByRole('tab', { name: '各节点' }).click()
  const replicas = page.locator('[data-metric="calls"] [data-place^="payments"]')
  await expect(replicas).toHaveCount(2)
  await expectToFit(lab, 'services-drill-nodes')
  await page.getByRole('tab', { name: '调用' }).click()

  const answerOf = (node: string) =>
    page.evaluate(
      async (id) => JSON.stringify(await window.faultline.call('drill:move', { kind: 'look', at: 'status', node: id })),
      node,
    )
  const frozen = (await answerOf('payments1')).includes('ok\\":true') ? 'payments2' : 'payments1'
  await page.getByRole('button', { name: '通报故障' }).click()
  await page.getByLabel('哪里出了问题？').selectOption('pause')
  await page.getByLabel('在哪里？').selectOption(frozen)
  await page.getByRole('button', { name: '保存' }).click()
  await page.getByRole('button', { name: `操作：${frozen}` }).click()
  await page.getByRole('menuitem', { name: '隔离' }).click()
  await expect(page.locator('[data-row="view"] td').first()).toHaveText(/^100\s?%/)
  await shoot(page, 'services-drill-fixed')
  await page.getByRole('tab', { name: '各节点' }).click()
  await expect(replicas).toHaveText(frozen === 'payments1' ? [/^0\/s/, /[1-9]/] : [/[1-9]/, /^0\/s/])
  await page.getByRole('tab', { name: '手册' }).click()
  await expectNothingOfClusters(page.locator('.screen'))

  await page.getByRole('button', { name: '结束演练…' }).click()
  await page.getByRole('dialog').getByRole('button', { name: '查看复盘' }).click()
  await expect(page.getByText('发生了什么', { exact: true })).toBeVisible()
  const { drill } = await newestResult(page)
  expect(drill!.truth).toMatchObject([{ cause: 'pause', nodes: [frozen] }])
  expect(drill!.parts.find(({ part }) => part === 'diagnosis')).toMatchObject({ earned: 30 })
  await expectNothingOfClusters(page.locator('.screen'))
  await shoot(page, 'services-debrief')
})
