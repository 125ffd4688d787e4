/**
 * Checks whether experiments can run on this computer, and how to fix what is missing. Downloads and installs nothing.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { megabytes } from '@shared/result/words/numbers'
import { ascending, quantile } from '@shared/stats/quantiles'
import { isContainer, servicesAndSteps } from '@shared/descriptions/description'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { otherMeasuringPids } from '../lab/janitor/measuring'
import { findElectron } from '../setup/electron.mjs'
import { canRunEngine, OLDEST_NODE } from '../setup/environment.mjs'
import { findEtcd } from '../setup/etcd.mjs'
import { isSandboxOff, sandboxObstacle } from '../setup/sandbox.mjs'
import { explainRefusal } from '../setup/say.mjs'
import { findToxiproxy } from '../setup/toxiproxy.mjs'
import { shippedParts } from '../applications/loading/read-system'
import { capacityPerS } from '../lab/probes/capacity'
import type { DataFolder } from '../lab/processes/paths'
import { ephemeralStart, freePorts } from '../lab/processes/ports'
import { logWritesMs } from '../run/calibrate'
import { spaceOf } from '../run/archive/space'
import { loadPlanDescription, programsOf } from '../applications/loading/located'

interface Finding {
  /** null = missing */
  found: Text | null
  /** what to do; null = the check passed */
  remedy: Text | null
  /** whether runs are impossible until the remedy is applied */
  needed: boolean
}

export interface Check extends Finding {
  name: Text
  ok: boolean
  /** what is wrong, as a headline; null = the check passed */
  problem: Text | null
}

/** All checks by name, in the order of the output. A check returns null on platforms where it doesn't apply. */
const checks = {
  node: checkNode,
  toxiproxy: checkToxiproxy,
  etcd: checkEtcd,
  electron: checkElectron,
  sandbox: checkSandbox,
  ports: checkPorts,
  openFiles: checkOpenFiles,
  otherRuns: checkOtherRuns,
  space: checkSpace,
  fsync: checkFsync,
  clock: checkClock,
  load: checkCapacity,
} satisfies Record<string, Checker>

type Checker = (data: DataFolder) => Finding | null | Promise<Finding | null>
type CheckName = keyof typeof checks

const PORTS_OF_FIVE_NODES = 36
/** the defaults of a plan */
const SAMPLE = { nodes: 5, ratePerS: 200, deadlineMs: 4_000 }
/** files that a process opens for itself: log, terminal, event queue */
const OWN_FILES = 20
const FSYNCS_WITHIN_MS = 2_000
/** A long run with much load needs this much. */
const FREE_BYTES_MIN = 1e9
/** etcd's recommendation for the write-ahead log */
const FSYNC_P99_MS = 10
const TIMER_LAG_P99_MS = 5

/** Checks that measure the speed of this computer, which would disturb a run. */
export const MEASURED: readonly CheckName[] = ['fsync', 'clock', 'load']

/**
 * Runs the checks one after another, because some of them measure.
 *
 * @param leftOut names of checks
 */
export async function examine(data: DataFolder, leftOut: readonly CheckName[] = []): Promise<Check[]> {
  const done: Check[] = []
  for (const name of Object.keys(checks) as CheckName[]) {
    if (leftOut.includes(name)) continue
    const finding = await findingOf(name, data)
    if (finding) done.push({ name: message.doctor.names[name], ok: finding.problem === null, ...finding })
  }
  return [...done, ...[...new Set([...SHIPPED_SYSTEMS, ...Object.keys(shippedParts())])].map(checkSystem)]
}

/**
 * Finds the programs of a system or a part that ships. Only plans on that system need them, so it is no problem if they are
 * missing.
 */
function checkSystem(name: string): Check {
  try {
    return { name, ok: true, problem: null, found: programsOf(name).join(', '), remedy: null, needed: false }
  } catch (error) {
    if (error instanceof FaultlineError)
      return { name, ok: true, problem: null, found: null, remedy: error.remedy, needed: false }
    throw error
  }
}

/** Finds the programs of the user's description and those of its parts, and names its containers. */
export function checkDescription(name: string, file: string): Check {
  try {
    const { description } = loadPlanDescription({ reference: file, settings: {} })
    const containers = servicesAndSteps(description).flatMap((one) => (isContainer(one) ? one.composed!.key! : []))
    const named = containers.length > 0 ? [message.containerEngine.doctor.containers(containers)] : []
    const found = message.grammar.series([...programsOf(file), ...named])
    return { name, ok: true, problem: null, found, remedy: null, needed: true }
  } catch (error) {
    if (!(error instanceof FaultlineError) || error.code !== 'missing') throw error
    return { name, ok: false, problem: error.text, found: error.text, remedy: error.remedy, needed: true }
  }
}

/** A check fails if the operating system refuses something, such as writing to the data folder. */
async function findingOf(name: CheckName, data: DataFolder): Promise<Omit<Check, 'name' | 'ok'> | null> {
  const { problems, names, refused } = message.doctor
  try {
    const finding = await (checks[name] as Checker)(data)
    return finding && { ...finding, problem: finding.remedy === null ? null : problems[name] }
  } catch (error) {
    const refusal = explainRefusal(error)
    if (!refusal) throw error
    return { found: refusal.message, remedy: refusal.remedy, needed: true, problem: refused(names[name]) }
  }
}

function checkNode(): Finding {
  const remedy = canRunEngine(process.versions.node) ? null : message.doctor.nodeTooOld(OLDEST_NODE)
  return { found: process.versions.node, remedy, needed: true }
}

async function checkToxiproxy(): Promise<Finding> {
  const found = await findToxiproxy({ make: false })
  return found.ok
    ? { found: `${found.version} (${found.path})`, remedy: null, needed: true }
    : { found: null, remedy: found.remedy, needed: true }
}

async function checkEtcd(): Promise<Finding> {
  const found = await findEtcd({ make: false })
  if (found.ok) return { found: `${found.version} (${found.path})`, remedy: null, needed: false }
  return {
    found: null,
    remedy: message.doctor.etcdOptional(found.remedy),
    needed: false,
  }
}

async function checkElectron(): Promise<Finding> {
  const found = await findElectron({ make: false })
  if (!found.ok) return { found: null, remedy: found.remedy, needed: false }
  return {
    found: found.official ? found.version : message.doctor.standIn(found.version),
    remedy: null,
    needed: false,
  }
}

/** Only Linux can keep Chromium from building its sandbox. */
async function checkSandbox(): Promise<Finding | null> {
  if (process.platform !== 'linux') return null
  if (isSandboxOff()) return { found: message.doctor.sandboxOff, remedy: null, needed: false }
  const electron = await findElectron({ make: false })
  if (!electron.ok) return null
  const obstacle = await sandboxObstacle(electron.executable)
  return {
    found: obstacle?.message ?? message.doctor.sandboxAvailable,
    remedy: obstacle?.remedy ?? null,
    needed: false,
  }
}

async function checkPorts(): Promise<Finding> {
  try {
    await freePorts(PORTS_OF_FIVE_NODES)
    return { found: message.doctor.ports(PORTS_OF_FIVE_NODES, ephemeralStart()), remedy: null, needed: true }
  } catch (error) {
    return { found: errorText(error), remedy: message.doctor.freePorts, needed: true }
  }
}

/** Another run that is measuring blocks the next one, and also explains late timers. */
function checkOtherRuns(): Finding {
  const pids = otherMeasuringPids()
  if (pids.length === 0) return { found: message.doctor.noOtherRuns, remedy: null, needed: false }
  const found = message.doctor.otherRun(pids.join(', '))
  return { found, remedy: message.doctor.waitForOther, needed: false }
}

/**
 * Returns the most files and sockets that one process needs. That is Toxiproxy while no node responds: requests pile up
 * until their deadline. Each request and each link between two nodes takes one incoming and one outgoing connection.
 */
export function openFilesNeeded(nodes: number, ratePerS: number, deadlineMs: number): number {
  const links = nodes * (nodes - 1)
  const waiting = Math.ceil((ratePerS * deadlineMs) / 1000)
  return 2 * (waiting + links) + links + nodes + OWN_FILES
}

/** Checks the limit on open files. Windows has no such limit. */
function checkOpenFiles(): Finding | null {
  if (process.platform === 'win32') return null
  const written = execFileSync('/bin/sh', ['-c', 'ulimit -n'], { encoding: 'utf8' }).trim() // the limit that child processes get
  const limit = written === 'unlimited' ? Infinity : Number(written)
  const needed = openFilesNeeded(SAMPLE.nodes, SAMPLE.ratePerS, SAMPLE.deadlineMs)
  const remedy = message.doctor.raiseFileLimit(SAMPLE.nodes, SAMPLE.ratePerS, needed, 2 ** Math.ceil(Math.log2(needed)))
  return {
    found: message.doctor.openFiles(written),
    remedy: limit >= needed ? null : remedy,
    needed: limit < openFilesNeeded(SAMPLE.nodes, 0, 0),
  }
}

/** Measures the data folder, and says where copies of the database are. */
function checkSpace(data: DataFolder): Finding {
  mkdirSync(data.root, { recursive: true })
  const { usedBytes, freeBytes, copies } = spaceOf(data)
  const copyBytes = copies.reduce((sum, { bytes }) => sum + bytes, 0)
  const space = message.doctor.space(megabytes(freeBytes), megabytes(usedBytes), data.root)
  const paths = copies.map(({ path }) => path)
  const remedy = message.doctor.deleteOldRuns
  return {
    found: copies.length === 0 ? space : message.doctor.withCopies(space, megabytes(copyBytes), paths),
    remedy: freeBytes >= FREE_BYTES_MIN ? null : remedy,
    needed: false,
  }
}

/** Measures fsync in the data folder, where the nodes write their logs. */
async function checkFsync(data: DataFolder): Promise<Finding> {
  mkdirSync(data.root, { recursive: true })
  const p99 = quantile(ascending(await logWritesMs(data.root, FSYNCS_WITHIN_MS)), 0.99)!
  const remedy = message.doctor.slowDisk(FSYNC_P99_MS)
  return {
    found: message.doctor.fsync(p99.toFixed(2), data.root),
    remedy: p99 <= FSYNC_P99_MS ? null : remedy,
    needed: false,
  }
}

/** Measures how late timers fire at the moment. */
async function checkClock(): Promise<Finding> {
  const lagsMs: number[] = []
  for (let i = 0; i < 50; i++) {
    const dueMs = performance.now() + 2
    await new Promise((resolve) => setTimeout(resolve, 2))
    lagsMs.push(Math.max(0, performance.now() - dueMs))
  }
  const p99 = quantile(Float64Array.from(lagsMs).sort(), 0.99)!
  const remedy = p99 <= TIMER_LAG_P99_MS ? null : message.doctor.busy
  return { found: message.doctor.timers(p99.toFixed(2)), remedy, needed: false }
}

async function checkCapacity(): Promise<Finding> {
  const found = message.doctor.capacity(await capacityPerS(3))
  return { found, remedy: null, needed: false }
}
