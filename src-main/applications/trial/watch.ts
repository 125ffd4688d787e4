/**
 * Starts a compose project of which little is known, and watches it: which ports its containers open, which of them end
 * by themselves, and when all have started. `Startup` can't decide that, since it expects what a survey has found.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { callerOf } from '@shared/call-by-call/settings'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { RunEvent } from '@shared/run/records/event'
import { isContainer, type Service } from '@shared/descriptions/description'
import { contextOf } from '@shared/descriptions/texts/contexts'
import { NewLines } from '../../lab/janitor/new-lines'
import type { NodeProcess } from '../../cluster/node-process'
import { endingOf } from '../../lab/processes/processes'
import type { Containers } from '../compose/containers'
import type { RunningContainer } from '../compose/running-container'
import { type DirectTraffic, directTrafficOf, keyOf, type Sockets } from '../compose/sockets'
import { Activity, missingPorts, patienceMs } from './activity'
import type { RunningTrial } from './running'

const say = message.surveys

const LOOK_EVERY_MS = 150
/** The kernel walks all its sockets for each table that a sidecar reads, so large projects get fewer looks. */
const PAUSE_PER_NODE_MS = 25
const OUTPUT_BYTES_MAX = 256 * 1024
/** A node that exits this often, although nothing else has changed, will not start. */
const EXITS_MAX = 5
/** A server that answers with errors gets this long after the last change in the project. */
const RECOVERS_WITHIN_MS = 10_000

/** A node through all its starts. Times are those of `performance.now()`. */
export interface Watched {
  readonly node: NodeProcess
  readonly service: Service
  readonly output: NewLines
  firstStartMs: number
  lastStartMs: number
  /** when it has last opened a port, or has ended as a step. Another node that has failed before may work now */
  newsMs: number
  /** since its last start; null = it doesn't run */
  activity: Activity | null
  /** at the last look; null = it is no container, or has not been seen since its last start */
  sockets: Sockets | null
  /** exits that the trial has not caused. `isClean`: with exit code 0, and not as a server of the running project */
  readonly exits: { atMs: number; isClean: boolean; how: Text }[]
  /** true if the container has ended for good with exit code 0 */
  isStep: boolean
  /** the last that a step has said of it */
  shown: 'ready' | 'failed' | null
}

export class ProjectWatch {
  readonly all: Watched[]
  readonly direct = new Map<string, DirectTraffic>()
  private readonly containers: Containers
  /** when all had started; Infinity = not yet */
  upMs = Infinity
  private waitingFor = ''
  private readonly ending = new AbortController()
  private readonly watching: Promise<void>

  /** Call it as soon as the cluster has been started. */
  constructor(private readonly trial: RunningTrial) {
    const { cluster, system, lab } = trial
    this.containers = system.containers!
    this.all = cluster.nodes.map((node) => ({
      node,
      service: contextOf(system.contexts, node.id).service!,
      output: new NewLines(lab.logFile(node.id), 0),
      firstStartMs: Infinity,
      lastStartMs: Infinity,
      newsMs: 0,
      activity: null,
      sockets: null,
      exits: [],
      isStep: false,
      shown: null,
    }))
    for (const one of this.all) if (one.node.child && !isContainer(one.service)) started(one)
    trial.intercept = (event) => this.notice(event)
    this.watching = this.watch()
    this.watching.catch(() => (trial.hasFailed = true)) // `end` throws the error
  }

  /** Resolves when every node has started and every step has ended, or when the trial is over. */
  async untilStarted(): Promise<void> {
    const { trial } = this
    const isUp = (): boolean =>
      this.all.every((one) => this.hasStarted(one)) && trial.endedSteps.size === trial.options.description.steps.length
    for (; !trial.isOver() && !isUp(); await delay(LOOK_EVERY_MS))
      this.showWaiting([...this.unstarted().map(({ service }) => service.name), ...trial.runningSteps])
    this.upMs = performance.now()
    if (!trial.isOver()) for (const one of this.all.filter(({ isStep }) => !isStep)) this.judgeStart(one)
  }

  /**
   * Whether a request that fails since this time may still succeed. A container that neither listens nor calls may be the
   * server that it needs, and gets all of `readyWithin`.
   */
  mayRecover(sinceMs: number): boolean {
    const nowMs = performance.now()
    if (this.trial.isOver() || nowMs - sinceMs > this.trial.system.readiness.withinMs) return false
    const mute = this.all.filter((one) => one.sockets?.ports.length === 0 && !isLate(one) && !this.hasCalled(one))
    this.showWaiting(mute.map(({ service }) => service.name))
    return mute.length > 0 || nowMs - Math.max(sinceMs, this.lastChangeMs()) < RECOVERS_WITHIN_MS
  }

  /** Returns when a node has last done something new. */
  lastChangeMs(): number {
    return Math.max(this.newsFor(null), ...this.all.map(({ activity }) => activity?.lastMs ?? 0))
  }

  /** Returns the ports that the image of a node names. */
  exposedBy({ node, service }: Watched): number[] {
    return isContainer(service) ? this.containers.project.specOf(node.id).imagePorts : []
  }

  /** Ends after one more look. It shows the exits that were not judged yet, which may be why something has failed. */
  async end(): Promise<void> {
    this.ending.abort()
    await this.watching
    if (!this.trial.isAborted()) for (const one of this.down()) if (!mayBeStep(one)) this.showExit(one)
  }

  private async watch(): Promise<void> {
    const pauseMs = Math.max(LOOK_EVERY_MS, PAUSE_PER_NODE_MS * this.all.length)
    for (let isLast = false; !isLast && !this.trial.isOver(); await delay(pauseMs)) {
      isLast = this.ending.signal.aborted
      await this.look()
      if (this.trial.isOver()) return
      this.trial.cluster.startDue((id) => this.hasSettled(this.of(id)))
      this.judgeExits(isLast)
      for (const one of this.all.filter(({ node }) => node.state !== 'down')) this.judgeStart(one)
    }
  }

  private async look(): Promise<void> {
    const { sidecars, links } = this.containers
    for (const { node } of this.all.filter(({ service }) => isContainer(service)))
      sidecars.open(node).catch((error: unknown) => this.fail(node.id, say.start.noLookout(node.id, errorText(error))))
    const seen = await sidecars.look()
    for (const traffic of directTrafficOf(seen)) this.direct.set(keyOf(traffic), traffic)
    const nowMs = performance.now()
    for (const one of this.all.filter(({ activity }) => activity !== null)) {
      one.sockets = seen.find(({ node }) => node === one.node.id)?.sockets ?? one.sockets
      const ports = one.sockets?.ports ?? []
      if (ports.some((port) => !one.activity!.ports.has(port)) && one.exits.length < EXITS_MAX) one.newsMs = nowMs
      const cpuMs = isContainer(one.service) ? (one.node.child as RunningContainer).cpuMs : 0
      one.activity!.see(nowMs, { ports, lines: one.output.read(OUTPUT_BYTES_MAX), cpuMs })
    }
    await Promise.all(seen.flatMap(({ service, sockets }) => sockets.ports.map((port) => links.addPort(service, port))))
  }

  /** @returns whether the event needs no step. A container counts as ready only when it has started */
  private notice(event: RunEvent): boolean {
    if (event.kind === 'leak') return true // a survey has no links, and reports what passes none itself
    if (event.kind !== 'node-started' && event.kind !== 'node-ready' && event.kind !== 'node-exited') return false
    const one = this.of(event.node)
    const nowMs = performance.now()
    if (event.kind === 'node-started') started(one)
    else if (event.kind === 'node-ready' && !isContainer(one.service)) one.newsMs = nowMs
    else if (event.kind === 'node-exited' && !event.expected) {
      const how = endingOf(event)
      const hasServed = nowMs > this.upMs && one.activity!.ports.size > 0
      one.exits.push({ atMs: nowMs, isClean: event.code === 0 && !hasServed, how })
      one.activity = one.sockets = null
      if (mayBeStep(one) && !event.restarts) this.endAsStep(one)
      if (this.trial.cluster.runnerOf(event.node).startFailure()) this.showExit(one)
    }
    return one.exits.length > 0 || (event.kind === 'node-ready' && isContainer(one.service))
  }

  private hasStarted(one: Watched): boolean {
    const lacksPort = one.sockets !== null && missingPorts(one.service, one.sockets).length > 0
    return this.hasSettled(one) && (!lacksPort || isLate(one))
  }

  /** Whether those that wait for a node can start. If its port is still missing, it may be waiting for one of them. */
  private hasSettled(one: Watched): boolean {
    const { node, service, sockets, activity } = one
    if (one.isStep || !isContainer(service)) return one.isStep || node.state === 'running'
    if (node.state === 'down' || sockets === null) return false
    const { written, expected, ports } = service.composed!
    const [main] = Object.values(ports)
    if (main !== undefined && sockets.ports.includes(main)) return node.state === 'running'
    // A node that waits for the wrong port never becomes ready. One without a port waits for its health check.
    if (node.state !== 'running' && (main === undefined || written.kind === 'server')) return false
    if (written.kind === 'worker' || isLate(one)) return true
    const named = [...expected.ports, ...this.exposedBy(one)]
    const hints = {
      listens: sockets.ports.length + sockets.loopbackPorts.length > 0,
      isExpected: named.length > 0 && !named.some((port) => sockets.ports.includes(port)),
      isDeclared: main !== undefined,
      hasCalled: this.hasCalled(one),
    }
    return performance.now() - activity!.lastMs >= patienceMs(hints)
  }

  private hasCalled({ service }: Watched): boolean {
    const { name } = service
    const isDirect = [...this.direct.values()].some(({ link }) => callerOf(link) === name)
    return isDirect || this.containers.links.seen().some(({ from }) => from === name)
  }

  /** Returns the nodes that run, and have not finished starting. */
  private unstarted(): Watched[] {
    return this.all.filter((one) => one.node.state !== 'down' && !this.hasStarted(one))
  }

  /**
   * A node may have exited because it came too early. So it is judged only when the others have started, and it gets
   * another start if something has changed since its last one, whatever its restart policy says.
   */
  private judgeExits(isLast: boolean): void {
    const { cluster, runningSteps } = this.trial
    const down = this.down()
    const isOthersTurn = this.unstarted().some((one) => !this.hasSettled(one)) || runningSteps.size > 0
    const hasTime = (one: Watched): boolean => !isLast && !isLate(one)
    if (isOthersTurn && down.every(hasTime)) return
    const early = down.filter((one) => hasTime(one) && this.upMs === Infinity && one.lastStartMs < this.newsFor(one))
    for (const { node } of early) cluster.startNode(node.id)
    const mayReturn = (one: Watched): boolean =>
      hasTime(one) &&
      cluster.restarts.isPlanned(one.node.id) &&
      one.exits.filter(({ atMs }) => atMs > this.newsFor(one)).length < EXITS_MAX
    if (early.length > 0 || down.some(mayReturn)) return
    const steps = down.filter(mayBeStep)
    for (const one of steps) this.endAsStep(one)
    if (steps.length > 0 && !isLast) return
    const mayAwaitPort = (one: Watched): boolean =>
      hasTime(one) && this.unstarted().some(({ service }) => !service.after.includes(one.service.name))
    for (const one of this.down()) if (!mayAwaitPort(one)) this.showExit(one)
  }

  /** Returns when another node has last opened a port, or a step has ended. */
  private newsFor(one: Watched | null): number {
    return Math.max(
      0,
      ...this.trial.endedSteps.values(),
      ...this.all.map((other) => (other === one ? 0 : other.newsMs)),
    )
  }

  /** Returns the nodes that have exited by themselves, and are no steps. */
  private down(): Watched[] {
    return this.all.filter(({ node, exits, isStep }) => node.state === 'down' && exits.length > 0 && !isStep)
  }

  private showExit(one: Watched): void {
    if (one.shown !== 'failed') this.trial.showExit(one.node.id, one.exits.at(-1)!.how)
    one.shown = 'failed'
  }

  private endAsStep(one: Watched): void {
    const { node, service, lastStartMs, exits } = one
    one.isStep = true
    one.newsMs = performance.now()
    this.trial.cluster.restarts.cancel(node.id)
    const answer = message.workers.trial.ended(exits.at(-1)!.atMs - lastStartMs)
    this.trial.report({ step: 'once', node: node.id, answer, ok: true, remedy: say.start.once(service.name) })
  }

  /** Shows that a node has started. Fails one that is not ready in time, or that listens elsewhere than where requests and callers need it. */
  private judgeStart(one: Watched): void {
    const { node, service, sockets, activity } = one
    const [main] = Object.values(service.composed!.ports)
    const isSettled = sockets !== null && performance.now() - activity!.lastMs > RECOVERS_WITHIN_MS
    const step = { step: 'ready', node: node.id } as const
    if (this.hasStarted(one)) {
      if (one.shown === null && isContainer(service)) this.trial.report({ ...step, ok: true })
      one.shown = 'ready'
      return
    }
    if (isSettled && service.composed!.written.kind === 'server' && !sockets.ports.includes(main!)) {
      const [other] = sockets.ports
      if (sockets.loopbackPorts.includes(main!))
        return this.trial.report({
          ...step,
          answer: say.ports.loopback([main!]),
          remedy: say.ports.listenOnAll(service.name),
        })
      if (other !== undefined && service.composed!.written.port === null) {
        const answer = message.services.trial.listensElsewhere(sockets.ports.join(', '), main!)
        return this.trial.report({ ...step, answer, remedy: say.ports.namePort(service.name, other) })
      }
    }
    if (isLate(one)) this.trial.showUnready(node.id)
  }

  private showWaiting(names: readonly string[]): void {
    const services = [...new Set(names)]
    if (services.length > 0 && services.join() !== this.waitingFor)
      this.trial.options.onProgress?.(say.start.waitingFor(services))
    this.waitingFor = services.join()
  }

  private fail(node: string, remedy: Message): void {
    if (!this.trial.isOver()) this.trial.report({ step: 'ports', node, remedy })
  }

  private of(id: string): Watched {
    return this.all.find(({ node }) => node.id === id)!
  }
}

function started(one: Watched): void {
  const nowMs = performance.now()
  one.firstStartMs = Math.min(one.firstStartMs, nowMs)
  one.lastStartMs = nowMs
  one.activity = new Activity(nowMs)
}

const isLate = ({ firstStartMs, service }: Watched): boolean =>
  performance.now() - firstStartMs > service.description.readyWithinMs

const mayBeStep = ({ service, exits }: Watched): boolean =>
  isContainer(service) && service.composed!.written.kind === null && exits.at(-1)!.isClean
