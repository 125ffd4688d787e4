/**
 * Lets a lab that runs as root start programs which refuse root, such as PostgreSQL. They run as the user `nobody`.
 * That user can't enter the data folder, so their nodes have folders in /tmp, which the cleanup finds by the lab's token.
 */
import { createHash } from 'node:crypto'
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { platform } from '../platform'
import { removeOwnFolder } from './own-folder'

/** It doesn't depend on TMPDIR, which may be closed to other users. */
export const OPEN_PARENT = '/tmp'

/** Returns the folder with the nodes of that user. */
export const openFolderOf = (token: string): string =>
  join(OPEN_PARENT, `faultline-${createHash('sha256').update(token).digest('hex').slice(0, 16)}`)

export function removeOpenFolder(token: string): void {
  if (platform.unprivilegedUser()) removeOwnFolder(openFolderOf(token))
}

/** Replaces the links to the folders of these nodes by copies. */
export function keepOpenFolders(token: string, keepDir: string): void {
  const open = openFolderOf(token)
  for (const node of platform.unprivilegedUser() && existsSync(open) ? readdirSync(open) : []) {
    rmSync(join(keepDir, node), { recursive: true, force: true })
    cpSync(join(open, node), join(keepDir, node), { recursive: true, filter: (path) => !path.includes('.s.PGSQL') })
  }
}
