/**
 * `npm test`: prepares the checkout, runs all tests even if some fail, and ends with the line `N passed, N failed`.
 * `npm run test:unit PATH` runs `node src-main/setup/test.mjs unit PATH`: the unit tests whose path contains PATH.
 *
 * vitest runs the projects `checks`, `unit` and `integration`, and Playwright runs `e2e`. Each of the two programs then
 * repeats its failed tests alone. What passes only then counts as passed and is named at the end.
 */
import fs from 'node:fs'
import { findElectron } from './electron.mjs'
import { prepareEnvironment, withoutNodeSwitches } from './environment.mjs'
import { findEtcd } from './etcd.mjs'
import { EXIT } from './exit-codes.mjs'
import { underRightNode } from './node-version.mjs'
import { hasDisplay, installPackages, missingPackages } from './packages.mjs'
import { inRoot, root } from './places.mjs'
import { makeReady } from './ready.mjs'
import { reasonOf, run } from './run.mjs'
import { lasted, say } from './say.mjs'
import { closingLine, combined, resultsOfPlaywright, resultsOfVitest } from './test-results.mjs'

prepareEnvironment()
await underRightNode() // before the handlers of signals: it may start another process

/** More failures than this have a common cause, so that repeating them is no use. */
const repeatedMax = 20
/** Ends a program that hangs. */
const programMsMax = 40 * 60_000

const [project, ...paths] = process.argv.slice(2)
const programs = [
  {
    name: 'vitest',
    isChosen: project !== 'e2e',
    command: [
      inRoot('node_modules', 'vitest', 'vitest.mjs'),
      'run',
      '--config',
      'test/vitest.config.ts',
      ...(project ? ['--project', project] : []),
    ],
    alone: ['--lastFailed', '--no-file-parallelism'],
    resultsOf: resultsOfVitest,
  },
  {
    name: 'playwright',
    isChosen: project === undefined || project === 'e2e',
    command: [inRoot('node_modules', '@playwright', 'test', 'cli.js'), 'test', '--config', 'test/playwright.config.ts'],
    alone: ['--last-failed', '--workers=1'],
    resultsOf: resultsOfPlaywright,
  },
]

const stop = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop.abort())

const env = { ...withoutNodeSwitches(process.env), FAULTLINE_NODE_PATH: process.execPath }
env['FAULTLINE_LANG'] = 'en' // whatever the language of this computer is
env['NODE_COMPILE_CACHE'] ??= inRoot('node_modules', '.cache', 'node') // the tests start Faultline's programs some thousand times
const results = project === 'unit' ? [] : await prepare()
const notes = []
for (const program of programs.filter(({ isChosen }) => isChosen)) {
  const first = await resultsOfRun(program, paths)
  const failures = first.filter(({ state }) => state === 'failed').length
  if (failures === 0 || failures > repeatedMax) {
    results.push(...first)
    continue
  }
  say(`repeating ${failures} failed ${failures === 1 ? 'test' : 'tests'} alone`)
  const both = combined(first, await resultsOfRun(program, [...program.alone, ...paths]))
  results.push(...both.results)
  notes.push(...both.notes)
}
for (const { name, why } of results.filter(({ state }) => state === 'failed')) say(`failed: ${name}: ${why}`)
for (const note of notes) say(note)
process.stdout.write(`${closingLine(results)}\n`)
process.exitCode = results.some(({ state }) => state === 'failed') ? 1 : 0

/**
 * Prepares what the tests on clusters and in windows need.
 * @returns {Promise<import('./test-results.mjs').Result[]>} what failed
 */
async function prepare() {
  const sinceMs = Date.now()
  const problems = []
  if (!(await makeReady())) problems.push('the app could not be built')
  const etcd = await findEtcd({ log: say })
  if (!etcd.ok) say(`${etcd.message}\n${etcd.remedy}\nThe tests with real etcd members will be skipped.`)
  if (project !== 'integration') {
    const remedy = await installPackages(await missingPackages({ virtualDisplay: !hasDisplay() }), say)
    if (remedy !== null) problems.push(remedy)
    const electron = await findElectron({ log: say })
    if (electron.ok) {
      say(`Electron ${electron.version}${electron.official ? '' : ' (stand-in)'}`)
      env['ELECTRON_OVERRIDE_DIST_PATH'] = electron.distPath
    } else problems.push(`${electron.message}\n${electron.remedy}`)
  }
  say(`set-up finished in ${lasted(sinceMs)}`)
  return problems.map((why) => ({ name: 'set-up', state: 'failed', why }))
}

/** Runs vitest or Playwright. If no test explains why it failed, that is a failure of its own. */
async function resultsOfRun({ name, command, resultsOf }, args) {
  const file = inRoot('test-results', `${name}.json`)
  fs.rmSync(file, { force: true }) // an old report must not be counted
  const display = name === 'playwright' && !hasDisplay() ? ['xvfb-run', '-a', '-s', '-screen 0 1920x1080x24'] : []
  const [first, ...others] = [...display, process.execPath, ...command, ...args]
  const ended = await run(first, others, {
    cwd: root,
    env,
    timeoutMs: programMsMax,
    show: true,
    ownGroup: true,
    stop: stop.signal,
  })
  if (stop.signal.aborted) process.exit(EXIT.canceled)
  const found = fs.existsSync(file) ? resultsOf(JSON.parse(fs.readFileSync(file, 'utf8'))) : []
  const isExplained = ended.code === 0 ? found.length > 0 : found.some(({ state }) => state === 'failed')
  return isExplained
    ? found
    : [
        ...found,
        {
          name,
          state: 'failed',
          why: ended.code === 0 ? 'no test ran' : ended.code === null ? reasonOf(ended) : `exit code ${ended.code}`,
        },
      ]
}
