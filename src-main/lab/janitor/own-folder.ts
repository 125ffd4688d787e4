/** Removes a folder that Faultline has made and in which other programs have worked. */
import { existsSync, readdirSync, realpathSync, rmSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { platform } from '../platform'

/** Links are not followed. What is mounted in the folder stays, with the folders above it. */
export function removeOwnFolder(folder: string): void {
  if (!existsSync(dirname(folder))) return
  const mounts = platform.mountPoints()
  const remove = (path: string): void => {
    if (mounts.includes(path)) return
    if (mounts.some((mount) => mount.startsWith(path + sep)))
      for (const name of readdirSync(path)) remove(join(path, name))
    else rmSync(path, { recursive: true, force: true, maxRetries: 3 })
  }
  remove(join(realpathSync(dirname(folder)), basename(folder)))
}
