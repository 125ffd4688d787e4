/**
 * Messages in transit. They arrive when the script says so. A cut link loses the messages on it, and those sent to it.
 */
import type { Message, NodeId, Term } from '../../../src-main/raft/core/types'
import type { Snapshot } from './disk'

/** A snapshot, which travels as a whole and not in the core's messages. */
export interface SnapshotStream extends Snapshot {
  type: 'snapshot'
  from: NodeId
  to: NodeId
  /** Term of the leader that sends it. */
  term: Term
}

export type Parcel = Message | SnapshotStream

/** A set of directed links, e.g. `n1->*`. */
export type Links = (from: NodeId, to: NodeId) => boolean

interface Flight {
  parcel: Parcel
  /** When the message arrives during a `run`. */
  arrivesMs: number
}

export class Network {
  /** One way. */
  delayMs = 5
  #flights: Flight[] = []
  readonly #cuts = new Set<string>()
  readonly #aside = new Map<string, Parcel[]>()

  /** @param onLost called for each message that will never arrive */
  constructor(readonly onLost: (parcel: Parcel) => void) {}

  send(parcel: Parcel, nowMs: number): void {
    if (this.#cuts.has(`${parcel.from}->${parcel.to}`)) this.onLost(parcel)
    else this.#flights.push({ parcel, arrivesMs: nowMs + this.delayMs })
  }

  /** Returns the messages on these links, oldest first. */
  on(links: Links): Parcel[] {
    return this.#flights.map(({ parcel }) => parcel).filter(({ from, to }) => links(from, to))
  }

  /** Removes and returns the oldest message on these links. */
  takeFirst(links: Links): Parcel | null {
    const at = this.#flights.findIndex(({ parcel }) => links(parcel.from, parcel.to))
    return at < 0 ? null : this.#flights.splice(at, 1)[0]!.parcel
  }

  /** Returns when the next message on these links arrives during a `run`; Infinity = never. */
  nextMs(links: Links): number {
    const flights = this.#flights.filter(({ parcel }) => links(parcel.from, parcel.to))
    return Math.min(Infinity, ...flights.map(({ arrivesMs }) => arrivesMs))
  }

  /** Drops the messages on these links and returns their number. */
  drop(links: Links): number {
    const lost = this.#takeAll(links)
    for (const parcel of lost) this.onLost(parcel)
    return lost.length
  }

  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}->${to}`)
    this.drop((a, b) => a === from && b === to)
  }

  heal(): void {
    this.#cuts.clear()
  }

  /** Puts the messages on these links aside under a name, and returns their number. */
  hold(name: string, links: Links): number {
    const held = this.#takeAll(links)
    this.#aside.set(name, held)
    return held.length
  }

  /** Sends the messages that were put aside. A second call creates duplicates. */
  release(name: string, nowMs: number): void {
    const held = this.#aside.get(name)
    if (!held) throw new Error(`nothing is held as ${name}`)
    for (const parcel of held) this.send(parcel, nowMs)
  }

  #takeAll(links: Links): Parcel[] {
    const taken = this.on(links)
    this.#flights = this.#flights.filter(({ parcel }) => !links(parcel.from, parcel.to))
    return taken
  }
}
