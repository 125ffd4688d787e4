/**
 * The fixture of all window tests: a real window with its own data folder, runtime folder and ports, its console errors
 * and its processes.
 */
import type { ChildProcess } from 'node:child_process'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { _electron, test as base, expect, type ElectronApplication, type Locator, type Page } from '@playwright/test'
import type { BrowserWindow } from 'electron'
import type { ReportModel } from '@shared/run/report'
import { pidsWithVariable, platform } from '../../src-main/lab/platform'
import { openStore } from '../../src-main/store/store'
import '../own-ports'
import { resize } from './layout'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
export const SHOTS = join(ROOT, 'test-results', 'screenshots')
/** No test reads a screenshot, and all of them take half a minute of processor time. */
export const isShooting = process.env['FAULTLINE_SCREENSHOTS'] !== undefined
const CLOSE_MS_MAX = 20_000
/** A click waits as long as `expect` does. Playwright's settings don't reach Electron's pages. */
const ACTION_MS_MAX = 120_000

export interface Lab {
  app: ElectronApplication
  /** the Electron process, also available after the application was closed */
  shell: ChildProcess
  page: Page
  /** the data folder of this test */
  data: string
  /** errors on the page's console, including violations of the content policy */
  complaints: string[]
}

/**
 * All tests know both shared windows, which open at their first use. Playwright would otherwise start a new worker for
 * each change from one kind of test to another.
 */
const withSharedWindows = base.extend<object, { shared: Lab; chinese: Lab }>({
  // Playwright reads a fixture's dependencies from the pattern; these have none
  // oxlint-disable-next-line no-empty-pattern
  shared: [async ({}, use) => withWindow(use), { scope: 'worker', timeout: 600_000 }],
  // oxlint-disable-next-line no-empty-pattern
  chinese: [async ({}, use) => withWindow(use, 'zh'), { scope: 'worker', timeout: 600_000 }],
})

/** Each test has a window of its own. @param fill writes into its data folder before it opens, such as a record */
export const testWithData = (fill?: (data: string) => void) =>
  withSharedWindows.extend<{ lab: Lab }>({
    // oxlint-disable-next-line no-empty-pattern
    lab: async ({}, use) => {
      const useAndCheck = async (lab: Lab): Promise<void> => {
        await use(lab)
        expect(lab.complaints).toEqual([])
      }
      await withWindow(useAndCheck, 'en', fill)
    },
  })

/** The same with an empty data folder. */
export const test = testWithData()

/**
 * For tests that end neither the window nor its engine, and wait for the end of their runs. They share one window,
 * which begins without runs and plans.
 */
export const testInSharedWindow = withSharedWindows.extend<{ lab: Lab }>({
  lab: ({ shared }, use) => emptied(shared, use),
})

/** The same in a window in Chinese. */
export const testInChinese = withSharedWindows.extend<{ lab: Lab }>({
  lab: ({ chinese }, use) => emptied(chinese, use),
})

async function emptied(lab: Lab, use: (lab: Lab) => Promise<void>): Promise<void> {
  await empty(lab)
  await use(lab)
  expect(lab.complaints.splice(0)).toEqual([])
}

/** Opens a window and closes it after `use`. Nothing may be left then. */
async function withWindow(
  use: (lab: Lab) => Promise<void>,
  language = 'en',
  fill?: (data: string) => void,
): Promise<void> {
  const data = await mkdtemp(join(tmpdir(), 'faultline-e2e-'))
  fill?.(data)
  const app = await _electron.launch({
    args: ['--no-sandbox', `--user-data-dir=${join(data, 'window')}`, ROOT],
    cwd: ROOT,
    colorScheme: 'dark',
    timeout: 0, // only the time limit of the test counts: a busy machine may need long
    // with a runtime folder of its own, a run doesn't count as concurrent with those of other tests
    env: {
      ...(process.env as Record<string, string>),
      FAULTLINE_DATA: data,
      FAULTLINE_LANG: language,
      XDG_RUNTIME_DIR: data,
    },
  })
  app.context().setDefaultTimeout(ACTION_MS_MAX)
  const shell = app.process()
  const complaints: string[] = []
  try {
    const page = await app.firstWindow({ timeout: 0 })
    collectComplaints(page, complaints)
    await isOpen(page)
    await use({ app, shell, page, data, complaints })
  } finally {
    await closeWindow(app, shell)
  }
  await expect.poll(() => processesOf(data)).toEqual([])
  await rm(data, { recursive: true, force: true })
}

export function collectComplaints(page: Page, complaints: string[]): void {
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
  page.on('pageerror', (error) => complaints.push(error.message))
}

/** Takes a screenshot for a person to look at, if `FAULTLINE_SCREENSHOTS` is set. */
export async function shoot(what: Page | Locator, name: string): Promise<void> {
  if (isShooting) await what.screenshot({ path: join(SHOTS, `${name}.png`) })
}

/** Like `shoot`, for the whole window. Playwright's own screenshots are cropped when the page is zoomed. */
export async function shootWindow({ app, page }: Lab, name: string): Promise<void> {
  if (!isShooting) return
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
  const own = await app.browserWindow(page)
  const png = await own.evaluate(async ({ webContents }: BrowserWindow) =>
    (await webContents.capturePage()).toPNG().toString('base64'),
  )
  await mkdir(SHOTS, { recursive: true })
  await writeFile(join(SHOTS, `${name}.png`), png, 'base64')
}

const isOpen = (page: Page): Promise<void> => expect(page.getByRole('navigation')).toBeVisible()

/** What the window itself keeps in its data folder. Everything else is from tests. */
const KEPT_FILES = /^(faultline|window|dconf)|\.log$/

/** Removes what earlier tests recorded, saved and changed. */
async function empty(lab: Lab): Promise<void> {
  const { page, data } = lab
  const store = openStore(join(data, 'faultline.db'))
  for (const { study } of store.studies.list('repeat', 'trials', 'figures', 'search', 'checkup'))
    store.studies.delete(study)
  for (const { run } of store.listRuns(() => false)) store.deleteRun(run)
  store.close()
  for (const name of await readdir(data))
    if (!KEPT_FILES.test(name)) await rm(join(data, name), { recursive: true, force: true })
  await page.evaluate(() =>
    addEventListener('pagehide', () => {
      localStorage.clear() // after the planner has kept its draft
      localStorage.setItem('cleared', 'yes')
    }),
  )
  await page.emulateMedia({ colorScheme: 'dark' })
  await resize(lab, 1280, 800)
  await page.reload()
  // The old page may run its last code when the new one has begun.
  await expect.poll(() => page.evaluate(() => localStorage.getItem('cleared'))).toBe('yes')
  await page.evaluate(() => localStorage.clear())
  await isOpen(page)
}

export { expect }

/** Lets every dialog for opening return these paths. */
export const answerWith = ({ app }: Lab, ...chosen: string[]): Promise<void> =>
  app.evaluate(({ dialog }, filePaths) => {
    dialog.showOpenDialog = (() => Promise.resolve({ canceled: false, filePaths })) as typeof dialog.showOpenDialog
  }, chosen)

/** Answers every dialog for saving a file: the proposed name, in this folder. */
export async function saveInto(app: ElectronApplication, folder: string): Promise<void> {
  await app.evaluate(({ dialog }, dir) => {
    dialog.showSaveDialog = ((_window: unknown, { defaultPath }: { defaultPath: string }) =>
      Promise.resolve({
        canceled: false,
        filePath: `${dir}/${defaultPath.split('/').at(-1)}`,
      })) as typeof dialog.showSaveDialog
  }, folder)
}

/**
 * Answers the dialog that asks whether to stop the run.
 * @returns a function that counts how often the dialog appeared
 */
export async function answerStop(
  app: ElectronApplication,
  answer: 'Stop run and close' | 'Keep running',
): Promise<() => Promise<number>> {
  const asked = await app.evaluateHandle(({ dialog }, button) => {
    const count = { times: 0 }
    dialog.showMessageBox = ((_window: unknown, { buttons }: { buttons: string[] }) => {
      count.times++
      return Promise.resolve({ response: buttons.indexOf(button), checkboxChecked: false })
    }) as typeof dialog.showMessageBox
    return count
  }, answer)
  return () => asked.evaluate(({ times }) => times)
}

/**
 * Closes the window like a user, even during a run. It kills the shell after `CLOSE_MS_MAX`, or at once if the shell no
 * longer responds because it is already exiting. The engine then cleans up.
 */
export async function closeWindow(app: ElectronApplication, shell: ChildProcess): Promise<void> {
  if (shell.exitCode !== null || shell.signalCode !== null) return
  const closed = answerStop(app, 'Stop run and close')
    .then(() => app.close())
    .then(
      () => true,
      () => false,
    )
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<boolean>((resolve) => (timer = setTimeout(() => resolve(false), CLOSE_MS_MAX)))
  if (!(await Promise.race([closed, late]))) shell.kill('SIGKILL')
  clearTimeout(timer)
}

/** Returns every process with this data folder in its environment, as "pid command". */
export function processesOf(data: string): string[] {
  return pidsWithVariable('FAULTLINE_DATA', data).flatMap((pid) => {
    const command = platform.commandOf(pid)
    return command === null ? [] : [`${pid} ${command}`]
  })
}

/** Returns those that belong to the cluster: nodes, generator, Toxiproxy and janitor. */
export function clusterProcessesOf(data: string): string[] {
  return processesOf(data).filter((line) => /toxiproxy|(node|workload|janitor)\.js\b/.test(line))
}

/** Starts the sample run, and waits until the cluster serves under load. */
export async function startSample(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Run the sample/ }).click()
  await isServing(page)
}

export async function isServing(page: Page): Promise<void> {
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
  await expect(page.getByRole('img', { name: /^Requests: [1-9]/ })).toBeVisible()
}

const SMALL_PLAN = `faultline: 1
title: Small
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 60s, recovery: 0s }
`

/** Starts a small run of a minute, and shows it in Live when its cluster serves. */
export async function startSmall(page: Page): Promise<void> {
  await page.evaluate(async (text) => {
    const started = await window.faultline.call('run:start', { text })
    if (!started.ok) throw new Error(started.error.message)
    await new Promise<void>((resolve) => {
      const unsubscribe = window.faultline.onLive((frame) => {
        const { run, state } = frame as { run: string; state: string }
        if (run !== started.value.run || state !== 'SERVING') return // a frame of an earlier run may still arrive
        unsubscribe()
        resolve()
      })
    })
  }, SMALL_PLAN)
  await page.keyboard.press('Control+3')
  await expect(page.locator('.strip[data-state="SERVING"]')).toBeVisible()
}

/** Returns the result of the newest run. */
export async function newestResult(page: Page): Promise<ReportModel> {
  const result = await page.evaluate(async () => {
    const runs = await window.faultline.call('runs:list', {})
    return runs.ok ? window.faultline.call('run:result', { run: runs.value[0]!.run }) : runs
  })
  if (!result.ok) throw new Error(`no result: ${result.error.message}`)
  return result.value
}

/** Returns the pid of the engine, as the shell reports it. */
export async function enginePid(page: Page): Promise<number> {
  const status = await page.evaluate(() => window.faultline.call('engine:status', {}))
  if (!status.ok || status.value.pid === null) throw new Error(`no engine: ${JSON.stringify(status)}`)
  return status.value.pid
}

/** Waits until the window shows the result of a run that has reached its end. */
export async function showsCompletedRun(page: Page, timeout?: number): Promise<void> {
  await expect(page.locator('article .verdict')).toBeVisible({ timeout })
  expect((await newestResult(page)).report.end).toBe('COMPLETED')
}
