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

/** A sending that is watched for longer has waited for a timer of the service, or for `settle`. */
const TIMER_MS = 900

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
  const left = effects.requests.reduce((sum, request) => sum + request.not_tried, 0)
  const lines = [
    ...[...Map.groupBy(attempts, kindOf)].map(([kind, all]) => `${kind}: ${JSON.stringify(figuresOf(all))}`),
    `${end}: ${effects.faults_hit} faults in ${(effects.took_ms / 1_000).toFixed(1)} s, ${effects.findings.length} findings`,
    `whole run: ${(effects.faults_hit / (effects.took_ms / 1_000)).toFixed(1)} faults per second, ${left} not tried`,
    `load average ${loadavg()[0].toFixed(1)}`,
  ]
  process.stdout.write(`${lines.join('\n')}\n`)
} finally {
  rmSync(dir, { recursive: true, force: true })
}

function kindOf({ kind, faults, first, again, crashed, recovery }) {
  if (kind === 'idle') return 'idle system'
  if (faults.length === 0) return 'learning and controls'
  if (faults.some(({ killed }) => killed) || crashed.length > 0 || recovery?.restarted.length > 0)
    return 'fault with a restart'
  const hasWaited = [first, again].some((sent) => sent && sent.watchedMs >= TIMER_MS)
  return hasWaited ? 'fault with a wait for a timer' : 'other fault'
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
