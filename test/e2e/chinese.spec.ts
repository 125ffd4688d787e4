/** The window in Chinese: every screen fits, and nothing on it is still English. */
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { scenarios } from '../../src-main/studies/scenarios/scenario'
import { inRoot } from '../../src-main/setup/places.mjs'
import { openStore } from '../../src-main/store/store'
import { model } from '../unit/report/model'
import { closing, header } from '../unit/store/records'
import { expect, saveInto, shoot, testInChinese as test } from './lab'
import { expectToFit, resize } from './layout'
import { entry, SCREEN_KEYS } from './screens'

test.describe.configure({ mode: 'default' }) // one after another, so that one window is enough

/**
 * Returns the English sentences that a page shows: names of settings, faults and metrics are the same in every
 * language.
 */
const englishOn = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const found: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent!.trim()
      const box = walker.currentNode.parentElement!
      if (
        /[a-z]{2,} [a-z]{2,} [a-z]{2,}/i.test(text) &&
        !/\p{Script=Han}/u.test(text) &&
        !box.closest('pre, code, .cm-editor, .mono, script, style') &&
        box.checkVisibility()
      )
        found.push(text)
    }
    return [...new Set(found)]
  })

test('every screen is in Chinese and fits', async ({ lab }) => {
  const { page } = lab
  const shows = async (name: string): Promise<void> => {
    expect.soft(await englishOn(page), name).toEqual([])
    await expectToFit(lab, `zh-${name}`)
  }
  await expect(page.getByRole('navigation')).toContainText('故障演练')
  for (const key of SCREEN_KEYS) {
    const before = await page.getByRole('main').innerText()
    await page.keyboard.press(`Control+${key}`)
    if (key !== '1') await expect(page.getByRole('main')).not.toHaveText(before, { useInnerText: true })
    if (key === '6') await expect(page.locator('[data-configuration]')).toHaveCount(2)
    if (key === '8') await page.locator('summary').first().press('Enter')
    await shows(`screen-${key}`)
  }
  await entry(page, '系统').click()
  await page.getByRole('button', { name: '商店', exact: true }).click()
  await shows('system')
  await page.getByRole('button', { name: '更多' }).click()
  await page.getByRole('menuitem', { name: '参数对比' }).click()
  await page.getByLabel('要改变的参数', { exact: true }).selectOption({ label: '读超时' })
  await shows('system-compare')
})

test('a run that is stopped, and its result, are in Chinese', async ({ lab }) => {
  const { page } = lab
  await resize(lab, 1024, 700)
  await page.getByRole('button', { name: /^运行示例/ }).click()
  await expect(page.locator('.strip:not([data-state="STARTING"])')).toBeVisible()
  await shoot(page, 'screens/zh-live-run')
  await page.getByRole('button', { name: '停止', exact: true }).click()
  await page.getByRole('button', { name: '查看结果' }).click()
  await expect(page.getByText('运行中途停止：人为停止')).toBeVisible()
  await page.getByRole('button', { name: '全部展开' }).click()
  expect.soft(await englishOn(page), 'result').toEqual([])
  await expectToFit(lab, 'zh-result')

  await saveInto(lab.app, lab.data)
  await page.getByRole('button', { name: '保存报告' }).click()
  await page.getByRole('menuitem', { name: /PDF/ }).click()
  const pdf = (): string | undefined => readdirSync(lab.data).find((name) => name.endsWith('.pdf'))
  await expect.poll(pdf).toBeDefined()
  expect(readFileSync(join(lab.data, pdf()!), 'latin1')).toContain('NotoSansSC')
})

const PLAN = `faultline: 1
title: 购物车服务
hypothesis: 没有故障时，请求都成功。
cluster: { nodes: 1 }
load: { rate: 50/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

test('a repeat, and runs side by side, are in Chinese', async ({ lab }) => {
  const { page, data } = lab
  mkdirSync(join(data, 'plans'), { recursive: true })
  writeFileSync(join(data, 'plans', 'carts.yaml'), PLAN)
  const shows = async (name: string): Promise<void> => {
    expect.soft(await englishOn(page), name).toEqual([])
    await expectToFit(lab, `zh-${name}`)
  }
  await entry(page, '实验').click()
  await page.getByRole('button', { name: '购物车服务', exact: true }).click()
  await page.getByLabel('运行次数').fill('2')
  await shows('plan')
  await page.getByRole('button', { name: '运行 2 次' }).click()
  await expect(page.getByText(/^(2 次运行(中 \d 次未?达标|均无法判定)|结果无效)$/).first()).toBeVisible({
    timeout: 400_000,
  }) // disturbed runs are repeated
  await shows('repeat')
  await page
    .getByRole('button', { name: /^\d{8}-\d{6}-\w{4}$/ })
    .first()
    .click()
  await expect(page.getByRole('heading', { name: '购物车服务' })).toBeVisible()
  await page.getByRole('button', { name: '全部展开' }).click()
  await shows('run-of-repeat')

  const { plans } = scenarios(inRoot('resources', 'scenarios')).found[0]!
  const store = openStore(join(data, 'faultline.db'))
  for (const which of ['good', 'bad'] as const) {
    const { text } = plans[which]
    store.createRun({
      ...header(which),
      title: '半坏的交换机',
      planText: text,
      planSha256: createHash('sha256').update(text).digest('hex'),
    })
    store.closeRun(which, closing)
    store.saveModel(which, { ...model, planText: text, report: { ...model.report, run: which } })
  }
  store.close()
  await page.keyboard.press('Control+6')
  await page.getByRole('main').getByRole('button', { name: '对比' }).click()
  await expect(page.locator('.fact').first()).toBeVisible()
  await shows('side-by-side')
  await entry(page, '结果').click()
  await shows('runs')
})
