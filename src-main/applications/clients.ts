/** How clients use a described system: what the load generator gets, and the engine's own check that a node serves. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Mixes } from '@shared/workload/workload'
import { serviceOf } from '@shared/plan/topology/services'
import { type DescribedClient, requestsOf } from '@shared/descriptions/client/client'
import { namedRequestsOf } from '@shared/descriptions/description'
import type { NamedClient, NamedWorkload } from '@shared/descriptions/named/request'
import { addressText } from '@shared/descriptions/sections/addresses'
import { fill, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import type { PlanService } from '@shared/services/service'
import { type Client, createClient } from '../load/client'
import { ClientPrograms } from '../load/client-programs'
import { describedApi } from '../load/described-api'
import { prepareNamed } from '../load/named/prepare'
import { programApi } from '../load/program-api'
import type { ClientAccess, ClusterContext } from '../cluster/system'
import type { Lab } from '../lab/lab'
import { ask } from '../lab/processes/http'
import { userProjectOf } from './compose/user-project'
import { startable } from './nodes/commands'

const ANSWER_WITHIN_MS = 1_000
/** The generator's configuration has a limit, and a few certificates would exceed it. */
const HANDED_CHARS_MAX = 4_000
const [PAGE_WITHIN_MS, PAGE_EVERY_MS] = [5_000, 200]
const PROBE = { key: 'faultline-ready', value: 'ready' }

export class Clients implements ClientAccess {
  readonly described: DescribedClient | undefined
  readonly node: string | null
  /** the engine's own, one for each node */
  private readonly clients = new Map<string, Client>()
  private programs: ClientPrograms | undefined
  private pagesUntilMs: number | undefined

  /** @param context of the whole description */
  constructor(
    private readonly cluster: ClusterContext,
    private readonly context: PlaceholderContext,
    loads: Mixes,
  ) {
    const { client } = context.description
    const { services } = cluster.settings
    this.node = client.node
    if (client.kind === 'requests') this.described = requestsOf(client, context)
    else if (client.kind === 'program') this.described = startable(client, context, cluster.lab)
    else if (client.kind === 'named') this.described = namedWorkloadOf(client, context, services, cluster.lab, loads)
  }

  /**
   * An HTTP request would look like an attack to Redis, which then closes the connection. A service gets no requests
   * but those that its description names.
   */
  get healthRequest(): string | null | undefined {
    const { client } = this.context.description
    if (client.kind !== 'requests') return null
    const { ask: asked } = client.read ?? client.write
    return asked.kind === 'text' ? fill(asked.send, this.context, this.cluster.nodes[0]!.id, PROBE) : undefined
  }

  /**
   * Whether a client can use the node: it takes a write, or says that another node has to be asked. Named requests may
   * have effects, so with them `ready` has to be enough.
   */
  async isServing(id: string, leads: boolean): Promise<boolean> {
    const { client, compose } = this.context.description
    if (compose && !compose.hasOwnRequests) return this.servesPage(id)
    if (client.kind === 'named' || client.kind === 'none' || id !== (client.node ?? id)) return true
    const write = { op: 'put', ...PROBE, expect: null, client: PROBE.key, seq: 0 } as const
    const { outcome, node } = await this.clientOf(id).execute(write)
    const refersToOther = outcome === 'fail' && node !== null // without an answer, there is no node
    return outcome === 'ok' || (refersToOther && !leads)
  }

  close(): void {
    for (const client of this.clients.values()) client.close()
  }

  /**
   * A server may answer with 502 for a while after all ports have opened. The pages that a survey has found have no
   * effects, so they are asked for. A plan may break them on purpose, so the load begins in any case.
   */
  private async servesPage(id: string): Promise<boolean> {
    const { description } = this.context
    const { name } = serviceOf(this.cluster.settings, id)!
    const path = namedRequestsOf(description).find(({ to }) => to === name)?.http!.path
    this.pagesUntilMs ??= performance.now() + description.readyWithinMs / 4
    if (path === undefined || performance.now() > this.pagesUntilMs) return true
    const { status } = await ask(this.cluster.nodes.find((node) => node.id === id)!.http, path, PAGE_WITHIN_MS)
    if (status > 0 && status < 500) return true
    return delay(PAGE_EVERY_MS, false)
  }

  /** Returns a client that asks only this node, directly. */
  private clientOf(id: string): Client {
    const known = this.clients.get(id)
    if (known) return known
    const described = this.described!
    if (described.kind === 'program')
      this.programs ??= new ClientPrograms({ ...described, copies: 1 }, (what) => this.cluster.broken(what))
    const api = described.kind === 'requests' ? describedApi(described) : programApi
    const { http: port } = this.cluster.mesh.nodes.find((node) => node.id === id)!
    const client = createClient(
      [{ id, port }],
      { connectTimeoutMs: ANSWER_WITHIN_MS, readTimeoutMs: ANSWER_WITHIN_MS, pool: null },
      () => this.cluster.clock.nowNs(),
      Math.random,
      api,
      this.programs,
    )
    this.clients.set(id, client)
    return client
  }
}

/** @param context of the whole description. @throws FaultlineError if a secret is missing, or a file can't be used */
export function namedWorkloadOf(
  client: NamedClient,
  context: PlaceholderContext,
  services: readonly PlanService[],
  lab: Lab,
  loads?: Mixes,
): NamedWorkload {
  const withPlaceholders = { ...context, secrets: undefined }
  const endpoints = context.description.services.map(({ name, at, description }) => {
    const nodes = services.find((service) => service.name === name)?.nodes ?? description.nodes
    return [name, { nodes, isHttps: at?.isTls ?? false, host: at && addressText(at) }] as const
  })
  const ofProject = context.description.compose ? userProjectOf(context).secrets.entries() : []
  return prepareNamed(client, {
    home: context.home,
    valueOf: (name) => fill(`\${${name}}`, withPlaceholders, context.places[0]!.id),
    services: Object.fromEntries(endpoints),
    loads,
    checks: context.description.checks,
    variables: usedVariables(context.description),
    hidden: ofProject.filter(([, value]) => value.length <= HANDED_CHARS_MAX),
    onCredential: lab.hide,
    program: client.program && startable(client.program, context, lab),
  })
}
