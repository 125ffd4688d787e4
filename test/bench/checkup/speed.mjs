/**
 * Makes the same experiments with this build and with another one, and prints what each takes. Linux only.
 *
 *   node test/bench/checkup/speed.mjs --other FOLDER [--system shop] [--only ID,…] [--rounds 1]
 *
 * FOLDER is a built checkout, such as that of the last release. The builds take turns, and each round begins with the
 * other one. An experiment takes the time from the start of each of its runs to the start of the next run, so judging
 * and writing files count. `all` is the whole command, with its own start. Processor time is that of the command and
 * all its descendants, without containers. `own` is Faultline's share of it: all but the system under test.
 */
import { spawn } from 'node:child_process'
import { Console } from 'node:console'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { cpus, loadavg, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { parseArgs } from 'node:util'
import { inRoot } from '../../../src-main/setup/places.mjs'

const SAMPLE_EVERY_MS = 100
const TICKS_PER_S = 100
/** `node.js` is one of our own nodes, which are a system under test. */
const OWN = /out\/main\/(?!node\.js)|toxiproxy/

const { values: given } = parseArgs({
  options: {
    other: { type: 'string' },
    system: { type: 'string', default: 'shop' },
    only: { type: 'string', default: 'gateway-dies,stock-down,cache-down,cache-slow,cache-failing' },
    rounds: { type: 'string', default: '1' },
  },
})
const rounds = Number(given.rounds)
if (given.other === undefined || !(Number.isInteger(rounds) && rounds > 0)) {
  process.stderr.write('usage: speed.mjs --other FOLDER [--system shop] [--only ID,…] [--rounds 1]\n')
  process.exit(2)
}
const builds = { other: join(resolve(given.other), 'out/main/cli.js'), this: inRoot('out', 'main', 'cli.js') }

const measured = { other: [], this: [] }
for (let round = 0; round < rounds; round++)
  for (const name of round % 2 === 0 ? ['other', 'this'] : ['this', 'other'])
    measured[name].push(await checkUp(builds[name]))
print()

/** Returns the seconds, processor seconds and runs of each experiment, and of `all`. */
async function checkUp(cli) {
  const data = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  try {
    const words = [cli, 'checkup', given.system, '--only', given.only, '--trust', '--json']
    const env = { ...process.env, FAULTLINE_DATA: data }
    const child = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'inherit'] })
    const samples = [{ atMs: Date.now(), cpu: 0, own: 0 }]
    const seen = new Map()
    const timer = setInterval(() => samples.push(sample(child.pid, seen)), SAMPLE_EVERY_MS)
    const [json] = await Promise.all([text(child.stdout), once(child, 'close')])
    clearInterval(timer)
    const { rows } = JSON.parse(json)
    if (!rows) throw new Error(`${cli} made no check-up: ${json}`)
    return costsOf(rows, samples, data)
  } finally {
    rmSync(data, { recursive: true, force: true })
  }
}

function costsOf(rows, samples, data) {
  const startOf = (run) => Date.parse(JSON.parse(readFileSync(join(data, 'runs', run, 'report.json'), 'utf8')).started)
  // A run without a load has a row for each of its weaknesses.
  const ids = new Map(rows.flatMap(({ id, experiment = id, runs: own }) => own.map((run) => [run, experiment])))
  const runs = [...ids].map(([run, id]) => ({ id, atMs: startOf(run) }))
  runs.sort((a, b) => a.atMs - b.atMs)
  const last = samples.at(-1)
  const sampleAt = (atMs) => samples.find((one) => one.atMs >= atMs) ?? last
  const costs = new Map()
  const add = (id, fromMs, toMs, count) => {
    const [from, to] = [sampleAt(fromMs), sampleAt(toMs)]
    const sum = costs.get(id) ?? { runs: 0, s: 0, cpu: 0, own: 0 }
    const more = { runs: count, s: (toMs - fromMs) / 1e3, cpu: to.cpu - from.cpu, own: to.own - from.own }
    costs.set(id, Object.fromEntries(Object.keys(sum).map((key) => [key, sum[key] + more[key]])))
  }
  for (const [i, { id, atMs }] of runs.entries()) add(id, atMs, runs[i + 1]?.atMs ?? last.atMs, 1)
  add('all', samples[0].atMs, last.atMs, runs.length)
  return costs
}

/** Returns the processor seconds so far. @param seen by pid: the last reading, which stays when the process has ended */
function sample(root, seen) {
  const pids = [root]
  for (const pid of pids) {
    try {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ')
      const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8')
      const isOwn = command === '' ? seen.get(pid)?.isOwn : OWN.test(command)
      seen.set(pid, { s: (Number(fields[11]) + Number(fields[12])) / TICKS_PER_S, isOwn })
      for (const thread of readdirSync(`/proc/${pid}/task`))
        pids.push(...(readFileSync(`/proc/${pid}/task/${thread}/children`, 'utf8').match(/\d+/g) ?? []))
    } catch (error) {
      if (!['ENOENT', 'ESRCH'].includes(error.code)) throw error
    }
  }
  const sum = (readings) => readings.reduce((total, { s }) => total + s, 0)
  const all = [...seen.values()]
  return { atMs: Date.now(), cpu: sum(all), own: sum(all.filter(({ isOwn }) => isOwn)) }
}

/** Prints the means of the rounds, as other → this (ratio), for the experiments that both builds have made. */
function print() {
  const ids = [...measured.other[0].keys()]
  const shared = ids.filter((id) => [...measured.other, ...measured.this].every((costs) => costs.has(id)))
  const mean = (name, id, key) => measured[name].reduce((sum, costs) => sum + costs.get(id)[key], 0) / rounds
  const cell = (id, key) => {
    const [before, now] = [mean('other', id, key), mean('this', id, key)]
    return `${before.toFixed(1)} → ${now.toFixed(1)} (${(now / before).toFixed(2)})`
  }
  const rowOf = (id) => ({
    runs: `${mean('other', id, 'runs')} → ${mean('this', id, 'runs')}`,
    seconds: cell(id, 's'),
    'processor seconds': cell(id, 'cpu'),
    own: cell(id, 'own'),
  })
  const out = new Console(process.stdout)
  out.log(`${given.system}: other → this (ratio). ${cpus()[0].model}, ${cpus().length} cores, load ${loadavg()[0]}`)
  out.table(Object.fromEntries(shared.map((id) => [id, rowOf(id)])))
  const single = [...new Set([...ids, ...measured.this[0].keys()])].filter((id) => !shared.includes(id))
  if (single.length > 0) out.log(`Made by only one build, and counted in \`all\`: ${single.join(', ')}`)
}
