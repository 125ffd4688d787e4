/**
 * Observes the core of a running node: the calls between driver and core, which know nothing of it. It keeps a copy of
 * the core's log and status, and checks each step.
 */
import type { NodeParts } from '../node/assemble'
import type { CoreEvent, Durable, LogIndex, Membership, NodeId, Raft, Ready, Role, Term } from '../core/types'
import { violated } from './failure'
import { hashMessage } from './history-hash'
import { NodeInvariants } from './node-invariants'
import type { SimulationObservation, ObservedStatus } from './observation'
import { ReplicationInvariants } from './replication-invariants'
import { LogCopy, type StoredLog } from './stored-log'

export class ObservedCore implements ObservedStatus {
  role: Role = 'follower'
  term: Term = 0
  leader: NodeId | null = null
  commit: LogIndex
  /** the log as the core has handed it out for writing */
  readonly log = new LogCopy()
  private readonly number: number
  private readonly raft: Raft
  private readonly rules: NodeInvariants
  private readonly replication = new ReplicationInvariants()
  /** how much was committed when each read began */
  private readonly reads = new Map<number, LogIndex>()
  /** membership at the last check */
  private members: Membership | null = null
  /** Transfers that an operator has requested, and the core has not reported yet. */
  private requestedTransfers = 0

  /** @param stored what this node's disk holds */
  constructor(
    readonly id: NodeId,
    private readonly parts: NodeParts,
    { snapshot, entries, hardState }: Durable,
    readonly stored: StoredLog,
    private readonly world: SimulationObservation,
    private readonly diskBusyMs: () => number,
    isSnapshotDamaged: () => boolean,
    nowMs: number,
  ) {
    const { raft, transport, driver, streams } = parts
    this.raft = raft
    this.number = world.numberOf(id)
    this.commit = snapshot?.index ?? 0
    this.log.restart(this.commit, snapshot?.term ?? 0)
    const isContinued =
      snapshot == null ||
      entries.length === 0 ||
      entries.some(
        (entry) => entry.index > snapshot.index || (entry.index === snapshot.index && entry.term === snapshot.term),
      )
    if (isContinued) for (const entry of entries) if (entry.index > this.commit) this.log.put(entry)
    this.rules = new NodeInvariants(this, world, nowMs, raft.status())
    world.invariants.checkRestart(id, hardState, this.log)
    this.watch()
    const { send } = transport
    transport.send = (message) => {
      world.invariants.checkMessage(message)
      this.replication.checkSend(message)
      send.call(transport, message)
    }
    const { start } = streams
    streams.start = (to, wantedIndex) => {
      if (!streams.sending().includes(to)) this.replication.checkSnapshot(to, isSnapshotDamaged())
      start.call(streams, to, wantedIndex)
    }
    const { writes } = driver
    const { applied } = writes
    writes.applied = (entry, answer) => {
      world.invariants.checkApply(id, entry, answer, this.role === 'leader')
      if (answer.kind === 'done' && answer.index !== entry.index) world.coverage.hit('repeat answered from the session')
      world.hash.word(entry.index * 8 + this.number)
      applied.call(writes, entry, answer)
    }
  }

  /** Number of entries that a power failure would lose now. */
  get unsynced(): number {
    const { log, stored } = this
    let count = 0
    while (count < log.entries.length && !stored.holds(log.entries[log.entries.length - 1 - count]!)) count++
    return count
  }

  /** Counts what this node's peers lost, repeated and reordered on their way to it. */
  countFrames(): void {
    const { coverage } = this.world
    for (const { gaps, duplicates, overtaken } of this.parts.transport.state()) {
      if (gaps > 0) coverage.hit('message lost')
      if (duplicates > 0) coverage.hit('message replayed')
      if (overtaken > 0) coverage.hit('messages overtook')
    }
  }

  private watch(): void {
    const { raft, world } = this
    const { tick, receive, takeReady, readIndex, readLease, restore, snapshotFailed, transfer, handOver } = raft
    const begin = (read: number): void => void this.reads.set(read, world.invariants.committed.length)
    const watched: Partial<Raft> = {
      tick: (nowMs) => {
        tick.call(raft, nowMs)
        this.rules.checkCandidacy(raft, nowMs)
      },
      receive: (message, nowMs) => {
        world.hash.number(world.queue.nowMs)
        hashMessage(world.hash, message, world.numberOf(message.from), this.number)
        this.rules.beforeReceive(raft, message, nowMs)
        receive.call(raft, message, nowMs)
        this.rules.afterReceive(raft, message, nowMs)
        this.replication.onReceived(message)
      },
      takeReady: () => {
        world.steps++
        const ready = takeReady.call(raft)
        this.onReady(ready)
        return ready
      },
      readIndex: (read, nowMs) => {
        begin(read)
        return readIndex.call(raft, read, nowMs)
      },
      readLease: (read, nowMs) => {
        begin(read)
        const result = readLease.call(raft, read, nowMs)
        if (result.ok) world.coverage.hit('lease read served')
        return result
      },
      restore: (meta, nowMs) => {
        world.invariants.checkSnapshot(this.id, meta)
        const isNewer = restore.call(raft, meta, nowMs)
        if (!isNewer) return false
        if (this.stored.snapshotIndex < meta.index)
          violated('snapshot is durable before it counts', `${this.id} restores ${meta.index}`)
        this.commit = meta.index
        if (this.log.term(meta.index) !== meta.term) this.log.restart(meta.index, meta.term)
        world.coverage.hit('snapshot installed')
        return true
      },
      transfer: (to, nowMs) => {
        const result = transfer.call(raft, to, nowMs)
        if (result.ok) this.requestedTransfers++
        return result
      },
      handOver: (nowMs) => {
        const to = handOver.call(raft, nowMs)
        if (to !== null) this.requestedTransfers++
        return to
      },
      snapshotFailed: (to) => {
        world.coverage.hit('snapshot transfer failed')
        snapshotFailed.call(raft, to)
      },
    }
    Object.assign(raft, watched)
  }

  private onReady(ready: Ready): void {
    const { persist } = ready
    if (persist !== null) this.onWrite(persist, ready.events)
    for (const event of ready.events) this.onEvent(event, ready)
    this.checkCommit()
    this.rules.checkReplies(ready)
    for (const { read, index } of ready.reads) {
      this.world.invariants.checkRead(this.id, index, this.reads.get(read) ?? 0)
      this.reads.delete(read)
    }
    for (const read of ready.failedReads) this.reads.delete(read)
  }

  private onWrite({ entries, restored }: NonNullable<Ready['persist']>, events: Ready['events']): void {
    const { log, id } = this
    if (restored !== null) log.restart(restored.index, restored.term)
    this.rules.checkWrite(entries, events)
    for (const entry of entries) {
      const prevTerm = log.term(entry.index - 1) ?? 0
      log.put(entry)
      this.world.invariants.checkAppend(id, entry, prevTerm)
    }
  }

  private onEvent(event: CoreEvent, ready: Ready): void {
    const { coverage } = this.world
    if (event.kind === 'role') this.onRoleChange(event, ready)
    else if (event.kind === 'campaign') this.rules.onCampaign()
    else if (event.kind === 'quorumLost') coverage.hit('leader lost its quorum')
    else if (event.kind === 'truncated') coverage.hit('log truncated')
    else if (event.kind === 'diskStalled') this.rules.checkBlame(event.silentMs, this.diskBusyMs())
    else if (event.kind === 'membership') this.replication.onMembership()
    else if (event.kind === 'transfer') this.onTransfer(event)
  }

  private onTransfer(event: Extract<CoreEvent, { kind: 'transfer' }>): void {
    this.world.invariants.onTransfer(event)
    if (event.stage !== 'begun') return
    if (this.requestedTransfers > 0) this.requestedTransfers--
    else this.rules.onYield()
  }

  private onRoleChange({ role, term, leader }: Extract<CoreEvent, { kind: 'role' }>, { persist }: Ready): void {
    const { id, raft, log, number } = this
    const { invariants, hash, coverage, queue } = this.world
    hash.number(queue.nowMs)
    hash.word(term * 8 + number)
    hash.text(role)
    invariants.checkTerm(id, term)
    this.role = role
    this.term = term
    this.leader = leader
    if (role !== 'leader') return
    coverage.hit('leader elected')
    const status = raft.status()
    if (status.term > term) return // it was deposed in the same turn, and its entries were overwritten
    const hasNoop = persist?.entries.some((entry) => entry.type === 'noop' && entry.term === term)
    if (hasNoop !== true) violated('a leader begins with a no-op', `${id} in term ${term}`)
    invariants.checkElection(id, term, status.membership)
    invariants.checkNewLeader(id, term, log)
  }

  /** Checks the entries that the core has committed since the last call. */
  private checkCommit(): void {
    const { commit, term, membership, role } = this.raft.status()
    const before = this.members ?? membership
    this.members = membership
    if (commit === this.commit) return
    const { id, log, world } = this
    // an older entry on a majority may still be overwritten (Raft figure 8)
    if (role === 'leader' && log.term(commit) !== term)
      violated('a leader counts only entries of its term', `${id} at ${commit}`)
    const quorums = before === membership ? [membership] : [before, membership]
    world.invariants.checkCommit(id, term, log, this.commit, commit, quorums)
    this.commit = commit
  }
}
