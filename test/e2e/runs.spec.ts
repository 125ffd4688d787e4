/** The list of runs: studies, search, labels, comparison and deletion. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from '@playwright/test'
import type { ReportModel } from '@shared/run/report'
import { scenarios } from '../../src-main/studies/scenarios/scenario'
import { openStore } from '../../src-main/store/store'
import { model } from '../unit/report/model'
import { closing, header, operations } from '../unit/store/records'
import { recordStudies } from '../unit/store/studies'
import { expectAccessible } from './axe'
import { expect, saveInto, shoot, testInSharedWindow as test } from './lab'
import { expectToFit, resize } from './layout'

const { report } = model
const plan = (preVote: boolean): string => `${model.planText}  raft: { preVote: ${preVote} }\n`
const results: Record<string, ReportModel> = {
  'run-a': {
    ...model,
    planText: plan(false),
    report: { ...report, run: 'run-a', elections: 103, availability: { ...report.availability, requests: 0.519 } },
  },
  'run-b': {
    ...model,
    planText: plan(true),
    report: { ...report, run: 'run-b', elections: 0, availability: { ...report.availability, requests: 1 } },
  },
  'run-c': { ...model, report: { ...report, run: 'run-c', verdict: 'NOT_HELD', faults: [] } },
}

/** Stores the runs, oldest first, and a report file of run-c. */
function record(data: string): void {
  const store = openStore(join(data, 'faultline.db'))
  Object.entries(results).forEach(([run, result], i) => {
    store.createRun(header(run, Date.UTC(2026, 0, 1 + i)))
    for (let n = 0; n < 300; n++) store.append(run, 'operations', operations)
    store.closeRun(run, {
      ...closing,
      ...(run === 'run-c' ? { end: 'CANCELED', stoppedBy: 'person' } : { end: 'COMPLETED', stoppedBy: null }),
    })
    store.saveModel(run, result)
  })
  store.close()
  mkdirSync(join(data, 'runs', 'run-c'), { recursive: true })
  writeFileSync(join(data, 'runs', 'run-c', 'report.json'), '{}')
}

const runIds = (page: Page): Promise<(string | null)[]> =>
  page.locator('tr[data-run]').evaluateAll((rows) => rows.map((row) => row.getAttribute('data-run')))

test('runs are searched, sorted, labelled, compared and deleted', async ({ lab: { app, page, data } }) => {
  record(data)
  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  const row = (run: string) => page.locator(`tr[data-run="${run}"]`)
  await expect(row('run-a')).toContainText('51.90 %')
  expect(await runIds(page)).toEqual(['run-c', 'run-b', 'run-a'])
  await expect(row('run-c')).toContainText(/had not held until then.*CANCELED/)
  await page.getByRole('button', { name: 'Availability', exact: true }).click()
  expect(await runIds(page)).toEqual(['run-b', 'run-c', 'run-a'])

  await row('run-a').hover()
  await row('run-a')
    .getByRole('button', { name: /^(Add|Edit) note/ })
    .click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Note').fill('before the upgrade')
  await dialog.getByLabel('Tags').fill('nightly, weekly')
  await expectAccessible(page)
  await dialog.getByRole('button', { name: 'Save' }).click()
  await expect(row('run-a')).toContainText('nightlyweeklybefore the upgrade')
  await page.getByRole('searchbox').fill('UPGRADE night')
  await expect(page.locator('tr[data-run]')).toHaveCount(1)
  await row('run-a').getByText('51.90 %').click() // the whole row opens the run
  await expect(page.locator('.result')).toContainText('before the upgrade')

  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  await page.getByRole('searchbox').fill('')
  for (const run of ['run-b', 'run-a']) await row(run).getByRole('checkbox').check()
  await expectAccessible(page)
  await page.getByRole('main').getByRole('button', { name: 'Compare' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'Only preVote differs: 103 → 0 elections, availability 51.90 % → 100 %',
  )
  await expect(page.getByText('no statistical proof')).toBeVisible()
  await expect(page.getByRole('slider')).toHaveCount(1)
  await expectAccessible(page)
  await shoot(page, 'comparison')
  await saveInto(app, data)
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.getByRole('menuitem', { name: 'Markdown' }).click()
  const saved = page.getByText(/^Saved: .*-run-a-run-b\.md$/)
  await expect(saved).toBeVisible()
  expect(readFileSync((await saved.innerText()).replace('Saved: ', ''), 'utf8')).toMatch(
    /^# Only preVote differs: 103 → 0 elections/,
  )
  await page.getByRole('button', { name: 'Back' }).click()

  const sizeBefore = statSync(join(data, 'faultline.db')).size
  for (const run of ['run-a', 'run-b']) await row(run).getByRole('checkbox').uncheck()
  await row('run-c').getByRole('checkbox').check()
  await page.getByRole('button', { name: 'Delete…' }).click()
  const question = page.getByRole('alertdialog', { name: 'Delete this run?' })
  await question.getByRole('button', { name: 'Cancel' }).click()
  await expect(row('run-c')).toBeVisible()
  await page.getByRole('button', { name: 'Delete…' }).click()
  await question.getByRole('checkbox', { name: 'Keep verdict and report' }).check()
  await question.getByRole('button', { name: 'Delete' }).click()
  await expect(page.getByText(/^Records of 1 run deleted/)).toBeVisible()
  await row('run-c').getByRole('checkbox').check()
  await page.getByRole('button', { name: 'Delete…' }).click()
  await question.getByRole('button', { name: 'Delete' }).click()
  await expect(page.getByText(/^1 run deleted/)).toBeVisible()
  expect((await runIds(page)).toSorted()).toEqual(['run-a', 'run-b'])
  expect(statSync(join(data, 'faultline.db')).size).toBeLessThan(sizeBefore)
  expect(existsSync(join(data, 'runs', 'run-c'))).toBe(false)
  await page.getByRole('button', { name: 'Settings', exact: true }).click()
  await expect(page.getByText(/^[\d,]+ MB used, [\d,]+ MB free$/)).toBeVisible()
})

test('a study is one row under its system, which unfolds by keyboard and is deleted as a whole', async ({ lab }) => {
  const { page, data } = lab
  await recordStudies(join(data, 'faultline.db'))
  const showList = () => page.keyboard.press('Control+4')
  const row = (run: string) => page.locator(`tr[data-run="${run}"]`)
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key)
  }
  await showList()
  await expect(page.locator('tbody tr')).toContainText(['shop', 'Check-up of shop', 'Raft', 'Which', 'leader'])
  expect(await runIds(page)).toEqual(['checkup', 'comparison', 'repeat'])

  await page.getByRole('button', { name: 'Started', exact: true }).focus()
  await press('Tab', 'ArrowDown', 'ArrowRight', 'ArrowRight')
  await expect(row('checkup-4')).toBeFocused()
  await expectAccessible(page)
  await expectToFit(lab, 'runs-studies')
  await resize(lab, 1024, 700)
  const cut = await page
    .locator('tbody .open span')
    .evaluateAll(
      (names) =>
        names.filter((name) => name.scrollHeight > name.clientHeight + 1 || name.scrollWidth > name.clientWidth).length,
    )
  expect(cut).toBe(0)
  await press('Enter')
  await page.getByRole('button', { name: 'All 5 runs' }).click()
  await expect(page.getByRole('heading', { name: 'Check-up of shop' })).toBeVisible()
  await showList()
  await row('comparison').getByText('Which timeout?').click()
  await expect(page.getByRole('heading', { name: 'Which timeout?' })).toBeInViewport()
  await shoot(page, 'runs-comparison')

  await showList()
  await page.getByRole('searchbox').fill("stock doesn't")
  await expect(page.locator('tr[data-run]')).toContainText(['1 of 5 runs', 'stock doesn’t answer'])
  await page.locator('tr[data-run]').last().press('Delete')
  const question = page.getByRole('alertdialog')
  await expect(question).toContainText('The check-up “Check-up of shop” needs one of the selected runs')
  await expect(question.getByRole('button', { name: 'Delete' })).toBeDisabled()
  await expectAccessible(page)
  await expectToFit(lab, 'runs-delete')
  await question.getByLabel('Delete the whole check-up, with its 5 runs').check()
  await question.getByRole('button', { name: 'Delete' }).click()
  await expect(page.getByText(/^1 result with 5 runs deleted/)).toBeVisible()
  await page.getByRole('searchbox').fill('')
  await expect.poll(() => runIds(page)).toEqual(['comparison', 'repeat'])
  await page.getByRole('button', { name: 'Home' }).click()
  await expect(page.getByRole('button', { name: /^Open “Which timeout\?”/ })).toHaveCount(1)
})

test('the last runs of a scenario’s configurations are compared', async ({ lab: { page, data } }) => {
  const { plans } = scenarios(fileURLToPath(new URL('../../resources/scenarios', import.meta.url))).found[0]!
  const store = openStore(join(data, 'faultline.db'))
  for (const which of ['good', 'bad'] as const) {
    const { text } = plans[which]
    store.createRun({ ...header(which), planText: text, planSha256: createHash('sha256').update(text).digest('hex') })
    store.closeRun(which, closing)
    store.saveModel(which, { ...model, planText: text, report: { ...report, run: which } })
  }
  store.close()
  await page.keyboard.press('Control+6')
  await page.getByRole('main').getByRole('button', { name: 'Compare' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Only preVote and checkQuorum differ')
  await expect(page.locator('.fact').first()).toContainText('bad')
  await page.getByRole('button', { name: 'Back' }).click()
  await expect(page.locator('[data-configuration]')).toHaveCount(2)
})
