/** Carries out the fault schedule. Each fault picks its target when it begins, and is undone when its time is over. */
import type { Failpoint } from '@shared/plan/faults/failpoint'
import { drawIndex } from '@shared/stats/random'
import type { ForcedMembers } from '../node/protocol'
import { CorruptSnapshot } from '../node/snapshots/part-files'
import type { StartState } from '../node/start-state'
import { CorruptLog } from '../node/storage/recovery'
import type { NodeId } from '../core/types'
import type { SimulatedCluster, Member } from './cluster'
import type { CoverageEvent } from './coverage'
import { violated } from './failure'
import type { SimulatedFault } from './fault-schedule'
import type { FileOperation } from './files'
import type { SimulatedLinks } from './links'
import { operate } from './operator'
import type { LinkConditions, SimulationPlan } from './plan'

/** How long a node that hands over its leadership stays afterwards, at most. */
const STOP_MS_MAX = 500
/** How long a node stays down that has ended by itself. */
const RESTART_MS = 500

interface Damage {
  path: string
  at: number
  was: number
}

export class FaultInjector {
  /** the voters that an operator has forced; they stay forced at each restart */
  forced: ForcedMembers | undefined
  /** Crashes that wait for the next write of any node. */
  #writeCrashes: number[] = []
  /** Pauses that wait for the next write of any node. */
  #writePauses: number[] = []
  /** Crashes that wait for a node whose snapshot is durable and whose log is not cut yet. */
  #snapshotCrashes: number[] = []
  #isHealed = false
  /** By how many ms a write takes longer, for each node. */
  readonly #writeDelaysMs: number[]
  /** Nodes with a flipped bit in their log. The next start after the fault restores it. */
  readonly #flips = new Map<number, { seed: number; isOver: boolean }>()
  readonly #damages = new Map<number, Damage>()

  /** @param random for the duration of writes */
  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly links: SimulatedLinks,
    private readonly plan: SimulationPlan,
    random: () => number,
  ) {
    this.#writeDelaysMs = [...plan.slowDisksMs]
    const [min, max] = plan.syncMs
    for (const member of cluster.members) {
      const { number } = member
      const disk = cluster.nodes.disk(member.id)
      const isWrite = (operation: FileOperation): boolean => operation === 'write' || operation === 'sync'
      disk.delayMs = (operation) =>
        isWrite(operation) ? min + random() * (max - min) + this.#writeDelaysMs[number]! : 0.01
      disk.onBegin = (operation, path, delayMs) => {
        if (operation === 'write' && path.endsWith('.log') && (member.core?.unsynced ?? 0) > 0)
          this.#onWrite(member, delayMs)
      }
    }
  }

  schedule(faultSchedule: readonly SimulatedFault[]): void {
    this.links.set(this.links.usual)
    for (const fault of faultSchedule) {
      this.cluster.queue.at(fault.atMs, () => {
        if (!this.#isHealed) this.#begin(fault)
      })
    }
  }

  /** Undoes all faults and starts no new ones. */
  heal(): void {
    const { nodes, members } = this.cluster
    this.#isHealed = true
    this.#writeCrashes = []
    this.#writePauses = []
    this.#snapshotCrashes = []
    for (const flip of this.#flips.values()) flip.isOver = true
    for (const { number } of members) this.#writeDelaysMs[number] = this.plan.slowDisksMs[number]!
    this.links.heal()
    for (const member of members) {
      this.#repairDisk(member)
      if (member.isPaused) nodes.process(member.id).thaw()
      this.#restart(member)
    }
  }

  /** Returns the failpoints with which a node starts now. */
  failpointsOf(number: number): Record<string, Failpoint> {
    const flip = this.#flips.get(number)
    return flip === undefined || flip.isOver ? {} : { flip: { kind: 'bit-flip', seed: flip.seed } }
  }

  onStarted({ id, number }: Member, { bitFlipNote }: StartState): void {
    if (this.#flips.get(number)?.isOver === true) this.#flips.delete(number)
    if (bitFlipNote?.$message === 'node.bitFlip.flipped')
      violated('damage is detected', `${id} starts although ${bitFlipNote}`)
  }

  /** `member` has a new durable snapshot, and its log still holds the entries that the snapshot covers. */
  onSnapshot(member: Member): void {
    const forMs = this.#snapshotCrashes.shift()
    if (forMs === undefined) return
    this.cluster.queue.after(0, () => {
      this.cluster.coverage.hit('crash between snapshot and log cut')
      this.#crash(member, forMs)
    })
  }

  /** Returns whether a fault explains that this node has ended. It then starts again. */
  hasCaused(member: Member, error: unknown): boolean {
    const { coverage, queue } = this.cluster
    if (error instanceof CorruptLog && this.#flips.has(member.number)) coverage.hit('bit flipped and detected')
    else if (error instanceof CorruptSnapshot && this.#damages.has(member.number)) this.#restoreFile(member)
    else if (String(error).includes('ENOSPC')) coverage.hit('disk full')
    else if (!String(error).includes('EIO')) return false
    queue.after(RESTART_MS, () => this.#restart(member))
    return true
  }

  #begin(fault: SimulatedFault): void {
    const { coverage, nodes, random, members } = this.cluster
    const { kind, forMs, draws } = fault
    const member = this.#targetOf(fault)
    const { id, number } = member
    const disk = nodes.disk(id)
    switch (kind) {
      case 'crash-while-writing':
        this.#writeCrashes.push(forMs)
        return
      case 'crash-before-cut':
        this.#snapshotCrashes.push(forMs)
        return
      case 'crash':
        return this.#crash(member, forMs)
      case 'kill':
        return this.#kill(member, forMs)
      case 'stop':
        member.ask(({ driver }) => driver.handOver())
        return this.#after(draws[0] * STOP_MS_MAX, () => this.#kill(member, forMs))
      case 'pause':
        if (draws[0] < 0.5) this.#writePauses.push(forMs)
        else this.#pause(member, forMs)
        return
      case 'partition':
      case 'partition-in':
      case 'partition-out':
      case 'link':
        return this.#cut(linksCut(members, fault, member), fault)
      case 'clog':
        return this.#cut(
          { event: 'path clogged', links: peersOf(members, member, draws[0]).map((peer) => [peer, id]) },
          { ...fault, draws: [0, 0, 1] },
        )
      case 'narrow': {
        coverage.hit('link narrow')
        const links = peersOf(members, member, draws[0]).map((peer) => nodes.link(peer, id))
        for (const link of links) link.bytesPerMs = 2 + 40 * draws[1]
        return this.#after(4 * forMs, () => links.forEach((link) => (link.bytesPerMs = Infinity)))
      }
      case 'storm':
        coverage.hit('storm of loss and replays')
        this.links.set(stormConditions(this.links.usual, draws))
        return this.#after(forMs, () => this.links.set(this.links.usual))
      case 'disk-slow':
      case 'disk-hang': {
        coverage.hit('disk slow')
        const delayMs = kind === 'disk-hang' ? 2 * forMs : forMs * draws[0]
        this.#writeDelaysMs[number]! += delayMs
        return this.#after(forMs, () => void (this.#writeDelaysMs[number]! -= delayMs))
      }
      case 'disk-full':
        disk.capacityBytes = disk.usedBytes
        return this.#after(forMs, () => void (disk.capacityBytes = Infinity))
      case 'disk-error':
        disk.beforeEach = failOnce(draws[0], () => this.#repairDisk(member))
        return
      case 'bit-flip':
        if (!member.isServing) return
        this.#flips.set(number, { seed: drawIndex(random, 1e9), isOver: false })
        this.#crash(member, 10)
        return this.#after(forMs, () => void (this.#flips.get(number)!.isOver = true))
      case 'snapshot-damage':
        return this.#damageSnapshot(member, draws)
      case 'force-members':
        return this.#forceMembers(fault)
      case 'add-and-crash':
        return this.#addAndCrash(member, fault)
      case 'transfer':
      case 'snapshot':
      case 'add':
      case 'remove':
        return operate(this.cluster, kind, member, draws)
    }
  }

  /**
   * The leader crashes while it adds a node. Sometimes only that node has learned of it, because no voter heard the
   * leader any more.
   */
  #addAndCrash(member: Member, { draws, forMs }: SimulatedFault): void {
    const { cluster, links, plan } = this
    const leader = cluster.leader()
    if (leader === null || leader.isPaused) return
    const voters = draws[1] > 0.7 ? leader.parts.driver.status().membership.voters.filter((id) => id !== leader.id) : []
    for (const voter of voters) cluster.nodes.link(leader.id, voter).cut()
    operate(cluster, 'add', member, draws)
    cluster.coverage.hit('leader crashed while it added a node')
    this.#after((voters.length > 0 ? plan.raft.electionTimeoutMs[0] : links.usual.delayMs[1]) * draws[0], () => {
      for (const voter of voters) links.reconnect(leader.id, voter, true)
      this.#crash(leader, forMs)
    })
  }

  /** `member` has begun to write entries, which takes `writeMs`. */
  #onWrite(member: Member, writeMs: number): void {
    const { coverage, queue, random } = this.cluster
    const pauseMs = this.#writePauses.shift()
    if (pauseMs !== undefined) this.#pause(member, pauseMs)
    const forMs = this.#writeCrashes.shift()
    if (forMs === undefined) return
    const { core } = member
    queue.after(writeMs * random(), () => {
      if (this.#isHealed) return
      if (member.core === core) this.#crash(member, forMs)
      // The node may have ended before, or the write may have reached the disk. Every simulation needs a crash that
      // loses data, so another one follows.
      if (coverage.count('crash that lost unsynced data') === 0) this.#writeCrashes.push(forMs)
    })
  }

  #pause(member: Member, forMs: number): void {
    if (!member.isServing || member.isPaused) return
    this.cluster.coverage.hit('node paused')
    this.cluster.nodes.freeze(member.id, forMs)
  }

  /** Simulates a power failure. */
  #crash(member: Member, forMs: number): void {
    if (this.#isHealed || !member.isRunning) return
    const { coverage, random, nodes } = this.cluster
    const { core } = member
    member.leave()
    const fate = nodes.crash(member.id, random)
    coverage.hit('crash')
    const lost = core?.unsynced ?? 0
    if (lost > 0) coverage.hit('crash that lost unsynced data')
    else if (fate === 'survived') coverage.hit('unsynced batch survived')
    this.#after(forMs, () => this.#restart(member))
  }

  #kill(member: Member, forMs: number): void {
    if (!member.isRunning) return
    member.leave()
    this.cluster.nodes.kill(member.id)
    this.#after(forMs, () => this.#restart(member))
  }

  #cut({ event, links }: { event: CoverageEvent; links: [NodeId, NodeId][] }, { forMs, draws }: SimulatedFault): void {
    const { nodes, coverage } = this.cluster
    coverage.hit(event)
    for (const [from, to] of links) nodes.link(from, to).cut()
    this.#after(forMs, () => {
      for (const [from, to] of links) {
        if (nodes.link(from, to).isHolding) coverage.hit('message cut off')
        this.links.reconnect(from, to, draws[2] < 0.5)
      }
    })
  }

  /**
   * Flips a bit in a snapshot of a running node. In half of the cases a node is added at once, which may need this
   * snapshot.
   */
  #damageSnapshot(member: Member, draws: SimulatedFault['draws']): void {
    const { nodes, random } = this.cluster
    const [part] = nodes.disk(member.id).find('.snap')
    if (part === undefined || !member.isServing || this.#damages.has(member.number)) return
    const at = drawIndex(random, part.content.length)
    this.#damages.set(member.number, { path: part.path, at, was: part.content[at]! })
    part.content[at]! ^= 1 << drawIndex(random, 8)
    if (draws[1] > 0.5) operate(this.cluster, 'add', member, draws)
  }

  /** An operator restores the file that keeps a node from starting. */
  #restoreFile(member: Member): void {
    const { path, at, was } = this.#damages.get(member.number)!
    this.#damages.delete(member.number)
    const [file] = this.cluster.nodes.disk(member.id).find(path)
    if (file !== undefined) file.content[at] = was
  }

  /**
   * The cluster loses nodes for good, and an operator makes the survivors the only voters. Each of them has all
   * committed entries; otherwise acknowledged writes would be lost, as documented.
   */
  #forceMembers({ id, draws, forMs }: SimulatedFault): void {
    const { members, invariants, nodes, coverage } = this.cluster
    const leader = this.cluster.leader()
    const last = invariants.committed.at(-1)?.entry
    if (leader === null || last === undefined || this.forced !== undefined) return
    const { voters, outgoing } = leader.parts.driver.status().membership
    if (outgoing.length > 0) return
    for (const member of members) this.#crash(member, Infinity)
    const complete = voters.filter((voter) => nodes.stored(voter).holds(last))
    const survivors = complete.slice(0, 1 + drawIndex(() => draws[0], complete.length))
    this.forced = { id: `force-${id}`, voters: survivors }
    coverage.hit('members forced')
    for (const member of members) {
      if (survivors.includes(member.id)) this.#after(forMs * draws[1], () => this.#restart(member))
      else member.isGone = true
    }
  }

  #repairDisk({ id }: Member): void {
    const disk = this.cluster.nodes.disk(id)
    disk.capacityBytes = Infinity
    disk.beforeEach = () => undefined
  }

  #restart(member: Member): void {
    if (!member.isRunning && !member.isGone) this.cluster.nodes.start(member.id)
  }

  #after(ms: number, undo: () => void): void {
    this.cluster.queue.after(ms, () => {
      if (!this.#isHealed) undo()
    })
  }

  #targetOf({ target, draws }: SimulatedFault): Member {
    const { members } = this.cluster
    if (target !== 'leader') return members[target]!
    return this.cluster.leader() ?? members[Math.floor(draws[2] * members.length)]!
  }
}

/** Returns a hook that fails a single operation of one kind. */
function failOnce(draw: number, end: () => void): (operation: FileOperation) => void {
  const kind = (['write', 'sync', 'read', 'rename', 'open'] as const)[Math.floor(draw * 5)]
  return (operation) => {
    if (operation !== kind) return
    end()
    throw Object.assign(new Error(`EIO: i/o error, ${operation}`), { code: 'EIO' })
  }
}

/**
 * Returns which links a network fault cuts: one link in one or both directions, or those between two sides of a
 * partition.
 */
function linksCut(
  members: readonly Member[],
  { kind, draws }: SimulatedFault,
  { id, number }: Member,
): { event: CoverageEvent; links: [NodeId, NodeId][] } {
  const links: [NodeId, NodeId][] = []
  const add = (from: NodeId, to: NodeId): void => {
    if (from !== to) links.push([from, to])
  }
  if (kind === 'link') {
    const peer = members[Math.floor(draws[0] * members.length)]!.id
    add(id, peer)
    if (draws[1] < 0.5) add(peer, id)
    return { event: 'link cut', links }
  }
  // The target's side of the partition: from the target alone to about half of the nodes.
  const isOnTargetSide = members.map(
    (other) => other.number === number || (draws[0] < 0.6 && (draws[1] * 97 * (other.number + 1)) % 1 < 0.4),
  )
  for (const a of members) {
    for (const b of members) {
      if (!isOnTargetSide[a.number] || isOnTargetSide[b.number]) continue
      if (kind !== 'partition-in') add(a.id, b.id)
      if (kind !== 'partition-out') add(b.id, a.id)
    }
  }
  return { event: kind === 'partition' ? 'partition' : 'one-way partition', links }
}

function stormConditions({ delayMs: [min, max] }: LinkConditions, draws: SimulatedFault['draws']): LinkConditions {
  return {
    delayMs: [min, max * (1 + 9 * draws[0])],
    loss: 0.3 * draws[1],
    replays: 0.3 * draws[2],
    late: 0.3 * draws[0],
  }
}

/** Returns about six in ten of the other nodes. */
function peersOf(members: readonly Member[], member: Member, share: number): NodeId[] {
  return members.flatMap(({ id, number }) =>
    number !== member.number && (share * 89 * (number + 1)) % 1 < 0.6 ? [id] : [],
  )
}
