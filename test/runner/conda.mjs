/** Installs programs that the tests run from conda-forge, into the cache. That needs no root and starts no service. */
import fs from 'node:fs'
import path from 'node:path'
import { recentFailure, rememberFailure } from '../../src-main/setup/download.mjs'
import { postgresqlFolders } from '../../src-main/setup/environment.mjs'
import { exclusively } from '../../src-main/setup/exclusive.mjs'
import { cacheFolder } from '../../src-main/setup/places.mjs'
import { withProgress } from '../../src-main/setup/progress.mjs'
import { findOnPath, describeFailure, run } from '../../src-main/setup/run.mjs'

/**
 * The packages of each program, with their major versions. Each program has an environment of its own, so that one that
 * can't be had doesn't keep the others away.
 * @type {Record<string, string[]>}
 */
const PACKAGES = {
  'docker-compose': ['docker-compose=5'],
  mongod: ['mongodb=8', 'mongo-tools=100'],
  mysqld: ['mysql-server=9', 'mysql-client=9'],
  postgres: ['postgresql=17'],
  'rabbitmq-server': ['rabbitmq-server=4'],
  'redis-server': ['redis-server=8'],
}

/** The tests use the computer's own PostgreSQL and Redis, since its Patroni and its Sentinel belong to those. */
const isOnComputer = (/** @type {string} */ program) =>
  ['postgres', 'redis-server'].includes(program) &&
  findOnPath(program, [process.env['PATH'] ?? '', ...postgresqlFolders()].join(path.delimiter)) !== null

const installMs = 600_000
const rememberMs = 10 * 60_000

/** Returns the folder of a program and of those that come with it. @param {string} program */
export const condaFolderOf = (program) => path.join(environmentOf(program), 'bin')

/** Returns the folders of the programs that are installed, for the end of PATH. */
export const condaFolders = () => Object.keys(PACKAGES).filter(isInstalled).map(condaFolderOf)

/**
 * Installs the programs that are missing. The tests of one that can't be installed are skipped.
 * @param {(line: string) => void} log
 * @param {string[]} [programs] default: all
 */
export async function installFromConda(log, programs = Object.keys(PACKAGES)) {
  for (const program of programs.filter((one) => !isInstalled(one) && !isOnComputer(one))) {
    const problem = await exclusively(`${environmentOf(program)}.lock`, () => install(program, log), {
      timeoutMs: 2 * installMs,
      onWait: (owner) => log(`waiting for process ${owner.pid}, which is installing ${program}`),
    })
    if (problem !== null)
      log(`${program} was not installed: ${problem}\nUnless it is in PATH, the tests with it will be skipped.`)
  }
}

/**
 * For root, PostgreSQL runs as another user, who can't read root's home folder.
 * @param {string} program
 */
function environmentOf(program) {
  const isShared = program === 'postgres' && process.getuid?.() === 0
  return path.join(isShared ? '/var/cache/faultline' : cacheFolder(), 'conda', program)
}

/** An environment can't be moved, so this file says that it is complete. @param {string} program */
const receiptOf = (program) => path.join(environmentOf(program), 'installed.txt')

/** @param {string} program */
function isInstalled(program) {
  if (!fs.existsSync(receiptOf(program))) return false
  const records = fs.readdirSync(path.join(environmentOf(program), 'conda-meta'))
  return (PACKAGES[program] ?? []).every((one) => records.some((name) => name.startsWith(`${one.replace('=', '-')}.`)))
}

/**
 * @param {string} program
 * @param {(line: string) => void} log
 * @returns {Promise<import('../../src-main/setup/message.mjs').Text | null>} what went wrong
 */
async function install(program, log) {
  if (isInstalled(program)) return null // by another process meanwhile
  const micromamba = findOnPath('micromamba')
  if (micromamba === null) return 'micromamba is not in PATH'
  const failed = recentFailure(program, rememberMs)
  if (failed !== null) return failed
  const [folder, packages] = [environmentOf(program), PACKAGES[program] ?? []]
  log(`installing from conda-forge (only once): ${packages.join(' ')}`)
  fs.rmSync(folder, { recursive: true, force: true })
  const args = ['create', '--yes', '--quiet', '--prefix', folder, '--override-channels', '--channel', 'conda-forge']
  const ended = await withProgress(`installing ${program}`, log, () =>
    run(micromamba, [...args, ...packages], { timeoutMs: installMs, ownGroup: true }),
  )
  if (ended.code !== 0) {
    rememberFailure(program, describeFailure(ended))
    return describeFailure(ended)
  }
  fs.writeFileSync(receiptOf(program), packages.join(' '))
  return null
}
