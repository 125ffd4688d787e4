/**
 * Allows one measuring run at a time per user and machine, whatever the data folder: two runs on one host would distort
 * both results. Each measuring run holds its own lock file in the runtime folder, which the kernel releases if the
 * process dies.
 *
 * Those that want to measure next hold numbered lock files, which form a queue. A process keeps its place during its
 * turn, so no other starts between its runs.
 */
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { isStopped } from './identity'
import { isFileLocked, lockFile, type Lock } from './lock'

const say = message.janitor

export interface MeasuringLock extends Lock {
  /** false once another run was allowed to measure at the same time; both runs are then invalid */
  wasAlone(): boolean
  /** Tells those in the queue how long it will measure. @param leftMs null = that is not known */
  announce(leftMs: number | null): void
}

/** A process that measures, or an earlier place in the queue. */
export interface Ahead {
  pid: number
  /** what it measures; null = unknown */
  title: string | null
  /** the time that it still needs, below 0 after its expected end; null = unknown */
  leftMs: number | null
}

/** A place in the queue. `release` leaves the queue, or ends the turn. */
export interface QueuePlace extends Lock {
  /** Returns those that come first, in their order. If there is none, the turn of this place begins. */
  ask(): Ahead[]
  /** Tells those behind it how long its turn will last. That turn must have only one run or study. */
  announce(lengthMs: number | null): void
}

/** time between two questions of a place that waits */
export const ASK_EVERY_MS = 300

const GATE = 'measuring.gate'
/** Each attempt waits for a quarter of a second, and others hold the gate for milliseconds. */
const GATE_ATTEMPTS = 20
/** Lock files are named `PID-NUMBER`, with one of these endings. */
const [MEASURING, PLACE] = ['.measuring', '.place']
/** Plain files beside a lock file have its name, and one of these endings. */
const [CROWDED, TITLE, TURN] = ['.crowded', '.title', '.turn']
/** These have a number of ms: the expected end of a measurement on the wall clock, and the expected length of a turn. */
const [END, LENGTH] = ['.end', '.length']
/** is renamed to one of them, so that nobody reads half a number */
const DRAFT = '.draft'
const TITLE_LENGTH_MAX = 200
/** the lock files of this process's places that have their turn */
const ownTurns = new Set<string>()

/**
 * @param allowConcurrent measure even if other runs do; `wasAlone` then returns false for all of them
 * @returns null while another run is measuring, or others wait and it is not this process's turn
 * @throws FaultlineError if the runtime folder can't be used; the message says why
 */
export function acquireMeasuring({ allowConcurrent = false, folder = runtimeFolder() } = {}): MeasuringLock | null {
  using _ = enterGate(folder)
  const others = heldIn(folder, MEASURING)
  const isOwnTurn = [...ownTurns].some((path) => dirname(path) === folder)
  if (!allowConcurrent && (others.length > 0 || (!isOwnTurn && placesBefore(folder, Infinity).length > 0))) return null
  const { path, release } = lockNext(folder, MEASURING)
  for (const crowded of others.length > 0 ? [...others, path] : []) writeFileSync(crowded + CROWDED, '')
  return {
    wasAlone: () => !existsSync(path + CROWDED),
    announce: (leftMs) => writeMs(path, END, leftMs === null ? null : Date.now() + leftMs),
    release,
  }
}

/**
 * The same for a caller that needs it now.
 *
 * @param alternative what the user can do instead of waiting
 * @throws FaultlineError 'busy' while another run is measuring
 */
export function reserveMeasuring({
  allowConcurrent = false,
  alternative,
}: { allowConcurrent?: boolean; alternative?: Text } = {}): MeasuringLock {
  const measuring = acquireMeasuring({ allowConcurrent })
  if (measuring) return measuring
  throw busyError(aheadOf(runtimeFolder(), Infinity), alternative)
}

/** @param alternative what the user can do instead of waiting */
export function busyError(ahead: readonly Ahead[], alternative?: Text): FaultlineError {
  const pids = ahead.slice(0, 1).flatMap(({ pid }) => (pid === process.pid ? [] : pid))
  return new FaultlineError(
    'busy',
    say.busy(pids),
    message.grammar.sentences(alternative ? [say.wait, alternative] : [say.wait]),
  )
}

/** Takes the last place in the queue. @param title tells those behind it what they wait for */
export function joinQueue(title: string, folder = runtimeFolder()): QueuePlace {
  using _ = enterGate(folder)
  const { path, release } = lockNext(folder, PLACE)
  writeFileSync(path + TITLE, title.slice(0, TITLE_LENGTH_MAX))
  return {
    ask() {
      if (ownTurns.has(path)) return []
      using _ = enterGate(folder)
      const ahead = aheadOf(folder, numberOf(path))
      if (ahead.length > 0) return ahead
      writeFileSync(path + TURN, '')
      ownTurns.add(path)
      return []
    },
    announce: (lengthMs) => writeMs(path, LENGTH, lengthMs),
    release() {
      ownTurns.delete(path)
      release()
    },
  }
}

/** @returns pids of the other engines whose runs are measuring now */
export const otherMeasuringPids = (): number[] =>
  heldIn(runtimeFolder(), MEASURING)
    .map(pidOf)
    .filter((pid) => pid !== process.pid && !Number.isNaN(pid))

function aheadOf(folder: string, number: number): Ahead[] {
  const places = placesBefore(folder, number)
  const turns = places.filter(hasTurn).map(pidOf)
  const measuring = heldIn(folder, MEASURING)
  const leftMsOf = (path: string): number | null => {
    const lengthMs = readMs(path + LENGTH)
    if (path.endsWith(PLACE) && (lengthMs === null || !hasTurn(path))) return lengthMs
    const own = path.endsWith(PLACE) ? measuring.find((one) => pidOf(one) === pidOf(path)) : path
    if (own === undefined) return lengthMs
    const endMs = readMs(own + END)
    return endMs === null ? null : endMs - Date.now()
  }
  return [...measuring.filter((path) => !turns.includes(pidOf(path))), ...places].map((path) => ({
    pid: pidOf(path),
    title: textIn(path + TITLE),
    leftMs: leftMsOf(path),
  }))
}

/** Returns the place that has its turn, and then the earlier ones. One that is suspended, as by Ctrl-Z, is passed. */
const placesBefore = (folder: string, number: number): string[] =>
  heldIn(folder, PLACE)
    .filter((path) => hasTurn(path) || (numberOf(path) < number && !isStopped(pidOf(path))))
    .toSorted((a, b) => Number(hasTurn(b)) - Number(hasTurn(a)) || numberOf(a) - numberOf(b))

const hasTurn = (path: string): boolean => existsSync(path + TURN)
const pidOf = (path: string): number => Number.parseInt(basename(path), 10)
const numberOf = (path: string): number => Number.parseInt(basename(path).split('-')[1] ?? '', 10) || 0

function textIn(file: string): string | null {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return null // not every lock has each file, and it may just have been released
  }
}

const readMs = (file: string): number | null => Number(textIn(file)) || null

function writeMs(path: string, ending: string, ms: number | null): void {
  if (!existsSync(path)) return // it was released
  try {
    writeFileSync(path + DRAFT, String(ms ?? ''))
    renameSync(path + DRAFT, path + ending)
  } catch {
    // A full disk must not end a run here. Those that wait then get no estimate, or an old one.
  }
}

const filesIn = (folder: string, ending: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name))

const heldIn = (folder: string, ending: string): string[] => filesIn(folder, ending).filter(isFileLocked)

/** Makes what follows one atomic step, and removes the files of dead processes. */
function enterGate(folder: string): Disposable {
  let gate: Lock | null = null
  for (let i = 0; !gate && i < GATE_ATTEMPTS; i++) gate = lockFile(join(folder, GATE))
  if (!gate) throw busyError([])
  try {
    for (const path of [MEASURING, PLACE].flatMap((ending) => filesIn(folder, ending)))
      if (!isFileLocked(path)) remove(path)
  } catch (error) {
    gate.release()
    throw error
  }
  return { [Symbol.dispose]: gate.release }
}

/** Locks a new file with a higher number than all others. The caller must be inside the gate. */
function lockNext(folder: string, ending: string): Lock & { path: string } {
  const number = Math.max(Date.now(), ...filesIn(folder, ending).map((path) => numberOf(path) + 1))
  const path = join(folder, `${process.pid}-${number}${ending}`)
  const lock = lockFile(path)
  if (!lock) throw busyError([])
  let isHeld = true
  return {
    path,
    release() {
      if (isHeld) remove(path) // a later lock may have the same name
      isHeld = false
      lock.release()
    },
  }
}

function remove(path: string): void {
  for (const ending of [CROWDED, TITLE, TURN, END, LENGTH, DRAFT, '']) rmSync(path + ending, { force: true })
}

/**
 * Returns the user's folder for files that last until the machine shuts down. It creates the folder, and rejects one
 * that belongs to another user.
 */
export function runtimeFolder(env: NodeJS.ProcessEnv = process.env): string {
  const uid = process.getuid?.() ?? -1
  // The system's folder is tried even if the variable is missing (cron, sudo) or names another user's folder (su): two
  // folders would mean two locks.
  const candidates = [env['XDG_RUNTIME_DIR'], `/run/user/${uid}`, tmpdir(), '/tmp']
  const base = candidates.find((candidate) => candidate !== undefined && isUsable(candidate)) ?? tmpdir()
  const folder = join(base, `faultline-${uid}`)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  const found = lstatSync(folder)
  if (!found.isDirectory() || (uid >= 0 && found.uid !== uid)) {
    throw new FaultlineError('missing', say.foreignFolder(folder), say.setRuntimeFolder)
  }
  return folder
}

function isUsable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK | constants.X_OK)
    return true
  } catch {
    return false
  }
}
