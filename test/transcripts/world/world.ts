/**
 * A cluster on the real core in which nothing happens by itself. Messages wait until they are delivered, and clocks
 * stand still until they are advanced. `run` lets time pass for the whole cluster, without randomness.
 */
import type { CoreEvent, Message, NodeId, RaftConfig, Term } from '../../../src-main/raft/core/types'
import { printEvent, printParcel } from '../language/messages'
import { Checks } from './checks'
import { type Disk, emptyDisk } from './disk'
import { type Links, Network, type Parcel } from './network'
import { ScriptedNode, type Surroundings } from './node'

/** More than any transcript needs. Beyond it, messages cause each other forever. */
const DELIVERIES_MAX = 20_000

export interface Counts {
  campaigns: number
  elected: number
}

export class World implements Surroundings {
  readonly nodes = new Map<NodeId, ScriptedNode>()
  readonly network = new Network((parcel) => this.#lost(parcel))
  readonly checks = new Checks()
  /** Prints each message when it is delivered. */
  isTracing = false
  /** Prints when a leader is suspected and when timeouts change. */
  isAboutTimers = false
  nowMs = 0
  campaigns = 0
  #lines: string[] = []
  /** Start of a `run`, during which each line has a time. */
  #runStartMs: number | null = null
  #isSilent = false

  add(config: RaftConfig, disk: Disk = emptyDisk()): void {
    const node = new ScriptedNode(config, disk, this)
    node.clockMs = this.nowMs
    this.nodes.set(config.id, node)
  }

  node(id: NodeId): ScriptedNode {
    const node = this.nodes.get(id)
    if (!node) throw new Error(`there is no node ${id}`)
    return node
  }

  say(line: string): void {
    if (this.#isSilent) return
    this.#lines.push(this.#runStartMs === null ? line : `+${Math.round(this.nowMs - this.#runStartMs)} ms  ${line}`)
  }

  /** Returns the output since the last call. */
  takeLines(): string[] {
    return this.#lines.splice(0)
  }

  send(message: Message): void {
    this.network.send(message, this.nowMs)
  }

  sendSnapshot({ id, disk, alive }: ScriptedNode, to: NodeId): void {
    const { snapshot } = disk
    if (!snapshot) throw new Error(`${id} has cut its log and has no snapshot for ${to}`)
    this.network.send({ type: 'snapshot', from: id, to, term: alive.status().term, ...snapshot }, this.nowMs)
  }

  tell(node: NodeId, event: CoreEvent): void {
    if (event.kind === 'campaign' && !event.pre) this.campaigns++
    const line = printEvent(event, this.isAboutTimers)
    if (line !== null) this.say(`${node}: ${line}`)
  }

  /** Delivers the messages on these links, oldest first, and their replies, until there are no more. */
  deliver(links: Links): void {
    let done = 0
    while (this.#deliverNext(links)) if (++done === DELIVERIES_MAX) throw new Error('messages never come to rest')
  }

  /** Delivers only the messages that are on these links now. */
  deliverOnce(links: Links): void {
    for (let left = this.network.on(this.#reaching(links)).length; left > 0; left--) this.#deliverNext(links)
  }

  /** Advances all clocks together. Messages arrive after their delay. */
  run(ms: number): void {
    const untilMs = this.nowMs + ms
    this.#runStartMs = this.nowMs
    const everywhere = this.#reaching(() => true)
    while (this.nowMs <= untilMs) {
      const arrivalMs = this.network.nextMs(everywhere)
      const tickMs = Math.min(...[...this.nodes.values()].map((node) => this.nowMs + this.#untilTickMs(node)))
      const nextMs = Math.min(Math.max(arrivalMs, this.nowMs), tickMs)
      const stepMs = Math.min(nextMs, untilMs) - this.nowMs
      this.nowMs += stepMs
      // A message that arrives when a timer expires is delivered first.
      if (arrivalMs <= tickMs && nextMs <= untilMs) {
        for (const node of this.nodes.values()) node.clockMs += stepMs
        this.#deliverNext(everywhere)
      } else {
        for (const node of this.nodes.values()) node.advance(stepMs)
      }
      if (nextMs > untilMs) break
    }
    this.#runStartMs = null
  }

  /** Runs `act` without output, and returns what changed. */
  count(act: () => void): Counts & { fromTerm: Term; toTerm: Term } {
    const before = { campaigns: this.campaigns, elected: this.checks.elected, term: this.#term() }
    this.#isSilent = true
    act()
    this.#isSilent = false
    const campaigns = this.campaigns - before.campaigns
    const elected = this.checks.elected - before.elected
    return { campaigns, elected, fromTerm: before.term, toTerm: this.#term() }
  }

  #term(): Term {
    return Math.max(...[...this.nodes.values()].map(({ raft }) => raft?.status().term ?? 0))
  }

  #untilTickMs({ raft, isPaused, clockMs }: ScriptedNode): number {
    return raft && !isPaused ? Math.max(0, raft.nextTickMs() - clockMs) : Infinity
  }

  #deliverNext(links: Links): boolean {
    const parcel = this.network.takeFirst(this.#reaching(links))
    if (!parcel) return false
    if (this.isTracing) this.say(printParcel(parcel))
    const node = this.nodes.get(parcel.to)
    if (!node?.raft) this.#lost(parcel)
    else if (parcel.type === 'snapshot') node.install(parcel)
    else node.receive(parcel)
    return true
  }

  /** The sender of a snapshot notices that it was lost, and tells its core. */
  #lost(parcel: Parcel): void {
    if (parcel.type === 'snapshot') this.nodes.get(parcel.from)?.raft?.snapshotFailed(parcel.to)
  }

  /** Leaves out links to paused nodes, whose messages wait. Messages to a stopped node are lost. */
  #reaching(links: Links): Links {
    return (from, to) => links(from, to) && this.nodes.get(to)?.isPaused !== true
  }
}
