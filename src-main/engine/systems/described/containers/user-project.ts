/** Reads the compose project of a description, and looks at the paths that it mounts. */
import { realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { type HostPath, type Mounts, planMounts } from '@shared/system/compose/mounts'
import type { ResolvedProject } from '@shared/system/compose/resolved'
import { isContainer, servicesAndSteps } from '@shared/system/description'
import type { Configured } from '@shared/system/texts/scenes'
import { resolveProject } from '../../../../containers/project'
import { dataFolder } from '../../../processes/paths'

/** A description with `compose`, and its folder. */
export type Composing = Pick<Configured, 'description' | 'home'>

export interface UserProject {
  /** It has secrets, so it must not be stored. */
  project: ResolvedProject
  /** absolute paths */
  files: string[]
  profiles: string[]
  folder: string
  /** of the services that run as containers */
  keys: string[]
}

export function userProjectOf({ description, home }: Composing): UserProject {
  const { profiles } = description.compose!
  const files = description.compose!.files.map((file) => resolve(home, file))
  const keys = servicesAndSteps(description).flatMap((service) => (isContainer(service) ? service.composed!.key! : []))
  return {
    project: resolveProject(files, profiles),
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
  return planMounts(project, keys, { lookAt, empty, dataFolder: dataFolder().root })
}

export function lookAt(path: string): HostPath {
  try {
    const stats = statSync(path)
    return {
      path: realpathSync.native(path),
      kind: stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'special',
    }
  } catch (error) {
    // The engine can read what the user can't, such as the inside of a database's folder.
    const kind = (error as NodeJS.ErrnoException).code === 'EACCES' ? 'folder' : 'missing'
    const parent = dirname(path)
    return { path: parent === path ? resolve(path) : join(lookAt(parent).path, basename(path)), kind }
  }
}
