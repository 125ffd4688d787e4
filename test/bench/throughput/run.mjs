/**
 * Measures how many writes per second three nodes of Faultline and of etcd commit: `npm run bench`, in two minutes.
 * The systems take turns, with a fresh cluster in each round. `--json` prints every round, and with `--traces`
 * Faultline's nodes trace every hundredth request.
 */
import { cpus } from 'node:os'
import { parseArgs } from 'node:util'
import { ascending, quantile } from '../../../src-shared/stats/quantiles.ts'
import { closedLoop } from './closed-loop.mjs'
import { withCluster } from './clusters.mjs'
import { writeOverGrpc } from './grpc.mjs'
import { writeOverHttp } from './http.mjs'

const CLIENTS = [64, 256]
const ROUNDS = 5
const LOAD = { warmUpMs: 1_500, measureMs: 4_000, valueBytes: 128 }

const { values: given } = parseArgs({ options: { json: { type: 'boolean' }, traces: { type: 'boolean' } } })

const SYSTEMS = {
  faultline: {
    set: ['cluster.raft.requestTimeout=2500ms', ...(given.traces ? ['traces={}'] : [])],
    write: (load) => writeOverHttp(load, given.traces),
  },
  etcd: { set: [], write: writeOverGrpc },
}

const measured = []
for (let round = 1; round <= ROUNDS; round++) {
  console.error(`round ${round} of ${ROUNDS}`)
  const names = Object.keys(SYSTEMS)
  for (const system of round % 2 === 1 ? names : names.toReversed()) {
    await withCluster(system, SYSTEMS[system].set, async ({ port, name }) => {
      for (const clients of CLIENTS) {
        const seen = await closedLoop(SYSTEMS[system].write, { ...LOAD, port, clients })
        if (seen.failed > 0) throw new Error(`${name} refused ${seen.failed} writes of ${clients} clients`)
        measured.push({ system, name, clients, round, ...figuresOf(seen) })
      }
    })
  }
}
const setting = { ...LOAD, rounds: ROUNDS, node: process.version, cores: cpus().length }
process.stdout.write(`${given.json ? JSON.stringify({ ...setting, measured }) : tableOf(measured)}\n`)

function figuresOf({ latenciesMs, cpuShare }) {
  return {
    writes_per_s: latenciesMs.length / (LOAD.measureMs / 1_000),
    p50_ms: quantile(latenciesMs, 0.5),
    p99_ms: quantile(latenciesMs, 0.99),
    load_cpu_share: cpuShare,
  }
}

function tableOf(all) {
  const rows = CLIENTS.flatMap((clients) => {
    const of = (system) => all.filter((one) => one.clients === clients && one.system === system)
    const [ours, theirs] = [of('faultline'), of('etcd')]
    return [ours, theirs].map((rounds) => {
      const cell = (digits, figure) => withRange(rounds.map(figure), digits)
      return [
        clients,
        rounds[0].name,
        cell(0, (one) => one.writes_per_s),
        rounds === theirs ? 1 : cell(1, (one, i) => one.writes_per_s / theirs[i].writes_per_s),
        cell(1, (one) => one.p50_ms),
        cell(1, (one) => one.p99_ms),
        cell(0, (one) => 100 * one.load_cpu_share),
      ]
    })
  })
  return [
    '| clients | system | writes/s | ratio to etcd | p50 ms | p99 ms | load, % of a core |',
    '|--:|---|--:|--:|--:|--:|--:|',
    ...rows.map((cells) => `| ${cells.join(' | ')} |`),
    `\nMedian and range of ${ROUNDS} rounds on ${setting.cores} cores, Node.js ${setting.node}.`,
  ].join('\n')
}

function withRange(values, digits) {
  const sorted = ascending(values)
  const [median, lowest, highest] = [quantile(sorted, 0.5), sorted[0], sorted.at(-1)].map((value) =>
    value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits }),
  )
  return `${median} (${lowest} to ${highest})`
}
