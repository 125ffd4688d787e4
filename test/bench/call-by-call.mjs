/**
 * Measures how fast a run goes call by call: `node test/bench/call-by-call.mjs [SYSTEM] [SETTING=VALUE…]`. The default
 * is the notes service of the tests, without its bug. Each row has the attempts of one kind, with the user's repeat and
 * the check of health that follow them. It needs a build, and an idle computer.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { inflateRawSync } from 'node:zlib'
import Database from 'better-sqlite3'
import { inRoot } from '../../src-main/setup/places.mjs'

const [given, ...pairs] = process.argv.slice(2)
const cluster = given
  ? {
      system: given.includes('.') ? resolve(given) : given,
      settings: Object.fromEntries(pairs.map((pair) => pair.split('='))),
    }
  : { system: inRoot('test', 'services', 'notes', 'notes.yaml'), settings: { atomic: true } }
const callByCall = given ? {} : { requests: ['add', 'remove'] }

const dir = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
try {
  const plan = join(dir, 'plan.yaml')
  writeFileSync(plan, JSON.stringify({ faultline: 1, title: 'Speed', cluster, callByCall }))
  const { stdout } = spawnSync(process.execPath, [inRoot('out', 'main', 'cli.js'), 'run', plan, '--trust', '--json'], {
    env: { ...process.env, FAULTLINE_DATA: dir },
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 2 ** 28,
  })
  const { effects, end } = JSON.parse(stdout)
  const database = new Database(join(dir, 'faultline.db'))
  const bodies = database.prepare('SELECT body FROM attempt').pluck().all()
  database.close()
  const attempts = bodies.map((body) => JSON.parse(inflateRawSync(body)))
  const lines = [
    ...[...Map.groupBy(attempts, kindOf)].map(([kind, all]) => `${kind}: ${JSON.stringify(figuresOf(all))}`),
    `${end}: ${effects.faults_hit} faults in ${(effects.took_ms / 1_000).toFixed(1)} s, ${effects.findings.length} findings`,
    `load average ${loadavg()[0].toFixed(1)}`,
  ]
  process.stdout.write(`${lines.join('\n')}\n`)
} finally {
  rmSync(dir, { recursive: true, force: true })
}

function kindOf({ kind, faults, until }) {
  if (kind === 'idle') return 'idle'
  const what = faults.length === 0 ? 'no fault' : faults.some(({ killed }) => killed) ? 'kill' : 'lost call or answer'
  return `${what}, until ${until}`
}

function figuresOf(attempts) {
  const timesMs = attempts.map(({ tookMs }) => tookMs).sort((a, b) => a - b)
  const seconds = timesMs.reduce((sum, ms) => sum + ms, 0) / 1_000
  return {
    attempts: attempts.length,
    seconds: Number(seconds.toFixed(1)),
    'median ms': Math.round(timesMs[Math.floor(timesMs.length / 2)]),
    'per second': Number((attempts.length / seconds).toFixed(1)),
  }
}
