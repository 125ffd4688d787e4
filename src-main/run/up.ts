/**
 * Runs a cluster without an experiment, for `faultline up` and other tools. Stopping it removes all its processes and
 * files.
 */
import { timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError, messageOf, errorText } from '@shared/failure'
import { asMessage, message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { addressText } from '@shared/descriptions/sections/addresses'
import { addressName } from '@shared/descriptions/texts/contexts'
import { VERSION } from '@shared/version'
import { claimNodeFolders } from '../files/write'
import { Cluster } from '../cluster/cluster'
import type { NodeProcess } from '../cluster/node-process'
import { type ClusterSettings, monitoringOf } from '../cluster/system'
import { Lab } from '../lab/lab'
import { RunClock } from '../lab/processes/clock'
import type { DataFolder } from '../lab/processes/paths'
import { freePorts, listening } from '../lab/processes/ports'
import { TraceCollector } from './telemetry/collector'
import { TelemetryFiles } from './telemetry/files'
import { writePrometheus } from './telemetry/prometheus'
import { type CleanupItem, clusterStep, labStep, performSteps, type Step, undoSteps } from './steps'

/** The line that `up` prints as JSON when the cluster is ready. Its keys are public. */
export interface UpLine {
  pid: number
  /** `pid` is null for a service that the lab didn't start. A `worker` needn't listen at its addresses */
  nodes: { id: string; pid: number | null; http: string; client: string; worker?: true }[]
  /** only for services: the address at which each caller reaches a service */
  links?: { link: string; from: string; address: string }[]
  toxiproxy: string | null
  admin: string
  token: string
  data: string
}

export class UpSession {
  private readonly lab: Lab
  private readonly cluster: Cluster
  private readonly steps: Step[]
  private admin: { url: string; server: Server } | null = null
  private aborted = false
  private onBroken: () => void = () => undefined
  /** resolves when the cluster has failed; `failure` then says why */
  readonly broken: Promise<void> = new Promise((resolve) => (this.onBroken = resolve))
  failure: Text | null = null

  constructor(data: DataFolder, plan: Plan, settings: ClusterSettings, keepDir: string | null) {
    if (keepDir) {
      const ids = settings.nodes.map(({ id }) => id)
      claimNodeFolders(keepDir, ids, '--keep')
    }
    this.lab = new Lab(data, keepDir ? { keepDir } : {})
    const clock = new RunClock()
    const { traces } = plan
    const origin = { name: this.lab.id, version: VERSION, startedWallMs: clock.startedWallMs }
    const onFailure = (error: unknown): void => warn(message.lab.run.tracesStopped(errorText(error)))
    const files = traces && new TelemetryFiles(this.lab.nodesDir, origin, onFailure)
    const tracing =
      traces &&
      new TraceCollector({
        rule: traces,
        longestMs: settings.raft.requestTimeoutMs,
        most: Infinity,
        onTrace: (trace) => files?.trace(trace),
      }).start(clock)
    this.cluster = new Cluster(
      this.lab,
      clock,
      { ...settings, ...monitoringOf(plan), hasOutsiders: true },
      {
        event: (event) => {
          files?.event(event)
          if (event.kind === 'note') warn(event.text)
          if (event.kind === 'last-words') warn(message.events.lastWords(event.node, event.text))
          if (event.kind === 'port-closed') warn(message.events.portClosed(event.node))
          if (event.kind === 'leak') warn(event.what)
          if (event.kind === 'instrument') warn(message.lab.run.toxicsLost(event.what))
        },
        traces: (node, report) => tracing?.addReport(node, report),
        broken: (what) => {
          this.failure = what
          this.onBroken()
        },
      },
    )
    const { cluster, lab } = this
    this.steps = [
      { undo: () => [{ act: async () => void tracing?.finish() }, { act: async () => files?.close() }] },
      labStep(lab),
      clusterStep(cluster, () => this.aborted),
      { do: () => writePrometheus(lab.nodesDir, plan, cluster) },
      { do: () => cluster.ready(() => this.aborted) },
      {
        do: async () => (this.admin = await serveAdmin(cluster, lab.token)),
        undo: () => [{ act: async () => this.admin?.server.close().closeAllConnections() }],
      },
    ]
  }

  /**
   * Starts the cluster and waits until it is ready.
   * @returns its addresses, or null when `abort` was called meanwhile
   */
  async start(): Promise<UpLine | null> {
    const { cluster, lab } = this
    await performSteps(this.steps, () => this.aborted)
    if (!this.admin) return null
    const wiring = cluster.system.serviceLinks?.wiring
    const urlOf = ({ id, http }: NodeProcess, port: number): string =>
      `http://${addressText({ host: (port === http && wiring?.fixed[id]?.host) || '127.0.0.1', port })}`
    const links = cluster.mesh.addresses.flatMap(({ name, link, from, port }) =>
      link !== null && name === addressName(from, link.split('->')[1]!)
        ? { link, from, address: `127.0.0.1:${port}` }
        : [],
    )
    return {
      pid: process.pid,
      nodes: cluster.nodes.map((node) => ({
        id: node.id,
        pid: node.pid,
        http: urlOf(node, node.http),
        client: urlOf(node, node.client),
        ...(serviceOf(cluster.settings, node.id)!.isWorker && { worker: true as const }),
      })),
      ...(wiring && { links }),
      toxiproxy: cluster.toxiproxy?.api.url ?? null,
      admin: this.admin.url,
      token: lab.token,
      data: lab.nodesDir,
    }
  }

  abort(): void {
    this.aborted = true
  }

  /** Ends all processes. @returns the cleanup steps that failed */
  async stop(): Promise<CleanupItem[]> {
    return (await undoSteps(this.steps)).filter(({ ok }) => !ok)
  }
}

/**
 * Acts on the nodes for requests on 127.0.0.1 with the session's token. `POST /nodes/{id}/start` restarts a dead node.
 * `POST /nodes/{id}/calls/{name}` makes a call of a schedule, as a run does, and `GET /leader` names the leader.
 */
async function serveAdmin(cluster: Cluster, token: string): Promise<{ url: string; server: Server }> {
  const [port] = await freePorts(1)
  const server = createServer((request, response) => {
    answer(cluster, token, request).then(
      ({ status, body }) => send(response, status, body),
      (error: unknown) => send(response, error instanceof FaultlineError ? 409 : 500, { error: messageOf(error) }),
    )
  })
  await listening(server, port)
  return { url: `http://127.0.0.1:${port}`, server }
}

async function answer(
  cluster: Cluster,
  token: string,
  request: IncomingMessage,
): Promise<{ status: number; body: unknown }> {
  request.resume()
  if (!isToken(request.headers.authorization, token))
    return { status: 401, body: { error: 'The header "Authorization: Bearer <token>" is required.' } }
  if (request.url === '/leader') return { status: 200, body: { id: cluster.leader()?.id ?? null } }
  const match = /^\/nodes\/([\w-]+)\/(?:start|calls\/(START|STOP|SIGKILL|SIGSTOP|SIGCONT))$/.exec(request.url ?? '')
  if (!match) return { status: 404, body: { error: `Unknown path ${request.url}. Use POST /nodes/{id}/start.` } }
  if (request.method !== 'POST') return { status: 405, body: { error: 'Use POST.' } }
  const id = match[1]!
  const node = cluster.nodes.find((candidate) => candidate.id === id)
  if (!node) return { status: 404, body: { error: `There is no node ${id}.` } }
  const call = match[2] as 'START' | 'STOP' | Parameters<Cluster['signal']>[1] | undefined
  if (call !== undefined && call !== 'START') {
    if (node.state === 'down' && (call === 'SIGKILL' || call === 'SIGSTOP'))
      throw new FaultlineError('usage', asMessage(`${id}: ${node.state}`))
    const sinceNs = cluster.clock.nowNs()
    if (call === 'STOP') await cluster.stopNode(id)
    else cluster.signal(id, call)
    await cluster.runnerOf(id).lastEffect?.(sinceNs)
    return { status: 200, body: { id } }
  }
  const deadline = Date.now() + cluster.system.readiness.withinMs
  while (cluster.isEnding(id) && Date.now() < deadline) await delay(10, null, { ref: false })
  if (call === 'START' && node.state === 'paused') return { status: 200, body: { id, pid: node.pid } }
  if (call === undefined || node.state === 'down') cluster.startNode(id)
  while (node.state === 'starting' && Date.now() < deadline) await delay(10, null, { ref: false })
  return node.state === 'running'
    ? { status: 200, body: { id, pid: node.pid } }
    : { status: 503, body: { error: `${id} did not start; it is ${node.state}.` } }
}

function isToken(header: string | undefined, token: string): boolean {
  const given = Buffer.from(header ?? '')
  const wanted = Buffer.from(`Bearer ${token}`)
  return given.length === wanted.length && timingSafeEqual(given, wanted)
}

function send(response: ServerResponse, status: number, body: unknown): void {
  const text = JSON.stringify(body)
  response.writeHead(status, { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) })
  response.end(text)
}

const warn = (text: Text): void => void process.stderr.write(`faultline: ${translated(text)}\n`)
