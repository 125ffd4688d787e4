/** The protocol `data` of a description with services. It costs nothing until it is used. */
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Snapshot } from '@shared/run/data/snapshot'
import { fill, type Scene } from '@shared/system/texts/placeholders'
import { type Configured, directScene } from '@shared/system/texts/scenes'
import type { CommandAnswer, Data, QueryAnswer, QueryValues, Values } from '../../cluster/data'
import { currentLeader } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import type { Containers } from '../compose/containers'
import { runCheckCommand } from './check-command'
import { storeOf } from './find-stores'
import { type Store, unreadStore } from './store'

const say = message.stores

export class SystemData implements Data {
  /** by service */
  private readonly stores = new Map<string, Promise<Store | null>>()
  private readonly closed = new AbortController()
  private readonly sinceMs = Date.now()

  constructor(
    private readonly cluster: Pick<ClusterContext, 'lab' | 'nodes'>,
    private readonly configured: Configured,
    private readonly scenes: readonly Scene[],
    private readonly containers: Containers | null,
  ) {}

  async snapshot(): Promise<Snapshot> {
    const entries = this.scenes.map(async (scene) => {
      const snapshot = await (await this.storeOf(scene))?.snapshot()
      return snapshot ? [[scene.service!.name, snapshot] as const] : []
    })
    return Object.fromEntries((await Promise.all(entries)).flat())
  }

  async query(name: string, statement: string, values: QueryValues = {}): Promise<QueryAnswer> {
    const own = this.scenes.find(({ service }) => service!.name === name)
    const store = own && (await this.storeOf(own))
    if (!store) return { kind: 'unknown', why: say.query.noStore(name) }
    const scene = this.sceneWith(values)
    return store.query(statement, (word) =>
      values[word] === null ? null : fill(`\${${word}}`, scene, scene.places[0]!.id),
    )
  }

  run(command: string, values: Values = {}): Promise<CommandAnswer> {
    const { cluster, closed } = this
    return runCheckCommand(command, values, { scene: this.sceneWith(values), lab: cluster.lab, signal: closed.signal })
  }

  close(): void {
    this.closed.abort()
    for (const found of this.stores.values()) void found.then((store) => store?.close())
  }

  private async storeOf(scene: Scene): Promise<Store | null> {
    const { name } = scene.service!
    if (this.closed.signal.aborted && !this.stores.has(name)) return unreadStore(say.store.closed)
    if (!this.stores.has(name)) {
      const { cluster, containers, sinceMs } = this
      const found = storeOf(scene, { cluster, containers, sinceMs }).catch((error) => {
        this.stores.delete(name)
        return unreadStore(say.store.failed(errorText(error)))
      })
      this.stores.set(name, found)
    }
    return this.stores.get(name)!
  }

  /** The address of a service is that of its primary, or else of a node that runs. */
  private sceneWith(values: QueryValues): Scene {
    const scene = directScene(this.configured, this.scenes, ({ places }) => {
      const nodes = this.cluster.nodes.filter(({ id }) => places.some((place) => place.id === id))
      return (currentLeader(nodes) ?? nodes.find(({ state }) => state === 'running') ?? places[0]!).id
    })
    return {
      ...scene,
      given: (name, node) => (Object.hasOwn(values, name) ? (values[name] ?? undefined) : scene.given!(name, node)),
    }
  }
}
