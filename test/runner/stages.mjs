/**
 * Runs vitest and Playwright in stages. Checks and unit tests run once. A test on real processes that fails is repeated
 * once, alone, and is flaky if it passes then.
 */
import fs from 'node:fs'
import path from 'node:path'
import { inRoot } from '../../src-main/setup/places.mjs'
import { describeFailure, run } from '../../src-main/setup/run.mjs'
import { reportIn } from './results-folder.mjs'
import { afterRepeat, isRepeatable, resultsOfPlaywright } from './results.mjs'

/**
 * @typedef {import('./results.mjs').Result} Result
 *
 * @typedef {object} Program
 * @property {string} name
 * @property {string[]} command
 * @property {string[]} repeatAlone the options that repeat the last failures, one at a time
 * @property {(report: any) => Result[]} resultsOf
 * @property {boolean} opensWindows
 *
 * @typedef {object} Stage
 * @property {string} level
 * @property {Program} program
 * @property {string[]} projects the first one names its folder in test-results/
 * @property {boolean} mayRepeat
 * @property {number} [lane] for a stage whose tests run one at a time and mostly wait. The lanes run side by side, after
 *   the other stages. An engine serves one stage at a time, so all beside it have the same lane
 * @property {string[]} [args] further options of the program
 * @property {string} [besideEngine] it runs beside a container engine; the pattern of its files
 *
 * @typedef {object} Options
 * @property {string} checkout the folder that contains test/
 * @property {NodeJS.ProcessEnv} env
 * @property {string[]} paths only files whose path contains one of these; empty = all files
 * @property {string} [subject] keeps these results apart from those of other files, in a folder of this name
 * @property {boolean} show print the output of the programs
 * @property {boolean} needsDisplay open windows on a virtual display
 * @property {AbortSignal} [stop]
 * @property {(line: string) => void} log
 * @property {(stage: Stage) => Promise<void>} [before] is awaited before each stage
 * @property {(stage: Stage, beganMs: number) => void} [after] is called after each stage
 */

/** More failures than this have a common cause, so that repeating them is no use. */
const repeatedMax = 20
/** Ends a program that hangs. */
const programMsMax = 55 * 60_000
const withEngine = [process.execPath, inRoot('test/container-engine/with-engine.mjs')]
/** Other tests run `doctor` and `clean`, which must not reach the user's engine. */
const noEngine = { FAULTLINE_ENGINE: 'unix:///dev/null' }

/** @type {Program} */
const vitest = {
  name: 'vitest',
  command: [inRoot('node_modules/vitest/vitest.mjs'), 'run', '--config=test/vitest.config.ts', '--passWithNoTests'],
  repeatAlone: ['--lastFailed', '--no-file-parallelism'],
  resultsOf: (results) => results,
  opensWindows: false,
}

/** @type {Program} */
const playwright = {
  name: 'playwright',
  command: [
    inRoot('node_modules/@playwright/test/cli.js'),
    'test',
    '--config=test/playwright.config.ts',
    '--pass-with-no-tests',
  ],
  repeatAlone: ['--last-failed', '--workers=1'],
  resultsOf: resultsOfPlaywright,
  opensWindows: true,
}

/**
 * Returns the stages of a level, or of all levels.
 * @param {string} [level] unit, integration, containers or e2e
 * @returns {Stage[]}
 */
export function stagesOf(level) {
  return [
    { level: 'unit', program: vitest, projects: level ? ['unit'] : ['checks', 'unit'], mayRepeat: false },
    { level: 'e2e', program: playwright, projects: ['e2e'], mayRepeat: true },
    { level: 'integration', program: vitest, projects: ['integration'], mayRepeat: true },
    { level: 'integration', program: vitest, projects: ['integration-alone'], mayRepeat: true, lane: 0 },
    {
      level: 'containers',
      program: vitest,
      projects: ['containers', 'containers-alone'],
      mayRepeat: true,
      lane: 1,
      besideEngine: 'test/containers/**/*.test.ts',
    },
    { level: 'e2e', program: playwright, projects: ['e2e-alone'], mayRepeat: true, lane: 0 },
    {
      level: 'e2e',
      program: playwright,
      projects: ['e2e-containers'],
      mayRepeat: true,
      lane: 1,
      besideEngine: 'test/e2e/**/*.containers.spec.ts',
    },
  ].filter((stage) => level === undefined || stage.level === level)
}

/**
 * Returns the checks, and the unit tests that import a changed file, directly or not.
 * @param {string} [commit] changes since this commit count; by default those that are not committed
 * @returns {Stage[]}
 */
export const stagesOfChange = (commit) => [
  { level: 'unit', program: vitest, projects: ['checks'], mayRepeat: false },
  {
    level: 'unit',
    program: vitest,
    projects: ['unit'],
    mayRepeat: false,
    args: [commit ? `--changed=${commit}` : '--changed'],
  },
]

/**
 * Runs all stages, even if some fail. It is a failure if no test ran: on a level, or with `paths` in all of them.
 * @param {Stage[]} stages
 * @param {Options} options
 * @returns {Promise<Result[]>}
 */
export async function runStages(stages, options) {
  /** @param {string} name @param {Result[]} results @returns {Result[]} */
  const orFailure = (name, results) => (results.length > 0 ? results : [{ name, state: 'failed', why: 'no test ran' }])
  /** @type {Map<Stage, Result[]>} */
  const firstResults = new Map()
  /** @param {Stage[]} waiting */
  async function runInTurn(waiting) {
    for (const stage of waiting) {
      await options.before?.(stage)
      const files = stage.besideEngine === undefined ? null : chosenFiles(stage.besideEngine, options)
      if (options.stop?.aborted || files?.length === 0) continue
      const beganMs = Date.now()
      const unavailable = files && (await withoutEngine(files, options))
      firstResults.set(stage, unavailable ?? (await runOnce(stage, stage.args ?? [], options)))
      options.after?.(stage, beganMs)
    }
  }
  const { none = [], ...lanes } = Object.groupBy(stages, ({ lane }) => lane ?? 'none')
  await runInTurn(none)
  await Promise.all(Object.values(lanes).map(runInTurn))

  const all = []
  for (const [level, own] of Map.groupBy(firstResults, ([stage]) => stage.level)) {
    const results = []
    for (const [stage, first] of own) results.push(...(await withRepeats(stage, first, options)))
    all.push(...(options.paths.length > 0 ? results : orFailure(level, results)))
  }
  return orFailure(options.paths.join(', '), all)
}

/** @param {string} pattern @param {Options} options */
function chosenFiles(pattern, { checkout, paths }) {
  const isChosen = (/** @type {string} */ file) => paths.length === 0 || paths.some((part) => file.includes(part))
  return fs.globSync(pattern, { cwd: checkout }).filter(isChosen)
}

/**
 * Tries the container engine. Without one, each file counts as skipped. In CI it counts as failed, unless
 * FAULTLINE_TEST_ENGINE=optional says that this computer can't have an engine.
 * @param {string[]} files
 * @param {Options} options
 * @returns {Promise<Result[] | null>} null = there is an engine
 */
async function withoutEngine(files, { env, stop, log }) {
  const [command, ...words] = [...withEngine, 'true']
  const ended = await run(command, words, { env, timeoutMs: programMsMax, ownGroup: true, stop, onLine: log })
  if (ended.code === 0) return null
  const why = `no container engine: ${describeFailure(ended)}`
  const state = env['CI'] && env['FAULTLINE_TEST_ENGINE'] !== 'optional' ? 'failed' : 'skipped'
  log(`${state}: ${files.join(', ')}: ${why}`)
  return files.map((name) => ({ name, state, why }))
}

/** @param {Stage} stage @param {Result[]} first @param {Options} options */
async function withRepeats(stage, first, options) {
  const failures = first.filter(isRepeatable).length
  if (!stage.mayRepeat || failures === 0 || failures > repeatedMax || options.stop?.aborted) return first
  options.log(`repeating ${failures} failed ${failures === 1 ? 'test' : 'tests'} alone`)
  return afterRepeat(first, await runOnce(stage, stage.program.repeatAlone, options))
}

/**
 * Runs the program of a stage. If no result explains why it failed, that is a failure of its own.
 * @param {Stage} stage
 * @param {string[]} args
 * @param {Options} options
 * @returns {Promise<Result[]>}
 */
async function runOnce({ program, projects, besideEngine, lane = 0 }, args, options) {
  const { checkout, env, paths, subject = '', show, needsDisplay, stop } = options
  const folder = path.join(checkout, 'test-results', subject, projects[0])
  const report = reportIn(folder)
  fs.rmSync(report, { force: true }) // an old report must not be counted
  const display = program.opensWindows && needsDisplay ? ['xvfb-run', '-a', '-s', '-screen 0 1920x1080x24'] : []
  const chosen = projects.map((project) => `--project=${project}`)
  const around = [...(besideEngine ? withEngine : []), ...display]
  const [command, ...words] = [...around, process.execPath, ...program.command, ...paths, ...chosen, ...args]
  const ended = await run(command, words, {
    cwd: checkout,
    env: { ...env, ...(besideEngine ? {} : noEngine), FAULTLINE_TEST_RESULTS: folder, FAULTLINE_TEST_LANE: `${lane}` },
    timeoutMs: programMsMax,
    show,
    ownGroup: true,
    stop,
  })
  const results = fs.existsSync(report) ? program.resultsOf(JSON.parse(fs.readFileSync(report, 'utf8'))) : []
  if (ended.code === 0 || (ended.code === 1 && results.some(({ state }) => state === 'failed'))) return results
  const why = ended.code === null ? describeFailure(ended) : `exit code ${ended.code}`
  return [...results, { name: program.name, state: 'failed', why }]
}
