/**
 * Takes or renews records with the built application.
 *
 *   npm run records [NAME…]                        a folder's name stands for its records; no name for all
 *   npm run records -- NAME --from DATA --id ID    takes a run or study that a data folder already has
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import Database from 'better-sqlite3'
import { split } from 'shlex'
import { stringify } from 'yaml'
import { packDatabase } from './pack.ts'
import { listRecords, readRecordFile, type RecordFile, recordPath, REPOSITORY } from './records.ts'

interface StoredRun {
  run: string
  title: string
  end: string | null
  valid: number | null
  summary: string | null
}

/** A study repeats a disturbed run, so only the best run of each of its variants counts. */
const COUNTED_RUNS = `SELECT max(run.end = 'COMPLETED' AND valid IS 1), run, run.title, run.end, valid, model ->> '$.report.summary.english' AS summary FROM run
  LEFT JOIN study_run ON study_run.run_id = run.id LEFT JOIN study ON study.id = study_id
  WHERE @id IS NULL OR @id IN (run, study) GROUP BY study_id, coalesce(variant, run)`

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: 'string' }, id: { type: 'string' } },
})
if (values.from === undefined && values.id === undefined) for (const name of selectRecords(positionals)) renew(name)
else if (values.from && values.id && positionals.length === 1 && /^[\w-]+\/[\w-]+$/.test(positionals[0]!))
  adopt(positionals[0]!, resolve(process.env['INIT_CWD'] ?? '', values.from), values.id)
else refuse('Usage: npm run records -- FOLDER/NAME --from DATA --id ID')

function selectRecords(asked: string[]): string[] {
  const all = listRecords()
  if (asked.length === 0) return all
  return asked.flatMap((word) => {
    const found = all.filter((name) => name === word || dirname(name) === word)
    if (found.length === 0) refuse(`There is no record ${word}. There are: ${all.join(', ')}`)
    return found
  })
}

function renew(name: string): void {
  const file = readRecordFile(name)
  if (file.command === undefined) return print(`${name}: kept, because it has no command`)
  const data = mkdtempSync(join(tmpdir(), 'faultline-record-'))
  const words = [join(REPOSITORY, 'out', 'main', 'cli.js'), ...split(file.command), '--trust', '--json']
  const { stdout } = spawnSync(process.execPath, words, {
    cwd: REPOSITORY,
    env: { ...process.env, FAULTLINE_DATA: data, FAULTLINE_LANG: 'en' },
    stdio: ['ignore', 'pipe', 'ignore'],
    encoding: 'utf8',
    maxBuffer: Infinity,
  })
  const { error, summary, weaknesses } = JSON.parse(stdout || '{"error":{"message":"it has printed nothing"}}') as {
    error?: { message: string }
    summary?: string
    weaknesses?: { id: string }[]
  }
  if (error) refuse(`${name}: the command has failed: ${error.message}`)
  else if (save(name, file, data)) print(`  ${weaknesses?.map(({ id }) => id).join(', ') || (summary ?? '')}`)
  else return print(`  Its data folder is ${data}`)
  rmSync(data, { recursive: true, force: true, maxRetries: 5 })
}

function adopt(name: string, data: string, id: string): void {
  const path = recordPath(name, 'yaml')
  const isNew = !existsSync(path)
  if (!existsSync(join(data, 'faultline.db'))) return refuse(`${data} is not a data folder.`)
  const [first] = countedRuns(data, id)
  if (!first) return refuse(`${data} has no run or study ${id}.`)
  if (save(name, isNew ? {} : readRecordFile(name), data, id) && isNew)
    writeFileSync(
      path,
      `# Taken from a data folder, so it can't be renewed here.\n${stringify({ title: first.title })}`,
    )
}

/** Writes the database of a record. Returns false if a run is refused; the record then stays as it was. */
function save(name: string, { allows = [] }: RecordFile, data: string, id?: string): boolean {
  const refused = countedRuns(data, id).flatMap(({ run, end, valid, summary }) => {
    const flaw = end === null || end === 'ERRORED' ? 'errored' : valid === 0 ? 'invalid' : null
    return flaw === null || allows.includes(flaw) ? [] : [`run ${run} is ${flaw}. ${summary ?? ''}`]
  })
  if (refused.length > 0) {
    refuse(`${name}: not taken; ${refused.join('; ')}`)
    return false
  }
  const packed = packDatabase(data, id)
  mkdirSync(dirname(recordPath(name, 'db.br')), { recursive: true })
  writeFileSync(recordPath(name, 'db.br'), packed)
  print(`${name}: ${Math.round(packed.length / 1000)} KB`)
  return true
}

function countedRuns(data: string, id?: string): StoredRun[] {
  const database = new Database(join(data, 'faultline.db'), { readonly: true })
  try {
    return database.prepare<{ id: string | null }, StoredRun>(COUNTED_RUNS).all({ id: id ?? null })
  } finally {
    database.close()
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

function refuse(reason: string): void {
  process.stderr.write(`${reason}\n`)
  process.exitCode = 1
}
