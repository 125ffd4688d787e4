// Finds a Toxiproxy server, or installs one: the pinned release from GitHub, or else a build of the same version.
import fs from 'node:fs'
import path from 'node:path'
import { download, forgetFailure, recentFailure, rememberFailure } from './download.mjs'
import { isAtLeast } from './environment.mjs'
import { buildWithGo } from './go-build.mjs'
import { message } from './message.mjs'
import { cacheFolder, platformName } from './places.mjs'
import { findProgram } from './program.mjs'
import { withProgress } from './progress.mjs'
import { readPins } from './pins.mjs'

/** @param {Parameters<typeof findProgram>[1]} [options] */
export function findToxiproxy(options = {}) {
  const { toxiproxy: pin } = readPins()
  const { version, goPackage, goVersionVariable } = pin
  const to = cachedToxiproxy(version)
  const build = {
    name: `Toxiproxy ${version}`,
    module: 'toxiproxy',
    goPackage,
    linkerFlags: `-s -w -X ${goVersionVariable}=${version}`,
    takes: '30 s',
    timeoutMs: 300_000,
  }
  return findProgram(
    {
      name: 'Toxiproxy',
      command: 'toxiproxy-server',
      variable: 'FAULTLINE_TOXIPROXY',
      versionOption: '-version',
      versionIn,
      isAccepted: (found, from) => from === 'explicit' || isNewEnough(found, version),
      required: message.orSameMajor(version),
      remedy: message.installToxiproxy(version),
      ways: [
        { from: 'release', to, install: (log) => downloadToxiproxy(pin, to, log) },
        { from: 'build', to, install: (log) => buildWithGo(build, to, log) },
      ],
    },
    options,
  )
}

/** Returns the path of the downloaded or built server. @param {string} version */
export function cachedToxiproxy(version) {
  const suffix = process.platform === 'win32' ? '.exe' : ''
  return path.join(cacheFolder(), `toxiproxy-${version}`, `toxiproxy-server-${platformName()}${suffix}`)
}

/**
 * @param {string} output of `toxiproxy-server -version`
 * @returns {string | null} such as 2.12.0, or `git` for a build without a version; null = not a Toxiproxy server
 */
export const versionIn = (output) => /^toxiproxy-server version v?(\d+\.\d+\.\d+\S*|git)\s*$/m.exec(output)?.[1] ?? null

/**
 * Returns whether a version is a release with the same major version, and not older.
 * @param {string} version
 * @param {string} wanted
 */
export const isNewEnough = (version, wanted) =>
  /^\d+\.\d+\.\d+$/.test(version) && version.split('.')[0] === wanted.split('.')[0] && isAtLeast(version, wanted)

const releaseAnswerMs = 5_000
const releaseTotalMs = 120_000
const rememberMs = 10 * 60_000

/**
 * Downloads the pinned Toxiproxy release from GitHub.
 * @param {import('./pins.mjs').ToxiproxyPin} pin
 * @param {string} to path of the new file
 * @param {(line: string) => void} log
 * @returns {Promise<{ what: string, problem: string | null }>}
 */
async function downloadToxiproxy(pin, to, log) {
  const platform = platformName()
  const url = pin.release + platform
  const sha256 = pin.sha256[platform]
  if (sha256 === undefined) return { what: url, problem: `there is no checksum for ${platform}` }
  const what = `toxiproxy-${pin.version}`
  const failed = recentFailure(what, rememberMs)
  if (failed !== null) return { what: url, problem: failed }
  log(`downloading Toxiproxy ${pin.version}`)
  fs.mkdirSync(path.dirname(to), { recursive: true })
  const problem = await withProgress('downloading Toxiproxy', log, () =>
    download(url, to, { sha256, answerMs: releaseAnswerMs, totalMs: releaseTotalMs }),
  )
  if (problem === null) forgetFailure(what)
  else rememberFailure(what, problem)
  return { what: url, problem }
}
