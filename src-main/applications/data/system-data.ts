/** The protocol `data` of a description with services. It costs nothing until it is used. */
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import { changesBetween } from '@shared/call-by-call/data/changes'
import type { Snapshot, StoreSnapshot } from '@shared/call-by-call/data/snapshot'
import type { Committed, Write } from '@shared/call-by-call/data/writes'
import { fill, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { type Configured, directContext } from '@shared/descriptions/texts/contexts'
import type { CommandAnswer, Data, QueryAnswer, QueryValues, Values } from '../../cluster/data'
import { currentLeader } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import type { Containers } from '../compose/containers'
import { runCheckCommand } from './check-command'
import { storeOf } from './find-stores'
import type { Commits } from './reader'
import { type DataStore, unreadStore } from './store'

const say = message.stores

/** Stands for the snapshot of a store that is followed, in case it has to fall back to snapshots. */
const NOT_COMPARED: StoreSnapshot = { kind: 'unread', why: say.store.gap }

export class SystemData implements Data {
  /** by service */
  private readonly stores = new Map<string, Promise<DataStore | null>>()
  private readonly closed = new AbortController()
  private readonly sinceMs = Date.now()
  private last: Snapshot | undefined

  constructor(
    private readonly cluster: Pick<ClusterContext, 'lab' | 'nodes'>,
    private readonly configured: Configured,
    private readonly contexts: readonly PlaceholderContext[],
    private readonly containers: Containers | null,
  ) {}

  /** Reads all stores as `committed` reads those that it can't follow. Tests and benchmarks compare the two ways. */
  async snapshot(): Promise<Snapshot> {
    const entries = this.contexts.map(async (context) => {
      const snapshot = await (await this.storeOf(context))?.snapshot()
      return snapshot ? [[context.service!.name, snapshot] as const] : []
    })
    return Object.fromEntries((await Promise.all(entries)).flat())
  }

  async committed(): Promise<Committed> {
    const followed = new Map<string, Commits>()
    const now: Record<string, StoreSnapshot> = {}
    const names = await Promise.all(
      this.contexts.map(async (context) => {
        const { name } = context.service!
        const store = await this.storeOf(context)
        const commits = await store?.commits?.()
        const snapshot = commits ? null : await store?.snapshot()
        if (commits) followed.set(name, commits)
        if (snapshot) now[name] = snapshot
        return commits || snapshot ? [name] : []
      }),
    )
    const stores = names.flat()
    // A store that couldn't be found at the previous reading stays in, and so is named as unseen.
    const earlier = Object.entries(this.last ?? now).filter(
      ([store, last]) => last !== NOT_COMPARED || !followed.has(store),
    )
    const { tables, unseen } = changesBetween(Object.fromEntries(earlier), now)
    this.last = now
    const writes: Record<string, Write[]> = {}
    for (const store of stores.filter((name) => followed.has(name))) {
      const commits = followed.get(store)!
      now[store] = NOT_COMPARED
      writes[store] = commits.writes
      tables.push(...commits.tables.map((table) => ({ store, ...table })))
      unseen.push(...commits.unseen.map((data) => ({ store, ...data })))
    }
    return { tables, unseen, writes, stores }
  }

  async query(name: string, statement: string, values: QueryValues = {}): Promise<QueryAnswer> {
    const own = this.contexts.find(({ service }) => service!.name === name)
    const store = own && (await this.storeOf(own))
    if (!store) return { kind: 'unknown', why: say.query.noStore(name) }
    const context = this.contextWith(values)
    return store.query(statement, (word) =>
      values[word] === null ? null : fill(`\${${word}}`, context, context.places[0]!.id),
    )
  }

  run(command: string, values: Values = {}): Promise<CommandAnswer> {
    const { cluster, closed } = this
    return runCheckCommand(command, values, {
      context: this.contextWith(values),
      lab: cluster.lab,
      signal: closed.signal,
    })
  }

  close(): void {
    this.closed.abort()
    for (const found of this.stores.values()) void found.then((store) => store?.close())
  }

  private async storeOf(context: PlaceholderContext): Promise<DataStore | null> {
    const { name } = context.service!
    if (this.closed.signal.aborted && !this.stores.has(name)) return unreadStore(say.store.closed)
    if (!this.stores.has(name)) {
      const { cluster, containers, sinceMs } = this
      const found = storeOf(context, { cluster, containers, sinceMs }).catch((error) => {
        this.stores.delete(name)
        return unreadStore(say.store.failed(errorText(error)))
      })
      this.stores.set(name, found)
    }
    return this.stores.get(name)!
  }

  /** The address of a service is that of its primary, or else of a node that runs. */
  private contextWith(values: QueryValues): PlaceholderContext {
    const context = directContext(this.configured, this.contexts, ({ places }) => {
      const nodes = this.cluster.nodes.filter(({ id }) => places.some((place) => place.id === id))
      return (currentLeader(nodes) ?? nodes.find(({ state }) => state === 'running') ?? places[0]!).id
    })
    return {
      ...context,
      given: (name, node) => (Object.hasOwn(values, name) ? (values[name] ?? undefined) : context.given!(name, node)),
    }
  }
}
