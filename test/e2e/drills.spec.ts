/**
 * Drills in a real window: what a trainee does, what the debrief says of it, and that nothing tells the truth before.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import type { ReportModel } from '@shared/run/report'
import { sealed } from '../../src-main/drills/library'
import { expectAccessible } from './axe'
import { expect, type Lab, newestResult, processesOf, saveInto, shoot, test } from './lab'
import { cutOff, resize } from './layout'

process.env['FAULTLINE_TEST_DRILL_HEALTHY_MS'] = '3000'

interface Truth {
  timeline: string
  service: string
}

const planOf = ({ timeline, service }: Truth): string => `faultline: 1
title: Wombats in the cluster
cluster: { nodes: 3, raft: { heartbeat: 50ms, electionTimeout: [1s, 2s] } }
load: { rate: 40/s }
phases: { warmup: 1s, baseline: 3s, faults: 200s, recovery: 10s }
timeline: [${timeline}]
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 250ms, check: value } }
drill:
  service: ${service}
  brief: The web shop keeps its data here.
  messages: [{ after: 1s, from: Customer support, text: Is anything wrong? }]
  cause: Quokkas sat on the disk.
  remedy: Ask the quokkas to leave.
  lesson: Keep quokkas away from disks.
`

/** The leader stays in office, so the service doesn't recover by itself. */
const slowDisk: Truth = {
  timeline: '{ id: wombat-1, at: 0s, fault: fsync-slow, target: leader, delay: 400ms }',
  service: 'Session store',
}
const crash: Truth = { timeline: '{ id: wombat-1, at: 0s, fault: crash, target: leader }', service: 'Shopping carts' }
const calm: Truth = { timeline: '', service: 'Price list' }

/** Plays an own plan from the list of plans. */
async function playOwn(page: Page, truth: Truth): Promise<void> {
  const created = await page.evaluate(([name, text]) => window.faultline.call('library:create', { name, text }), [
    truth.service,
    planOf(truth),
  ] as const)
  expect(created.ok).toBe(true)
  await page.keyboard.press('Control+1')
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'More actions for' }).first().click() // the newest plan is the first one
  await page.getByRole('menuitem', { name: 'Play as a drill' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
}

/** Opens a sealed file, and starts it from its brief. */
async function playSealed({ app, page }: Lab, truth: Truth): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'faultline-sealed-'))
  const path = join(folder, 'drill.drill')
  await writeFile(path, sealed(planOf(truth)))
  await app.evaluate(({ dialog }, file) => {
    dialog.showOpenDialog = (() =>
      Promise.resolve({ canceled: false, filePaths: [file] })) as typeof dialog.showOpenDialog
  }, path)
  await page.keyboard.press('Control+7')
  await page.getByRole('button', { name: 'Open a sealed drill…' }).click()
  await expect(page.getByRole('heading', { name: truth.service })).toBeVisible()
  await rm(folder, { recursive: true })
  await page.getByRole('button', { name: 'Start', exact: true }).press('Enter')
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
}

const suspect = (page: Page, what: string): Promise<unknown> =>
  page.getByLabel('What is wrong?').last().selectOption(what)

/** Ends the drill, and returns its result when the debrief is shown. */
async function finish(page: Page): Promise<ReportModel> {
  await page.getByRole('dialog').getByRole('button', { name: 'See the debrief' }).click()
  await expect(page.getByText(/of 100 points|VOID/)).toBeVisible()
  return newestResult(page)
}

const earned = ({ drill }: ReportModel, part: string): number | null | undefined =>
  drill?.parts.find((one) => one.part === part)?.earned

/**
 * Looks at everything that a trainee can reach: no screen, file, process, message or memory may tell what fails. Ends
 * on the drill.
 */
async function expectSecret({ page, data }: Lab): Promise<void> {
  const seen: Record<string, string> = {}
  for (const [tab, contains] of [
    ['Metrics', 'raft_term'],
    ['Status', '"term"'],
    ['Log', 'leader'],
  ] as const) {
    await page.getByRole('tab', { name: tab }).click()
    await expect(page.getByRole('tabpanel', { name: tab })).toContainText(contains)
    seen[tab] = await page.getByRole('tabpanel', { name: tab }).innerText()
  }
  for (const screen of ['Home', 'Results', 'Experiments']) {
    await page.getByRole('navigation', { name: 'Screens' }).getByRole('button', { name: screen }).click()
    seen[screen] = await page.locator('body').innerText()
  }
  await page.keyboard.press('Control+3')
  await expect(page.getByRole('button', { name: 'Declare an incident' })).toBeVisible() // Live leads to the drill
  seen['Live'] = await page.locator('body').innerText()
  await page.keyboard.press('Control+k')
  seen['palette'] = await page.getByRole('dialog').innerText()
  await page.keyboard.press('Escape')
  seen['result'] = await page.evaluate(async () => {
    const runs = await window.faultline.call('runs:list', {})
    return JSON.stringify([runs, runs.ok && (await window.faultline.call('run:result', { run: runs.value[0]!.run }))])
  })
  seen['frames'] = await page.evaluate(() => (window as unknown as { frames: string[] }).frames.join('\n'))
  const files = readdirSync(data, { recursive: true, encoding: 'utf8' }).filter((name) => !name.startsWith('window'))
  seen['files'] = files.join('\n')
  seen['logs'] = files
    .filter((name) => name.endsWith('.log'))
    .map((name) => readFileSync(join(data, name), 'utf8'))
    .join('\n')
  seen['processes'] = processesOf(data).join('\n')
  for (const [where, text] of Object.entries(seen)) {
    expect.soft(text.length, where).toBeGreaterThan(20)
    expect.soft(text.match(/(wombat|quokka|fsync-slow).{0,40}/gi), where).toBeNull()
  }
  // The page knows all kinds of faults, so its memory is searched only for this plan's own words.
  expect((await heapOf(page)).match(/(wombat|quokka).{0,40}/gi)).toBeNull()
}

test('three drills: found and fixed though nothing tells what fails, a wrong diagnosis, and a calm one that was declared', async ({
  lab,
}) => {
  const { page } = lab
  const debrief = page.getByRole('article')
  await page.evaluate(() => {
    const frames: string[] = []
    Object.assign(window, { frames })
    window.faultline.onLive((frame) => frames.push(JSON.stringify(frame)))
  })

  await playSealed(lab, slowDisk)
  const leader = await page.locator('[data-map-node].leader').getAttribute('data-map-node')
  const inbox = page.getByRole('list', { name: 'Messages' })
  await expect(inbox).toContainText('Is anything wrong?')
  await expect(inbox).toContainText(
    /Pager.*availability: more than 14.4 % of the requests in 5 s failed or took too long/,
  )
  await expectSecret(lab)
  await page.getByRole('button', { name: 'Declare an incident' }).click()
  await suspect(page, 'slow-disk')
  await page.getByRole('button', { name: leader!, exact: true }).click()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page.getByRole('button', { name: 'Make leader' }).click()
  await page.getByRole('menuitem').filter({ hasNotText: leader! }).first().click()
  await expect(page.locator('[data-action="transfer"][data-state="done"]')).toBeVisible()
  await page.getByRole('tab', { name: 'Graphs' }).click()
  await resize(lab, 1280, 720)
  expect(
    await cutOff(page, [
      '.strip button',
      '.strip dd',
      '[data-node] > *',
      '.centre .plot',
      '[data-action]',
      '.trainee button',
      '.trainee select',
    ]),
  ).toEqual([])
  await shoot(page, 'drill-fixed')
  await expect(inbox).toContainText(/Pager.*Resolved at/)
  await expect(page.getByRole('dialog', { name: 'The service has held' })).toBeVisible()
  const fixed = await finish(page)
  expect(fixed.drill).toMatchObject({ why: 'held', truth: [{ id: 'wombat-1', cause: 'slow-disk', nodes: [leader] }] })
  expect(fixed.report.faults.find(({ id }) => id === 'wombat-1')?.targets).toEqual([leader])
  expect(earned(fixed, 'diagnosis')).toBe(30)
  await expect(debrief).toContainText('Quokkas sat on the disk.')
  await expect(debrief).toContainText(`fsync-slow on ${leader} begins`)
  await shoot(page, 'drill-debrief')
  await expectAccessible(page)

  await playOwn(page, crash)
  await expect(page.getByRole('list', { name: 'Messages' })).toContainText('Is anything wrong?')
  await suspect(page, 'bandwidth')
  await page.getByRole('button', { name: 'End the drill…' }).click()
  const wrong = await finish(page)
  expect(wrong.drill).toMatchObject({ why: 'trainee', truth: [{ id: 'wombat-1', cause: 'crash' }] })
  expect(earned(wrong, 'diagnosis')).toBe(0)
  await expect(debrief).toContainText(`crash on ${wrong.drill!.truth[0]!.nodes[0]} begins`)

  await playOwn(page, calm)
  await expect(page.getByRole('list', { name: 'Messages' })).toContainText('Is anything wrong?')
  await page.getByRole('button', { name: 'Declare an incident' }).click()
  await suspect(page, 'latency')
  await page.getByRole('button', { name: 'End the drill…' }).click()
  const declared = await finish(page)
  expect(declared.drill).toMatchObject({ truth: [], onsetMs: null })
  expect([earned(declared, 'declare'), earned(declared, 'diagnosis')]).toEqual([0, 0])
  await expect(debrief).not.toContainText('begins')

  await page.getByRole('button', { name: 'Play again' }).click()
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await page.keyboard.press('Control+Shift+Period')
  await expect(page.getByText('before anything could happen')).toBeVisible()

  await page.getByRole('button', { name: 'Next drill' }).click()
  await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeFocused()
  await page.getByRole('button', { name: 'All drills' }).click()
  const opened = page.getByRole('article', { name: slowDisk.service })
  await expect(opened).toContainText(/points|void/)
  await saveInto(lab.app, lab.data)
  await opened.getByRole('button', { name: 'Save as a sealed file…' }).click()
  await expect(page.getByText(/^Saved: .*Session-store\.drill$/)).toBeVisible()
  expect(readFileSync(join(lab.data, 'Session-store.drill'), 'utf8')).not.toMatch(/wombat|quokka|fsync/i)
  await shoot(page, 'drill-list')
})

/** Returns the page's memory as a heap snapshot. */
async function heapOf(page: Page): Promise<string> {
  const session = await page.context().newCDPSession(page)
  const chunks: string[] = []
  session.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => chunks.push(chunk))
  await session.send('HeapProfiler.takeHeapSnapshot', { reportProgress: false })
  const heap = chunks.join('')
  expect(heap).toContain(slowDisk.service)
  return heap
}
