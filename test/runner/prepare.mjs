/** Builds and installs what the tests on real processes need, and nothing that the chosen tests don't use. */
import { findElectron } from '../../src-main/setup/electron.mjs'
import { findEtcd } from '../../src-main/setup/etcd.mjs'
import { hasDisplay, installPackages, missingPackages, missingPrograms } from '../../src-main/setup/packages.mjs'
import { makeReady } from '../../src-main/setup/ready.mjs'
import { sandboxObstacle } from '../../src-main/setup/sandbox.mjs'
import { lasted, say } from '../../src-main/setup/say.mjs'
import { installFromConda } from './conda.mjs'
import { installDrivers } from './drivers.mjs'
import { installKafka } from './kafka.mjs'

/**
 * @typedef {object} Needs
 * @property {boolean} app the build, Toxiproxy and etcd
 * @property {boolean} compose Compose's command line, which reads projects without an engine
 * @property {boolean} servers databases, brokers, their drivers, and system packages such as nginx
 * @property {boolean} windows Electron, its libraries, and a display
 */

/**
 * @param {Needs} needs
 * @param {NodeJS.ProcessEnv} env of the tests; it gets the variables for Electron
 * @returns {Promise<import('./results.mjs').Result[]>} what failed
 */
export async function prepare({ app, compose, servers, windows }, env) {
  if (!app) return []
  const sinceMs = Date.now()
  const [isReady, etcd, problems] = await Promise.all([
    makeReady(),
    findEtcd({ log: say }),
    preparePackages(servers, windows).then(async (failed) => [
      ...failed,
      ...(windows ? await prepareWindows(env) : []),
    ]),
    compose ? installFromConda(say, servers ? undefined : ['docker-compose']) : null,
  ])
  if (servers) await Promise.all([installKafka(say), installDrivers(say)]) // Maven may be one of the packages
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

/** @param {NodeJS.ProcessEnv} env @returns {Promise<string[]>} what failed */
async function prepareWindows(env) {
  const electron = await findElectron({ log: say })
  if (!electron.ok) return [`${electron.message}\n${electron.remedy}`]
  say(`Electron ${electron.version}${electron.official ? '' : ' (substitute)'}`)
  env['ELECTRON_OVERRIDE_DIST_PATH'] = electron.distPath
  const obstacle = await sandboxObstacle(electron.executable)
  if (obstacle === null) return []
  say(
    `${obstacle.message}\n${obstacle.remedy}\nUntil then, the tests run without the sandbox, and its own test is skipped.`,
  )
  env['ELECTRON_DISABLE_SANDBOX'] = '1'
  return []
}
