/**
 * Compares the configured with the measured size of network faults, on real processes:
 * `node test/bench/faults/run.mjs`.
 * Runs two plans with the built engine and prints the table. With --write it also updates the handbook. Takes three
 * minutes.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse } from 'yaml'

const PLANS = ['network.yaml', 'frames.yaml']
/** A size matches the configured one within the larger of these two. */
const [WITHIN_SHARE, WITHIN_MS] = [0.05, 2]

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const [CLI, PAGE] = [here('../../../out/main/cli.js'), here('../../../resources/handbook/evidence/faults-measured.md')]

const data = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
try {
  const runs = []
  for (const name of PLANS) {
    const file = here(name)
    const loadBefore = loadavg()[0]
    const report = await perform(file)
    runs.push({ name, report, entries: parse(readFileSync(file, 'utf8')).timeline, load: [loadBefore, loadavg()[0]] })
  }
  const text = `${conditions(runs)}\n\n${table(runs)}`
  process.stdout.write(`${text}\n`)
  if (process.argv.includes('--write')) writeFileSync(PAGE, replaced(readFileSync(PAGE, 'utf8'), 'figures', text))
} finally {
  rmSync(data, { recursive: true, force: true, maxRetries: 5 })
}

async function perform(plan) {
  const child = spawn(process.execPath, [CLI, 'run', plan, '--json'], {
    env: { ...process.env, FAULTLINE_DATA: data },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let out = ''
  child.stdout.on('data', (chunk) => (out += chunk))
  const code = await new Promise((resolve) => child.once('close', resolve))
  const report = out.startsWith('{') ? JSON.parse(out) : null
  if (report?.end !== 'COMPLETED')
    throw new Error(`${plan} ended with ${code}: ${report?.error?.message ?? report?.end ?? out}`)
  return report
}

function conditions(runs) {
  const { host } = runs[0].report
  const loads = runs.flatMap(({ load }) => load)
  const failed = runs.filter(
    ({ report }) =>
      !report.valid ||
      report.linearizable.verdict !== 'ok' ||
      report.lost_writes > 0 ||
      report.cleanup.done < report.cleanup.of,
  )
  const problems = failed.length === 0 ? '' : `; ${failed.map(({ name }) => name).join(' and ')} had problems`
  return `${new Date().toISOString().slice(0, 10)}, ${host.cores} cores (${host.cpu}), Node ${host.node}, Toxiproxy ${host.toxiproxy}, load average up to ${Math.max(...loads).toFixed(1)}${problems}.`
}

/** One row for each size of a fault that is measured, with all its configured values. */
function table(runs) {
  const rows = runs.flatMap(({ report, entries }) =>
    entries.map((entry) =>
      row(
        entry,
        report.faults.find(({ id }) => id === entry.id),
      ),
    ),
  )
  const missed = rows.filter(({ isWithin }) => !isWithin).length
  const names = [...new Set(rows.map(({ name }) => name))]
  const lines = names.map(
    (name) =>
      `| ${name} | ${rows
        .filter((one) => one.name === name)
        .map(({ text }) => text)
        .join(' · ')} |`,
  )
  const sum = `${rows.length - missed} of ${rows.length} sizes are right, within ${WITHIN_SHARE * 100} % or ${WITHIN_MS} ms.`
  return ['| fault | configured → measured |', '|---|---|', ...lines, '', sum].join('\n')
}

function row({ id, fault, path, mode, stream }, { effective_ms, size }) {
  if (effective_ms === null || !size)
    return { isWithin: false, name: fault, text: `${id} was not ${effective_ms === null ? 'observed' : 'measured'}` }
  const { what, asked, seen, spread, unit } = size
  const isWithin = Math.abs(seen - asked) <= Math.max(WITHIN_SHARE * asked, unit === 'ms' ? WITHIN_MS : 0)
  const how = [mode, path === 'client' && 'client path', stream].filter(Boolean).join(', ')
  const interval = spread ? ` ± ${figure(spread)}` : ''
  return {
    isWithin,
    name: `${fault}: ${what.replace(', median', '')}`,
    text:
      `${asked} → ${figure(seen)}${interval} ${unit}`.trim() + (how && ` (${how})`) + (isWithin ? '' : ' **differs**'),
  }
}

function figure(value) {
  return String(Number(value.toPrecision(value >= 100 ? 4 : value < 1 ? 1 : 3)))
}

function replaced(page, name, content) {
  const [from, to] = [`<!-- begin ${name} -->\n`, `<!-- end ${name} -->`]
  const [start, end] = [page.indexOf(from), page.indexOf(to)]
  if (start < 0 || end < start) throw new Error(`${PAGE} has no ${from.trim()} … ${to}`)
  return `${page.slice(0, start + from.length)}${content}\n${page.slice(end)}`
}
