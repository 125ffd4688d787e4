/**
 * What the tap has seen of a virtual host's queues, exchanges and bindings, on all connections to its broker. It tells
 * whether a message would outlast a restart. What was not seen is no risk.
 */
import type { MessageRisk } from '@shared/vocabulary/call-by-call'

export interface Queue {
  isDurable: boolean
  /** It writes every message to disk, as a quorum queue and a stream do. */
  storesAll: boolean
  /** of an exclusive queue: the connection with which it ends */
  owner?: object
}

export interface Binding {
  to: 'queue' | 'exchange'
  name: string
  key: string
}

/** Reply queues come and go, so each list forgets its oldest entries beyond this. */
const ENTRIES_MAX = 2_000

const BUILT_IN: Record<string, string> = { 'amq.direct': 'direct', 'amq.fanout': 'fanout', 'amq.topic': 'topic' }

const hostsByBroker = new WeakMap<object, Map<string, Topology>>()

export class Topology {
  private readonly queues = new Map<string, Queue>()
  /** by exchange */
  private readonly types = new Map(Object.entries(BUILT_IN))
  private readonly bindings = new Map<string, Map<string, Binding>>()

  static of(broker: object, virtualHost: string): Topology {
    const hosts = hostsByBroker.get(broker) ?? new Map<string, Topology>()
    hostsByBroker.set(broker, hosts)
    return hosts.get(virtualHost) ?? remember(hosts, virtualHost, new Topology())
  }

  declareQueue(name: string, queue: Queue): void {
    remember(this.queues, name, queue)
  }

  declareExchange(name: string, type: string): void {
    remember(this.types, name, type)
  }

  delete(what: Binding['to'], name: string): void {
    if (what === 'queue') this.queues.delete(name)
    else for (const known of [this.types, this.bindings]) known.delete(name)
    for (const bindings of this.bindings.values())
      for (const [id, binding] of bindings) if (binding.to === what && binding.name === name) bindings.delete(id)
  }

  /** Forgets the exclusive queues of a connection that has ended. */
  release(owner: object): void {
    for (const [name, queue] of this.queues) if (queue.owner === owner) this.delete('queue', name)
  }

  bind(exchange: string, binding: Binding): void {
    remember(this.bindings.get(exchange) ?? remember(this.bindings, exchange, new Map()), idOf(binding), binding)
  }

  unbind(exchange: string, binding: Binding): void {
    this.bindings.get(exchange)?.delete(idOf(binding))
  }

  /** Returns the queues that a publish is known to reach. */
  route(exchange: string, key: string): string[] {
    if (exchange === '') return [key]
    const queues: string[] = []
    const exchanges = new Set([exchange])
    for (const source of exchanges)
      for (const binding of this.bindings.get(source)?.values() ?? []) {
        if (!matches(this.types.get(source), binding.key, key)) continue
        if (binding.to === 'queue') queues.push(binding.name)
        else exchanges.add(binding.name)
      }
    return queues
  }

  /** Returns why a restart of the broker would lose a message in one of these queues. */
  risksIn(names: readonly string[], isPersistent: boolean): MessageRisk[] {
    const queues = names.flatMap((name) => this.queues.get(name) ?? [])
    const risks: MessageRisk[] = []
    if (!isPersistent && queues.some(({ storesAll }) => !storesAll)) risks.push('transient-message')
    if (queues.some(({ isDurable }) => !isDurable)) risks.push('transient-queue')
    return risks
  }
}

const idOf = ({ to, name, key }: Binding): string => JSON.stringify([to, name, key])

function remember<V>(known: Map<string, V>, name: string, value: V): V {
  known.set(name, value)
  if (known.size > ENTRIES_MAX) known.delete(known.keys().next().value!)
  return value
}

/** @param type undefined = its declaration was not seen. Equal keys match in each of the three usual types */
function matches(type: string | undefined, bound: string, key: string): boolean {
  if (type === 'topic') return matchesTopic(bound.split('.'), key.split('.'))
  return type === 'fanout' || (bound === key && (type === 'direct' || (type === undefined && key !== '')))
}

/** `*` stands for one word, and `#` for any number of them. */
function matchesTopic(pattern: readonly string[], words: readonly string[]): boolean {
  /** by count: whether the pattern so far fits that many words */
  let fits = [true, ...words.map(() => false)]
  for (const part of pattern) {
    const [before, first] = [fits, fits.indexOf(true)]
    if (first < 0) return false
    fits = before.map((_, count) =>
      part === '#' ? count >= first : before[count - 1] === true && (part === '*' || part === words[count - 1]),
    )
  }
  return fits.at(-1)!
}
