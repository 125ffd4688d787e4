/**
 * Measures how long a system of many small services takes to start, and what the lab itself needs for it. Linux only:
 * `npm run -s with-engine -- node test/bench/many-services.mjs [--services 12,30] [--as plain,containers,processes]`,
 * after `npm run build`. `plain` is `docker compose up` without the lab.
 *
 * A start lasts from the command until a request has passed all services. Memory is the proportional set size after 20
 * requests, and CPU is the use while nothing is sent. Both cover the processes that have begun since the command, so
 * start nothing else meanwhile.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { runnerImport } from 'vite'
import { inRoot } from '../../src-main/setup/places.mjs'
import { callsAmong, writeSystem } from '../services/many/system.mjs'

const REQUESTS = 20
const IDLE_MS = 3_000
const TICKS_PER_S = 100
/** The first pattern that fits its command line says what a process is. All others are the lab's. */
const GROUPS = {
  services: /service\.mjs/,
  ambassadors: /FAULTLINE_AMBASSADOR/,
  sidecars: /readline/,
  engine: /containerd-shim|docker-proxy|conmon/,
  lab: /./,
}

const options = {
  services: { type: 'string', default: '12,30' },
  as: { type: 'string', default: 'plain,containers,processes' },
}
const { services, as } = parseArgs({ options }).values
const { module: compose } = await runnerImport(inRoot('test/services/callers/lab-and-plain.mjs'), {
  resolve: { alias: { '@shared': inRoot('src-shared') } },
})

const data = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
const columns = ['services', 'links', 'as', 'survey', 'start', 'stop', ...Object.keys(GROUPS)]
say(
  `${cpus().length} × ${cpus()[0].model}; in brackets: CPU time; for each group of processes: their number, memory and idle CPU\n`,
)
say(`| ${columns.join(' | ')} |\n${'|---'.repeat(columns.length)}|`)
try {
  for (const count of services.split(',').map(Number)) for (const kind of as.split(',')) await measure(count, kind)
} finally {
  rmSync(data, { recursive: true, force: true })
}
process.exit()

async function measure(count, kind) {
  const folder = join(data, `${kind}-${count}`)
  const file = writeSystem(folder, count, kind === 'processes' ? kind : 'containers')
  const survey = kind === 'containers' ? await timed(() => succeeded(faultline('system', 'try', file))) : '–'
  const earlier = new Set(processes().keys())
  let system
  let cells
  try {
    const start = await timed(async () => {
      system = await (kind === 'plain' ? startPlain(folder) : startInLab(file))
      while ((await system.ask()) !== 200) await delay(100)
    })
    for (let sent = 0; sent < REQUESTS; sent++) await system.ask()
    cells = [start, ...(await useByGroup(earlier))]
  } finally {
    cells?.splice(1, 0, await timed(system.stop))
    if (!cells) await system?.stop()
  }
  say(`| ${[count, Object.values(callsAmong(count)).flat().length, kind, survey, ...cells].join(' | ')} |`)
}

async function startPlain(folder) {
  const plain = await compose.startPlain(await compose.findEngine(), folder)
  const ask = await plain.callerIn('web')
  return { ask: async () => (await ask('/')).status, stop: plain.remove }
}

async function startInLab(system) {
  const plan = join(data, 'plan.yaml')
  const expect = [{ metric: 'availability', is: '>= 99%' }]
  writeFileSync(plan, JSON.stringify({ faultline: 1, title: 'Many services', cluster: { system }, expect }))
  const up = faultline('up', '--plan', plan)
  const ended = succeeded(up)
  const [line] = await Promise.race([once(createInterface({ input: up.stdout }), 'line'), ended])
  const { client } = JSON.parse(line).nodes.find(({ id }) => id === 'web')
  return { ask: async () => (await fetch(client)).status, stop: () => up.kill('SIGINT') && ended }
}

function faultline(...words) {
  return spawn(process.execPath, [inRoot('out/main/cli.js'), ...words, '--trust'], {
    env: { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: data },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
}

async function succeeded(child) {
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
  const [code] = await once(child, 'close')
  if (code !== 0) throw new Error(`faultline ended with ${code}\n${output}`)
}

async function useByGroup(earlier) {
  const before = processes()
  await delay(IDLE_MS)
  const begun = [...processes()].filter(([pid]) => !earlier.has(pid) && before.has(pid))
  return Object.keys(GROUPS).map((name) => {
    const own = begun.filter(([, { group }]) => group === name)
    const sum = (valueOf) => own.reduce((total, [pid, one]) => total + valueOf(one, before.get(pid)), 0)
    const percent = (100 * sum((now, then) => now.ticks - then.ticks)) / TICKS_PER_S / (IDLE_MS / 1_000)
    return own.length === 0 ? '–' : `${own.length}, ${Math.round(sum(({ mb }) => mb))} MB, ${Math.round(percent)} %`
  })
}

function processes() {
  const found = new Map()
  for (const pid of readdirSync('/proc').filter(Number)) {
    const read = (name) => readFileSync(`/proc/${pid}/${name}`, 'utf8')
    try {
      const [command, fields] = [read('cmdline'), read('stat').split(') ').at(-1).split(' ')]
      found.set(pid, {
        group: Object.keys(GROUPS).find((name) => GROUPS[name].test(command)),
        mb: (/^Pss: +(\d+)/m.exec(read('smaps_rollup'))[1] * 1_024) / 1e6,
        ticks: Number(fields[11]) + Number(fields[12]),
        /** with those of its children that have ended */
        allTicks: fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0),
      })
    } catch {
      continue // it has ended, or belongs to the kernel or to another user
    }
  }
  return found
}

async function timed(work) {
  const cpuS = () => [...processes().values()].reduce((sum, { allTicks }) => sum + allTicks, 0) / TICKS_PER_S
  const [beforeS, beganMs] = [cpuS(), performance.now()]
  await work()
  return `${((performance.now() - beganMs) / 1_000).toFixed(1)} s (${(cpuS() - beforeS).toFixed(0)} s)`
}

function say(line) {
  process.stdout.write(`${line}\n`)
}
