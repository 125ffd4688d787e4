/**
 * Finds all processes of a lab's nodes, also those that left their parent. A process belongs to a node if one of these
 * is true:
 *
 * - the engine has started it for the node, or it descends from such a process;
 * - it has inherited the node's mark;
 * - its environment names the lab and the node. Some programs overwrite their environment, such as Redis;
 * - only where processes can't be marked: it has no terminal, and works in the node's folder.
 *
 * A process that was found once stays known. Only processes that are new since the last look are examined, so this can
 * be used while a run measures.
 */
import { existsSync, realpathSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { platform, stateOf } from '../platform'
import type { OsProcessState, ProcessTable } from '../platform/platform'
import { TOKEN_ENV } from './identity'
import { nodeMark } from './marks'
import { openFolderOf } from './unprivileged'

export const NODE_ENV = 'FAULTLINE_NODE'

interface Known {
  /** null = it belongs to no node */
  node: string | null
  state: OsProcessState
  mark: string | null
  /** It was examined only once. A process that was just forked may still have its parent's environment. */
  isNew: boolean
}

export class NodeFinder {
  private readonly known = new Map<number, Known>()
  /** each has a folder for each node */
  private readonly dirs: string[]
  /** by node: the start of its marks */
  private readonly marks = new Map<string, string>()

  /** @param nodesDir has a folder for each node; null = unknown */
  constructor(
    private readonly token: string,
    nodesDir: string | null,
  ) {
    // The kernel reports folders without links. On macOS, /tmp and /var are links.
    const real = (dir: string): string => (existsSync(dir) ? realpathSync(dir) : dir)
    this.dirs = nodesDir === null || platform.canMark() ? [] : [real(nodesDir), openFolderOf(token)]
  }

  /** Adds a process that the engine has started for a node. */
  add(node: string, pid: number): void {
    this.marks.set(node, nodeMark(this.token, node))
    const state = stateOf(pid)
    if (state) this.known.set(pid, { node, state, mark: null, isNew: false })
  }

  /** Returns the pids of the processes that run now, by node. */
  look(): Map<string, number[]> {
    return this.update(platform.table(this.isSettled), [...this.known.keys()])
  }

  /** The same, without blocking this process where a look takes long. */
  async lookSoon(): Promise<Map<string, number[]>> {
    const before = [...this.known.keys()]
    return this.update(await platform.tableSoon(this.isSettled), before)
  }

  /** Returns the processes of a node that are known and still run. That is faster than a look, which also finds new ones. */
  knownPids(node: string): number[] {
    const pids = [...this.known].flatMap(([pid, known]) => (known.node === node ? [pid] : []))
    const states = platform.statesOf(pids)
    return pids.filter((pid) => states.get(pid)?.startTime === this.known.get(pid)!.state.startTime)
  }

  /** Returns the state of a node's process at the last look. */
  stateOf(pid: number): OsProcessState | undefined {
    return this.known.get(pid)?.state
  }

  /** Returns the mark of a node's process at the last look. */
  markOf(pid: number): string | null {
    return this.known.get(pid)?.mark ?? null
  }

  private readonly isSettled = (pid: number): boolean => this.known.get(pid)?.isNew === false

  /** @param before the pids that were known when the table was requested. Later ones may be missing from it */
  private update(table: ProcessTable, before: readonly number[]): Map<string, number[]> {
    const listed = new Set(table.pids)
    for (const pid of before) if (!listed.has(pid)) this.known.delete(pid)
    const examined = new Set<number>()
    for (const pid of listed) this.nodeOf(pid, table, examined)
    const found = new Map<string, number[]>()
    for (const [pid, { node }] of this.known) if (node !== null) found.set(node, [...(found.get(node) ?? []), pid])
    return found
  }

  private nodeOf(pid: number, table: ProcessTable, examined: Set<number>): string | null {
    const last = this.known.get(pid)
    if (examined.has(pid) || (last?.node === null && !last.isNew)) return last?.node ?? null
    examined.add(pid)
    const state = table.stateOf(pid)
    if (!state) {
      this.known.delete(pid)
      return null
    }
    const isSame = last?.state.startTime === state.startTime // otherwise the pid was used again
    const mark = (isSame ? last.mark : null) ?? table.markOf(pid)
    const node =
      (isSame ? last.node : null) ??
      [...this.marks].find(([, start]) => mark?.startsWith(start))?.[0] ??
      this.namedBy(pid, state, table) ??
      (state.parent > 1 ? this.nodeOf(state.parent, table, examined) : null)
    this.known.set(pid, { node, state, mark, isNew: !isSame })
    return node
  }

  /** Returns the node that the environment or the folder of a process names. */
  private namedBy(pid: number, { hasTerminal }: OsProcessState, table: ProcessTable): string | null {
    if (table.variableOf(pid, TOKEN_ENV)?.value === this.token) return table.variableOf(pid, NODE_ENV)?.value ?? null
    const folder = this.dirs.length === 0 || hasTerminal ? null : table.folderOf(pid)
    const nodes = folder === null ? [] : this.dirs.map((dir) => relative(dir, folder).split(sep)[0]!)
    return nodes.find((node) => node !== '' && node !== '..') ?? null
  }
}
