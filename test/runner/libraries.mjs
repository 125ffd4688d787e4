/** What the installers of Kafka and of the database drivers share. The tests that need these are skipped without them. */
import fs from 'node:fs'
import path from 'node:path'
import { recentFailure, rememberFailure } from '../../src-main/setup/download.mjs'
import { exclusively } from '../../src-main/setup/exclusive.mjs'
import { withProgress } from '../../src-main/setup/progress.mjs'
import { findOnPath, describeFailure, run } from '../../src-main/setup/run.mjs'

/**
 * @typedef {object} Installation
 * @property {string} name such as `Kafka 4.1.2`
 * @property {string} folder exists once the installation is complete
 * @property {string[]} command fills the folder in which it runs
 * @property {Record<string, string>} [files] are written into that folder first. Those in `bin` are executable
 */

const COPY_JARS = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies'

const installMs = 600_000
const rememberMs = 10 * 60_000

/**
 * Installs something into the cache if it is missing.
 * @param {Installation} installation
 * @param {(line: string) => void} log
 */
export async function installOnce(installation, log) {
  const { name, folder } = installation
  if (fs.existsSync(folder)) return
  const problem = await exclusively(`${folder}.lock`, () => install(installation, log), {
    timeoutMs: 2 * installMs,
    onWait: (owner) => log(`waiting for process ${owner.pid}, which is installing ${name}`),
  })
  if (problem !== null) log(`${name} could not be installed: ${problem}\nThe tests with it will be skipped.`)
}

/**
 * Returns how Maven copies jars and their dependencies into `libs`, from the repository that the user has configured.
 * @param {string[]} jars as `group:artifact:version`
 */
export function withMaven(jars) {
  const coordinatesOf = (/** @type {string} */ jar) => {
    const [group, artifact, version] = jar.split(':')
    return `<groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>`
  }
  const dependencies = jars.map((jar) => `<dependency>${coordinatesOf(jar)}</dependency>`).join('')
  const pom = `<project><modelVersion>4.0.0</modelVersion>${coordinatesOf('faultline:tests:1')}<dependencies>${dependencies}</dependencies></project>\n`
  return { command: ['mvn', '--batch-mode', '--quiet', COPY_JARS, '-DoutputDirectory=libs'], files: { 'pom.xml': pom } }
}

/**
 * @param {Installation} installation
 * @param {(line: string) => void} log
 * @returns {Promise<import('../../src-main/setup/message.mjs').Text | null>} what went wrong
 */
async function install({ name, folder, command: [program = '', ...args], files = {} }, log) {
  if (fs.existsSync(folder)) return null // by another process meanwhile
  const found = findOnPath(program)
  if (found === null) return `${program} is not in PATH`
  const failed = recentFailure(path.basename(folder), rememberMs)
  if (failed !== null) return failed
  log(`installing with ${program} (only once): ${name}`)
  const unfinished = `${folder}.new`
  fs.rmSync(unfinished, { recursive: true, force: true })
  fs.mkdirSync(path.join(unfinished, 'bin'), { recursive: true })
  for (const [file, text] of Object.entries(files))
    fs.writeFileSync(path.join(unfinished, file), text, { mode: file.startsWith('bin/') ? 0o755 : 0o644 })
  const ended = await withProgress(`installing ${name}`, log, () =>
    run(found, args, { cwd: unfinished, timeoutMs: installMs, ownGroup: true }),
  )
  if (ended.code !== 0) {
    rememberFailure(path.basename(folder), describeFailure(ended))
    return describeFailure(ended)
  }
  fs.renameSync(unfinished, folder)
  return null
}
