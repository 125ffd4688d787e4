/**
 * `system try` for services. It starts them as a run does, sends each named request, and shows which links these
 * requests have used.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { asMessage, isAbout, message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { sendable } from '@shared/plan/load/workload'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { entryNodes } from '@shared/plan/topology/services'
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import { endsOf } from '@shared/run/figures/impact'
import type { RunEvent } from '@shared/run/records/event'
import { isApplication, namedRequestsOf, type Service, servicesAndSteps, textFor } from '@shared/system/description'
import type { NamedWorkload } from '@shared/system/named/request'
import { addressText } from '@shared/system/sections/addresses'
import { originOf, originText, takesVariables } from '@shared/system/sections/origins'
import { withPort } from '@shared/system/texts/command'
import { type Configured, sceneOf } from '@shared/system/texts/scenes'
import type { Secrets } from '@shared/system/texts/secrets'
import { Cluster } from '../../../cluster/cluster'
import { LinkUse } from '../../../cluster/link-use'
import type { StepState } from '../../../cluster/startup'
import { monitoringOf } from '../../../cluster/system'
import type { Lab } from '../../../lab'
import { RunClock } from '../../../processes/clock'
import { logEnd, logTail } from '../../../processes/logs'
import { isAccepting } from '../../../processes/ports'
import { type Bypass, howToLink } from '../links/bypasses'
import { askedText } from '../nodes/ask'
import { commandsOf, findPrograms } from '../nodes/commands'
import { type Described, describedSystem } from '../system'
import { certificateHint, unansweredCalls } from '../third-parties/findings'
import { isSpare, standInLinks } from '../third-parties/unused-stand-ins'
import { checkNamedRequests } from './requests'
import {
  ASK_EVERY_MS,
  inLab,
  LOG_LINES,
  openPortSteps,
  type SentTo,
  startStep,
  stepOf,
  stopStep,
  type TrialOptions,
  type TrialSteps,
} from './steps'
import { usualPortRemedies } from './usual-ports'

const say = message.services.trial
const ofWorkers = message.workers.trial

/** Links report several times a second, and a service may call another one after it has answered. */
const USED_WITHIN_MS = 1_500
/** A worker may still be loading, or may ask for jobs only every few seconds. */
const USED_BY_WORKER_WITHIN_MS = 5_000
const REPORTED_WITHIN_MS = 300
/** A service that listens elsewhere for so long will hardly open the right port. */
const WRONG_PORT_FOR_MS = 10_000
/** Most servers listen by then. */
const NO_PORT_FOR_MS = 10_000
const BYPASSES_EVERY_MS = 500
const GROUP = 'client'

/** @returns whether no step failed. @throws FaultlineError `missing` for a program that is not installed */
export async function tryServices(options: TrialOptions, secrets: Secrets): Promise<boolean> {
  const plan = planFor(options)
  findPrograms(options, plan.cluster.services)
  const logs = [...plan.cluster.nodes.map(({ id }) => id), ...options.description.steps.map(({ name }) => name)]
  return inLab(options, logs, (lab) => new ServicesTrial(options, plan, secrets, lab).run())
}

/** Returns a plan without faults, which gives the nodes for these settings. */
function planFor({ description, settings }: Configured): Plan {
  const chosen = Object.entries(settings).map(([name, text]) =>
    description.settings[name]!.kind === 'choice' ? `${name}: ${JSON.stringify(text)}` : `${name}: ${text}`,
  )
  const text = `faultline: 1\ntitle: trial\ncluster: { system: ./trial.yaml, settings: { ${chosen.join(', ')} } }\n`
  const { plan, problems } = parsePlan(text, () => ({ description }))
  if (plan) return plan
  throw new FaultlineError(
    'usage',
    message.systems.sentence(problems.find(({ severity }) => severity === 'error')!.message),
  )
}

class ServicesTrial {
  private readonly cluster: Cluster
  private readonly system: Described
  /** what has passed the links since the first request */
  private use = new LinkUse()
  private readonly useSinceStart = new LinkUse()
  private readonly bypasses = new Map<string, Bypass>()
  private sent: SentTo[] = []
  private hasFailed = false

  constructor(
    private readonly options: TrialOptions,
    private readonly plan: Plan,
    secrets: Secrets,
    readonly lab: Lab,
  ) {
    const { nodes, services, raft } = plan.cluster
    const { description, home, settings } = options
    const system = describedSystem({ description, home, settings }, secrets)
    const observed = { reportEveryMs: plan.observe.everyMs, ...monitoringOf(plan) }
    this.cluster = new Cluster(
      lab,
      new RunClock(),
      { system, nodes, services, raft, baseToxics: [], groups: [GROUP], direct: false, ...observed },
      {
        event: (event) => this.show(event),
        step: (name, state) => this.showStep(name, state),
        linkRecords: (calls, traffic) => [this.use, this.useSinceStart].forEach((use) => use.add(calls, traffic)),
        broken: (what) => this.report({ step: 'start', remedy: asMessage(what) }),
      },
    )
    this.system = this.cluster.system as Described
  }

  async run(): Promise<boolean> {
    const { cluster } = this
    try {
      await cluster.start()
      if (await this.becomesReady()) {
        await delay(REPORTED_WITHIN_MS)
        this.use = new LinkUse() // without migrations, and connections that a pool opens at its start
        this.sent = await this.sendRequests()
        if (!this.isAborted()) await this.checkLinks()
        const nodes = cluster.nodes.map(({ id }) => id)
        for (const step of await openPortSteps(this.system.nodeProcesses, nodes)) this.report(step)
      }
      await this.checkThirdParties()
    } finally {
      const left = await cluster.stop()
      await cluster.stopProxies()
      if (left.length > 0) this.report(stopStep(message.grammar.series(left)))
    }
    return !this.hasFailed && !this.isAborted()
  }

  readonly report: TrialSteps['report'] = (given) => {
    const step = stepOf(given)
    this.hasFailed ||= !step.ok && !step.warning
    this.options.onStep(step)
  }

  isAborted(): boolean {
    return this.options.isAborted()
  }

  outputOf(node: string): Text {
    return this.cluster.node(node).pid === null && sceneOf(this.system.scenes, node).service!.at
      ? say.seeOwnLog
      : logTail(this.lab.logFile(node), LOG_LINES)
  }

  private show(event: RunEvent): void {
    if (event.kind === 'leak') this.report({ step: 'links', answer: event.what, warning: true })
    if (event.kind === 'node-started') this.showStart(event.node)
    if (event.kind === 'node-ready') {
      const scene = sceneOf(this.system.scenes, event.node)
      const [check] = scene.service!.part ? [] : scene.description.ready
      const { kind, readyLine } = scene.service!
      const request = check ? askedText(check.ask, scene, event.node, {}) : null
      const pattern = readyLine === null ? null : `ready.logs ${readyLine}`
      const remedy = kind === 'worker' && pattern === null ? ofWorkers.readyAsItRuns : null
      this.report({ step: 'ready', node: event.node, request, pattern, remedy, ok: true })
    }
    if (event.kind === 'node-exited' && !event.expected) {
      const { node, code, signal } = event
      const how = signal ?? message.processes.exitCode(code)
      const failure = this.cluster.runnerOf(node).startFailure()
      const remedy = failure
        ? asMessage(failure.text)
        : this.withCauses(node, say.exited(node, how, this.outputOf(node)))
      this.report({ step: 'start', node, remedy })
    }
  }

  private showStep(node: string, state: StepState): void {
    if (state.is === 'running') return this.showStart(node)
    if (state.is === 'done') return this.report({ step: 'once', node, answer: ofWorkers.ended(state.tookMs), ok: true })
    // The end of a trial that has failed or was stopped also ends its step.
    if (this.hasFailed || this.isAborted() || !(state.error instanceof FaultlineError)) return
    const { text, remedy } = state.error
    this.report({ step: 'once', node, remedy: remedy ? message.grammar.sentences([text, remedy]) : asMessage(text) })
  }

  private showStart(node: string): void {
    const scene = sceneOf(this.system.scenes, node)
    const { at, canned } = scene.service!
    if (canned) return this.report({ step: 'start', node, ok: true })
    if (at) return this.report({ step: 'running', node, request: addressText(at), ok: true })
    for (const command of commandsOf({ ...scene, secrets: undefined }, node))
      this.report(startStep(command, withPort(textFor(scene.description.run[command.name]!, node)!)))
  }

  private async becomesReady(): Promise<boolean> {
    const watching = new AbortController()
    const watches = [this.watchPorts(watching.signal), this.watchForWorkers(watching.signal)]
    try {
      await this.cluster.ready(() => this.hasFailed || this.isAborted())
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      if (!this.hasFailed) this.explain(error)
    } finally {
      watching.abort()
      await Promise.all(watches)
    }
    return !this.hasFailed && !this.isAborted()
  }

  private explain({ text, remedy }: FaultlineError): void {
    const waiting = this.cluster.nodes.filter(({ state }) => state === 'starting')
    if (remedy !== null || waiting.length === 0)
      return this.report({ step: 'ready', answer: text, remedy: remedy === null ? null : asMessage(remedy) })
    for (const { id: node } of waiting) {
      const answer = this.system.readiness.waitsFor(node)
      const advice = isAbout(answer ?? '', 'workers.ready.noLine') ? ofWorkers.noLine : say.notReady
      this.report({ step: 'ready', node, answer, remedy: this.withCauses(node, advice(node, this.outputOf(node))) })
    }
  }

  /** Puts what the output of a node shows before the general remedy for its failed start. */
  private withCauses(node: string, remedy: Message): Message {
    const { service } = sceneOf(this.system.scenes, node)
    const output = isApplication(service) ? logEnd(this.lab.logFile(node)) : ''
    const causes = usualPortRemedies(service!, this.options.description.services, output)
    return causes.length === 0 ? remedy : message.grammar.sentences([...causes, remedy])
  }

  /** Notices a service that ignores PORT, long before its time to start is over. */
  private async watchPorts(signal: AbortSignal): Promise<void> {
    const sinceMs = new Map<string, number>()
    while (await delay(5 * ASK_EVERY_MS, true, { signal }).catch(() => false))
      for (const { id: node, http } of this.cluster.nodes.filter(({ state }) => state === 'starting')) {
        if (sceneOf(this.system.scenes, node).service!.kind !== 'server') continue
        const ports = (await this.system.nodeProcesses.listenersOf(node)).map(({ port }) => port)
        if (ports.length === 0 || (await isAccepting(http))) continue
        if (!sinceMs.has(node)) sinceMs.set(node, performance.now())
        if (performance.now() - sinceMs.get(node)! < WRONG_PORT_FOR_MS || this.hasFailed) continue
        const answer = say.listensElsewhere(ports.join(', '), http)
        const problem = ports.includes(http)
          ? { answer: say.otherHost(http), remedy: say.listenOnLoopback }
          : { answer, remedy: say.passPort(ports[0]!) }
        this.report({ step: 'ready', node, ...problem })
      }
  }

  /** Notices a worker without `port: none`. It may also be a slow server, so the trial goes on. */
  private async watchForWorkers(signal: AbortSignal): Promise<void> {
    const { description } = this.options
    const needed = [...namedRequestsOf(description), ...servicesAndSteps(description).flatMap(({ calls }) => calls)]
    const sinceMs = new Map<string, number>()
    const unneeded = new Set(
      description.services
        .filter(
          ({ name, kind, at, canned }) => kind === 'server' && !at && !canned && !needed.some(({ to }) => to === name),
        )
        .map(({ name }) => name),
    )
    while (await delay(5 * ASK_EVERY_MS, true, { signal }).catch(() => false))
      for (const { id: node } of this.cluster.nodes.filter(({ state }) => state === 'starting')) {
        const { name } = sceneOf(this.system.scenes, node).service!
        if (!sinceMs.has(node)) sinceMs.set(node, performance.now())
        if (performance.now() - sinceMs.get(node)! < NO_PORT_FOR_MS || !unneeded.delete(name)) continue
        if ((await this.system.nodeProcesses.listenersOf(node)).length > 0) continue
        const answer = ofWorkers.noPortYet(NO_PORT_FOR_MS)
        this.report({ step: 'ready', node, answer, warning: true, remedy: ofWorkers.mayBeWorker(name) })
      }
  }

  private async sendRequests(): Promise<SentTo[]> {
    const { cluster, options, plan } = this
    if (options.sendRequests) {
      const portOf = (service: string): number =>
        cluster.node(plan.cluster.services.find(({ name }) => name === service)!.nodes[0]!).http
      return this.watchingBypasses(options.sendRequests({ portOf, token: this.lab.token }))
    }
    const entries = entryNodes(plan).map((id) => ({ id, port: cluster.clientPort(GROUP, id) }))
    await checkNamedRequests(this, this.system.clients.described as NamedWorkload, entries, () =>
      this.lookForBypasses(),
    )
    return sendable(namedRequestsOf(options.description)).map(({ to, http }) => ({
      to,
      route: `${http?.method} ${http?.path}`,
    }))
  }

  private async watchingBypasses<T>(work: Promise<T>): Promise<T> {
    const ended = Promise.allSettled([work]).then(() => true)
    for (let hasEnded = false; !hasEnded; await this.lookForBypasses())
      hasEnded = await Promise.race([ended, delay(BYPASSES_EVERY_MS, false)])
    return work
  }

  private async lookForBypasses(): Promise<void> {
    for (const bypass of await this.system.bypasses()) this.bypasses.set(bypass.link, bypass)
  }

  private async checkLinks(): Promise<void> {
    const { services } = this.options.description
    const named = (wanted: string): Service => services.find(({ name }) => name === wanted)!
    const links = services.flatMap((service) =>
      service.calls.map((call) => ({ service, call, link: `${service.name}->${call.to}` })),
    )
    const sinceMs = performance.now()
    const isAwaited = ({ service, link }: { service: Service; link: string }): boolean =>
      !this.isUsedByRequests(link) &&
      performance.now() - sinceMs < (service.kind === 'worker' ? USED_BY_WORKER_WITHIN_MS : USED_WITHIN_MS)
    while (links.some(isAwaited) && !this.isAborted()) await delay(ASK_EVERY_MS)
    await this.cluster.relay.finish()
    const toStandIns = standInLinks(services)
    for (const { service, call, link } of links.filter((one) => !this.bypasses.has(one.link))) {
      const { calls, connections, bytes } = this.use.of(link)
      const step = { step: 'link', request: link } as const
      const called = named(call.to)
      const remedy = howToLink(service, called, call)
      const note = service.kind === 'worker' ? ofWorkers.workUnchecked(service.name) : null
      const [unused, ifItShould] =
        service.kind === 'worker'
          ? [ofWorkers.idleLink(service.name), ofWorkers.ifJobNeedsIt]
          : [say.unused, say.ifItShould]
      if (this.isUsedByRequests(link))
        this.report({
          ...step,
          answer: say.used(calls, connections, bytes),
          ok: true,
          remedy: certificateHint(service, called, call) ?? note,
        })
      else if (!isSpare(link, toStandIns, (other) => this.isUsedByRequests(other)))
        this.report({
          ...step,
          answer: calls > 0 ? say.onlyChecks : unused,
          warning: true,
          unused: true,
          remedy: call.isByName ? remedy : ifItShould(remedy),
        })
    }
    for (const { link, isDescribed, what, remedy } of this.bypasses.values())
      this.report({ step: 'link', request: link, answer: what, warning: !isDescribed, remedy })
    const linked = [...links, ...this.bypasses.values()].flatMap(({ link }) => endsOf(link))
    for (const { name, nodes, isWorker } of this.plan.cluster.services) {
      const origin = services.some(takesVariables) && originOf(named(name))
      const advice = isWorker ? ofWorkers.linkWorker : say.linkOrRemove
      if (!linked.includes(name) && !this.sent.some(({ to }) => to === name))
        this.report({
          step: 'link',
          node: nodes[0]!,
          answer: say.unreached(name),
          warning: true,
          remedy: origin ? message.thirdParties.run.listUnderCalls(name, originText(origin)) : advice(name),
        })
    }
  }

  /** Also after a start that has failed, since such a call may be the cause. */
  private async checkThirdParties(): Promise<void> {
    await this.cluster.relay.finish()
    const unanswered = unansweredCalls(this.options.description.services, this.useSinceStart)
    for (const { service, what, remedy } of [...this.system.httpsProxy.findings, ...unanswered])
      this.report({ step: 'link', node: service, answer: what, warning: true, remedy })
  }

  /** Health checks don't count, unless a request asks for that route itself. */
  private isUsedByRequests(link: string): boolean {
    const { routes, bytes } = this.use.of(link)
    const isSent = (route: string): boolean => this.sent.some((one) => one.route === route)
    return routes.size === 0 ? bytes > 0 : [...routes].some((route) => !isNamedAsCheck(route) || isSent(route))
  }
}
