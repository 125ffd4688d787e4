/** A bad result on the screen: the run was invalid, and its history is not linearizable. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { constants, inflateSync } from 'node:zlib'
import type { Page } from '@playwright/test'
import type { Operation } from '@shared/run/records/operation'
import type { ReportModel } from '@shared/run/report'
import { reportFileName, saveReport } from '../../src-main/report/save'
import { openStore } from '../../src-main/store/store'
import { atNs } from '../unit/judge/run'
import { judgeShop, ofOrders, REFUSED, retrying } from '../unit/judge/shop'
import { model } from '../unit/report/model'
import { closing, event, header } from '../unit/store/records'
import { expectAccessible } from './axe'
import { expect, saveInto, shoot, testInChinese, testInSharedWindow as test } from './lab'
import { cutOff, expectToFit, resize } from './layout'

const RUN = model.report.run
/** ms since load start; the leader is down from 17,020 to 22,160 */
const operation = (client: string, startMs: number, endMs: number | null, rest: Partial<Operation>): Operation =>
  ({
    client,
    key: 'k7',
    outcome: endMs === null ? 'unknown' : 'ok',
    start_ns: startMs * 1e6,
    end_ns: endMs === null ? null : endMs * 1e6,
    ...rest,
  }) as Operation

const violation = {
  key: 'k7',
  operations: [
    operation('c1', 16_990, 16_994, { op: 'put', value: 'k7:c1:41' }),
    operation('c4', 17_015, null, { op: 'put', value: 'k7:c4:12' }),
    operation('c2', 17_340, 17_343, { op: 'put', value: 'k7:c2:40' }),
    operation('c3', 17_341, 17_346, { op: 'get', result: 'k7:c2:40' }),
    operation('c1', 17_350, 17_352, { op: 'get', result: 'k7:c1:41' }),
  ],
  longest_order: [0, 2, 3],
  prefix: { operations: 212, until_ns: 17_352e6 },
}

const REASON = 'The engine stood still for 312 ms, limit 250 ms.'

test('a saved report is named after plan and run, and the next one does not replace it', async ({
  lab: { app, page, data },
}) => {
  record(data, model)
  await saveInto(app, data)
  await open(page)
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menuitem', { name: 'HTML' })).toBeHidden()
  const name = reportFileName(model.report.plan.title, RUN, 'html')
  for (const expected of [name, name.replace('.html', '-2.html')]) {
    await page.getByRole('button', { name: 'Save report' }).click()
    await page.getByRole('menuitem', { name: 'HTML' }).click()
    await expect(page.getByText(`Saved: ${join(data, expected)}`, { exact: true })).toBeVisible()
  }
  expect(readdirSync(data).filter((file) => file.endsWith('.html'))).toHaveLength(2)
})

test('a printed report keeps the colours of its legend', async ({ lab: { app, data } }) => {
  const file = saveReport(model, 'html', data)
  const pdf = await app.evaluate(async ({ BrowserWindow }, path) => {
    const window = new BrowserWindow({ show: false })
    await window.loadFile(path)
    const printed = await window.webContents.printToPDF({ printBackground: false })
    window.destroy()
    return printed.toString('base64')
  }, file)
  // the median's key in the legend: 14 × 2 px of #5b8fc0
  const key = /\.3569 \.5608 \.7529 rg\n(?:\/\w+ gs\n)?[-\d.]+ [-\d.]+ 14 2 re\nf/
  expect(key.test(drawingOf(Buffer.from(pdf, 'base64')))).toBe(true)
})

test('a film plays from its file, and its address names the moment', async ({ lab: { app, page, data } }) => {
  record(data, model)
  await saveInto(app, data)
  await open(page)
  await page.getByRole('button', { name: 'Save report' }).click()
  await page.getByRole('menuitem', { name: 'Film' }).click()
  const file = join(data, reportFileName(model.report.plan.title, RUN, 'film'))
  await expect(page.getByText(`Saved: ${file}`, { exact: true })).toBeVisible()
  const seen = await app.evaluate(async ({ BrowserWindow }, path) => {
    const window = new BrowserWindow({ width: 1024, height: 700 })
    await window.loadFile(path, { hash: 't=17.1' })
    const page = <T>(code: string): Promise<T> => window.webContents.executeJavaScript(code) as Promise<T>
    const press = (key: string) =>
      page(`document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '${key}', bubbles: true })), null`)
    const now = () => page<string>(`location.hash + ' ' + document.querySelector('[data-part=leader]').textContent`)
    const opened = await now()
    await press('.')
    const next = await now()
    await press(' ')
    await page(
      `new Promise((resolve) => { const look = () => document.querySelector('[data-part=clock]').textContent > '17.6' ? resolve(null) : requestAnimationFrame(look); look() })`,
    )
    await press(' ')
    const played = await now()
    window.destroy()
    return { opened, next, played }
  }, file)
  expect(seen.opened).toBe('#t=17.1 No leader for 100 ms')
  expect(seen.next).toBe('#t=17.3 n3 leads term 2')
  expect(Number(/t=([\d.]+)/.exec(seen.played)![1])).toBeGreaterThanOrEqual(17.5)
})

test('the player of a result moves the cursor of its charts and covers none of them', async ({ lab }) => {
  const { page, data } = lab
  record(data, model)
  await open(page)
  await page.getByRole('button', { name: 'Film', exact: true }).click()
  const player = page.getByRole('complementary', { name: 'Film of the run' })
  await player.getByRole('button', { name: 'Next event' }).click()
  await expect(player).toContainText('No leader')
  await player.getByRole('button', { name: 'Play' }).click()
  await expect(player).toContainText('n3 leads')
  await player.getByRole('button', { name: 'Pause' }).click()
  const [article, below] = [await page.locator('article').boundingBox(), await player.boundingBox()]
  expect(article!.y + article!.height).toBeLessThanOrEqual(below!.y)
  for (const [width, height] of [
    [1024, 700],
    [1440, 900],
  ] as const) {
    await resize(lab, width, height)
    await shoot(page, `result-film-${width}`)
  }
  await expectAccessible(page)
  await player.getByRole('button', { name: 'Log', exact: true }).click()
  await expect(player).toContainText('recorded by an earlier version, which kept no times for log lines')
  await player.getByRole('button', { name: 'Close' }).click()
  await expect(player).toBeHidden()
})

test('the first screen of a bad result has verdict, reason, expectations, figures and timeline', async ({ lab }) => {
  const { page, data } = lab
  record(data, { ...model, violation, report: { ...model.report, valid: false, invalid: [REASON] } })
  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  const row = page.locator(`tr[data-run="${RUN}"]`)
  await expect(row).toContainText('INVALID')
  await expect(row).toContainText(REASON)
  await expect(row).not.toContainText('HELD')
  await row.getByRole('button').click()

  const verdict = page.locator('.verdict')
  await expect(verdict).toContainText('INVALID')
  await expect(verdict).toContainText(REASON)
  await expect(verdict).not.toContainText('HELD')
  await resize(lab, 1024, 700)
  expect(await cutOff(page, ['article h1', '.verdict', '.advice'])).toEqual([])
  await resize(lab, 1280, 800)
  for (const part of ['.verdict', '.advice', '.figures', '.timeline'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 })
  await shoot(page, 'result-invalid')
})

test('everything else is one line until it is opened, and stays open', async ({ lab }) => {
  const { page, data } = lab
  record(data, { ...model, violation })
  await open(page)
  await expect(page.locator('[data-id="validity"]')).toContainText('1 of 2 passed')
  await expectToFit(lab, 'Result')
  await expect(page.locator('[data-table="checks"]')).toBeHidden()
  await page.locator('[data-id="data"] > summary').focus()
  await page.keyboard.press('Enter')
  const operations = page.getByRole('img', { name: 'Operations on key k7' })
  await expect(operations.locator('.bar')).toHaveCount(5)
  await expect(operations.locator('.bar[data-place="none"]')).toHaveCount(1)
  await expect(operations.locator('.band')).toHaveText('crash-1')
  await open(page)
  await expect(operations).toBeVisible()

  await page.getByRole('button', { name: 'Expand all' }).click()
  await expect(page.locator('[data-table="round-trips"]')).toContainText('0.17 ms')
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    await shoot(operations, `violation-${colorScheme}`)
  }
  await expectAccessible(page)
})

test('a moment is shown on the whole timeline and on the cluster map, and a fault opens its details', async ({
  lab: { page, data },
}) => {
  record(data, model)
  await open(page)
  await page.locator('[data-id="faults"] > summary').click()
  const recovery = page.locator('[data-table="recovery"]')
  await recovery.getByRole('button', { name: 'Details of crash-1' }).click()
  const details = page.getByRole('dialog', { name: 'crash-1' })
  await details.getByRole('button', { name: 'Show 17.3 s on the timeline' }).first().click()
  await expect(details).toBeHidden()
  await expect(page.locator('.timeline')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.readout')).toContainText('17.3 s')

  const cursor = page.getByRole('slider', { name: 'Time' })
  await expect(cursor).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('.readout')).not.toContainText('17.3 s')

  const crashed = page.getByRole('complementary', { name: 'Film of the run' }).locator('[data-map-node="n2"]')
  await expect(crashed).toHaveClass(/down/)
  await shoot(page, 'replay')
  await cursor.press('Home')
  await expect(crashed).toHaveClass(/leader/)
  await page.keyboard.press('Escape')
  await expect(page.locator('.readout')).toContainText('Hover')
})

test('an old run keeps its reported verdict, and shows what today’s rules make of its records', async ({
  lab: { page, data },
}) => {
  record(data, model, readFileSync('resources/plans/quick.yaml', 'utf8'))
  await open(page)
  await expect(page.getByText(/^Judged again by today’s rules: .* \(was HELD\)/)).toBeVisible()
  await expect(page.locator('p.opening').last()).toContainText('4 of 4 expectations met')
  await shoot(page, 'judged-again')
})

test('a thousand events can be filtered', async ({ lab: { page, data } }) => {
  const log = Array.from({ length: 1_000 }, (_, i) => ({
    atMs: i * 50,
    source: `n${(i % 5) + 1}`,
    text: `follower in term ${i}`,
  }))
  record(data, { ...model, timeline: { ...model.timeline, log } })
  await open(page)
  await page.locator('[data-id="events"] > summary').click()
  const events = page.locator('[data-table="log"]')
  await expect(events.getByRole('status')).toHaveText('1000 of 1000 rows')
  await events.getByRole('searchbox').fill('n3 term 97')
  await expect(events.locator('tbody tr')).toHaveCount(12) // 97, 197, …, 997, 972 and 977
})

test('a log line stays text, and a long log is shown page by page', async ({ lab: { page, data } }) => {
  const lines = Array.from({ length: 1_000 }, (_, i) => ({
    atMs: i * 50,
    process: 'n1',
    text: `<b id="b">line ${i}</b>`,
  }))
  record(data, { ...model, logs: { lines, recorded: 1_000, thinned: [] } })
  await open(page)
  await page.locator('[data-chart="requests"]').click()
  const player = page.getByRole('complementary', { name: 'Film of the run' })
  await player.getByRole('button', { name: 'Log', exact: true }).click()
  await expect(player.getByRole('listitem')).toHaveCount(200)
  await page.getByRole('slider', { name: 'Time' }).press('Home')
  await expect(player.locator('.current')).toContainText('<b id="b">line 0</b>')
  await player.getByRole('button', { name: 'Later lines' }).click()
  await expect(player.getByText('line 200<')).toBeInViewport()
  await expect(page.locator('#b')).toHaveCount(0)
})

test('the result of services opens with faults × requests, and charts the calls on each link', async ({ lab }) => {
  const { page, data } = lab
  const shop = judgeShop({ course: ofOrders((ms) => retrying(ms, 3)) })
  record(data, { ...shop, report: { ...shop.report, run: RUN } })
  await open(page)
  await expect(page.locator('[data-table="impact"] .tone-bad')).toHaveText('✕ 25 %')
  await expect(page.locator('[data-table="impact"]')).toBeInViewport()
  await expect(page.getByText('web gave up on payments after 1 s, three times')).toBeVisible()
  await expect(page.locator('[data-chart="calls"]')).toContainText('web→payments per order')
  await shoot(page, 'result-services')
  await page.locator('[data-table="calls"]').scrollIntoViewIfNeeded()
  await shoot(page, 'result-services-calls')
})

testInChinese('the story and the player are in Chinese, and log lines stay as they are', async ({ lab }) => {
  const { page, data } = lab
  const logs = [{ atNs: atNs(17_100), process: 'web', text: 'error: payments refused' }]
  const shop = judgeShop({ course: ofOrders(() => REFUSED), logs })
  record(data, { ...shop, report: { ...shop.report, run: RUN } })
  await resize(lab, 1024, 700)
  await page.getByRole('navigation').getByRole('button', { name: '结果' }).click()
  await page.locator(`tr[data-run="${RUN}"]`).getByRole('button').click()
  await page.getByRole('button', { name: '为什么？' }).click()
  const row = page.locator('[data-id="course"] tr', { hasText: 'web 的日志：error: payments refused' })
  await shoot(page, 'story-zh')
  await row.getByRole('button').click()
  await page.getByRole('button', { name: '日志 1 类新日志' }).click()
  await expect(page.getByRole('group', { name: '基线中没有的日志' })).toContainText('error: payments refused')
  await shoot(page, 'player-zh')
})

/** Stores a run with this result. @param planText of a run that can be judged again */
function record(data: string, result: ReportModel, planText?: string): void {
  const store = openStore(join(data, 'faultline.db'))
  store.createRun({ ...header(RUN), title: result.report.plan.title, ...(planText !== undefined && { planText }) })
  if (planText !== undefined) store.append(RUN, 'events', [event(1, 'started')])
  store.closeRun(RUN, closing)
  store.saveModel(RUN, result)
  store.close()
}

async function open(page: Page): Promise<void> {
  await page.getByRole('navigation').getByRole('button', { name: 'Results' }).click()
  await page.locator(`tr[data-run="${RUN}"]`).getByRole('button').click()
}

/** Returns the drawing instructions of a PDF: its decompressed streams. */
function drawingOf(pdf: Buffer): string {
  const parts: string[] = []
  for (let at = pdf.indexOf('stream\n'); at >= 0; at = pdf.indexOf('stream\n', at + 1)) {
    const from = at + 'stream\n'.length
    if (pdf[from] === 0x78)
      parts.push(inflateSync(pdf.subarray(from), { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1')) // zlib's first byte
  }
  return parts.join('\n')
}
