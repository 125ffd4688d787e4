/**
 * A sidecar is a small container in the network namespace of a node. It reads the kernel's tables of sockets there, which
 * works without privileges and for images without a shell. It does nothing between two questions.
 */
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { setTimeout as delay } from 'node:timers/promises'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import { serviceOf } from '@shared/plan/topology/services'
import { z } from 'zod'
import { LAB_IMAGE } from '../../lab/containers/engine'
import { stdoutOf } from '../../lab/containers/streams'
import type { NodeProcess } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import { KEEP_AWAY } from './generated-project'
import type { LabProject } from './lab-project'
import { hasTriedOutside, socketsIn, TABLES, type Tables, type WatchedContainer } from './sockets'

/** The first answer includes the start of Node, beside containers that start too. */
const ANSWER_WITHIN_MS = 20_000

/**
 * Answers each line with the tables as JSON. A server under load has thousands of rows, so it keeps one for each
 * caller of a port, and one for each address that is called. The kernel lists the listeners first.
 */
const SCRIPT = String.raw`
const read = (name) => { try { return require('fs').readFileSync('/proc/net/' + name, 'latin1') } catch { return '' } }
function shortened(table) {
  const [listening, keys] = [new Set(), new Set()]
  return table.split('\n').filter((row) => {
    const [, local = '', remote = '', state] = row.trim().split(/\s+/)
    if (remote.endsWith(':0000')) return listening.add(local.slice(-4))
    const key = state + (listening.has(local.slice(-4)) ? local + remote.slice(0, -4) : remote)
    return !keys.has(key) && keys.add(key)
  }).join('\n')
}
const tableOf = (name) => [name, /^(tcp|udp)/.test(name) ? shortened(read(name)) : read(name)]
require('readline').createInterface({ input: process.stdin }).on('line', () =>
  console.log(JSON.stringify(Object.fromEntries(${JSON.stringify(TABLES)}.map(tableOf)))))
`

const network = z.object({ IPAddress: z.string().nullish(), GlobalIPv6Address: z.string().nullish() })
const inspected = z.object({
  State: z.object({ Running: z.boolean(), StartedAt: z.string() }),
  NetworkSettings: z.object({ Networks: z.record(z.string(), network).nullish() }),
})

export class Sidecars {
  /** by one start of a node, since each has a new namespace */
  private readonly opening = new WeakMap<object, Promise<void>>()
  /** by node */
  private readonly sidecars = new Map<string, { sidecar: Sidecar; of: object }>()
  private readonly pending = new Set<Promise<void>>()
  private isClosed = false

  constructor(
    private readonly cluster: ClusterContext,
    private readonly project: LabProject,
  ) {}

  /**
   * Gives a container its sidecar, unless it has one since its last start, or doesn't run.
   * @throws EngineError
   */
  open({ id, child }: NodeProcess): Promise<void> {
    if (child === null || this.isClosed) return Promise.resolve()
    if (!this.opening.has(child)) {
      const opened = this.project.engine
        .inTurn(async () => (this.isClosed ? undefined : this.start(id, child)))
        .finally(() => this.pending.delete(opened))
      this.opening.set(child, opened)
      this.pending.add(opened)
    }
    return this.opening.get(child)!
  }

  /** The same before the load of a run, which goes on without a sidecar, and says so. A run with nothing to watch needs none. */
  async prepare(node: NodeProcess): Promise<void> {
    const { nodes, settings } = this.cluster
    const isAlone = nodes.length === 1 && !this.project.egress.network.isInternal
    if (isAlone || settings.direct || this.opening.has(node.child ?? node)) return
    await this.open(node).catch((error: unknown) =>
      this.cluster.note('error', message.surveys.start.noLookout(node.id, errorText(error))),
    )
  }

  /** Returns the sockets of the containers that have a sidecar since their last start. */
  async look(): Promise<WatchedContainer[]> {
    const looks = this.cluster.nodes.map(async ({ id: node, child }) => {
      const { sidecar, of } = this.sidecars.get(node) ?? {}
      const tables = of === child && (await sidecar!.ask())
      if (!tables) return []
      const service = serviceOf(this.cluster.settings, node)!.name
      if (hasTriedOutside(tables)) this.project.egress.triedAddress(service)
      return [{ node, service, addresses: sidecar!.addresses, sockets: socketsIn(tables) }]
    })
    return (await Promise.all(looks)).flat()
  }

  /** Resolves when no more containers are being created. They are removed with the others of the lab. */
  async close(): Promise<void> {
    this.isClosed = true
    await Promise.allSettled(this.pending)
    for (const { sidecar } of this.sidecars.values()) sidecar.end()
  }

  private async start(node: string, child: object): Promise<void> {
    const { engine, labels } = this.project
    const watched = this.project.containerOf(node)
    const inspect = () => engine.call('GET', `/containers/${watched}/json`, { schema: inspected })
    const { State, NetworkSettings } = await inspect()
    if (!State.Running) return void this.opening.delete(child)
    const addresses = Object.values(NetworkSettings.Networks ?? {}).flatMap(({ IPAddress, GlobalIPv6Address }) => [
      ...(IPAddress ? [IPAddress] : []),
      ...(GlobalIPv6Address ? [`[${GlobalIPv6Address}]`] : []),
    ])
    const body = containerIn(watched, labels)
    const { Id } = await engine.call('POST', '/containers/create', { body, schema: z.object({ Id: z.string() }) })
    let sidecar: Sidecar | undefined
    try {
      sidecar = new Sidecar(await engine.attach(Id), addresses) // Podman joins the namespace already now
      await engine.call('POST', `/containers/${Id}/start`)
    } catch (error) {
      sidecar?.end()
      // The node may have exited meanwhile, and its namespace with it.
      const { State: now } = await inspect()
      if (now.Running && now.StartedAt === State.StartedAt) throw error
      return
    }
    await sidecar.ask()
    this.sidecars.get(node)?.sidecar.end()
    this.sidecars.set(node, { sidecar, of: child })
  }
}

const containerIn = (watched: string, labels: Record<string, string>): object => ({
  Image: LAB_IMAGE,
  Entrypoint: ['node'],
  Cmd: ['-e', SCRIPT],
  Labels: { ...KEEP_AWAY, ...labels },
  Healthcheck: { Test: ['NONE'] },
  OpenStdin: true,
  StdinOnce: true, // it ends with its connection
  AttachStdin: true,
  AttachStdout: true,
  HostConfig: {
    NetworkMode: `container:${watched}`,
    CapDrop: ['ALL'],
    ReadonlyRootfs: true,
    LogConfig: { Type: 'none' },
  },
})

class Sidecar {
  private readonly answers: AsyncIterator<string>

  /** @param addresses those of the container that it watches */
  constructor(
    private readonly socket: Socket,
    readonly addresses: readonly string[],
  ) {
    socket.on('error', () => socket.destroy())
    this.answers = createInterface({ input: Readable.from(stdoutOf(socket)) })[Symbol.asyncIterator]()
  }

  /** Returns null if it has ended, or gives no answer in time. */
  async ask(): Promise<Tables | null> {
    this.socket.write('\n')
    const answer = await Promise.race([this.answers.next(), delay(ANSWER_WITHIN_MS, null, { ref: false })])
    return answer && !answer.done ? (JSON.parse(answer.value) as Tables) : null
  }

  end(): void {
    this.socket.destroy()
  }
}
