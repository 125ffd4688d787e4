/**
 * Holds `faultline calls` against the known bugs in test/services/writes, and prints each case that is not right:
 * `node test/bench/writes.mjs [SYSTEM…] [--only CASE,…] [--cli PATH] [--data DIR]`. `--cli` names another build.
 * `--data` keeps the runs for `npm run records -- writes/SYSTEM --from DIR --id ID`.
 * It needs a build, PostgreSQL, MySQL and Redis. It installs the libraries of the services.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { installPackages } from '../../src-main/setup/packages.mjs'
import { inRoot } from '../../src-main/setup/places.mjs'
import { condaFolders } from '../runner/conda.mjs'
import { installOnce } from '../runner/libraries.mjs'
import { installationOf } from '../services/writes/libraries.mjs'
import {
  descriptionOf,
  hasSeveralFindings,
  listCases,
  scoreCases,
  summarize,
  SYSTEMS,
} from '../services/writes/truth.ts'

const LANGUAGES = { django: 'python', sqlalchemy: 'python', gorm: 'go', hibernate: 'java', knex: 'node' }
const RUBY_PACKAGES = [['ruby'], ['ruby-activerecord'], ['ruby-pg'], ['ruby-webrick']]

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string' },
    cli: { type: 'string', default: inRoot('out', 'main', 'cli.js') },
    data: { type: 'string' },
  },
})
const only = values.only?.split(',')
const unknown = [
  ...positionals.filter((system) => !SYSTEMS.includes(system)),
  ...(only ?? []).filter((name) => !SYSTEMS.flatMap(listCases).some((one) => one.name === name)),
]
if (unknown.length > 0) throw new Error(`truth.yaml has no ${unknown.join(', ')}`)

const data = values.data ? resolve(values.data) : mkdtempSync(join(tmpdir(), 'faultline-bench-'))
const searches = []
try {
  for (const system of positionals.length > 0 ? positionals : SYSTEMS) {
    const cases = listCases(system).filter(({ name }) => only?.includes(name) ?? true)
    if (cases.length === 0) continue
    await installLibraries(system)
    searchAndScore(system, cases)
  }
} finally {
  if (!values.data) rmSync(data, { recursive: true, force: true })
}
if (searches.length > 1) print('## Total', ...describeTotals(searches))

async function installLibraries(system) {
  if (system in LANGUAGES) return installOnce(installationOf(LANGUAGES[system]), print)
  if (spawnSync('ruby', ['-ractive_record', '-rpg', '-rwebrick', '-e', '']).status === 0) return
  const problem = await installPackages(RUBY_PACKAGES, print)
  if (problem !== null) print(problem)
}

function searchAndScore(system, cases) {
  const words = ['calls', descriptionOf(system), '--set', 'callByCall.settle=600ms', '--trust', '--json']
  if (only) words.push('--only', cases.flatMap(({ requests }) => requests).join(','))
  const PATH = [process.env.PATH, ...condaFolders()].join(delimiter)
  const { stdout, stderr } = spawnSync(process.execPath, [resolve(values.cli), ...words], {
    env: { ...process.env, PATH, FAULTLINE_DATA: data, FAULTLINE_LANG: 'en' },
    encoding: 'utf8',
    maxBuffer: Infinity,
  })
  const { effects, run, end, summary } = JSON.parse(stdout || '{}')
  if (!effects || end === 'ERRORED') {
    process.exitCode = 1
    return print(`## ${system}`, 'No result, so the totals leave it out.', summary ?? stdout + stderr)
  }
  const search = { effects, scores: scoreCases(cases, effects) }
  searches.push(search)
  const flawed = search.scores.filter((score) => !score.isRight || hasSeveralFindings(score))
  const title = values.data ? `## ${system}: ${end}, run ${run}` : `## ${system}: ${end}`
  print(title, ...flawed.flatMap(describeCase), ...describeTotals([search]), '')
}

function describeCase({ name, role, result, findings, questions }) {
  return [
    `${result}: ${name} (${role})`,
    ...findings.map(({ certainty, headline, condition }) => `    ${certainty}: ${headline} ${condition}`),
    ...questions.map(({ question }) => `    question: ${question}`),
  ]
}

function describeTotals(all) {
  const sum = (field) => all.reduce((total, { effects }) => total + effects[field], 0)
  const [faults, seconds] = [sum('faults_hit'), sum('took_ms') / 1_000]
  return [
    ...summarize(all.flatMap(({ scores }) => scores)),
    `${faults} faults in ${seconds.toFixed(0)} s, ${(faults / seconds).toFixed(1)} per second; load average ${loadavg()[0].toFixed(1)}`,
  ]
}

function print(...lines) {
  process.stdout.write(`${lines.join('\n')}\n`)
}
