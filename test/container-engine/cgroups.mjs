/** The control group of a private engine's containers. It is the only thing that outlasts the engine's namespaces. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'

const ROOT = '/sys/fs/cgroup'
const PREFIX = 'faultline-tests-'
const EMPTY_WITHIN_MS = 5_000

/** @param {number} pid of the process that has started the engine */
export const cgroupOf = (pid) => `${PREFIX}${pid}`

/** Resumes paused containers. With version 1 of cgroups, not even SIGKILL ends a frozen process. @param {string} name */
export function thaw(name) {
  for (const folder of foldersBelow(path.join(ROOT, 'freezer', name)))
    attempt(() => fs.writeFileSync(path.join(folder, 'freezer.state'), 'THAWED'))
}

/** The kernel refuses to remove a group that still has processes. @param {string} name */
export async function removeCgroup(name) {
  thaw(name)
  const left = () => hierarchies().flatMap((hierarchy) => foldersBelow(path.join(hierarchy, name)))
  for (const untilMs = Date.now() + EMPTY_WITHIN_MS; Date.now() < untilMs; await delay(50)) {
    for (const folder of left()) attempt(() => fs.rmdirSync(folder))
    if (left().length === 0) return
  }
}

/** Removes the groups of engines whose starter was killed. */
export async function removeStaleCgroups() {
  const names = new Set(hierarchies().flatMap((hierarchy) => foldersIn(hierarchy).map((one) => path.basename(one))))
  const isStale = (name) =>
    name.startsWith(PREFIX) && !attempt(() => process.kill(Number(name.slice(PREFIX.length)), 0))
  await Promise.all([...names].filter(isStale).map(removeCgroup))
}

/** Version 1 has a hierarchy for each controller, and version 2 has one for all. */
const hierarchies = () => (fs.existsSync(path.join(ROOT, 'cgroup.controllers')) ? [ROOT] : foldersIn(ROOT))

/** Returns the folder and all below it, the deepest first. */
const foldersBelow = (folder) => (fs.existsSync(folder) ? [...foldersIn(folder).flatMap(foldersBelow), folder] : [])

const foldersIn = (folder) =>
  (attempt(() => fs.readdirSync(folder, { withFileTypes: true })) ?? [])
    .filter((entry) => entry.isDirectory())
    .map((entry) => path.join(folder, entry.name))

/** Returns null if the action fails: a group may vanish at any moment. */
function attempt(action) {
  try {
    return action()
  } catch {
    return null
  }
}
