/**
 * The highest request rate at which a run stays valid here: `node test/bench/capacity.mjs [--nodes N]`, 45 s. Raises
 * the rate until requests are sent late, and prints each second. The estimate that `doctor` and `plan check` use
 * (src-main/lab/probes/capacity.ts) is calibrated with it.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The limit of the fidelity gate. */
const LATE_MS_MAX = 25

const nodes = process.argv.includes('--nodes') ? process.argv[process.argv.indexOf('--nodes') + 1] : '3'
const cli = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url))
const dir = mkdtempSync(join(tmpdir(), 'faultline-capacity-'))
try {
  const plan = join(dir, 'plan.yaml')
  const text = readFileSync(new URL('capacity.yaml', import.meta.url), 'utf8')
  writeFileSync(plan, text.replace('nodes: 3', `nodes: ${nodes}`))
  const { status, stderr } = spawnSync(process.execPath, [cli, 'run', plan, '--out', dir, '--json'], {
    encoding: 'utf8',
    env: { ...process.env, FAULTLINE_DATA: dir },
    maxBuffer: 2 ** 28,
  })
  if (status !== 0 && status !== 98) throw new Error(`the run ended with ${status}:\n${stderr}`)
  const operations = readFileSync(join(dir, 'history.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  print(Map.groupBy(operations, ({ intended_ns }) => Math.floor(intended_ns / 1e9)))
} finally {
  rmSync(dir, { recursive: true })
}

/** @param {Map<number, { intended_ns: number, start_ns: number }[]>} seconds */
function print(seconds) {
  let highest = 0
  let lateInARow = 0
  for (const [second, operations] of [...seconds].toSorted(([a], [b]) => a - b)) {
    const lateMs = operations
      .map(({ intended_ns, start_ns }) => (start_ns - intended_ns) / 1e6)
      .toSorted((a, b) => a - b)
    const p99Ms = lateMs[Math.ceil(0.99 * lateMs.length) - 1]
    lateInARow = p99Ms > LATE_MS_MAX ? lateInARow + 1 : 0
    if (lateInARow === 2) break // one late second may be the fault of another program
    if (lateInARow === 0) highest = Math.max(highest, operations.length)
    process.stdout.write(
      `${String(second).padStart(3)} s  ${String(operations.length).padStart(5)} requests   sent late by ${p99Ms.toFixed(1)} ms (p99)\n`,
    )
  }
  process.stdout.write(`valid up to about ${highest} requests/s with ${nodes} nodes\n`)
}
