/**
 * Records the runs for this test: runs each plan of `plans/` with the built application and saves its database,
 * compressed, as `runs/<plan>.db.br`. A run that goes call by call stays beside its plan, in `calls/`.
 * Usage: `node test/recompute/record.mjs [NAME…]`; without names, it records all of
 * them, half a minute each. Repeat this when the records contain new kinds of data.
 */
import { spawn } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { brotliCompressSync, constants } from 'node:zlib'
import Database from 'better-sqlite3'

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const CLI = here('../../out/main/cli.js')

const plansIn = (folder) => readdirSync(here(folder)).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
const all = [...plansIn('plans'), ...plansIn('calls')]
const asked = process.argv.slice(2)
const strange = asked.filter((name) => !all.includes(name))
if (strange.length > 0) throw new Error(`no such plan: ${strange.join(', ')}; there are: ${all.join(', ')}`)
for (const name of asked.length > 0 ? asked : all) await record(name)

async function record(name) {
  const [plans, runs] = plansIn('calls').includes(name) ? ['calls', 'calls'] : ['plans', 'runs']
  const data = mkdtempSync(join(tmpdir(), 'faultline-recompute-'))
  try {
    const report = await perform(here(`${plans}/${name}.yaml`), data)
    const compact = compacted(join(data, 'faultline.db'), join(data, 'compact.db'))
    writeFileSync(here(`${runs}/${name}.db.br`), compact)
    const size = `${(compact.length / 1000).toFixed(0)} KB`
    process.stdout.write(
      `${name}: ${report.end}, ${report.verdict}, ${report.valid ? 'valid' : `invalid: ${report.invalid.join('; ')}`}, ${size}\n`,
    )
  } finally {
    rmSync(data, { recursive: true, force: true, maxRetries: 5 })
  }
}

/**
 * Some plans are meant to violate an expectation or to be stopped by a guard. Only a run without a report is a failure.
 */
async function perform(plan, data) {
  const child = spawn(process.execPath, [CLI, 'run', plan, '--json'], {
    env: { ...process.env, FAULTLINE_DATA: data },
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  let out = ''
  child.stdout.on('data', (chunk) => (out += chunk))
  const code = await new Promise((resolve) => child.once('close', resolve))
  const report = out.startsWith('{') ? JSON.parse(out) : { error: { message: out } }
  if (report.error || report.end === 'ERRORED')
    throw new Error(`${plan} ended with ${code}: ${report.error?.message ?? report.end}`)
  return report
}

/** Copies all tables, except for the engine's folder, which no longer exists. */
function compacted(path, target) {
  const database = new Database(path)
  database.prepare("UPDATE run SET lab = ''").run()
  database.prepare('VACUUM INTO ?').run(target)
  database.close()
  const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_LGWIN]: 24 }
  return brotliCompressSync(readFileSync(target), { params })
}
