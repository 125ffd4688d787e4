// Prepares the environment variables and the working folder of Faultline's programs.
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'

/** Call this first in each program that a user starts. Child processes inherit the result. */
export function prepareEnvironment() {
  bypassProxyForLoopback(process.env)
  provideHome(process.env)
  if (process.platform === 'darwin') addHomebrew(process.env)
  enterFolderOfUser(process.env)
}

export const LOOPBACK = ['127.0.0.1', 'localhost', '::1']

/**
 * Excludes this computer from the user's HTTP proxy. Faultline's processes call each other on 127.0.0.1, some with a
 * secret token, and with NODE_USE_ENV_PROXY Node would send these calls to the proxy. Downloads still use the proxy.
 * @param {NodeJS.ProcessEnv} env changed in place
 */
export function bypassProxyForLoopback(env) {
  const excluded = [env['no_proxy'], env['NO_PROXY']]
    .flatMap((list) => (list ?? '').split(/[\s,]+/))
    .filter((host) => host !== '')
  const hosts = excluded.includes('*') ? '*' : [...new Set([...excluded, ...LOOPBACK])].join(',')
  env['no_proxy'] = hosts // programs differ in which of the two they read first
  env['NO_PROXY'] = hosts
}

/**
 * Node throws where HOME is not set and the user has no account, as in many containers. These users get the root
 * folder, as Docker gives them: what can't be written there is then reported like any other folder.
 * @param {NodeJS.ProcessEnv} env process.env, changed in place
 */
function provideHome(env) {
  if (env['HOME'] === '') delete env['HOME']
  try {
    os.homedir()
  } catch {
    env['HOME'] = path.parse(process.execPath).root
  }
}

/** Homebrew's folders on Apple silicon and on Intel */
const HOMEBREW = ['/opt/homebrew', '/usr/local']

/**
 * Appends Homebrew's programs to PATH. An app that the Finder starts gets only the folders of the system.
 * @param {NodeJS.ProcessEnv} env changed in place
 */
export function addHomebrew(env) {
  const folders = [...(env['PATH']?.split(':') ?? ['/usr/bin', '/bin']), ...HOMEBREW.map((folder) => `${folder}/bin`)]
  env['PATH'] = [...new Set(folders)].join(':')
}

/**
 * npm starts its scripts in the checkout. Relative paths, in arguments and in variables such as FAULTLINE_DATA, count
 * from the folder where the user typed the command.
 * @param {NodeJS.ProcessEnv} env
 */
function enterFolderOfUser({ npm_lifecycle_event: script, INIT_CWD: folder }) {
  if (!folder || (script !== 'faultline' && script !== 'start')) return
  try {
    process.chdir(folder)
  } catch {
    // The folder is gone or closed to this user: absolute paths still work, and relative ones are reported as missing.
  }
}

/**
 * Removes variables that change how Node or Electron starts. They may come from the user's shell or the parent process.
 * @param {NodeJS.ProcessEnv} env
 * @returns {NodeJS.ProcessEnv}
 */
export function withoutNodeSwitches(env) {
  const { ELECTRON_RUN_AS_NODE: _run, NODE_OPTIONS: _options, NODE_CHANNEL_FD: _channel, ...rest } = env
  return rest
}

/** The engine runs from this Node version on: SQLite needs N-API 10. An official Electron includes a newer one. */
export const OLDEST_NODE = '22.14'

/** Node 23 got N-API 10 only with 23.6. @param {string} version such as "24.11.0" */
export const canRunEngine = (version) => isAtLeast(version, version.startsWith('23.') ? '23.6' : OLDEST_NODE)

/** Compares versions number by number: 3.10.1 is newer than 3.4. @param {string} version @param {string} least */
export const isAtLeast = (version, least) => version.localeCompare(least, 'en', { numeric: true }) >= 0

/** Debian, Red Hat and Homebrew keep each version of PostgreSQL in a folder of its own. The newest comes first. */
export function postgresqlFolders() {
  /** @param {string} folder @param {RegExp} name */
  const inside = (folder, name) =>
    (fs.existsSync(folder) ? fs.readdirSync(folder) : []).flatMap((one) =>
      name.test(one) ? path.join(folder, one, 'bin') : [],
    )
  const brewed = HOMEBREW.flatMap((folder) => inside(path.join(folder, 'opt'), /^postgresql@\d/))
  const found = [...inside('/usr/lib/postgresql', /^\d/), ...inside('/usr', /^pgsql-\d/), ...brewed]
  return found.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }))
}
