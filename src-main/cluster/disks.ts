/** The data folders of a cluster's nodes, as far as power cuts need them. */
import { existsSync, realpathSync } from 'node:fs'
import { basename, join } from 'node:path'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { OPEN_PARENT, openFolderOf } from '../lab/janitor/unprivileged'
import { powerCutRefusal } from '../lab/disk/extents'
import { FlushWatch } from '../lab/disk/flush-watch'
import { DiskFolder } from '../lab/disk/folder'
import type { ClusterContext } from './system'

export interface Cut {
  droppedBytes: number
  /** the file system was flushed shortly before, which has also saved what the node never synced */
  wasFlushed: boolean
}

export class Disks {
  /** why the power can't be cut; null = it can */
  refusal: Message | null = message.powerCut.refusal.notPrepared
  /** by path */
  private readonly folders = new Map<string, DiskFolder>()
  /** by node: its cut in progress */
  private readonly cutting = new Map<string, Promise<number>>()
  /** by node: its last finished cut, in ns since the origin */
  private readonly cuts = new Map<string, Cut & { atNs: number }>()
  /** one for each folder in which nodes keep their data */
  private watches: FlushWatch[] = []

  constructor(private readonly cluster: Pick<ClusterContext, 'lab' | 'clock' | 'nodes'>) {}

  /**
   * Syncs all folders, or sets `refusal`. A real deployment would long have on its disks what the nodes wrote while they
   * were set up. From then until `release`, it watches for flushes.
   *
   * @param otherFolders where nodes keep their data, beside the lab's folder
   */
  async prepare(otherFolders: readonly string[]): Promise<void> {
    const { lab, nodes } = this.cluster
    const folders = [lab.nodesDir, ...otherFolders]
    for (const folder of folders) {
      this.refusal = await powerCutRefusal(folder)
      if (this.refusal) return
    }
    await Promise.all(nodes.map(({ id }) => this.folderOf(id).sync()))
    this.watches = folders.map((folder) => new FlushWatch(folder))
    await Promise.all(this.watches.map((watch) => watch.start()))
  }

  async release(): Promise<void> {
    await Promise.all(this.watches.map((watch) => watch.stop()))
  }

  /** Discards the unsynced data of a node. All of its processes must have exited. */
  async cut(node: string): Promise<void> {
    const cutting = this.folderOf(node).cut()
    this.cutting.set(node, cutting)
    try {
      const droppedBytes = await cutting
      // A flush also counts if it came between the kill and the examination of the files.
      const wasFlushed = (await Promise.all(this.watches.map((watch) => watch.wasFlushed()))).includes(true)
      this.cuts.set(node, { atNs: this.cluster.clock.nowNs(), droppedBytes, wasFlushed })
    } finally {
      this.cutting.delete(node)
    }
  }

  /** Resolves when no cut of the node is in progress. */
  async untilIdle(node: string): Promise<void> {
    await Promise.allSettled([this.cutting.get(node)])
  }

  /** Returns the last cut of a node; null = it had none since this moment. */
  cutSince(node: string, sinceNs: number): Cut | null {
    const cut = this.cuts.get(node)
    return cut && cut.atNs >= sinceNs ? cut : null
  }

  /** The lab's folder has only a link to the folder of an unprivileged node. No link is trusted, not even that one. */
  private folderOf(node: string): DiskFolder {
    const { token, realNodesDir } = this.cluster.lab
    const open = join(realpathSync(OPEN_PARENT), basename(openFolderOf(token)), node)
    const path = existsSync(open) ? open : join(realNodesDir, node)
    if (!this.folders.has(path)) this.folders.set(path, new DiskFolder(path))
    return this.folders.get(path)!
  }
}
