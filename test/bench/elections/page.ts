/**
 * Writes figures and chart of the handbook's section on elections. The page's sentences are written by hand; what is
 * computed stands between a pair of markers, and only that is replaced.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { ascending, quantile } from '@shared/stats/quantiles'
import {
  type ElectionOptions,
  type ElectionResult,
  electionResult,
  type ElectionTimes,
  electionTimes,
} from '../../../src-main/raft/sim/election'
import { chart, type Panel } from './chart'
import { best, CRASHES as FIT_CRASHES, candidates, SEED, type Fit } from './fit'
import { paperTimesMs, settings, type Setting } from './paper'

const STATED_BROADCAST_MS = 15
const HANDBOOK = new URL('../../../resources/handbook/evidence/', import.meta.url)

export function writePage(): void {
  const fits = candidates(settings.filter(({ isTight }) => !isTight))
  const { broadcastMs } = best(fits)
  const all = settings.map((setting) => besideThePaper(setting, broadcastMs))
  const file = new URL('raft.md', HANDBOOK)
  let page = readFileSync(file, 'utf8')
  page = replaced(page, 'fit', fitSentence(fits))
  page = replaced(page, 'figures', figuresTable(all))
  writeFileSync(file, page)
  const drawing = chart(all.map(panelOf), 'Time without a leader after a leader crash: the paper and the simulator')
  writeFileSync(new URL('elections.svg', HANDBOOK), drawing)
}

/** @throws when the page has lost the pair of markers */
export function replaced(page: string, name: string, content: string): string {
  const [from, to] = [`<!-- begin ${name} -->\n`, `<!-- end ${name} -->`]
  const start = page.indexOf(from)
  const end = page.indexOf(to)
  if (start < 0 || end < start) throw new Error(`the page has no ${from.trim()} … ${to}`)
  return `${page.slice(0, start + from.length)}${content}\n${page.slice(end)}`
}

interface Beside {
  setting: Setting
  paperMs: Float64Array
  /** with the stated and with the fitted broadcast time */
  simulated: { broadcastMs: number; times: ElectionTimes; result: ElectionResult }[]
}

function besideThePaper(setting: Setting, fittedMs: number): Beside {
  const simulated = [STATED_BROADCAST_MS, fittedMs].map((broadcastMs) => {
    const options = optionsOf(setting, broadcastMs)
    const times = electionTimes(options)
    return { broadcastMs, times, result: electionResult(options, times) }
  })
  return { setting, paperMs: ascending(paperTimesMs(setting)), simulated }
}

function optionsOf({ timeoutMs, trials }: Setting, broadcastMs: number): ElectionOptions {
  return { nodes: 5, timeoutMs, broadcastMs, trials, seed: SEED, logs: 'handicapped' }
}

function figuresTable(all: readonly Beside[]): string {
  const rows = all.map(({ setting, paperMs, simulated }) => {
    const paper = [0.5, 0.99].map((q) => figure(quantile(paperMs, q)!))
    const ours = simulated.flatMap(({ result: { trials, censored, p50_ms, p99_ms } }) =>
      censored === trials ? ['never', 'never'] : [p50_ms, p99_ms].map(figure),
    )
    return line([setting.timeoutMs.join('–'), ...paper, ...ours])
  })
  const names = ['paper', ...all[0]!.simulated.map(({ broadcastMs }) => `${broadcastMs} ms`)]
  return table(['timeouts', ...names.flatMap((name) => [`${name}: p50`, 'p99'])], rows)
}

function fitSentence(fits: readonly Fit[]): string {
  const { broadcastMs, worst } = best(fits)
  return `A broadcast time of **${broadcastMs} ms** fits best. With ${FIT_CRASHES.toLocaleString('en')} crashes each, the medians of the last seven settings are within ${(worst * 100).toFixed(1)} % of the paper’s.`
}

function panelOf({ setting, paperMs, simulated }: Beside): Panel {
  const ours = simulated.map(({ broadcastMs, times: { sortedMs, censored } }, i) => {
    const ended = sortedMs.subarray(0, sortedMs.length - censored)
    const className = i === 0 ? ('stated' as const) : ('fitted' as const)
    return { name: `simulated, broadcast ${broadcastMs} ms`, className, sortedMs: ended, trials: sortedMs.length }
  })
  const paper = { name: 'paper', className: 'paper' as const, sortedMs: paperMs, trials: paperMs.length }
  return { title: `${setting.timeoutMs.join('–')} ms`, curves: [paper, ...ours] }
}

function table(head: readonly string[], rows: readonly string[]): string {
  return [line(head), line(head.map((_, i) => (i === 0 ? '---' : '--:'))), ...rows].join('\n')
}

function line(cells: readonly string[]): string {
  return `| ${cells.join(' | ')} |`
}

/** Three digits that mean something; below 100 ms one after the point. */
function figure(ms: number): string {
  return ms < 100 ? ms.toFixed(1) : ms.toFixed(0)
}
