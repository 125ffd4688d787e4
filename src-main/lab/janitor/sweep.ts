/**
 * Undoes what a dead engine left behind: resumes stopped processes, ends running ones, and removes the lab's
 * containers and folders. It never touches a lab whose lock is held, nor anything that the lab has not started.
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { errorText, FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { Engine, findEngine, isEngineInstalled } from '../containers/engine'
import { type Labelled, removeBuiltImages, removeLabelled } from '../containers/labels'
import { pidsWithVariable } from '../platform'
import { endProcess, identify, isSameProcess, isStopped, sendSignal, TOKEN_ENV, type Identity } from './identity'
import { NodeFinder } from './node-finder'
import { openLedger, readLedger, type Outstanding } from './ledger'
import { LOCK_FILE, lockFile, type Lock } from './lock'
import { markedPids } from './marks'
import { otherMeasuringPids } from './measuring'
import { removeOwnFolder } from './own-folder'
import { removeSharedMemory } from './shared-memory'
import { removeOpenFolder } from './unprivileged'
import { runUserCommand, untilStopsEnded } from './user-command'

const say = message.janitor

export interface Undone {
  kind: 'stopped process' | 'process' | 'fault' | Labelled['kind'] | 'image'
  what: Text
}

export interface Failed {
  kind: Undone['kind'] | 'folder' | 'ledger' | 'container engine'
  what: Text
  why: Text
}

export interface Swept {
  undone: Undone[]
  failed: Failed[]
  /** the lab is in use by a living process, so nothing was checked */
  held: boolean
}

/** A younger folder without a ledger may belong to an engine that is still starting. */
const SETTING_UP_MS = 60_000
/** A container engine finishes what it was asked to create, also if the caller has died. Only then it lists it. */
const CREATING_MS = 2_000

/**
 * Cleans up all labs of a data folder whose engine is gone. A lab that can't be read, for example another user's, is
 * reported and skipped.
 */
export async function sweepAll(dataDir: string): Promise<Swept> {
  const labs = join(dataDir, 'labs')
  const all: Swept = { undone: [], failed: [], held: false }
  const failed =
    (folder: string) =>
    (error: unknown): void => {
      const why = say.unreadableFolder(messageOf(error))
      all.failed.push({ kind: 'folder', what: folder, why })
    }
  for (const labDir of (await labFolders(labs).catch(failed(labs))) ?? []) {
    const swept = await sweep(labDir).catch(failed(labDir))
    all.undone.push(...(swept?.undone ?? []))
    all.failed.push(...(swept?.failed ?? []))
  }
  return all
}

/**
 * Removes the images that Faultline has built, if there is a container engine. A measuring run holds them. An engine that
 * doesn't answer is no failure, since Faultline may never have used it: `unchecked` then says why.
 */
export async function sweepImages(): Promise<Swept & { unchecked?: Text }> {
  const swept: Swept = { undone: [], failed: [], held: false }
  const engine = await findEngine().catch((error: unknown) => {
    if (error instanceof FaultlineError) return error
    throw error
  })
  if (engine instanceof FaultlineError) return isEngineInstalled() ? { ...swept, unchecked: engine.text } : swept
  if (otherMeasuringPids().length > 0) return { ...swept, held: true }
  try {
    for (const what of await removeBuiltImages(engine)) swept.undone.push({ kind: 'image', what })
  } catch (error) {
    swept.failed.push({ kind: 'container engine', what: engine.endpoint, why: errorText(error) })
  }
  return swept
}

async function labFolders(labs: string): Promise<string[]> {
  if (!existsSync(labs)) return []
  const entries = readdirSync(labs, { withFileTypes: true })
  return entries.filter((entry) => entry.isDirectory()).map((entry) => join(labs, entry.name))
}

/**
 * Cleans up one lab. Its processes take about 4 s at most, however many there are.
 *
 * @param inEngines what is left of its containers, if the lab itself has just removed them
 * @returns what was undone and what could not be; after a failure the folder stays, so that the next cleanup tries
 *   again
 */
export async function sweep(labDir: string, inEngines?: readonly Failed[]): Promise<Swept> {
  const swept: Swept = { undone: [], failed: [], held: false }
  const changedMs = statSync(labDir, { throwIfNoEntry: false })?.mtimeMs // read before taking the lock, which changes it
  if (changedMs === undefined) return swept
  const lock = lockFile(join(labDir, LOCK_FILE))
  if (!lock) return { ...swept, held: existsSync(labDir) }
  try {
    const left = readLedger(labDir)
    if (!left) {
      if (Date.now() - changedMs > SETTING_UP_MS) removeLab(labDir, lock)
      return swept
    }
    const finder = finderOf(left, labDir)
    await endProcesses([...left.processes, ...unrecorded(left, finder)], swept)
    if (swept.failed.length === 0) await endProcesses(unrecorded(left, finder), swept) // those that were just starting
    await startServices(left, labDir, swept)
    if (inEngines) swept.failed.push(...inEngines)
    else await removeContainers(left, swept)
    removeSharedMemory(join(labDir, 'nodes'))
    if (left.token !== null && swept.failed.length === 0) removeOpenFolder(left.token)
    settleFaults(left, swept)
    if (left.unreadable > 0) {
      const why = say.unreadableLines(left.unreadable)
      swept.failed.push({ kind: 'ledger', what: labDir, why })
    }
    if (swept.failed.length === 0) removeLab(labDir, lock)
    return swept
  } finally {
    lock.release()
  }
}

/** Removes a lab folder and releases its lock. Used by the engine at the end of a run, and by the cleanup. */
export function removeLab(labDir: string, lock: Lock): void {
  removeOwnFolder(labDir)
  lock.release()
}

/** Ends all processes in parallel, so that a stuck one does not delay the others. */
async function endProcesses(found: readonly Found[], swept: Swept): Promise<void> {
  const processes = found.filter(({ identity }) => identity.pid !== process.pid)
  for (const { name, identity } of processes) {
    if (!isSameProcess(identity) || !isStopped(identity.pid)) continue
    const what = say.process(name, identity.pid)
    const refused = sendSignal(identity, 'SIGCONT')
    if (refused) swept.failed.push({ kind: 'stopped process', what, why: refused })
    else swept.undone.push({ kind: 'stopped process', what })
  }
  await Promise.all(
    processes.map(async ({ name, identity }) => {
      const what = say.process(name, identity.pid)
      const ending = await endProcess(identity)
      if (ending.result === 'alive') swept.failed.push({ kind: 'process', what, why: ending.why })
      else if (ending.wasThere) swept.undone.push({ kind: 'process', what })
    }),
  )
}

interface Found {
  name: Text
  identity: Identity
}

/**
 * Finds processes that the engine spawned but could not record before it was killed, and those that nodes have started.
 * The lab's unique token identifies them, or their mark, or their node.
 */
function unrecorded(left: Outstanding, finder: NodeFinder): Found[] {
  if (left.token === null) return []
  // A recorded process that has replaced its environment, as with `env -i`, no longer matches its record.
  const isRecorded = (pid: number): boolean =>
    left.processes.some(({ identity }) => identity.pid === pid && isSameProcess(identity))
  const pids = new Set([
    ...pidsWithVariable(TOKEN_ENV, left.token),
    ...markedPids(left.token),
    ...[...finder.look().values()].flat(),
  ])
  return [...pids].flatMap((pid) => {
    const identity = isRecorded(pid) ? null : identify(pid)
    return identity && (identity.token ?? left.token) === left.token ? [{ name: say.unrecorded, identity }] : []
  })
}

function finderOf(left: Outstanding, labDir: string): NodeFinder {
  const finder = new NodeFinder(left.token ?? '', join(labDir, 'nodes'))
  for (const { name, identity } of left.processes) if (isSameProcess(identity)) finder.add(name, identity.pid)
  return finder
}

/** Starts the services again that a fault has stopped with the user's command. Each is started only once. */
async function startServices({ stopped, token }: Outstanding, labDir: string, swept: Swept): Promise<void> {
  if (stopped.length === 0) return
  await untilStopsEnded(token ?? '')
  const ledger = openLedger(labDir)
  for (const { name, start } of stopped) {
    const what = message.services.run.stoppedService(name)
    const child = runUserCommand(start, 'ignore')
    ledger.append({ type: 'service-started', name })
    if (child.pid !== undefined) swept.undone.push({ kind: 'fault', what })
    else swept.failed.push({ kind: 'fault', what, why: message.processes.cannotStart(name, start.program) })
  }
  ledger.close()
}

/** Removes what has the lab's label in the container engines that it has used. */
async function removeContainers({ engines }: Outstanding, swept: Swept): Promise<void> {
  for (const { lab, address } of engines) {
    try {
      const engine = await Engine.at(address)
      const remove = async (only?: Labelled['kind']): Promise<number> => {
        const removed = await removeLabelled(engine, lab, only)
        swept.undone.push(...removed.map(({ kind, name }) => ({ kind, what: name })))
        return removed.length
      }
      // For a container that is still being created, the engine would create a removed volume anew, without our label.
      await remove('container')
      do await delay(CREATING_MS)
      while ((await remove('container')) > 0)
      await remove()
    } catch (error) {
      swept.failed.push(containersStay(address.endpoint, error))
    }
  }
}

export function containersStay(endpoint: string, error: unknown): Failed {
  return { kind: 'container engine', what: endpoint, why: say.containersStay(errorText(error)) }
}

/** Toxics live in Toxiproxy, crashes and pauses in the node. Once all processes have ended, no fault is left. */
function settleFaults(left: Outstanding, swept: Swept): void {
  const alive = swept.failed.filter(({ kind }) => kind === 'process').map(({ what }) => what)
  for (const { id, fault } of left.leases) {
    const what = `${fault} ${id}`
    if (alive.length === 0) swept.undone.push({ kind: 'fault', what })
    else swept.failed.push({ kind: 'fault', what, why: say.stillRunning(alive) })
  }
}
