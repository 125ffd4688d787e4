/**
 * Measures the overhead of monitoring: `node test/bench/observer.mjs [--minutes 4] [--fresh] [--write]`.
 * CPU time: one long run for each report interval, whose processes switch monitoring on and off every six seconds. Each
 * period is compared with those before and after it. Latency: short runs with and without monitoring, in random order,
 * all with the same arrivals. It stops after the given minutes and continues when called again; --write updates the
 * handbook with the results so far.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { cpus, loadavg } from 'node:os'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { buildLabs, TURN_MS } from './observer/builds.mjs'
import { perform } from './observer/perform.mjs'

const { values: given } = parseArgs({
  options: {
    minutes: { type: 'string', default: '60' },
    fresh: { type: 'boolean', default: false },
    write: { type: 'boolean', default: false },
  },
})

/** how often each node reports */
const INTERVALS = ['100ms', '1s']
/** periods with monitoring, for each interval; one run has thirteen */
const TURNS = 36
const COST_RUN_MS = 176_000
/** few: the CPU time of requests varies by more than that of monitoring */
const COST_RATE_PER_S = 10
const COST_RUN_MS_MIN = 30_000
/** runs with monitoring, and as many without */
const RUNS = 20
/** The compilers of eight processes are busy for the first seconds, on the cores that are measured. */
const WARMUP_MS = 5_000
const BASELINE_MS = 8_000
const plan = (every, ratePerS, baselineMs) => `
faultline: 1
title: monitoring overhead
seed: 3
cluster: { nodes: 5 }
load: { rate: ${ratePerS}/s, keys: 100 }
phases: { warmup: ${WARMUP_MS}ms, baseline: ${baselineMs}ms, faults: 1s, recovery: 0s }
slos: [{ name: latency, objective: 99%, good: { outcome: ok, within: 200ms } }]
observe: { every: ${every} }
`

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const KEPT = here('../../node_modules/.cache/faultline-observer.json')
const PAGE = here('../../resources/handbook/evidence/fidelity.md')

const state = await opened()
const endMs = performance.now() + Number(given.minutes) * 60_000
while (state.p99.length < RUNS && performance.now() + 25_000 < endMs) {
  const pair = {}
  for (const build of Math.random() < 0.5 ? ['seeing', 'blind'] : ['blind', 'seeing']) {
    const { report } = await perform(state.builds[build], plan('100ms', 100, BASELINE_MS))
    pair[build] = { p99: report.latency_ms.p99, valid: report.valid }
  }
  state.p99.push(pair)
  say(`p99 ${pair.seeing.p99.toFixed(2)} ms with monitoring, ${pair.blind.p99.toFixed(2)} ms without`)
  keep()
}
for (;;) {
  const every = INTERVALS.toSorted((a, b) => state.costs[a].length - state.costs[b].length)[0]
  const runMs = Math.min(COST_RUN_MS, endMs - performance.now() - 10_000)
  if (state.costs[every].length >= TURNS || runMs < COST_RUN_MS_MIN) break
  state.costs[every].push(...(await costs(every, runMs)))
  keep()
}
const text = page()
process.stdout.write(`${text}\n`)
if (given.write) writeFileSync(PAGE, replaced(readFileSync(PAGE, 'utf8'), text))

/** The builds are made once: what is compared must not change half-way. */
async function opened() {
  if (given.fresh || !existsSync(KEPT)) {
    mkdirSync(dirname(KEPT), { recursive: true })
    writeFileSync(
      KEPT,
      JSON.stringify({ builds: await buildLabs(), costs: { '1s': [], '100ms': [] }, away: [], p99: [], loads: [] }),
    )
  }
  return JSON.parse(readFileSync(KEPT, 'utf8'))
}

function keep() {
  state.loads.push(loadavg()[0])
  writeFileSync(`${KEPT}.new`, JSON.stringify(state))
  renameSync(`${KEPT}.new`, KEPT)
}

/** @returns % of a core that monitoring took in each period, compared with the mean of the periods before and after */
async function costs(every, runMs) {
  const { seen: turns } = await perform(
    state.builds.blinking,
    plan(every, COST_RATE_PER_S, Math.round(runMs) - WARMUP_MS - 1_000),
    async (cpuMs) => {
      const turnOf = () => Math.floor(Number(process.hrtime.bigint()) / 1e6 / TURN_MS)
      const loadEndsMs = performance.now() + runMs - TURN_MS
      const readings = []
      while (performance.now() < loadEndsMs) {
        const turn = turnOf() + 1
        while (turnOf() < turn)
          await new Promise((resolve) =>
            setTimeout(resolve, TURN_MS - ((Number(process.hrtime.bigint()) / 1e6) % TURN_MS)),
          )
        readings.push({ turn, atMs: performance.now(), cpuMs: cpuMs() })
      }
      return readings.slice(1).map(({ atMs, cpuMs: toMs }, i) => ({
        looks: readings[i].turn % 2 === 0,
        share: (100 * (toMs - readings[i].cpuMs)) / (atMs - readings[i].atMs),
      }))
    },
  )
  state.away.push(...turns.filter(({ looks }) => !looks).map(({ share }) => share))
  const found = turns.flatMap(({ looks, share }, i) =>
    looks && i > 0 && i < turns.length - 1 ? [share - (turns[i - 1].share + turns[i + 1].share) / 2] : [],
  )
  say(`reports every ${every}: monitoring takes ${spread(middle(found), 1)} % of a core`)
  return found
}

function page() {
  const cost = (every) =>
    `${spread(middle(state.costs[every]), 2)} %${every === INTERVALS[0] ? ' of a core' : ''} with reports every ${every}`
  const ratio = middle(state.p99.map(({ seeing, blind }) => seeing.p99 / blind.p99))
  const blind = middle(state.p99.map((pair) => pair.blind.p99))
  return [
    `- CPU use: ${INTERVALS.map(cost).join(', ')}. Everything else takes ${spread(middle(state.away), 1)} %, at ${COST_RATE_PER_S} requests per second.`,
    `- P99 latency with reports every 100ms: ${spread(ratio, 2)} times that without monitoring, ${spread(blind, 2)} ms, in ${ratio.n} pairs of runs.`,
    '',
    `Medians with 95 % intervals; ${new Date().toISOString().slice(0, 10)}, ${cpus().length} cores (${cpus()[0].model.trim()}), Node ${process.versions.node}, load average ${middle(state.loads).median.toFixed(1)}.`,
  ].join('\n')
}

/** The median and its interval between two order statistics, as in `src-shared/stats/quantiles.ts`. */
function middle(values) {
  const sorted = values.toSorted((a, b) => a - b)
  const n = sorted.length
  const below = n < 6 ? 1 : Math.max(1, Math.floor((n - 1.96 * Math.sqrt(n)) / 2))
  return { n, median: (sorted[(n - 1) >> 1] + sorted[n >> 1]) / 2, low: sorted[below - 1], high: sorted[n - below] }
}

function spread({ n, median, low, high }, digits) {
  return n === 0 ? 'not measured' : `${median.toFixed(digits)} (${low.toFixed(digits)} to ${high.toFixed(digits)})`
}

function say(line) {
  process.stderr.write(`${line}\n`)
}

function replaced(page, content) {
  const [from, to] = ['<!-- begin observer -->\n', '<!-- end observer -->']
  const [start, end] = [page.indexOf(from), page.indexOf(to)]
  if (start < 0 || end < start) throw new Error(`${PAGE} has no ${from.trim()} … ${to}`)
  return `${page.slice(0, start + from.length)}${content}\n${page.slice(end)}`
}
