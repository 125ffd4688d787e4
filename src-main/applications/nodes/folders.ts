/** The folders of nodes, with their config files. */
import { chmodSync, chownSync, existsSync, lchownSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Description, groupsOf } from '@shared/descriptions/description'
import { type PlaceholderContext, filledTextFor } from '@shared/descriptions/texts/placeholders'
import { removeOwnFolder } from '../../lab/janitor/own-folder'
import { OPEN_PARENT, openFolderOf } from '../../lab/janitor/unprivileged'
import { platform } from '../../lab/platform'
import type { Lab } from '../../lab/lab'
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
export function prepareFolder(lab: Lab, context: PlaceholderContext, node: string): void {
  const { dir } = context.places.find(({ id }) => id === node)!
  const owner = ownerOf(context.description)
  if (owner) {
    for (const old of [dir, join(lab.nodesDir, node)]) removeOwnFolder(old)
    mkdirSync(openFolderOf(lab.token), { recursive: true })
    chmodSync(openFolderOf(lab.token), 0o711) // whatever the umask is
    symlinkSync(dir, join(lab.nodesDir, node))
  }
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  writeNodeFiles(context, node)
  if (owner) chownSync(dir, owner.uid, owner.gid)
}

/**
 * Writes the files of a node, and returns their names.
 * @param before the context of its last start: files whose text is the same in both are left as they are
 */
export function writeNodeFiles(context: PlaceholderContext, node: string, before?: PlaceholderContext): string[] {
  if (before === context) return []
  const { dir } = context.places.find(({ id }) => id === node)!
  const owner = ownerOf(context.description)
  const old = new Map(before && filesOf(before, node))
  const changed = filesOf(context, node).filter(([name, text]) => old.get(name) !== text)
  for (const [name, text] of changed) {
    const path = join(dir, name)
    rmSync(path, { force: true }) // the node may have replaced the file with a link
    writeFileSync(path, text, { mode: 0o600, flag: 'wx', flush: true }) // a power cut must not take it
    if (owner) lchownSync(path, owner.uid, owner.gid)
  }
  return changed.map(([name]) => name)
}

function filesOf(context: PlaceholderContext, node: string): [name: string, text: string][] {
  const files = Object.entries(context.description.files).flatMap(([name, by]): [string, string][] => {
    const text = filledTextFor(by, context, node)
    return text === null ? [] : [[name, text]]
  })
  const made = Object.entries(context.madeFiles?.() ?? {})
  // A part's own file takes precedence over a made one of the same name.
  return [...new Map([...made, ...files, ...cannedFiles(context, node)])]
}
