/**
 * Compares the processor time for a request with that of k6: `node test/bench/generator.mjs [--rounds 5] [--seconds 10]
 * [--rate 2000] [--other CLI.js]`. k6 has to be on the PATH; conda-forge has it.
 *
 * In each round, the tools take turns in a rotating order and send the same requests at a constant rate to a trivial
 * server. The time is that of all their processes, from start to exit: for `faultline load` the command line with its
 * engine, the generator and the janitor. It includes writing the history, while k6 records no single requests.
 * `bare` is the least that Node needs to send on time: a thread wakes it, it writes fixed bytes, and it ignores the
 * answers. `--other` adds another build of Faultline, to see what a change does.
 */
import { spawn } from 'node:child_process'
import { Console } from 'node:console'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { cpus, loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { ascending, median, quantile } from '../../src-shared/stats/quantiles.ts'

const { values: given } = parseArgs({
  options: {
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '10' },
    rate: { type: 'string', default: '2000' },
    other: { type: 'string' },
  },
})
const [rounds, seconds, rate] = [given.rounds, given.seconds, given.rate].map(Number)
const CLI = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url))
const dir = mkdtempSync(join(tmpdir(), 'faultline-bench-'))

/** when each request of the current turn arrived, ms */
let arrivals = []
const server = createServer((request, response) => {
  arrivals.push(performance.now())
  const body = request.method === 'GET' ? '{"value":null,"index":1}' : '{"index":1,"term":1,"prior":null}'
  request.resume().on('end', () => response.setHeader('Content-Type', 'application/json').end(body))
})
await once(server.listen(0, '127.0.0.1'), 'listening')
const url = `http://127.0.0.1:${server.address().port}`

const load = `{ rate: ${rate}/s, arrivals: constant }`
const phases = `{ warmup: 0s, baseline: ${seconds - 1}s, faults: 1s, recovery: 0s }`
const files = {
  'register.yaml': `faultline: 1\ntitle: bench\ncluster: { nodes: 1 }\nload: ${load}\nphases: ${phases}\n`,
  'named.yaml': `faultline: 1\ntitle: bench\ncluster: { system: ./system.yaml }\nload: ${load}\nphases: ${phases}\n`,
  'system.yaml': `system: 1
name: bench
services: { web: { at: "${url}" } }
requests:
  put: { http: "PUT /kv/\${key}", body: ${'x'.repeat(128)} }
  get: GET /kv/\${key}
`,
  'bare.cjs': `const signal = new Int32Array(new SharedArrayBuffer(8))
const onread = { buffer: Buffer.alloc(2 ** 16), callback() {} }
const socket = require('net').connect({ host: '127.0.0.1', port: ${server.address().port}, noDelay: true, onread })
const timer = \`const signal = require('worker_threads').workerData
for (let dueMs = performance.now(); ; Atomics.add(signal, 0, 1), Atomics.notify(signal, 0))
  Atomics.wait(signal, 1, 0, (dueMs += ${1000 / rate}) - performance.now())\`
new (require('worker_threads').Worker)(timer, { eval: true, workerData: signal }).on('online', async () => {
  for (let sent = 0; sent < ${rate * seconds}; sent++) {
    await Atomics.waitAsync(signal, 0, sent).value
    socket.write('GET /kv/k1 HTTP/1.1\\r\\nHost: bench\\r\\n\\r\\n')
  }
  socket.end().on('close', () => process.exit())
})
`,
  'k6.js': `import http from 'k6/http'
export const options = { scenarios: { load: {
  executor: 'constant-arrival-rate', rate: ${rate}, duration: '${seconds}s', preAllocatedVUs: 50, maxVUs: 500 } } }
const value = 'x'.repeat(128)
export default function () {
  const url = '${url}/kv/k' + Math.floor(Math.random() * 100)
  if (Math.random() < 0.5) http.get(url)
  else http.put(url, value)
}
`,
}
for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text)

const faultline = (cli, plan) => [process.execPath, cli, 'load', '--plan', plan, '--to', url, '--out', 'history.jsonl']
const tools = {
  k6: ['k6', 'run', '--quiet', '--no-usage-report', '--address', '127.0.0.1:0', 'k6.js'],
  register: faultline(CLI, 'register.yaml'),
  named: faultline(CLI, 'named.yaml'),
  bare: [process.execPath, 'bare.cjs'],
  ...(given.other && { other: faultline(given.other, 'register.yaml') }),
}

const isFaultline = (name) => tools[name].includes('load')
const names = Object.keys(tools)
const turns = Object.fromEntries(names.map((name) => [name, []]))
try {
  for (let round = 0; round < rounds; round++)
    for (const name of names.map((_, index) => names[(index + round) % names.length])) {
      turns[name].push(await measure(name))
      console.error(name, JSON.stringify(turns[name].at(-1)))
    }
} finally {
  server.close()
  rmSync(dir, { recursive: true })
}

const out = new Console(process.stdout)
out.log(`${rounds} rounds of ${seconds} s at ${rate}/s; ${cpus().length} cores, load ${loadavg()[0].toFixed(1)}`)
out.log('median (lowest–highest); lag: first byte after the intended start; gap: deviation of arrivals from the rate')
const column = (name, key) => spread(turns[name].map((turn) => turn[key]))
const row = (name) => ({
  'µs a request': column(name, 'us'),
  'of k6': spread(
    turns[name].map(({ us }, round) => us / turns.k6[round].us),
    2,
  ),
  'gap P50 µs': column(name, 'gapP50'),
  ...(isFaultline(name) && { 'lag P50 µs': column(name, 'lagP50'), 'lag P99 µs': column(name, 'lagP99') }),
})
out.table(Object.fromEntries(names.map((name) => [name, row(name)])))

/** The shell's `times` reports the processor time of all descendants that have been waited for. */
async function measure(name) {
  arrivals = []
  const env = { ...process.env, FAULTLINE_DATA: join(dir, 'data'), LC_ALL: 'C' }
  const script = '"$@" >output 2>&1 || exit; times'
  const child = spawn('sh', ['-c', script, 'sh', ...tools[name]], {
    cwd: dir,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [output, [code]] = await Promise.all([child.stdout.toArray(), once(child, 'exit')])
  if (code !== 0) throw new Error(`${name} failed: ${readFileSync(join(dir, 'output'), 'utf8')}`)
  const times = [...output.join('').matchAll(/(\d+)m([\d.]+)s/g)].map(
    ([, minutes, rest]) => minutes * 60 + Number(rest),
  )
  const gapsUs = arrivals.slice(1).map((atMs, index) => Math.abs((atMs - arrivals[index]) * 1e3 - 1e6 / rate))
  const us = Math.round(((times[2] + times[3]) * 1e6) / arrivals.length)
  return { us, requests: arrivals.length, gapP50: rounded(gapsUs, 0.5), ...(isFaultline(name) && lagsOfHistory()) }
}

/** @throws unless each request that arrived is in the history, and was good */
function lagsOfHistory() {
  const file = join(dir, 'history.jsonl')
  const lines = readFileSync(file, 'utf8').trim().split('\n')
  rmSync(file)
  const good = lines.filter((line) => line.includes('"outcome":"ok"')).length
  if (good !== arrivals.length)
    throw new Error(`${arrivals.length} requests arrived, and ${good} good ones were recorded`)
  const lagsUs = lines.map((line) => JSON.parse(line)).map((one) => (one.start_ns - one.intended_ns) / 1e3)
  return { lagP50: rounded(lagsUs, 0.5), lagP99: rounded(lagsUs, 0.99) }
}

function rounded(values, share) {
  return Math.round(quantile(ascending(values), share))
}

function spread(values, digits = 0) {
  const sorted = ascending(values)
  return `${median(values).toFixed(digits)} (${sorted[0].toFixed(digits)}–${sorted.at(-1).toFixed(digits)})`
}
