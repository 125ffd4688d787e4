/**
 * `npm test`: prepares the checkout, runs all tests even if some fail, and ends with the line `N passed, N failed`.
 * `npm run test:unit PATH` runs `node src-main/setup/test.mjs unit PATH`: the unit tests whose path contains PATH.
 */
import { delimiter, join } from 'node:path'
import { condaFolders, installFromConda } from './conda.mjs'
import { findElectron } from './electron.mjs'
import { prepareEnvironment, withoutNodeSwitches } from './environment.mjs'
import { findEtcd } from './etcd.mjs'
import { EXIT } from './exit-codes.mjs'
import { underRightNode } from './node-version.mjs'
import { hasDisplay, installPackages, missingPackages, missingPrograms } from './packages.mjs'
import { inRoot, root } from './places.mjs'
import { makeReady } from './ready.mjs'
import { sandboxObstacle } from './sandbox.mjs'
import { lasted, say } from './say.mjs'
import { installDrivers } from './test-drivers.mjs'
import { installKafka, kafkaFolder } from './test-kafka.mjs'
import { conclusionOf } from './test-results.mjs'
import { runStages, stagesOf } from './test-stages.mjs'

prepareEnvironment()
await underRightNode()

const [level, ...paths] = process.argv.slice(2)

const env = { ...withoutNodeSwitches(process.env), FAULTLINE_NODE_PATH: process.execPath }
env['FAULTLINE_LANG'] = 'en' // whatever the language of this computer is
env['NODE_COMPILE_CACHE'] ??= inRoot('node_modules', '.cache', 'node') // the tests start Faultline's programs some thousand times

const results = level === 'unit' ? [] : await prepare()
env['PATH'] = [env['PATH'], ...condaFolders(), join(kafkaFolder(), 'bin')].join(delimiter)

// Until here, a signal simply ends this process, and with it the steps of the set-up.
const stop = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop.abort())

const options = { checkout: root, env, paths, show: true, needsDisplay: !hasDisplay(), stop: stop.signal, log: say }
results.push(...(await runStages(stagesOf(level), options)))
if (stop.signal.aborted) process.exit(EXIT.canceled)

const { problems, totals, exitCode } = conclusionOf(results)
for (const problem of problems) say(problem)
process.stdout.write(totals)
process.exitCode = exitCode

/**
 * Prepares what the tests on clusters and in windows need.
 * @returns {Promise<import('./test-results.mjs').Result[]>} what failed
 */
async function prepare() {
  const sinceMs = Date.now()
  const [hasServers, hasWindows] = ['integration', 'e2e'].map((one) => level === undefined || level === one)
  const [isReady, etcd, problems] = await Promise.all([
    makeReady(),
    findEtcd({ log: say }),
    preparePackages(hasServers, hasWindows).then(async (failed) => [
      ...failed,
      ...(hasWindows ? await prepareWindows() : []),
    ]),
    hasServers ? installFromConda(say) : null,
  ])
  if (hasServers) await Promise.all([installKafka(say), installDrivers(say)]) // Maven may be one of the packages
  if (!isReady) problems.unshift('the app could not be built')
  if (!etcd.ok) say(`${etcd.message}\n${etcd.remedy}\nThe tests with real etcd members will be skipped.`)
  say(`set-up finished in ${lasted(sinceMs)}`)
  return problems.map((why) => ({ name: 'set-up', state: 'failed', why }))
}

/** @param {boolean} hasServers @param {boolean} hasWindows @returns {Promise<string[]>} what failed */
async function preparePackages(hasServers, hasWindows) {
  const ofWindows = hasWindows ? await missingPackages({ virtualDisplay: !hasDisplay() }) : []
  const remedy = await installPackages([...ofWindows, ...(hasServers ? missingPrograms('tools') : [])], say)
  // One at a time, so that a package that can't be had doesn't keep the others away.
  for (const packages of hasServers ? missingPrograms('servers') : []) {
    const problem = await installPackages([packages], say)
    if (problem !== null) say(`${problem}\nThe test with ${packages[0]} will be skipped.`)
  }
  return remedy === null ? [] : [remedy]
}

/** @returns {Promise<string[]>} what failed */
async function prepareWindows() {
  const electron = await findElectron({ log: say })
  if (!electron.ok) return [`${electron.message}\n${electron.remedy}`]
  say(`Electron ${electron.version}${electron.official ? '' : ' (stand-in)'}`)
  env['ELECTRON_OVERRIDE_DIST_PATH'] = electron.distPath
  const obstacle = await sandboxObstacle(electron.executable)
  if (obstacle === null) return []
  say(
    `${obstacle.message}\n${obstacle.remedy}\nUntil then, the tests run without the sandbox, and its own test is skipped.`,
  )
  env['ELECTRON_DISABLE_SANDBOX'] = '1'
  return []
}
