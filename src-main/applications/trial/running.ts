/** Services that run for a trial: starts them as a run does, shows what becomes of them, and sends the requests. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { asMessage, isAbout, message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { sendable } from '@shared/workload/workload'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { entryNodes } from '@shared/plan/topology/services'
import type { RunEvent } from '@shared/run/records/event'
import { composeWithout } from '@shared/descriptions/compose/choice'
import { isApplication, isContainer, namedRequestsOf, textFor } from '@shared/descriptions/description'
import type { NamedWorkload } from '@shared/descriptions/named/request'
import { addressText } from '@shared/descriptions/sections/addresses'
import { withPort } from '@shared/descriptions/texts/command'
import { type Configured, contextOf } from '@shared/descriptions/texts/contexts'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import { Cluster } from '../../cluster/cluster'
import { LinkUse } from '../../cluster/link-use'
import type { StepState } from '../../cluster/startup'
import { monitoringOf } from '../../cluster/system'
import type { Lab } from '../../lab/lab'
import { RunClock } from '../../lab/processes/clock'
import { logEnd, logTail } from '../../lab/processes/logs'
import { endingOf } from '../../lab/processes/processes'
import type { Bypass } from '../links/bypasses'
import { askedText } from '../nodes/ask'
import { commandsOf, findPrograms } from '../nodes/commands'
import { type Described, describedSystem } from '../system'
import { unansweredCalls } from '../third-parties/findings'
import { checkNamedRequests, type Repeating } from './requests'
import {
  inLab,
  LOG_LINES,
  REPORTED_WITHIN_MS,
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

const BYPASSES_EVERY_MS = 500
const GROUP = 'client'

/**
 * Lets `work` use services that are not started yet, and stops them afterwards.
 *
 * @returns whether no step failed
 * @throws FaultlineError `missing` for a program that is not installed
 */
export function withServices(
  options: TrialOptions,
  secrets: Secrets,
  work: (trial: RunningTrial) => Promise<void>,
): Promise<boolean> {
  const plan = planFor(options)
  findPrograms(options, plan.cluster.services)
  const logs = [...plan.cluster.nodes.map(({ id }) => id), ...options.description.steps.map(({ name }) => name)]
  return inLab(options, logs, async (lab) => {
    const trial = new RunningTrial(options, plan, secrets, lab)
    try {
      await work(trial)
    } finally {
      await trial.stop()
    }
    return !trial.isOver()
  })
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

export class RunningTrial {
  readonly cluster: Cluster
  readonly system: Described
  /** what has passed the links since the first request */
  use = new LinkUse()
  readonly useSinceStart = new LinkUse()
  readonly bypasses = new Map<string, Bypass>()
  sent: SentTo[] = []
  readonly runningSteps = new Set<string>()
  /** by the steps that have succeeded: when they have ended, as `performance.now()` */
  readonly endedSteps = new Map<string, number>()
  hasFailed = false
  /** Returns whether the caller takes care of an event, so that it gives no step. */
  intercept: (event: RunEvent) => boolean = () => false

  constructor(
    readonly options: TrialOptions,
    readonly plan: Plan,
    secrets: Secrets,
    readonly lab: Lab,
  ) {
    const { nodes, services, raft } = plan.cluster
    const { description, home, settings, followsCommits = false } = options
    const system = describedSystem({ description, home, settings }, secrets)
    const observed = { reportEveryMs: plan.observe.everyMs, ...monitoringOf(plan), followsCommits }
    this.cluster = new Cluster(
      lab,
      new RunClock(),
      { system, nodes, services, raft, baseToxics: [], groups: [GROUP], direct: false, ...observed },
      {
        event: (event) => this.intercept(event) || this.show(event),
        step: (name, state) => this.showStep(name, state),
        linkRecords: (calls, traffic) => [this.use, this.useSinceStart].forEach((use) => use.add(calls, traffic)),
        broken: (what) => this.report({ step: 'start', remedy: asMessage(what) }),
      },
    )
    this.system = this.cluster.system as Described
  }

  readonly report: TrialSteps['report'] = (given) => {
    const step = stepOf(given)
    const isFirstFailure = !step.ok && !step.warning && !this.hasFailed
    const hindrance = isFirstFailure && this.system.readiness.hindrance?.()
    this.hasFailed ||= isFirstFailure
    this.options.onStep(
      hindrance ? { ...step, remedy: message.grammar.lines([step.remedy ?? [], hindrance].flat()) } : step,
    )
  }

  isAborted(): boolean {
    return this.options.isAborted()
  }

  /** Whether a step has failed, or a person has stopped the trial. */
  isOver(): boolean {
    return this.hasFailed || this.isAborted()
  }

  outputOf(node: string): Text {
    return contextOf(this.system.contexts, node).service!.at
      ? say.seeOwnLog
      : logTail(this.lab.logFile(node), LOG_LINES)
  }

  /** Resolves when all services are ready, or the trial is over. */
  async untilReady(): Promise<void> {
    try {
      await this.cluster.ready(() => this.isOver())
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      if (!this.hasFailed) this.explain(error)
    }
  }

  /** Counts the use of links from now on: without migrations, and connections that a pool opens at its start. */
  async beginUse(): Promise<void> {
    await delay(REPORTED_WITHIN_MS)
    this.use = new LinkUse()
  }

  /** Sends the requests of the description, or lets the user send theirs. */
  async sendRequests(repeating?: Repeating): Promise<void> {
    this.sent = await this.send(repeating)
  }

  /** Fails the trial for a node that has exited by itself. */
  showExit(node: string, how: Text): void {
    const failure = this.cluster.runnerOf(node).startFailure()
    const remedy = failure ? asMessage(failure.text) : this.withCauses(node, say.exited(node, how, this.outputOf(node)))
    this.report({ step: 'start', node, remedy })
  }

  /** Fails the trial for a node that is not ready in time. */
  showUnready(node: string): void {
    const answer = this.system.readiness.waitsFor(node)
    const advice = isAbout(answer ?? '', 'workers.ready.noLine') ? ofWorkers.noLine : say.notReady
    this.report({ step: 'ready', node, answer, remedy: this.withCauses(node, advice(node, this.outputOf(node))) })
  }

  /** Also after a start that has failed, since such a call may be the cause. */
  async checkThirdParties(): Promise<void> {
    await this.cluster.relay.finish()
    const unanswered = unansweredCalls(this.options.description.services, this.useSinceStart)
    const stopped = this.system.containers?.egress?.findings ?? []
    for (const { service, what, remedy } of [...stopped, ...this.system.httpsProxy.findings, ...unanswered])
      this.report({ step: 'link', node: service, answer: what, warning: true, remedy })
  }

  async stop(): Promise<void> {
    const left = await this.cluster.stop()
    await this.cluster.stopProxies()
    if (left.length > 0) this.report(stopStep(message.grammar.series(left)))
  }

  private show(event: RunEvent): void {
    if (event.kind === 'leak') this.report({ step: 'links', answer: event.what, warning: true })
    if (event.kind === 'note' && isAbout(event.text, 'containerNodes.health.givenUp'))
      this.report({ step: 'ready', answer: event.text, warning: true })
    if (event.kind === 'node-started') this.showStart(event.node)
    if (event.kind === 'node-ready') {
      const context = contextOf(this.system.contexts, event.node)
      const [check] = context.service!.part ? [] : context.description.ready
      const { kind, readyLine } = context.service!
      const request = check ? askedText(check.ask, context, event.node, {}) : null
      const pattern = readyLine === null ? null : `ready.logs ${readyLine}`
      const remedy = kind === 'worker' && pattern === null ? ofWorkers.readyAsItRuns : null
      this.report({ step: 'ready', node: event.node, request, pattern, remedy, ok: true })
    }
    if (event.kind === 'node-exited' && !event.expected) this.showExit(event.node, endingOf(event))
  }

  private showStep(node: string, state: StepState): void {
    this.runningSteps[state.is === 'running' ? 'add' : 'delete'](node)
    if (state.is === 'done') this.endedSteps.set(node, performance.now())
    if (state.is === 'running') return this.showStart(node)
    if (state.is === 'done') return this.report({ step: 'once', node, answer: ofWorkers.ended(state.tookMs), ok: true })
    // The end of a trial that has failed or was stopped also ends its step.
    if (this.isOver() || !(state.error instanceof FaultlineError)) return
    const { text, remedy } = state.error
    this.report({ step: 'once', node, remedy: remedy ? message.grammar.sentences([text, remedy]) : asMessage(text) })
  }

  private showStart(node: string): void {
    const context = contextOf(this.system.contexts, node)
    const { at, canned } = context.service!
    if (canned || isContainer(context.service)) return this.report({ step: 'start', node, ok: true })
    if (at) return this.report({ step: 'running', node, request: addressText(at), ok: true })
    for (const command of commandsOf({ ...context, secrets: undefined }, node))
      this.report(startStep(command, withPort(textFor(context.description.run[command.name]!, node)!)))
  }

  private explain({ text, remedy }: FaultlineError): void {
    const waiting = this.cluster.nodes.filter(({ state }) => state === 'starting')
    if (remedy !== null || waiting.length === 0)
      return this.report({ step: 'ready', answer: text, remedy: remedy === null ? null : asMessage(remedy) })
    for (const { id } of waiting) this.showUnready(id)
  }

  /** Puts what the output of a node shows before the general remedy for its failed start. A container can be left out. */
  private withCauses(node: string, remedy: Message): Message {
    const { service } = contextOf(this.system.contexts, node)
    if (isContainer(service)) {
      const without = message.surveys.start.without(service!.name, composeWithout(this.options.description, service!))
      return message.grammar.lines([remedy, this.cluster.runnerOf(node).startRemedy ?? [], without].flat())
    }
    const output = isApplication(service) ? logEnd(this.lab.logFile(node)) : ''
    const causes = usualPortRemedies(service!, this.options.description.services, output)
    return causes.length === 0 ? remedy : message.grammar.sentences([...causes, remedy])
  }

  private async send(repeating?: Repeating): Promise<SentTo[]> {
    const { cluster, options, plan } = this
    if (options.sendRequests) {
      const portOf = (service: string): number =>
        cluster.node(plan.cluster.services.find(({ name }) => name === service)!.nodes[0]!).http
      return this.watchingBypasses(options.sendRequests({ portOf, token: this.lab.token }))
    }
    const entries = entryNodes(plan).map((id) => ({ id, port: cluster.clientPort(GROUP, id) }))
    await checkNamedRequests(
      this,
      this.system.clients.described as NamedWorkload,
      entries,
      () => this.lookForBypasses(),
      repeating,
      { nodes: cluster.nodes.map(({ id, http }) => ({ id, port: http })), data: this.system.data },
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
}
