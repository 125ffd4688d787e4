/**
 * Proves an installation (`faultline doctor --smoke`): the window shows its screens, and a run of five seconds with a
 * real crash behind a real Toxiproxy is recorded, stopped, and cleaned up.
 */
import { setTimeout as pause } from 'node:timers/promises'
import type { BrowserWindow } from 'electron'
import { liveFrame } from '@shared/run/live'
import type { Backend } from './backend'

const PLAN = `faultline: 1
title: Test of the installation
cluster: { nodes: 3 }
load: { rate: 50/s }
phases: { warmup: 500ms, baseline: 1s, faults: 3s, recovery: 8s }
timeline:
  - { id: crash-1, at: 500ms, for: 1s, fault: crash, target: follower }
expect:
  - { metric: lost_writes, is: "== 0" }
`
const PAGE_MS_MAX = 15_000
/** How long the load runs. */
const RUN_MS = 5_000
/** until then, also a busy computer has started the cluster and served that load */
const STOP_MS_MAX = 60_000
const CHECK_EVERY_MS = 200

export interface SmokeResult {
  ok: boolean
  /** the names of the screens, read from the window; empty = it stayed blank */
  screens: string[]
  run: { requests: number; crashed: boolean; cleanup: { done: number; of: number } } | null
  electron: string
  node: string
  /** what went wrong first; null = nothing */
  problem: string | null
}

/** @param lastFrame returns the newest frame of the run */
export async function smokeTest(
  window: BrowserWindow,
  engine: Pick<Backend, 'call'>,
  lastFrame: () => unknown,
): Promise<SmokeResult> {
  const versions = { electron: process.versions.electron ?? '', node: process.versions.node }
  const screens = await screensIn(window)
  if (screens.length === 0) return { ok: false, screens, run: null, ...versions, problem: 'the window stayed blank' }
  const started = await engine.call('run:start', { text: PLAN })
  if (!started.ok) return { ok: false, screens, run: null, ...versions, problem: String(started.error.message) }
  const untilMs = Date.now() + STOP_MS_MAX
  while (Date.now() < untilMs && (liveFrame.safeParse(lastFrame()).data?.nowMs ?? 0) < RUN_MS)
    await pause(CHECK_EVERY_MS)
  const stopped = await engine.call('run:stop', {})
  if (!stopped.ok) return { ok: false, screens, run: null, ...versions, problem: String(stopped.error.message) }
  const result = await engine.call('run:result', { run: started.value.run })
  if (!result.ok) return { ok: false, screens, run: null, ...versions, problem: String(result.error.message) }
  const { requests, cleanup, faults } = result.value.report
  const run = { requests: requests?.ok ?? 0, crashed: typeof faults[0]?.effective_ms === 'number', cleanup }
  const problem =
    run.requests === 0
      ? 'no request succeeded'
      : !run.crashed
        ? 'the fault had no effect'
        : cleanup.done < cleanup.of
          ? 'the cleanup is incomplete'
          : null
  return { ok: problem === null, screens, run, ...versions, problem }
}

/** Waits until the page shows its navigation. */
async function screensIn(window: BrowserWindow): Promise<string[]> {
  const untilMs = Date.now() + PAGE_MS_MAX
  while (Date.now() < untilMs) {
    const texts = (await window.webContents.executeJavaScript(
      `[...document.querySelectorAll('nav a, nav button')].map((item) => item.innerText.trim().split('\\n').at(-1))`,
    )) as string[]
    const names = texts.filter((text) => text !== '')
    if (names.length > 0) return names
    await pause(CHECK_EVERY_MS)
  }
  return []
}
