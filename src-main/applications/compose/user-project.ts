/** Reads the compose project of a description, and looks at the paths that it mounts. */
import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type HostPath, type Mounts, planMounts } from '@shared/descriptions/compose/mounts'
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import type { ProjectSecrets } from '@shared/descriptions/compose/secrets'
import { isContainer, servicesAndSteps } from '@shared/descriptions/description'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { dataFolder } from '../../lab/processes/paths'
import { type OpenProject, openProject } from '../loading/projects'

const SUBFOLDERS_MAX = 200

/** A description with `compose`, and its folder. */
export type Composing = Pick<Configured, 'description' | 'home'>

export interface UserProject extends Pick<OpenProject, 'shellVariables' | 'envFiles'> {
  /** It has secrets, so it must not be stored. */
  project: ResolvedProject
  secrets: ProjectSecrets
  /** absolute paths */
  files: string[]
  profiles: string[]
  folder: string
  /** the keys of the services that run as containers */
  keys: string[]
}

/** @throws FaultlineError if the project is no longer the one of the description, which a person has accepted */
export function userProjectOf({ description, home }: Composing): UserProject {
  const { profiles } = description.compose!
  const files = description.compose!.files.map((file) => resolve(home, file))
  const { resolved: project, secrets, fingerprint, shellVariables, envFiles } = openProject({ files, profiles }, home)
  if (fingerprint !== description.compose!.fingerprint)
    throw new FaultlineError('usage', message.composed.changed(description.name), message.composed.startAgain)
  const keys = servicesAndSteps(description).flatMap((service) => (isContainer(service) ? service.composed!.key! : []))
  return {
    project,
    secrets,
    shellVariables,
    envFiles,
    files,
    profiles,
    folder: dirname(files[0]!),
    keys: keys.toSorted(),
  }
}

/** Returns what the containers of a description get in place of their volumes and mounted paths. */
export function mountsOf(configured: Composing): Mounts {
  const { project, keys } = userProjectOf(configured)
  const empty = configured.description.compose!.empty.map((path) => resolve(configured.home, path))
  return planMounts(project, keys, { lookAt: inspectHostPath, hasSocket, empty, dataFolder: dataFolder().root })
}

/** Looks into the folder, and into its first subfolders. */
export function hasSocket(folder: string): boolean {
  const isSocket = (entry: Dirent): boolean => entry.isSocket()
  const entries = entriesOf(folder)
  const subfolders = entries.filter((entry) => entry.isDirectory()).slice(0, SUBFOLDERS_MAX)
  return entries.some(isSocket) || subfolders.some(({ name }) => entriesOf(join(folder, name)).some(isSocket))
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch {
    return [] // it is closed to the user, or no folder
  }
}

/** Returns where the mounted paths lead today, and which of them the lab can't protect. A link can change both. */
export function accessOf(configured: Composing): string[] {
  const { configs = {}, secrets = {} } = userProjectOf(configured).project
  const files = [...Object.values(configs), ...Object.values(secrets)].flatMap((source) => source?.file ?? [])
  const binds = Object.values(mountsOf(configured).services).flatMap((mounts) =>
    mounts.filter(({ written }) => written.type === 'bind'),
  )
  return [
    ...[...files, ...binds.map(({ written }) => written.source!)].map((path) => inspectHostPath(path).path),
    ...binds.map((mount) => (mount.kind === 'host' && mount.reason !== 'read-only' ? mount.reason : 'protected')),
  ]
}

export function inspectHostPath(path: string): HostPath {
  try {
    const stats = statSync(path)
    return {
      path: realpathSync.native(path),
      kind: stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'special',
    }
  } catch (error) {
    // The engine can read what the user can't, such as the inside of a database's folder.
    const kind = (error as NodeJS.ErrnoException).code === 'EACCES' ? 'unknown' : 'missing'
    const parent = dirname(path)
    return { path: parent === path ? resolve(path) : join(inspectHostPath(parent).path, basename(path)), kind }
  }
}
