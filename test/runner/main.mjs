/**
 * Prepares the checkout, runs the chosen tests even if some fail, and ends with the line `N passed, N failed`.
 *
 *   main.mjs everyday|long [PATH…]                      a suite, or its files whose path contains a PATH
 *   main.mjs unit|integration|containers|e2e [PATH…]    the same for a level, in both suites
 *   main.mjs changed [COMMIT]                           the checks, and the unit tests that import a changed file
 *
 * FAULTLINE_TEST_LAST_START (seconds since 1970) limits the time of a suite: the subjects of `last.mjs` then run last,
 * and those that would begin later than that are skipped and named.
 */
import { writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { prepareEnvironment, withoutNodeSwitches } from '../../src-main/setup/environment.mjs'
import { EXIT } from '../../src-main/setup/exit-codes.mjs'
import { underRightNode } from '../../src-main/setup/node-version.mjs'
import { hasDisplay } from '../../src-main/setup/packages.mjs'
import { inRoot, root } from '../../src-main/setup/places.mjs'
import { lasted, say } from '../../src-main/setup/say.mjs'
import { condaFolders } from './conda.mjs'
import { kafkaFolder } from './kafka.mjs'
import { prepare } from './prepare.mjs'
import { conclusionOf, filesWithoutResult } from './results.mjs'
import { runStages, stagesOf, stagesOfChange } from './stages.mjs'
import { findSuites, splitOffLast } from './suites.mjs'

/** After this time, a subject of `last.mjs` is ended and fails, so that the suite can still say what has happened. */
const SUBJECT_MS_MAX = 16 * 60_000

prepareEnvironment()
await underRightNode()

const env = { ...withoutNodeSwitches(process.env), FAULTLINE_NODE_PATH: process.execPath }
env['FAULTLINE_LANG'] = 'en' // whatever the language of this computer is
env['NODE_COMPILE_CACHE'] ??= inRoot('node_modules', '.cache', 'node') // the tests start Faultline's programs some thousand times

const suites = findSuites(root)
const [choice = 'everyday', ...words] = process.argv.slice(2)
const { stages, files, paths, isWholeSuite } = choose()
const stop = new AbortController()
/** @type {string[]} */
const durations = []
const preparing = prepare(needs(), env).then((failures) => {
  env['PATH'] = [env['PATH'], ...condaFolders(), join(kafkaFolder(), 'bin')].join(delimiter)
  // Until here, a signal simply ends this process, and with it the steps of the set-up.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop.abort())
  return failures
})

const options = {
  checkout: root,
  env,
  show: true,
  needsDisplay: !hasDisplay(),
  stop: stop.signal,
  log: say,
  // The unit tests of the long suite use nothing that is installed, so they run during its downloads.
  before: async ({ level }) => void ((choice === 'long' && level === 'unit') || (await preparing)),
  after: ({ projects }, beganMs) => durations.push(`${projects.join(' and ')} ${lasted(beganMs)}`),
}
const lastStartMs = 1_000 * Number(env['FAULTLINE_TEST_LAST_START'] || NaN)
const { first, subjects } = isWholeSuite && lastStartMs > 0 ? splitOffLast(files) : { first: paths, subjects: [] }
const results = await runStages(stages, { ...options, paths: first })
/** @type {string[]} */
const leftOut = []
for (const { subject, files: own } of subjects) {
  if (Date.now() <= lastStartMs) {
    const beganMs = Date.now()
    const needed = stages.filter(({ level }) => own.some((file) => file.startsWith(`test/${level}/`)))
    const limit = AbortSignal.any([stop.signal, AbortSignal.timeout(SUBJECT_MS_MAX)])
    results.push(...(await runStages(needed, { ...options, paths: own, subject, stop: limit, after: undefined })))
    durations.push(`${subject} ${lasted(beganMs)}`)
  } else {
    results.push(...own.map((name) => ({ name, state: 'skipped' })))
    leftOut.push(`NOT TESTED for lack of time: ${subject} (${own.length} files)`)
  }
}
results.unshift(...(await preparing))
if (stop.signal.aborted) process.exit(EXIT.canceled)
if (isWholeSuite) results.push(...filesWithoutResult(files, results))

const { details, problems, totals, exitCode } = conclusionOf(results)
const closing = [
  ...(isWholeSuite ? [`${choice} suite: ${durations.join(', ')}`] : []),
  ...details,
  ...problems,
  ...leftOut,
]
for (const text of closing) say(text)
if (isWholeSuite)
  writeFileSync(inRoot('test-results', `${choice}-closing.log`), closing.map((text) => `${text}\n`).join(''))
process.stdout.write(totals)
process.exitCode = exitCode

/** Returns the stages and the files that the arguments choose, and the `paths` that tell the test programs so. */
function choose() {
  if (choice === 'changed') return { stages: stagesOfChange(words[0]), files: [], paths: suites.everyday }
  const isNamed = (file) => words.length === 0 || words.some((part) => file.includes(part))
  if (choice in suites) {
    const chosen = suites[choice].filter(isNamed)
    if (chosen.length > 0) return { stages: stagesOf(), files: chosen, paths: chosen, isWholeSuite: words.length === 0 }
    say(`no file of this suite has ${words.join(' or ')} in its path; test/everyday.mjs says which suite has a file`)
    process.exit(EXIT.usage)
  }
  const ofLevel = [...suites.everyday, ...suites.long].filter((file) => file.startsWith(`test/${choice}/`))
  return { stages: stagesOf(choice), files: ofLevel.filter(isNamed), paths: words }
}

/** Returns what the chosen files need. Only the long suite has tests with servers. */
function needs() {
  const has = (level, among = files) => among.some((file) => file.startsWith(`test/${level}/`))
  const long = files.filter((file) => suites.long.includes(file))
  return {
    app: ['integration', 'containers', 'e2e'].some((level) => has(level)),
    compose: has('integration'),
    servers: has('integration', long),
    windows: has('e2e'),
  }
}
