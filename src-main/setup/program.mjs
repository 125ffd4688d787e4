/**
 * Finds a program that Faultline needs, or installs it. It tries in this order: the path that the user has set, the
 * desktop app's own program, PATH, the cache, and the ways to install it there. Each attempt is reported with its
 * result.
 */
import fs from 'node:fs'
import path from 'node:path'
import { exclusively } from './exclusive.mjs'
import { message } from './message.mjs'
import { broughtAlong, cacheFolder } from './places.mjs'
import { findOnPath, describeFailure, run } from './run.mjs'
import { explainRefusal } from './say.mjs'

/** Another process can need this long to try all ways. */
const installMs = 800_000

/**
 * @typedef {import('./message.mjs').Message} Message
 * @typedef {import('./message.mjs').Text} Text
 * @typedef {'explicit' | 'app' | 'path' | 'cache' | 'release' | 'package' | 'build'} Source
 * @typedef {{ from: Source, what: string, result: Text }} Tried an attempt: `what` is a path, an address or a command, and `result` a version or an error
 * @typedef {{ ok: true, path: string, version: string, from: Source, tried: Tried[] }} Found
 * @typedef {{ ok: false, tried: Tried[], message: Message, remedy: Message }} Missing
 * @typedef {(line: string) => void} Log called before each step that takes long
 *
 * @typedef {object} Way to install the program
 * @property {Source} from
 * @property {string} to path of the program
 * @property {(log: Log) => Promise<{ what: string, problem: Text | null }>} install
 *
 * @typedef {object} Program
 * @property {string} name
 * @property {string} command its name on the PATH
 * @property {string} variable the environment variable with the path that the user has set
 * @property {string} versionOption makes it print its version
 * @property {(output: string) => string | null} versionIn returns null for the output of another program
 * @property {(version: string, from: Source) => boolean} isAccepted
 * @property {Message} required the accepted versions, for messages
 * @property {Message} remedy what the user can do if no way works
 * @property {Way[]} ways the preferred one first
 */

/**
 * @param {Program} program
 * @param {{ make?: boolean, log?: Log }} options make: false = don't install it
 * @returns {Promise<Found | Missing>}
 */
export async function findProgram(program, { make = true, log = () => {} }) {
  const { name, command, variable, ways, remedy } = program
  /** @type {Tried[]} */
  const tried = []
  /** @param {Message} remedy @returns {Missing} */
  const missing = (remedy) => ({
    ok: false,
    tried,
    message: message.notFound(
      name,
      tried.map(({ what, result }) => message.attempt(what, result)),
    ),
    remedy,
  })

  const named = process.env[variable]
  if (named)
    return (await accept(program, named, 'explicit', tried)) ?? missing(message.correctVariable(variable, name))

  const places = [...new Set(ways.map(({ to }) => to))]
  /** @type {{ from: Source, file: string | null, absence?: Omit<Tried, 'from'> }[]} */
  const candidates = [
    { from: 'app', file: broughtAlong(command) },
    { from: 'path', file: findOnPath(command), absence: { what: command, result: message.notOnPath } },
    ...places.map(
      (to) =>
        /** @type {const} */ ({
          from: 'cache',
          file: fs.existsSync(to) ? to : null,
          absence: { what: to, result: message.absent },
        }),
    ),
  ]
  for (const { from, file, absence } of candidates) {
    const found = file === null ? null : await accept(program, file, from, tried)
    if (found) return found
    if (file === null && absence) tried.push({ from, ...absence })
  }
  if (!make) return missing(remedy)
  try {
    const found = await exclusively(
      path.join(cacheFolder(), `${command}.lock`),
      () => install(program, places, tried, log),
      {
        timeoutMs: installMs,
        onWait: (owner) => log(`waiting for process ${owner.pid}, which is installing ${name}`),
      },
    )
    return found ?? missing(remedy)
  } catch (error) {
    const refusal = explainRefusal(error)
    if (refusal === null) throw error
    tried.push({ from: 'cache', what: cacheFolder(), result: refusal.message })
    return missing(message.setCache(remedy))
  }
}

/**
 * @param {Program} program
 * @param {string[]} places in the cache
 * @param {Tried[]} tried
 * @param {Log} log
 * @returns {Promise<Found | null>}
 */
async function install(program, places, tried, log) {
  for (const file of places.filter((place) => fs.existsSync(place))) {
    const found = await accept(program, file, 'cache', tried) // installed by another process meanwhile
    if (found) return found
    fs.rmSync(file)
  }
  for (const { from, to, install } of program.ways) {
    const { what, problem } = await install(log)
    if (problem !== null) {
      tried.push({ from, what, result: problem })
      continue
    }
    const found = await accept(program, to, from, tried)
    if (found) return found
    fs.rmSync(to)
  }
  return null
}

/**
 * Returns the program if it runs and its version is accepted.
 * @param {Program} program
 * @param {string} file
 * @param {Source} from
 * @param {Tried[]} tried gets the result
 * @returns {Promise<Found | null>}
 */
async function accept({ name, versionOption, versionIn, isAccepted, required }, file, from, tried) {
  const ended = await run(file, [versionOption], { timeoutMs: 10_000 })
  const version = ended.code === 0 ? versionIn(ended.stdout) : null
  const isRight = version !== null && isAccepted(version, from)
  const problem =
    ended.code !== 0
      ? message.doesNotRun(describeFailure(ended))
      : version === null
        ? message.otherProgram(name, ended.stdout.trim().slice(0, 80))
        : message.wrongVersion(version, required)
  tried.push({ from, what: file, result: isRight ? version : problem })
  return isRight ? { ok: true, path: file, version, from, tried } : null
}
