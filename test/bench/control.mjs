/**
 * Shows whether the lab changes what it measures:
 * `node test/bench/control.mjs [SYSTEM…] [--pairs 3] [--user NAME] [--keep DIR] [--write]`, after `npm run build`.
 *
 * Each system loses its leader, a replica or the service that it calls, with and without the lab between its nodes and clients. Both runs of a
 * pair have the same plan from `control/` and the same seed, and their order alternates. An invalid run is repeated.
 * --write updates these systems' rows in the handbook. --user starts the runs as another user, since PostgreSQL refuses
 * root. --keep leaves the runs' reports in a folder. Exit: 0 all agree, 99 one doesn't, 98 one could not be measured.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { chownSync, cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { figuresOf } from './control/figures.mjs'
import { differences, rowsOf, tableOf, withRows } from './control/table.mjs'

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const PAGE = here('../../resources/handbook/evidence/fidelity.md')
const SYSTEMS = readdirSync(here('control'))
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => basename(name, '.yaml'))
  .toSorted()
const ATTEMPTS_MAX = 3

const { values: given, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    pairs: { type: 'string', default: '3' },
    user: { type: 'string' },
    keep: { type: 'string' },
    write: { type: 'boolean', default: false },
  },
})
if (positionals.some((system) => !SYSTEMS.includes(system)) || !/^[1-9]\d*$/.test(given.pairs)) {
  say(`Name some of ${SYSTEMS.join(', ')}, or none for all. --pairs takes a whole number from 1.`)
  process.exit(2)
}
const account = given.user === undefined ? null : accountOf(given.user)

const table = []
for (const system of positionals.length > 0 ? positionals : SYSTEMS) {
  try {
    const sides = measure(system)
    const rows = rowsOf(system, sides)
    table.push(...rows)
    if (given.write) writeFileSync(PAGE, withRows(readFileSync(PAGE, 'utf8'), rows, SYSTEMS))
    if (differences(sides)?.length > 0) process.exitCode = 99
  } catch (error) {
    say(`${system} was not measured: ${error.message}`)
    process.exitCode ??= 98
  }
}
process.stdout.write(`${tableOf(table)}\n`)

function measure(system) {
  const sides = { withLab: { outageMs: [], errors: [], lost: [] }, without: { outageMs: [], errors: [], lost: [] } }
  for (let pair = 1; pair <= Number(given.pairs); pair++)
    for (const side of pair % 2 === 1 ? ['withLab', 'without'] : ['without', 'withLab']) {
      const figures = validRun(system, side, pair)
      for (const [name, values] of Object.entries(figures)) sides[side][name].push(...values)
    }
  return sides
}

/** Returns the figures of the first valid run. @throws if there is none */
function validRun(system, side, seed) {
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    const sinceMs = performance.now()
    const { report, history } = perform(system, side, seed)
    const took = `${Math.round((performance.now() - sinceMs) / 1000)} s`
    const name = `${system}, pair ${seed}, ${side === 'withLab' ? 'with' : 'without'} the lab (${took})`
    const problem = problemOf(report)
    if (problem === null) {
      const figures = figuresOf(report, history)
      const { outageMs, errors, lost } = figures
      say(
        `${name}: outage ${outageMs.map(Math.round).join(' ')} ms, errors ${errors.join(' ')}, lost ${lost[0] ?? '-'}`,
      )
      return figures
    }
    say(`${name} doesn't count: ${problem}`)
  }
  throw new Error(`${ATTEMPTS_MAX} runs in a row didn't count`)
}

function problemOf({ end, stopped_by: by, valid, invalid, faults }) {
  if (end !== 'COMPLETED') return by ?? end
  if (!valid) return invalid.join(' ')
  const missed = faults.find(({ effective_ms: effectiveMs }) => effectiveMs === null)
  return missed ? `${missed.id} had no effect` : null
}

function perform(system, side, seed) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-control-'))
  try {
    if (account) chownSync(dir, account.uid, account.gid)
    const out = join(dir, 'out')
    const args = ['run', here(`control/${system}.yaml`), '--seed', String(seed), '--out', out, '--json', '--trust']
    const env = {
      ...process.env,
      ...account?.env,
      FAULTLINE_DATA: dir,
      FAULTLINE_DIRECT: side === 'without' ? '1' : '',
    }
    const options = { ...account, env, cwd: dir, encoding: 'utf8', maxBuffer: 2 ** 28 }
    const { stdout, stderr, error } = spawnSync(process.execPath, [here('../../out/main/cli.js'), ...args], options)
    if (error || !stdout.startsWith('{')) throw error ?? new Error(stderr)
    const report = JSON.parse(stdout)
    if (report.error) throw new Error(`${report.error.message} ${report.error.remedy ?? ''}`)
    if (given.keep)
      for (const kept of [out, join(dir, 'runs', report.run)].filter(existsSync))
        cpSync(kept, join(given.keep, `${system}-${seed}-${side}`), { recursive: true })
    const lines = readFileSync(join(out, 'history.jsonl'), 'utf8').split('\n').filter(Boolean)
    return { report, history: lines.map((line) => JSON.parse(line)) }
  } finally {
    rmSync(dir, { recursive: true, force: true, maxRetries: 5 })
  }
}

function accountOf(name) {
  const [, , uid, gid, , home] = execFileSync('getent', ['passwd', name], { encoding: 'utf8' }).split(':')
  return {
    uid: Number(uid),
    gid: Number(gid),
    env: { HOME: home, USER: name, XDG_CACHE_HOME: '', XDG_RUNTIME_DIR: '' },
  }
}

function say(line) {
  process.stderr.write(`${line}\n`)
}
