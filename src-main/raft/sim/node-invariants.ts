/**
 * Invariants of a single node, checked on what its core receives, writes and sends. Invariants of the whole cluster are
 * in `invariants.ts`.
 */
import type { Entry, LogIndex, Message, NodeId, Raft, Ready, Status, Term } from '../core/types'
import { violated } from './failure'
import type { SimulationObservation, ObservedStatus } from './observation'
import { BEAT_MS } from './plan'

type Vote = Extract<Message, { type: 'vote' }>

/** A node does not notice shorter pauses of its process. */
const PAUSE_MS_MAX = BEAT_MS + 150

/**
 * A leader yields to a node of higher priority after 10 longest election timeouts, and next after 20. The rest is for
 * drifting clocks.
 */
const THREE_YIELDS_TIMEOUTS = 29

/** A request for a vote, and the state of this node when it arrived. */
interface Request {
  vote: Vote
  /** since the last append of a leader */
  silentMs: number
  isLeaderKnown: boolean
  isLeader: boolean
  last: LogIndex
  lastTerm: Term
}

export class NodeInvariants {
  /** When the last append of its leader arrived, on the node's own clock. */
  #leaderContactMs: number
  /** Requests that the core has received and not answered yet. */
  #requests: Request[] = []
  /** The message that restarted the election timer, for a reason that the next `Ready` must show. */
  #restartedBy: Message | null = null
  /** the last term in which this node was a candidate */
  #campaignTerm: Term
  #wasLeader = false
  #timerMs = 0
  /** When this node last yielded its leadership, and the time before. */
  #yieldsMs: readonly [number, number] = [-Infinity, -Infinity]

  /** The node may have answered a leader just before it stopped, and a lease may still rely on that. */
  constructor(
    private readonly node: ObservedStatus,
    private readonly world: SimulationObservation,
    nowMs: number,
    { term }: { term: Term },
  ) {
    this.#campaignTerm = term
    this.#leaderContactMs = world.hasLeases ? nowMs : -Infinity
  }

  /** A disk is blamed only for the time that it has worked, and not for a pause of the process. */
  checkBlame(silentMs: number, busyMs: number): void {
    if (silentMs > busyMs + PAUSE_MS_MAX)
      violated(
        'a pause is not taken for a slow disk',
        `${this.node.id} blames its disk for ${silentMs} ms, which has worked for ${busyMs} ms`,
      )
  }

  /** A leader that yields to a node which can't keep the leadership tries it less and less often. */
  onYield(): void {
    const { maxElectionTimeoutMs, queue } = this.world
    const [last, before] = this.#yieldsMs
    this.#yieldsMs = [queue.nowMs, last]
    if (queue.nowMs - before < THREE_YIELDS_TIMEOUTS * maxElectionTimeoutMs)
      violated('leadership settles', `${this.node.id} yields for the third time within ${queue.nowMs - before} ms`)
  }

  /** Called after everything that can make the core a candidate. */
  checkCandidacy(raft: Raft, nowMs: number, isTold = false): void {
    const { id, term, vote, membership } = raft.status()
    if (vote !== id || term <= this.#campaignTerm) return
    this.#campaignTerm = term
    const isAlone = membership.voters.length === 1 // then no leader can rely on this node
    if (!isTold && !isAlone) this.#checkLease(id, nowMs - this.#leaderContactMs)
  }

  /** Called before the core handles a message. */
  beforeReceive(raft: Raft, message: Message, nowMs: number): void {
    this.#timerMs = raft.nextTickMs()
    const { role, leader, last } = raft.status()
    this.#wasLeader = role === 'leader'
    if (message.type !== 'vote') return
    const lastTerm = raft.snapshotMeta(last)?.term ?? this.node.log.term(last) ?? 0
    this.#requests.push({
      vote: message,
      silentMs: nowMs - this.#leaderContactMs,
      isLeaderKnown: leader !== null,
      isLeader: false,
      last,
      lastTerm,
    })
  }

  /**
   * Called after the core has handled a message. Only the current leader, a granted vote or a campaign may restart the
   * election timer (Raft §5.2).
   */
  afterReceive(raft: Raft, message: Message, nowMs: number): void {
    if (message.type === 'voteReply' || message.type === 'timeoutNow')
      this.checkCandidacy(raft, nowMs, message.type === 'timeoutNow')
    const isRestarted = raft.nextTickMs() > this.#timerMs
    if (message.type !== 'append' && message.type !== 'vote' && !isRestarted) return
    const status = raft.status()
    const { term, role } = status
    if (message.type === 'vote') this.#requests.at(-1)!.isLeader = role === 'leader'
    if (message.type === 'append' && message.term === term) {
      this.#leaderContactMs = nowMs
      this.#checkPatience(status, raft.nextTickMs() - nowMs)
    }
    if (message.type === 'append' && message.term === term) return
    if (isRestarted && !this.#wasLeader && role !== 'leader') this.#restartedBy ??= message
  }

  onCampaign(): void {
    this.#restartedBy = null
  }

  /** Checks the votes that the core gives, and why it restarted its election timer. */
  checkReplies({ sendNow, sendAfterPersist }: Ready): void {
    const requests = this.#requests
    if (requests.length > 0) {
      for (const messages of [sendNow, sendAfterPersist]) {
        for (const message of messages)
          if (message.type === 'voteReply' && message.granted) this.#checkVote(message, requests)
      }
      this.#requests = []
    }
    const message = this.#restartedBy
    this.#restartedBy = null
    if (message === null) return
    violated(
      'election timer',
      `${this.node.id} restarts it for a ${message.type} of term ${message.term} in term ${this.node.term}`,
    )
  }

  /**
   * Entries leave no gap in the log. They never overwrite committed entries, or those of a leader itself (leader
   * append-only, Raft figure 3).
   */
  checkWrite(entries: readonly Entry[], events: Ready['events']): void {
    const { id, log, commit, role, term } = this.node
    const [first] = entries
    if (first === undefined) return
    if (first.index > log.last + 1) violated('log without gaps', `${id} writes ${first.index} after ${log.last}`)
    if (first.index > log.last) return
    if (!events.some((event) => event.kind === 'truncated'))
      violated('truncation is told', `${id} overwrites ${first.index}`)
    if (first.index <= commit) violated('commit never falls', `${id} overwrites the committed entry ${first.index}`)
    if (role === 'leader' && term === first.term)
      violated('a leader never overwrites its entries', `${id} at ${first.index}`)
  }

  /** A follower that hears its leader suspects it after an election timeout, however slow its disk once was. */
  #checkPatience({ electionTimeoutMs, leader }: Status, waitsMs: number): void {
    if (leader !== null && waitsMs > electionTimeoutMs + 1)
      violated(
        'a silent leader is suspected in time',
        `${this.node.id} waits for ${waitsMs} ms, its timeout is ${electionTimeoutMs} ms`,
      )
  }

  #checkVote({ to, pre, term }: Extract<Message, { type: 'voteReply' }>, requests: readonly Request[]): void {
    const asked = requests.filter(({ vote }) => vote.from === to && vote.pre === pre && vote.term === term)
    const [request] = asked
    if (request === undefined) return
    if (pre) return this.#checkPreVote(asked)
    this.#restartedBy = null
    this.#checkUpToDate(request)
    if (!request.vote.transfer) this.#checkLease(to, request.silentMs)
  }

  /** A node that hears a leader does not grant a PreVote (dissertation §9.6). */
  #checkPreVote(asked: readonly Request[]): void {
    // a node that was asked twice in one turn may have changed in between
    if (
      asked.some(
        ({ silentMs, isLeaderKnown, isLeader }) =>
          !isLeader && (!isLeaderKnown || silentMs >= this.world.minElectionTimeoutMs),
      )
    )
      return
    const { vote, silentMs } = asked[0]!
    violated('no pre-vote against a leader that is heard', `${this.node.id} for ${vote.from} after ${silentMs} ms`)
  }

  /**
   * A voter elects no other node for the shortest election timeout after it answered a leader. The leader's lease
   * relies on that (dissertation §6.4.1).
   */
  #checkLease(candidate: NodeId, silentMs: number): void {
    const { hasLeases, minElectionTimeoutMs } = this.world
    if (!hasLeases || silentMs >= minElectionTimeoutMs) return
    violated(
      'no vote while a lease relies on the voter',
      `${this.node.id} for ${candidate}, ${silentMs} ms after a leader's append`,
    )
  }

  /**
   * A vote goes only to a candidate whose log is up to date. The later last term wins; if the terms are equal, the
   * longer log wins (Raft §5.4.1).
   */
  #checkUpToDate({ vote: { from, lastTerm, lastIndex }, last, lastTerm: own }: Request): void {
    if (lastTerm > own || (lastTerm === own && lastIndex >= last)) return
    violated(
      'votes only for logs up to date',
      `${this.node.id} (${last} of term ${own}) for ${from} (${lastIndex} of term ${lastTerm})`,
    )
  }
}
