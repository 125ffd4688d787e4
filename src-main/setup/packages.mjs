// Finds and installs the system packages that Electron and the tests need on Linux.
import fs from 'node:fs'
import { withProgress } from './progress.mjs'
import { findOnPath, describeFailure, run } from './run.mjs'

/**
 * The required libraries and programs with their Debian packages. Ubuntu renamed some; the first available one is used.
 * @type {Record<'libraries' | 'display' | 'tools' | 'servers', Record<string, string[]>>}
 */
export const needs = {
  libraries: {
    'libgtk-3.so.0': ['libgtk-3-0', 'libgtk-3-0t64'],
    'libnss3.so': ['libnss3'],
    'libasound.so.2': ['libasound2', 'libasound2t64'],
    'libgbm.so.1': ['libgbm1'],
    'libatk-bridge-2.0.so.0': ['libatk-bridge2.0-0', 'libatk-bridge2.0-0t64'],
  },
  display: { 'xvfb-run': ['xvfb'], Xvfb: ['xvfb'], xauth: ['xauth'] },
  tools: { lsof: ['lsof'], ps: ['procps'] },
  servers: {
    nginx: ['nginx-light'],
    gunicorn: ['gunicorn'],
    javac: ['default-jdk-headless'],
    mvn: ['maven'],
    mariadbd: ['mariadb-server-core'],
    mariadb: ['mariadb-client-core'],
  },
}

/** @param {NodeJS.ProcessEnv} [env] @param {string} [platform] */
export function hasDisplay(env = process.env, platform = process.platform) {
  return platform !== 'linux' || Boolean(env['DISPLAY'] || env['WAYLAND_DISPLAY'])
}

/**
 * @param {object} options
 * @param {boolean} options.virtualDisplay whether a virtual display is needed too
 * @returns {Promise<string[][]>} for each missing item the alternative packages that provide it; empty = nothing is
 *   missing
 */
export async function missingPackages({ virtualDisplay }) {
  if (process.platform !== 'linux') return []
  const ldconfig = findOnPath('ldconfig') ?? '/sbin/ldconfig'
  const listed = fs.existsSync(ldconfig) ? await run(ldconfig, ['-p'], { timeoutMs: 10_000 }) : null
  const libraries = listed?.code === 0 ? librariesIn(listed.stdout) : null // unknown; Electron will report missing libraries when it starts
  const wanted = [
    ...Object.entries(needs.libraries).filter(([library]) => libraries !== null && !libraries.has(library)),
    ...Object.entries(virtualDisplay ? needs.display : {}).filter(([program]) => findOnPath(program) === null),
  ]
  const seen = new Map(wanted.map(([, packages]) => [packages.join(), packages]))
  return [...seen.values()]
}

/**
 * Returns the missing packages of programs that the tests run.
 * @param {'tools' | 'servers'} group those for Faultline's code for macOS, or the servers of witnesses and parts
 * @returns {string[][]}
 */
export function missingPrograms(group) {
  const programs = process.platform === 'linux' ? Object.entries(needs[group]) : []
  const searchPath = `${process.env['PATH']}:/usr/sbin`
  return programs.flatMap(([program, packages]) => (findOnPath(program, searchPath) === null ? [packages] : []))
}

/** @param {string} listing of `ldconfig -p` @returns {Set<string>} */
export function librariesIn(listing) {
  return new Set([...listing.matchAll(/^\s+(\S+) \(/gm)].map((match) => match[1] ?? ''))
}

/** @param {string} osRelease content of /etc/os-release */
export function isDebianLike(osRelease) {
  const ids = [...osRelease.matchAll(/^ID(?:_LIKE)?="?([^"\n]*)"?$/gm)].flatMap((match) => (match[1] ?? '').split(' '))
  return ids.includes('debian') || ids.includes('ubuntu')
}

/**
 * Installs missing packages as root on Debian or Ubuntu. Otherwise it returns the command for the user.
 * @param {string[][]} missing as from missingPackages
 * @param {(line: string) => void} log
 * @returns {Promise<string | null>} null = installed; otherwise what to do
 */
export async function installPackages(missing, log) {
  if (missing.length === 0) return null
  const debian = fs.existsSync('/etc/os-release') && isDebianLike(fs.readFileSync('/etc/os-release', 'utf8'))
  const aptGet = debian ? findOnPath('apt-get') : null
  if (aptGet === null)
    return `these packages are missing (Debian names): ${missing.map((names) => names[0]).join(', ')}. Install them with your package manager`
  if (process.getuid?.() !== 0) {
    const names = await knownNames(missing)
    return `run: sudo apt-get install -y --no-remove --no-install-recommends ${names.join(' ')}`
  }
  log(`installing Debian packages: ${missing.map((names) => names[0]).join(' ')}`)
  /** @param {string[]} args */
  const apt = (args) =>
    withProgress('installing Debian packages', log, () =>
      run(aptGet, args, { env: aptEnvironment, timeoutMs: 300_000 }),
    )
  const install = async () => apt(installArguments(await knownNames(missing)))
  let ended = await install()
  if (ended.code !== 0) {
    await apt(['update', '-qq']) // a new system has no package lists or old ones
    ended = await install()
  }
  return ended.code === 0
    ? null
    : `apt-get install failed: ${describeFailure(ended)}; run: apt-get update && apt-get ${installArguments(await knownNames(missing)).join(' ')}`
}

const aptEnvironment = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }

/** Without --no-remove, apt would uninstall what conflicts with a package, such as MySQL for MariaDB. @param {string[]} names */
export const installArguments = (names) => ['install', '-y', '-qq', '--no-remove', '--no-install-recommends', ...names]

/** Returns the name in each group that this system can install, or the first if unknown. @param {string[][]} groups */
async function knownNames(groups) {
  const ended = await run('apt-cache', ['policy', ...groups.flat()], { timeoutMs: 30_000 })
  const known = installableIn(ended.stdout)
  return [...new Set(groups.map((names) => names.find((name) => known.has(name)) ?? names[0] ?? ''))]
}

/**
 * @param {string} policy output of `apt-cache policy`
 * @returns {Set<string>} packages that have a version to install
 */
export function installableIn(policy) {
  return new Set(
    [...policy.matchAll(/^(\S+):\n(?:  .*\n)*?  Candidate: (?!\(none\))\S+/gm)].map((match) => match[1] ?? ''),
  )
}
