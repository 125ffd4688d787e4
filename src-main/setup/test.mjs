/**
 * `npm test`: prepares the checkout, runs all tests even if some fail, and ends with the line `N passed, N failed`.
 * `npm run test:unit PATH` runs `node src-main/setup/test.mjs unit PATH`: the unit tests whose path contains PATH.
 */
import { findElectron } from './electron.mjs'
import { prepareEnvironment, withoutNodeSwitches } from './environment.mjs'
import { findEtcd } from './etcd.mjs'
import { EXIT } from './exit-codes.mjs'
import { underRightNode } from './node-version.mjs'
import { hasDisplay, installPackages, missingPackages } from './packages.mjs'
import { inRoot, root } from './places.mjs'
import { makeReady } from './ready.mjs'
import { lasted, say } from './say.mjs'
import { conclusionOf } from './test-results.mjs'
import { runStages, stagesOf } from './test-stages.mjs'

prepareEnvironment()
await underRightNode() // before the handlers of signals: it may start another process

const [level, ...paths] = process.argv.slice(2)

const stop = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop.abort())

const env = { ...withoutNodeSwitches(process.env), FAULTLINE_NODE_PATH: process.execPath }
env['FAULTLINE_LANG'] = 'en' // whatever the language of this computer is
env['NODE_COMPILE_CACHE'] ??= inRoot('node_modules', '.cache', 'node') // the tests start Faultline's programs some thousand times

const results = level === 'unit' ? [] : await prepare()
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
  const problems = []
  if (!(await makeReady())) problems.push('the app could not be built')
  const etcd = await findEtcd({ log: say })
  if (!etcd.ok) say(`${etcd.message}\n${etcd.remedy}\nThe tests with real etcd members will be skipped.`)
  if (level !== 'integration') {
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
