/**
 * A cluster in virtual time that loses its leader, on the same core that a node runs. It simulates only what an
 * election needs: network delays, disks that take no time, and one crash. A forecast simulates hundreds of crashes
 * while a user waits for it, and whole nodes would take five times as long.
 */
import { createRaft } from '../core/raft'
import type { Entry, Message, NodeId, Raft, RaftConfig } from '../core/types'

export interface ElectionScenario {
  /** Number of voters, including the one that crashes. At least 3, or no node could win. */
  nodes: number
  /** Each election timeout is uniform in this range. */
  timeoutMs: readonly [number, number]
  /** Time for a request and its answer on the network. One way takes half of it ± 10 %. */
  broadcastMs: number
  /** `handicapped`: half of the survivors (rounded down) lack entries. They campaign, but can't win. */
  logs: 'equal' | 'handicapped'
  /**
   * absent = as in the paper: a heartbeat takes half the shortest timeout, and there is neither PreVote nor CheckQuorum
   */
  raft?: Pick<RaftConfig, 'heartbeatMs' | 'preVote' | 'checkQuorum'>
}

export const heartbeatOf = ({ raft, timeoutMs }: Pick<ElectionScenario, 'raft' | 'timeoutMs'>): number =>
  raft?.heartbeatMs ?? timeoutMs[0] / 2

/** Random numbers, uniform in [0, 1). */
export interface ElectionChance {
  timers: () => number
  delays: () => number
}

interface Flight {
  atMs: number
  message: Message
}

/** Each one-way delay is uniform within ± this share of its mean. With constant delays, a tie would repeat for ever. */
const DELAY_SPREAD = 0.1
/** Most steps of a loop that should end after a few. */
const MAX_STEPS = 1000
const NOTHING = new Uint8Array(0)
const FIRST_TERM = 1

export class ElectionCluster {
  readonly #chance: ElectionChance
  readonly #nodes = new Map<NodeId, Raft>()
  /** n1 leads and crashes. The others survive. */
  readonly #first: NodeId = 'n1'
  /** The last of the survivors, if logs differ. */
  readonly #short: ReadonlySet<NodeId>
  /** Messages in transit. The next one to arrive is the last element. */
  readonly #flights: Flight[] = []
  readonly #meanDelayMs: number
  #isInstant = true
  #leader: NodeId | null = null

  constructor(scenario: ElectionScenario, chance: ElectionChance) {
    this.#chance = chance
    this.#meanDelayMs = scenario.broadcastMs / 2
    const voters = Array.from({ length: scenario.nodes }, (_, i) => `n${i + 1}`)
    const shortLogs = scenario.logs === 'handicapped' ? Math.floor((scenario.nodes - 1) / 2) : 0
    this.#short = new Set(voters.slice(scenario.nodes - shortLogs))
    for (const id of voters) {
      const durable = { hardState: { term: FIRST_TERM, vote: null }, entries: logOf(this.#short.has(id) ? 1 : 2) }
      this.#nodes.set(id, createRaft(configOf(id, voters, scenario, chance), durable, 0))
    }
  }

  /** Makes n1 the leader, while no other node acts and messages take no time. */
  electFirstLeader(nowMs: number): void {
    this.#tick(this.#first, nowMs)
    for (let steps = 0; this.#flights.length > 0; steps++) {
      if (steps === MAX_STEPS) throw new Error('the cluster did not settle under its first leader')
      this.#deliver(this.#flights.pop()!)
    }
    if (this.#leader !== this.#first) throw new Error(`${this.#first} did not win, although no other node campaigned`)
    this.#isInstant = false
  }

  /**
   * Sends the leader's heartbeat to all followers at `heartbeatMs`, and crashes the leader at `crashMs`.
   *
   * @returns milliseconds from the crash until a candidate has counted its majority; null if that takes longer than
   * `limitMs`
   */
  replaceLeader(heartbeatMs: number, crashMs: number, limitMs: number): number | null {
    this.#leader = null
    this.#tick(this.#first, heartbeatMs)
    let nowMs = heartbeatMs
    while (this.#leader === null) {
      const isUp = this.#nodes.has(this.#first)
      const next = this.#nextTick()
      const flight = this.#flights.at(-1)
      nowMs = Math.min(flight?.atMs ?? Infinity, next.atMs)
      if (nowMs > crashMs + limitMs) return null
      if (isUp && nowMs >= crashMs) this.#nodes.delete(this.#first)
      else if (flight && flight.atMs <= next.atMs) this.#deliver(this.#flights.pop()!)
      else this.#tick(next.id, nowMs)
    }
    return nowMs - crashMs
  }

  #nextTick(): { id: NodeId; atMs: number } {
    let id = ''
    let atMs = Infinity
    for (const [candidate, raft] of this.#nodes) {
      const dueMs = raft.nextTickMs()
      if (dueMs >= atMs) continue
      id = candidate
      atMs = dueMs
    }
    return { id, atMs }
  }

  #tick(id: NodeId, nowMs: number): void {
    const raft = this.#nodes.get(id)!
    raft.tick(nowMs)
    this.#process(id, raft, nowMs)
  }

  #deliver({ atMs, message }: Flight): void {
    const raft = this.#nodes.get(message.to)
    if (!raft) return // it was sent to the crashed leader
    raft.receive(message, atMs)
    this.#process(message.to, raft, atMs)
  }

  /**
   * Carries out what the core has ready. Storing takes no time, so messages that wait for the disk leave at once, too.
   */
  #process(id: NodeId, raft: Raft, nowMs: number): void {
    for (let steps = 0; raft.hasReady(); steps++) {
      if (steps === MAX_STEPS) throw new Error(`${id} never runs out of work`)
      const { persist, sendNow, sendAfterPersist, events } = raft.takeReady()
      if (persist) raft.persisted(persist.seq, nowMs)
      for (const message of sendNow) this.#send(message, nowMs)
      for (const message of sendAfterPersist) this.#send(message, nowMs)
      for (const event of events) if (event.kind === 'role' && event.role === 'leader') this.#leader = id
    }
  }

  #send(message: Message, nowMs: number): void {
    // Appends that would repair a short log are lost, as if they were in transit when the leader crashes.
    if (message.type === 'append' && message.entries.length > 0 && this.#short.has(message.to)) return
    const atMs =
      nowMs + (this.#isInstant ? 0 : this.#meanDelayMs * (1 + DELAY_SPREAD * (2 * this.#chance.delays() - 1)))
    let place = this.#flights.length
    while (place > 0 && this.#flights[place - 1]!.atMs <= atMs) place-- // of two messages with equal arrival times, the one sent first arrives first
    this.#flights.splice(place, 0, { atMs, message })
  }
}

function configOf(id: NodeId, voters: NodeId[], scenario: ElectionScenario, chance: ElectionChance): RaftConfig {
  return {
    id,
    voters,
    heartbeatMs: heartbeatOf(scenario),
    electionTimeoutMs: scenario.timeoutMs,
    preVote: scenario.raft?.preVote ?? false,
    checkQuorum: scenario.raft?.checkQuorum ?? false,
    random: chance.timers,
    maxEntriesPerMessage: 100,
    maxBytesPerMessage: 1024 * 1024,
    maxInflight: 8,
  }
}

function logOf(length: number): Entry[] {
  return Array.from({ length }, (_, i) => ({ index: i + 1, term: FIRST_TERM, type: 'command', data: NOTHING }))
}
