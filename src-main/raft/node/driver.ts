/**
 * Connects the Raft core to the disk, the network and the clients. It passes messages, time and proposals to the core
 * and carries out the core's instructions in the order given. It makes no decisions itself; an error in the core ends
 * the process.
 *
 * All input of one turn of the event loop is handled together at the end of that turn. A batch therefore costs one
 * frame per peer and one fsync.
 *
 * The way of a write: `write` queues it, `turn` proposes the queue, `processReady` sends the entries to the followers
 * and appends them to the log, `onDurable` confirms the fsync to the core. Once a quorum has the entry, `processReady`
 * applies it and answers the client.
 */
import type {
  ChangeResult,
  CoreEvent,
  KeptEntries,
  LogIndex,
  MembershipChange,
  Message,
  NodeId,
  Raft,
  Ready,
  SnapshotMeta,
  Status,
  Term,
  TransferResult,
} from '../core/types'
import type { ReadAnswer, ReadConsistency, WriteAnswer } from './answers'
import type { Clock } from './clocks'
import { realHost, type TimerHandle, type HostTimers } from './host'
import { LocalAge } from './local-age'
import { Pauses } from './pauses'
import { PendingReads } from './pending-reads'
import { PendingWrites } from './pending-writes'
import type { StateMachine } from './state/machine'
import type { Wal } from './storage/wal'

/** After this many steps of the core the event loop gets a turn, so that the sockets are served. */
const READIES_PER_TURN_MAX = 8
/**
 * Writes wait at most this long for the quorum's disks. On a slow link the next batch must leave before the last one is
 * confirmed.
 */
const BATCH_WAIT_MS_MAX = 4

export interface DriverOptions {
  raft: Raft
  wal: Wal
  machine: StateMachine
  clock: Clock
  /** a clock that no fault changes, to notice pauses of this process; default: `clock` */
  trueClock?: Clock
  /** default: those of this process */
  timers?: HostTimers
  requestTimeoutMs: number
  /** how often `beat` is called; default: 50 ms */
  beatMs?: number | undefined
  send: (message: Message) => void
  onEvent: (event: CoreEvent) => void
  /** The follower `to` needs a snapshot that reaches at least to `index`. */
  onSnapshotWanted: (to: NodeId, index: LogIndex) => void
  onSync: (durationMs: number) => void
  onDiskFailure: (error: Error) => void
  onBug: (error: unknown) => void
}

export class Driver {
  readonly writes: PendingWrites
  readonly reads: PendingReads
  private readonly held = new HeldMessages()
  private machine: StateMachine
  /** sequence of the newest append to the log */
  private appendedSeq = 0
  /** when everything appended so far was durable for the last time */
  private durableMs = 0
  private isScheduled = false
  private isStopped = false
  private readonly timers: HostTimers
  private timer: TimerHandle | null = null
  private timerMs = Infinity
  private leaderTerm = 0
  private isLeading = false
  private readonly pauses: Pauses
  private readonly localAge = new LocalAge()

  constructor(private readonly options: DriverOptions) {
    this.machine = options.machine
    const { clock, trueClock = clock, raft } = options
    this.pauses = new Pauses(trueClock.nowMs, (ms) => raft.paused(ms / clock.realMs(1)), options.beatMs)
    this.timers = options.timers ?? realHost().timers
    this.writes = new PendingWrites(options.requestTimeoutMs)
    this.reads = new PendingReads(options.requestTimeoutMs)
  }

  start(): void {
    const { wal, onSync, onDiskFailure } = this.options
    wal.start({
      runningMs: this.pauses.beat,
      onSync,
      onFailure: onDiskFailure,
      onDurable: (seq) => this.guard(() => this.onDurable(seq)),
    })
    this.schedule()
  }

  /** @param settle called once with the answer */
  write(data: Uint8Array, settle: (answer: WriteAnswer) => void): void {
    if (this.isStopped) return settle({ kind: 'unavailable', reason: 'the node is stopping' })
    const nowMs = this.options.clock.nowMs()
    this.writes.add(data, settle, nowMs)
    const proposeAtMs = this.proposeAtMs()
    if (nowMs >= proposeAtMs) this.schedule()
    else if (proposeAtMs < this.timerMs) this.armTimer()
  }

  /** @param settle called once with the answer */
  read(key: string, consistency: ReadConsistency, settle: (answer: ReadAnswer) => void): void {
    if (this.isStopped) return settle({ kind: 'unavailable', reason: 'the node is stopping' })
    this.reads.add(key, settle, consistency)
    this.schedule()
  }

  /** Returns this node's own value, which may be stale. Works in any role. */
  readLocal(key: string): ReadAnswer {
    const { machine } = this
    return {
      kind: 'read',
      value: machine.get(key),
      index: machine.applied,
      stalenessMs: this.localAge.ageMs(this.options.clock.nowMs()),
    }
  }

  /**
   * Takes a message from a peer.
   *
   * @param transitMs how long ago it was sent, at most; null if that is not known
   */
  receive(message: Message, transitMs: number | null = 0): void {
    this.guard(() => {
      const nowMs = this.wake()
      if (message.type === 'append' && message.term >= this.leaderTerm) {
        this.leaderTerm = message.term
        const { commit: index, term, quorumAgeMs } = message
        if (transitMs !== null && quorumAgeMs !== undefined)
          this.localAge.observe({ index, term, atMs: nowMs - transitMs - quorumAgeMs }, this.machine)
      }
      this.options.raft.receive(message, nowMs)
      this.schedule()
    })
  }

  /**
   * Passes the measured round-trip times to the core, whose adaptive timers follow them. A link to a dead peer has
   * none.
   */
  observeRoundTrips(
    links: readonly { peer: string; connected: boolean; rttMs: number | null; rttDeviationMs: number | null }[],
  ): void {
    this.guard(() => {
      const nowMs = this.wake()
      for (const { peer, connected, rttMs, rttDeviationMs } of links) {
        if (connected && rttMs !== null) this.options.raft.observeRtt(peer, rttMs, rttDeviationMs ?? 0, nowMs)
      }
      this.schedule()
    })
  }

  status(): Status {
    return this.options.raft.status()
  }

  /** Returns the applied state. An installed snapshot replaces the object. */
  state(): StateMachine {
    return this.machine
  }

  transfer(to: NodeId): TransferResult {
    const result = this.options.raft.transfer(to, this.wake())
    this.schedule()
    return result
  }

  /**
   * Begins to transfer leadership before this node stops. Returns the next leader; null if there is nothing to wait
   * for.
   */
  handOver(): NodeId | null {
    const to = this.options.raft.handOver(this.wake())
    this.schedule()
    return to
  }

  changeMembership(change: MembershipChange, force: boolean): ChangeResult {
    const result = this.options.raft.changeMembership(change, { force }, this.wake())
    this.schedule()
    return result
  }

  /**
   * Takes over a durable snapshot from the leader.
   *
   * @returns whether its state replaces this node's state, because it is newer
   */
  install(meta: SnapshotMeta, machine: StateMachine): boolean {
    let isNewer = false
    this.guard(() => {
      isNewer = this.options.raft.restore(meta, this.wake())
      if (isNewer) {
        this.machine = machine
        this.localAge.onApplied(machine)
      }
      this.schedule()
    })
    return isNewer
  }

  snapshotFailed(to: NodeId): void {
    this.guard(() => {
      this.options.raft.snapshotFailed(to)
      this.schedule()
    })
  }

  snapshotInstalled(to: NodeId): void {
    this.guard(() => this.options.raft.snapshotInstalled(to))
  }

  /**
   * Drops log entries up to `index` from memory, except for `kept`. A durable snapshot must cover them.
   *
   * @returns the first index that the log still holds
   */
  compact(index: number, kept: KeptEntries): number {
    this.guard(() => this.options.raft.compact(index, kept))
    return this.options.raft.status().first
  }

  /** Must be called regularly, so that the driver notices when the process did not run. */
  beat(): void {
    this.guard(() => void this.pauses.beat())
  }

  /** Stops the driver and answers all waiting clients. */
  stop(): void {
    this.halt()
    this.writes.stop()
    this.reads.stop()
  }

  /** Stops the driver without answering: after a failure no answer is known to be true. */
  halt(): void {
    this.isStopped = true
    if (this.timer !== null) this.timers.clearTimeout(this.timer)
  }

  /** Returns the time for a call of the core. If the process did not run, the core must know that first. */
  private wake(): number {
    this.pauses.beat()
    return this.options.clock.nowMs()
  }

  private schedule(): void {
    if (this.isScheduled || this.isStopped) return
    this.isScheduled = true
    this.timers.setImmediate(() => this.guard(() => this.turn()))
  }

  private turn(): void {
    this.isScheduled = false
    const { raft } = this.options
    const nowMs = this.wake()
    if (nowMs >= raft.nextTickMs()) raft.tick(nowMs)
    if (nowMs >= this.proposeAtMs()) this.writes.propose(raft, nowMs)
    this.reads.requestIndexes(raft, nowMs)
    for (let done = 0; raft.hasReady() && !this.isStopped; done++) {
      if (done === READIES_PER_TURN_MAX) {
        this.schedule()
        break
      }
      this.processReady(raft.takeReady())
    }
    this.writes.expire(nowMs)
    this.reads.expire(nowMs)
    if (this.writes.hasQueued && nowMs >= this.proposeAtMs()) this.schedule()
    this.armTimer()
  }

  /**
   * Returns when the queued writes may be proposed: a time in the past, or Infinity while this node's disk is busy.
   *
   * Writes queue up while the last batch is being written. No disk starts on the next batch before it has finished this
   * one, and one proposal costs one frame per peer and one fsync per node however many writes it holds. Waiting for
   * this node's disk costs nothing, since no answer is sent before it is done. Waiting for the quorum is limited to
   * `BATCH_WAIT_MS_MAX`.
   */
  private proposeAtMs(): number {
    if (!this.isLeading) return 0
    if (!this.options.wal.isDurable(this.appendedSeq)) return Infinity
    return this.writes.hasProposed ? this.durableMs + BATCH_WAIT_MS_MAX : 0
  }

  /** Sends before it writes: a leader's appends travel while its own disk works (dissertation §10.2.1). */
  private processReady(ready: Ready): void {
    const { raft, wal, send } = this.options
    const { machine } = this
    for (const message of ready.sendNow) send(message)
    if (ready.persist !== null) {
      const { seq, hardState, entries, restored } = ready.persist
      this.appendedSeq = seq
      if (restored !== null) wal.restart(restored)
      wal.append(seq, hardState, entries)
    }
    if (ready.sendAfterPersist.length > 0) {
      if (wal.isDurable(this.appendedSeq)) for (const message of ready.sendAfterPersist) send(message)
      else this.held.hold(this.appendedSeq, ready.sendAfterPersist)
    }
    for (const entry of ready.apply) this.writes.applied(entry, machine.apply(entry))
    const lastApplied = ready.apply.at(-1)?.index
    if (lastApplied !== undefined) {
      raft.applied(lastApplied)
      this.localAge.onApplied(machine)
    }
    this.reads.confirm(ready.reads)
    this.reads.answerConfirmed(machine)
    for (const { to, index } of ready.snapshots) this.options.onSnapshotWanted(to, index)
    for (const event of ready.events) this.handleEvent(event)
    if (ready.failedReads.length > 0) {
      const { leader, term } = raft.status()
      for (const handle of ready.failedReads) this.reads.refuse(handle, { kind: 'not-leader', leader, term })
    }
  }

  /** Everything appended up to `seq` is on disk: the core may count it, and messages that depend on it may leave. */
  private onDurable(seq: number): void {
    const nowMs = this.wake()
    if (seq >= this.appendedSeq) this.durableMs = nowMs
    this.options.raft.persisted(seq, nowMs)
    this.held.release(seq, this.leaderTerm, this.options.send)
    this.schedule()
  }

  private handleEvent(event: CoreEvent): void {
    if (event.kind === 'role') {
      this.leaderTerm = Math.max(this.leaderTerm, event.term)
      this.isLeading = event.role === 'leader'
      this.writes.steppedDown(this.isLeading ? event.term : null)
      this.schedule() // queued writes are now proposed, or refused
    } else if (event.kind === 'quorumAck') {
      // a write is acknowledged only after this node has applied it
      this.localAge.observe({ index: 0, term: event.term, atMs: event.sentMs }, this.machine)
    }
    this.options.onEvent(event)
  }

  /** Sets the one timer that serves the core and all deadlines. It is moved only if something is due earlier. */
  private armTimer(): void {
    if (this.isStopped) return
    const proposeAtMs = this.writes.hasQueued ? this.proposeAtMs() : Infinity
    const nextMs = Math.min(
      this.options.raft.nextTickMs(),
      this.writes.nextDeadlineMs(),
      this.reads.nextDeadlineMs(),
      proposeAtMs,
    )
    if (this.timer !== null && this.timerMs <= nextMs) return
    if (this.timer !== null) this.timers.clearTimeout(this.timer)
    this.timerMs = nextMs
    // The turn runs after the sockets were read. A process that was paused must read its peers' messages before it may
    // suspect them.
    this.timer = this.timers.setTimeout(
      () => {
        this.timer = null
        this.schedule()
      },
      Math.max(0, Math.ceil(this.options.clock.realMs(nextMs - this.options.clock.nowMs()))),
    )
  }

  private guard(work: () => void): void {
    if (this.isStopped) return
    try {
      work()
    } catch (error) {
      this.options.onBug(error)
    }
  }
}

/** A disk that hangs for hours must not fill the memory. The core repeats lost messages. */
const HELD_MAX = 1_000

/**
 * Holds back messages that depend on log entries which are not durable yet (Raft §5: persist before answering). Keeps
 * their order.
 */
export class HeldMessages {
  private readonly held: { seq: number; messages: Message[] }[] = []

  /** @param seq what must be durable first; never lower than in the call before */
  hold(seq: number, messages: Message[]): void {
    this.held.push({ seq, messages })
    if (this.held.length > HELD_MAX) this.held.shift()
  }

  /**
   * @param leaderTerm the newest leader's. It may have replaced entries before they were written, so an answer to an
   *   older leader could promise too much
   */
  release(durableSeq: number, leaderTerm: Term, send: (message: Message) => void): void {
    let released = 0
    for (const { seq, messages } of this.held) {
      if (seq > durableSeq) break
      for (const message of messages) if (message.type !== 'appendReply' || message.term >= leaderTerm) send(message)
      released++
    }
    this.held.splice(0, released)
  }
}
