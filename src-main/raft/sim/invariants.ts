/**
 * Invariants of the whole cluster, checked at every step from outside the core: on what it hands out, what it sends,
 * and what the disks hold. Each check covers only what the step changed.
 */
import type { Applied } from '../node/state/machine'
import type { Entry, HardState, LogIndex, Message, NodeId, SnapshotMeta, Term } from '../core/types'
import { violated } from './failure'
import type { LogCopy, StoredLog } from './stored-log'

export interface Committed {
  entry: Entry
  /** Term of the node that first knew of the commit. */
  inTerm: Term
  /** When a leader first applied it, and may have answered a client. */
  answeredMs: number
  /** Hash of the first state machine's answer; null until one has applied the entry. */
  answer: number | null
}

/** The voters whose majority decides. `outgoing` is empty unless a membership change is in progress. */
interface Quorums {
  voters: readonly NodeId[]
  outgoing: readonly NodeId[]
}

/** More terms than any simulation reaches. */
const TERMS_MAX = 2 ** 20

export class Invariants {
  /** Every entry that some node knew to be committed. `committed[i]` has index i + 1. */
  readonly committed: Committed[] = []
  readonly #leaders = new Map<Term, NodeId>()
  readonly #appenders = new Map<Term, NodeId>()
  readonly #votes = new Map<NodeId, Map<Term, NodeId>>()
  readonly #terms = new Map<NodeId, Term>()
  /** Leadership transfers that the leader has given up, by term and target. */
  readonly #givenUp = new Set<string>()
  /** (index, term) → the entry and the term before it. */
  readonly #entries = new Map<number, { entry: Entry; prevTerm: Term }>()

  /** @param disk returns what the disk of a node holds */
  constructor(
    private readonly disk: (node: NodeId) => StoredLog,
    private readonly nowMs: () => number,
  ) {}

  /** A leader has a majority of the votes of its term, in each set of voters (Raft §5.2, §6). */
  checkElection(node: NodeId, term: Term, quorums: Quorums): void {
    for (const voters of [quorums.voters, quorums.outgoing]) {
      const votes = voters.filter((voter) => {
        const { hardState } = this.disk(voter)
        return this.#votes.get(voter)?.get(term) === node || (hardState.term === term && hardState.vote === node)
      })
      if (voters.length > 0 && votes.length * 2 <= voters.length) {
        violated(
          'a leader has a majority of votes',
          `${node} leads term ${term} by ${votes.length} of ${voters.length} votes`,
        )
      }
    }
  }

  /**
   * Election safety: a term has at most one leader. Leader completeness: a new leader has all entries that were
   * committed in earlier terms (Raft figure 3).
   */
  checkNewLeader(node: NodeId, term: Term, log: LogCopy): void {
    const other = this.#leaders.get(term)
    if (other !== undefined && other !== node) violated('one leader a term', `${other} and ${node} in term ${term}`)
    this.#leaders.set(term, node)
    for (let index = log.baseIndex + 1; index <= this.committed.length; index++) {
      const { entry, inTerm } = this.committed[index - 1]!
      if (inTerm >= term || log.term(index) === entry.term) continue
      violated('leader completeness', `${node} leads term ${term} without entry ${index} of term ${entry.term}`)
    }
  }

  /**
   * A node that starts finds what its disk holds: its term, its vote and its log.
   *
   * @param log what the node has found after its snapshot
   */
  checkRestart(node: NodeId, { term, vote }: HardState, log: LogCopy): void {
    const stored = this.disk(node)
    const { hardState } = stored
    if (term < hardState.term || (term === hardState.term && vote !== hardState.vote)) {
      violated(
        'term never falls',
        `${node} starts in ${term} with a vote for ${vote}, its disk holds ${hardState.term} and ${hardState.vote}`,
      )
    }
    this.#terms.set(node, term)
    if (stored.term(log.baseIndex) !== log.baseTerm) return // its snapshot has replaced the log
    for (let index = log.baseIndex + 1; index <= Math.max(log.last, stored.last); index++) {
      if (log.term(index) !== stored.term(index))
        violated(
          'stored is found again',
          `${node} starts with term ${log.term(index)} at ${index}, its disk holds ${stored.term(index)}`,
        )
    }
  }

  /** A term never decreases while a node runs. */
  checkTerm(node: NodeId, term: Term): void {
    const former = this.#terms.get(node) ?? 0
    if (term < former) violated('term never falls', `${node} from ${former} to ${term}`)
    this.#terms.set(node, term)
  }

  /**
   * Log matching, by induction: entries with equal index and term are equal, and so are the terms before them (Raft
   * figure 3).
   */
  checkAppend(node: NodeId, entry: Entry, prevTerm: Term): void {
    const key = entry.index * TERMS_MAX + entry.term
    const seen = this.#entries.get(key)
    if (seen === undefined) {
      this.#entries.set(key, { entry, prevTerm })
    } else if (
      seen.prevTerm !== prevTerm ||
      (seen.entry.data !== entry.data && Buffer.compare(seen.entry.data, entry.data) !== 0)
    ) {
      violated('log matching', `${node} at index ${entry.index}, term ${entry.term}`)
    }
  }

  /**
   * State machine safety: committed entries agree on all nodes (Raft figure 3). They are also durable on a quorum.
   *
   * @param quorums the memberships at the last check and now. What the old one committed may show only when the new one
   * is in the log
   */
  checkCommit(
    node: NodeId,
    inTerm: Term,
    log: LogCopy,
    from: LogIndex,
    to: LogIndex,
    quorums: readonly Quorums[],
  ): void {
    if (to < from) violated('commit never falls', `${node} from ${from} to ${to}`)
    for (let index = from + 1; index <= to; index++) {
      const entry = log.entries[index - log.baseIndex - 1] ?? null
      const known = this.committed[index - 1]
      if (entry === null) {
        if (known === undefined) violated('commit within the log', `${node} commits ${index}, which it does not hold`)
        continue // a snapshot covers it; its content is checked where it is applied
      }
      if (known !== undefined) {
        if (known.entry.term !== entry.term) {
          violated(
            'committed prefixes agree',
            `entry ${index}: term ${known.entry.term} was committed, ${node} commits ${entry.term}`,
          )
        }
        continue
      }
      if (index !== this.committed.length + 1)
        violated('commit within the log', `${node} commits ${index} after ${this.committed.length}`)
      this.committed.push({ entry, inTerm, answeredMs: Infinity, answer: null })
      const missing = quorums.map((members) => this.#missingQuorum(members, entry))
      if (!missing.includes(null)) violated('committed is durable on a quorum', missing.at(-1)!)
    }
  }

  /**
   * A node applies only entries that are committed, and durable on this node. Every state machine gives the same
   * answers.
   */
  checkApply(node: NodeId, entry: Entry, answer: Applied, isLeader: boolean): void {
    const known = this.committed[entry.index - 1]
    if (known?.entry.term !== entry.term)
      violated('applied ≤ commit', `${node} applies ${entry.index} of term ${entry.term}`)
    const disk = this.disk(node)
    if (!disk.holds(entry)) violated('applied is durable', `${node} applies ${entry.index}`)
    if (isLeader) known.answeredMs = Math.min(known.answeredMs, this.nowMs())
    const word = hashAnswer(answer)
    if (known.answer === null) known.answer = word
    else if (known.answer !== word)
      violated('state machines agree', `${node} answers entry ${entry.index} with ${answer.kind}, others did not`)
  }

  /**
   * A message is sent only after its promise is durable at the sender. A node votes once per term, and one node sends
   * appends per term.
   */
  checkMessage(message: Message): void {
    const { from, to, term } = message
    switch (message.type) {
      case 'vote':
        if (!message.pre) this.#checkVote(from, term, from)
        if (!message.pre && message.transfer && this.#givenUp.has(`${term - 1} ${from}`))
          violated('given up is given up', `${from} takes over in term ${term}`)
        return
      case 'voteReply':
        if (!message.pre && message.granted) this.#checkVote(from, term, to)
        return
      case 'append': {
        const other = this.#appenders.get(term)
        if (other === undefined) this.#appenders.set(term, from)
        else if (other !== from) violated('one sender of appends a term', `${other} and ${from} in term ${term}`)
        if (this.disk(from).hardState.term < term) violated('durable before sent', `${from} leads term ${term}`)
        return
      }
      case 'timeoutNow':
        this.#givenUp.delete(`${term} ${to}`) // the leader asks again, for example because it was removed
        return
      case 'appendReply': {
        const disk = this.disk(from)
        if (
          disk.hardState.term < term ||
          (message.accepted && Math.max(disk.last, disk.snapshotIndex) < message.match)
        ) {
          violated(
            'durable before sent',
            `${from} promises entries to ${message.match} in term ${term}, has ${disk.last}`,
          )
        }
      }
    }
  }

  /** A transfer that was reported as given up does not happen. */
  onTransfer({ term, to, stage }: { term: Term; to: NodeId; stage: string }): void {
    if (stage === 'given-up') this.#givenUp.add(`${term} ${to}`)
    else this.#givenUp.delete(`${term} ${to}`)
  }

  /** A read's index covers everything that was committed when the read began. */
  checkRead(node: NodeId, index: LogIndex, committedAtStart: LogIndex): void {
    if (index < committedAtStart)
      violated('no stale read', `${node} reads at ${index}, ${committedAtStart} was committed`)
  }

  /** A local read contains every write that was answered before its age began. */
  checkLocalRead(node: NodeId, index: LogIndex, ageMs: number): void {
    const next = this.committed[index]
    const sinceMs = next === undefined ? 0 : this.nowMs() - next.answeredMs
    if (sinceMs > ageMs)
      violated(
        'a local read is as fresh as it says',
        `${node} reads at ${index}, ${ageMs} ms old; the next write was answered ${sinceMs} ms ago`,
      )
  }

  /** A snapshot covers only committed entries. */
  checkSnapshot(node: NodeId, { index, term }: SnapshotMeta): void {
    if (this.committed[index - 1]?.entry.term !== term)
      violated('snapshot of what is committed', `${node} receives ${index} of term ${term}`)
  }

  /** A write that was acknowledged to a client is committed, with exactly its data. */
  checkAcknowledgement(client: string, index: LogIndex, term: Term, data: Uint8Array | null): void {
    const known = this.committed[index - 1]
    if (known?.entry.term !== term || (data !== null && Buffer.compare(known.entry.data, data) !== 0)) {
      violated('acknowledged is never lost', `${client} was told of ${index} in term ${term}`)
    }
  }

  /** Returns null if a majority of every set holds the entry; otherwise a description of what is missing. */
  #missingQuorum({ voters, outgoing }: Quorums, entry: Entry): string | null {
    for (const set of outgoing.length > 0 ? [voters, outgoing] : [voters]) {
      const holders = set.filter((voter) => this.disk(voter).holds(entry)).length
      if (holders * 2 <= set.length)
        return `entry ${entry.index} of term ${entry.term} is on ${holders} of ${set.length} disks`
    }
    return null
  }

  #checkVote(voter: NodeId, term: Term, candidate: NodeId): void {
    const { hardState } = this.disk(voter)
    if (hardState.term < term || (hardState.term === term && hardState.vote !== candidate)) {
      violated(
        'durable before sent',
        `${voter} votes for ${candidate} in ${term}, disk: ${hardState.vote} in ${hardState.term}`,
      )
    }
    let votes = this.#votes.get(voter)
    if (votes === undefined) this.#votes.set(voter, (votes = new Map()))
    const former = votes.get(term)
    if (former !== undefined && former !== candidate)
      violated('one vote a term', `${voter} in ${term}: ${former}, ${candidate}`)
    votes.set(term, candidate)
  }
}

/** Returns a 32-bit hash of a state machine's answer. It takes little memory for each committed entry. */
function hashAnswer(answer: Applied): number {
  let hash = Math.imul(answer.kind.length * 31 + answer.kind.charCodeAt(0), 0x01000193)
  if (answer.kind !== 'done') return hash
  const { index, term, prior, swapped } = answer
  for (const number of [index, term, swapped === null ? 2 : Number(swapped), prior === null ? -1 : prior.length]) {
    hash = Math.imul(hash ^ number, 0x01000193)
  }
  if (prior !== null) for (const byte of prior) hash = Math.imul(hash ^ byte, 0x01000193)
  return hash
}
