/** The folders of nodes, with their config files. */
import { chmodSync, chownSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Description, groupsOf } from '@shared/system/description'
import { type Scene, filledTextFor } from '@shared/system/texts/placeholders'
import { removeOwnFolder } from '../../../../janitor/own-folder'
import { OPEN_PARENT, openFolderOf } from '../../../../janitor/unprivileged'
import { platform } from '../../../../platform'
import type { Lab } from '../../../lab'
import { cannedFiles } from '../third-parties/canned'

/** Returns the user that owns the folders of these nodes; null = the engine's. */
const ownerOf = ({ unprivileged }: Description) => (unprivileged.length > 0 ? platform.unprivilegedUser() : null)

/** Returns the folders beside the lab's in which nodes will keep their data. */
export const otherFoldersOf = (description: Description): string[] =>
  groupsOf(description).some(ownerOf) ? [OPEN_PARENT] : []

export const nodeFolder = (lab: Lab, group: Description, node: string): string =>
  join(ownerOf(group) ? openFolderOf(lab.token) : lab.nodesDir, node)

/** Whether a node has its folder. It has none before its first start, and after a fault has emptied its disk. */
export const hasFolder = (lab: Lab, node: string): boolean => existsSync(join(lab.nodesDir, node))

/** Creates the folder of a node, and writes its files. A folder of another user is linked from the usual place. */
export function prepareFolder(lab: Lab, scene: Scene, node: string): void {
  const { dir } = scene.places.find(({ id }) => id === node)!
  const owner = ownerOf(scene.description)
  if (owner) {
    for (const old of [dir, join(lab.nodesDir, node)]) removeOwnFolder(old)
    mkdirSync(openFolderOf(lab.token), { recursive: true })
    chmodSync(openFolderOf(lab.token), 0o711) // whatever the umask is
    symlinkSync(dir, join(lab.nodesDir, node))
  }
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  const files = Object.entries(scene.description.files).map(
    ([name, by]) => [name, filledTextFor(by, scene, node)] as const,
  )
  for (const [name, text] of [...files, ...cannedFiles(scene, node)]) {
    if (text === null) continue
    writeFileSync(join(dir, name), text, { mode: 0o600, flush: true }) // a power cut must not take it
    if (owner) chownSync(join(dir, name), owner.uid, owner.gid)
  }
  if (owner) chownSync(dir, owner.uid, owner.gid)
}
