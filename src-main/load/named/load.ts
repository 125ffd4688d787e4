/**
 * Named requests as the workload of a client group.
 *
 * A request may be due before a value that it needs was kept. Its user then does what has to come first: the request
 * that keeps the value is sent and recorded instead. So the rate stays, and no record blames the service for a value
 * that the client lacked. A login is sent only once: the other requests wait for it, and fail if it does.
 */
import { type OperationRecord, unsentError } from '@shared/run/records/operation'
import type { ServiceApi } from '../api'
import type { AnyRequest, Settled } from '../outcome'
import type { RequestKinds, ScheduledRequest } from '../schedule'
import type { SessionFate } from '../sessions'
import type { WorkloadDriver } from '../workload'
import { type Cells, KeptValues } from './kept'
import type { NamedRequests, PreparedRequest } from './requests'
import { SetupGate } from './setup-gate'
import type { TemplateValue } from './template'
import type { NamedVerdict } from './verdict'

/** A named request with its values. Retries send the same ones. */
export interface FilledRequest extends AnyRequest {
  prepared: PreparedRequest
  values: Map<string, TemplateValue>
  /** the values that the request shares with others */
  cells: Cells
  /** the request's place in the turns of the replicas; each attempt takes the next one */
  turn: number
  /** present if other requests wait for its answer */
  gate?: SetupGate
}

interface Replicas {
  /** the indexes of the nodes, beginning with each of them */
  orders: number[][]
  turns: number
}

export class NamedLoad implements WorkloadDriver<FilledRequest> {
  readonly kinds: RequestKinds
  readonly api: ServiceApi<FilledRequest>
  private readonly byName: Map<string, PreparedRequest>
  /** by service */
  private readonly replicas = new Map<string | null, Replicas>()
  private readonly kept: KeptValues
  /** for each request with `setup: true` */
  private readonly gates = new Map<string, SetupGate>()

  /** @param nodes those that the client group can reach, in the order of its client */
  constructor(
    private readonly requests: NamedRequests,
    nodes: readonly { id: string }[],
    random: () => number,
  ) {
    this.byName = new Map(requests.all.map((prepared) => [prepared.request.name, prepared]))
    this.kinds = { names: [...this.byName.keys()], withValue: [] }
    this.kept = new KeptValues(random)
    for (const { request, endpoint } of requests.all) {
      const indexes = nodes.flatMap(({ id }, index) => (endpoint.nodes?.includes(id) === false ? [] : [index]))
      const orders = indexes.map((_, first) => [...indexes.slice(first), ...indexes.slice(0, first)])
      this.replicas.set(request.to, { orders, turns: 0 })
      if (request.isSetup) this.gates.set(request.name, new SetupGate())
    }
    this.api = {
      exchangeOf: ({ prepared, values }, _isLocal, signal) => prepared.exchangeOf(values, signal),
      verdictOf: (_op, attempt, call) => call!.prepared.judge.verdictOf(attempt, call!.values),
      replicasFor: (call) => {
        const { orders } = this.replicas.get(call.prepared.request.to)!
        return orders[call.turn++ % orders.length]!
      },
      redirectOf: () => null,
      isServedByAll: false,
      hasSessions: false,
    }
  }

  awaited(op: string): Promise<string | null> | null {
    if (this.gates.size === 0) return null
    const prepared = this.byName.get(op)!
    const lacking = prepared.needs.find((name) => !this.kept.has(name))
    if (lacking === undefined) return null
    return this.gateOf(lacking, prepared)?.awaited() ?? this.awaited(this.keeperOf(lacking))
  }

  begin({ op, key }: Pick<ScheduledRequest, 'op' | 'key'>): FilledRequest {
    const prepared = this.byName.get(op)!
    const { to, isRead, isIdempotent, forget } = prepared.request
    const cells = this.kept.draw(prepared.needs, forget)
    if (typeof cells === 'string') return this.beginKeeper(cells, prepared, key)
    const replicas = this.replicas.get(to)!
    if (replicas.orders.length === 0) throw new Error(`the client group has no address of ${to}, which ${op} goes to`)

    const values = new Map<string, TemplateValue>()
    for (const [name, cell] of cells) {
      values.set(name, cell.value)
      cell.users++
    }
    for (const name of forget) cells.get(name)!.isGone = true
    prepared.draw(values, key)
    return { op, isRead, isIdempotent, prepared, values, cells, turn: replicas.turns++ }
  }

  /**
   * Fills in a request with the values of another one, so that it asks about the same things. It keeps nothing, and needs
   * no `end`. Returns null if it lacks a value.
   */
  beside(op: string, other: FilledRequest): FilledRequest | null {
    const prepared = this.byName.get(op)!
    const values = new Map([...other.values].filter(([name]) => !this.requests.isOwnValue(name)))
    const cells = this.kept.draw(
      prepared.needs.filter((name) => !values.has(name)),
      [],
    )
    if (typeof cells === 'string') return null
    for (const [name, { value }] of cells) if (!values.has(name)) values.set(name, value)
    prepared.draw(values, 'k0')
    return { op, isRead: true, isIdempotent: true, prepared, values, cells, turn: other.turn }
  }

  end(call: FilledRequest, settled: Settled, record: Pick<OperationRecord, 'status' | 'remembered'>): SessionFate {
    const { prepared, values, cells } = call
    const { outcome, status, kept, error, isLoggedOut } = settled as Settled & NamedVerdict
    if (status !== undefined) record.status = status
    const remembered = this.requests.remember(call.op, values, kept)
    if (remembered) record.remembered = remembered
    for (const cell of cells.values()) cell.users--
    if (isLoggedOut)
      for (const name of prepared.credentials) {
        cells.get(name)!.isGone = true
        this.gateOf(name, prepared)?.refuse()
      }
    call.gate?.end(outcome === 'ok' ? null : unsentError(call.op, error ?? outcome))
    if (kept === undefined || kept.size === 0) return 'kept'
    for (const [name, value] of values)
      if (!cells.has(name) && !this.requests.isOwnValue(name)) cells.set(name, { value, users: 0, isGone: false })
    this.kept.add(kept, cells)
    return 'kept'
  }

  /** Drops all values with these names. */
  forget(names: readonly string[]): void {
    for (const name of names) this.kept.forget(name)
  }

  /** Begins the request that keeps a value, or a still earlier one that it needs. */
  private beginKeeper(name: string, needing: PreparedRequest, key: string): FilledRequest {
    const op = this.keeperOf(name)
    const call = this.begin({ op, key })
    const gate = call.op === op ? this.gateOf(name, needing) : undefined
    gate?.begin()
    return gate ? { ...call, gate } : call
  }

  /** A request that uses a value up can't share it, so it waits for no other. */
  private gateOf(name: string, { request }: PreparedRequest): SetupGate | undefined {
    return request.forget.includes(name) ? undefined : this.gates.get(this.keeperOf(name))
  }

  /** The first one needs only values that still earlier requests keep. */
  private keeperOf(name: string): string {
    return this.requests.all.find(({ request }) => Object.hasOwn(request.keep, name))!.request.name
  }
}
