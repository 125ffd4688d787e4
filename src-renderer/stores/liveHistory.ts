/** The recent past of a live run: request bins, leadership, preflight steps and events. */
import { BIN_MS, type LiveFrame } from '@shared/run/live'
import type { Text } from '@shared/languages/text'
import { shownLine } from '@shared/result/words/events'
import type { NodeReading } from '@shared/run/drills/node-readings'
import type { Span } from '@shared/run/timeline'

export const WINDOW_MS = 60_000
/** The graphs of a drill's nodes reach back this far, so that they still show what was normal. */
export const READINGS_MS = 180_000
const BINS_MAX = WINDOW_MS / BIN_MS + 20
const SPANS_MAX = 500
const STEPS_MAX = 40
const LOG_MAX = 500
/**
 * Nodes without a quorum log the same lines several times per second. A line is left out if it is among this many
 * newest ones.
 */
const REPEAT_AFTER_LINES = 30

export interface ShownStep {
  text: Text
  startedAtMs: number
  /** null = still in progress */
  tookMs: number | null
}

export type LogLine = { atMs: number; source: string; text: string; key: number }

/** Not reactive: the live store tells its readers when it has changed. */
export class LiveHistory {
  /** oldest first */
  bins: Bin[] = []
  leadership: Span<'led' | 'none'>[] = []
  steps: ShownStep[] = []
  log: LogLine[] = []
  /** of the nodes in a drill */
  readings: NodeReading[] = []
  #run: string | null = null
  #logKey = 0

  /** @param arrivedAtMs on the clock of the page, as `performance.now()` */
  add(frame: LiveFrame, arrivedAtMs: number): void {
    if (frame.run !== this.#run) this.#begin(frame.run)
    this.bins = [...this.bins, ...frame.bins].slice(-BINS_MAX)
    this.#addLeadership(frame)
    if (frame.phase === 'preflight') this.#addStep(frame.step, arrivedAtMs)
    else this.#endStep(arrivedAtMs)
    this.#addLog(frame.log)
    if (frame.drill?.reading)
      this.readings = [...this.readings, frame.drill.reading].filter(({ atMs }) => atMs >= frame.nowMs - READINGS_MS)
  }

  #begin(run: string): void {
    this.#run = run
    this.bins = []
    this.leadership = []
    this.steps = []
    this.log = []
    this.readings = []
  }

  #addLeadership({ nowMs, isLed, leader, phase }: LiveFrame): void {
    if (!isLed || phase === 'preflight' || phase === 'cleanup') return
    const state = leader ? 'led' : 'none'
    const label = leader ? `${leader.node} · ${leader.term}` : ''
    const last = this.leadership.at(-1)
    if (last) last.toMs = nowMs
    if (last?.state === state && last.label === label) return
    this.leadership.push({ fromMs: last?.toMs ?? nowMs, toMs: nowMs, state, label })
    if (this.leadership.length > SPANS_MAX) this.leadership.shift()
  }

  #addLog(added: LiveFrame['log']): void {
    const log = [...this.log]
    for (const line of added.map((one) => ({ ...one, ...shownLine(one) }))) {
      if (!log.slice(-REPEAT_AFTER_LINES).some(({ source, text }) => source === line.source && text === line.text))
        log.push({ ...line, key: this.#logKey++ })
    }
    if (log.length > this.log.length) this.log = log.slice(-LOG_MAX)
  }

  #addStep(text: Text, atMs: number): void {
    if (String(this.steps.at(-1)?.text) === String(text) || this.steps.length >= STEPS_MAX) return
    this.#endStep(atMs)
    this.steps = [...this.steps, { text, startedAtMs: atMs, tookMs: null }]
  }

  #endStep(atMs: number): void {
    const last = this.steps.at(-1)
    if (!last || last.tookMs !== null) return
    this.steps = [...this.steps.slice(0, -1), { ...last, tookMs: atMs - last.startedAtMs }]
  }
}

type Bin = LiveFrame['bins'][number]

/**
 * Returns [atMs, sum of the columns × scale] of each bin since `fromMs`. An absent latency is NaN, which charts draw as
 * a gap.
 */
export const pointsOf = (
  bins: readonly Bin[],
  columns: readonly (keyof Bin)[],
  fromMs: number,
  scale = 1,
): [number, number][] =>
  bins
    .filter(({ atMs }) => atMs >= fromMs)
    .map((bin) => [bin.atMs, columns.reduce((sum, name) => sum + (bin[name] ?? Number.NaN), 0) * scale])
