/** Sends the requests that have no fault, brings the system back to work after a round, and keeps the records. */
import type { NamedWorkload } from '@shared/descriptions/named/request'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import { traitsOf } from '@shared/protocols/protocols'
import type { BrokenLink } from '@shared/run/in-force'
import type { Round, Target } from '@shared/run/records/round'
import type { TimeoutsSection } from '@shared/timeouts/settings'
import { CallNames } from '../../call-by-call/attempts/call-names'
import { Nodes, type Waiting } from '../../call-by-call/attempts/nodes'
import { createSender, prepareRequest } from '../../call-by-call/attempts/requests'
import type { Cluster } from '../../cluster/cluster'
import { withoutSecrets } from '../../lab/processes/logs'
import { LEARNED_MIN } from '../../load/named/form'
import type { HeldRequest, NamedSender } from '../../load/named/sender'
import { UsualAnswers } from '../../load/named/usual-answers'
import { QUIET_MS } from '../analysis/reactions'
import { type Survey, surveyRounds } from '../analysis/survey'
import { awaitsAnswer, keyOf, LATE_WITHIN_MS, lastEventMs, type Trace } from '../analysis/traces'
import { LiveRound, type RoundContext } from './live-round'
import { ReadValues } from './read-values'

const say = message.timeouts.run

/** Health checks and polls often come once a second. */
const IDLE_MS = 1_200
/** The first sending of a request may differ from the others, and two more show what varies. */
const USUAL_SENDINGS = 3
/** how long a request is watched for late calls in a system without workers */
const LATE_CALLS_MS = 250
/** A request without a fault that takes longer has failed. */
const ANSWER_WITHIN_MS = 15_000
/** A system gets this long to recover by itself. Then the callers are restarted, and it gets the longer time. */
export const [BY_ITSELF_MS, AFTER_RESTART_MS] = [3_000, 15_000]
/** Several clients of RabbitMQ connect again after 5 s. */
export const RECONNECTS_WITHIN_MS = 12_000
const [AGAIN_AFTER_MS, AGAIN_AFTER_MS_MAX] = [50, 500]

export interface BenchListener {
  /** says what happens next */
  step(what: Text): void
  round(round: Round): void
  /** is called between rounds, when all so far have been passed on */
  saved?(): void
  note(text: Text): void
}

export interface Recovery {
  /** the keys of the calls that were left out at first */
  leftOut: Set<string>
  hasRestarted: boolean
  /** by name: the requests that have failed until a restart, and have worked after it */
  cured: Map<string, Watch>
}

/** What a request without a fault has done when it was sent again and again. */
export interface Watch {
  works: boolean
  /** of its last sending, or of the request that it needs if that has failed */
  last: Trace
  watchedMs: number
}

export interface Watching {
  /** Returns for how long the request is sent again, given what its latest sending has done. */
  patience(this: void, last: Trace): number
  /** of the calls that it has to make */
  keys: readonly string[]
  /** a good answer counts even without these calls */
  isAnswerEnough: boolean
  /** gets the keys of those that a sending has not made */
  leftOut: Set<string>
  /** is sent in place of a request of its name with new values */
  again: HeldRequest | undefined
}

export class Bench implements RoundContext {
  readonly section: TimeoutsSection
  readonly nodes: Nodes
  readonly names: CallNames
  /** the requests that have stopped working, so that nothing more is asked with them */
  readonly broken = new Set<string>()
  readonly rounds: Round[] = []
  /** whether it asks only about failures, as in a check-up. That saves time wherever it can */
  readonly isBrief: boolean
  /** only a brief measurement goes by them */
  readonly readValues = new ReadValues()
  private readonly usualAnswers = new UsualAnswers()
  private readonly sender: NamedSender
  /** by request: the keys of the calls that it leaves out if it finds its values in a cache */
  private readonly savedByCache = new Map<string, string[]>()
  private lastPlain: Trace | null = null
  /** the latest round, and those that were in progress when it began */
  private live: LiveRound[] = []
  private savedCount = 0
  private surveyed: Survey | null = null
  private background: ReadonlySet<string> = new Set()
  private readonly endMs: number

  /** @param cluster is ready */
  constructor(
    readonly plan: Plan,
    readonly cluster: Cluster,
    readonly halt: Waiting,
    readonly listener: BenchListener,
  ) {
    this.section = plan.timeouts!
    this.isBrief = this.section.ask === 'failures'
    this.nodes = new Nodes(cluster, halt)
    this.names = new CallNames((text) => withoutSecrets(cluster.lab.credentials.scrub(text)))
    this.sender = createSender(plan, cluster, this.isBrief ? this.usualAnswers : undefined)
    this.endMs = performance.now() + this.section.budgetMs
  }

  /** Whether no further round may begin. */
  get isOver(): boolean {
    return this.halt.reason !== null || this.leftMs < (this.isBrief ? this.shortWaitMs : 0)
  }

  /** what is left of the budget */
  get leftMs(): number {
    return this.endMs - performance.now()
  }

  /** how long a brief measurement waits for what can't overlap with other waits */
  get shortWaitMs(): number {
    return this.section.longestMs / 2
  }

  get survey(): Survey {
    this.surveyed ??= surveyRounds(this.section, this.rounds)
    this.background = this.surveyed.background
    return this.surveyed
  }

  async open(purpose: Round['purpose']): Promise<LiveRound> {
    if (purpose === 'questions' || purpose === 'link') this.usualAnswers.noteFault(purpose, true)
    await this.nodes.bringBack()
    const round = await LiveRound.open(this, purpose, this.background)
    this.live = [...this.live.filter(({ hasEnded }) => !hasEnded), round]
    return round
  }

  get brokenLinks(): readonly BrokenLink[] {
    return this.live.flatMap(({ brokenLinks }) => brokenLinks)
  }

  /** Keeps the record of a round that has ended. One that a halt has interrupted is dropped. */
  keep(round: LiveRound, more: Pick<Round, 'reused' | 'closed'> = {}): void {
    if (this.halt.reason) return
    const record = { ...round.record(), ...more }
    this.rounds.push(record)
    for (const [at, request] of round.requests.entries())
      if (request && this.isRead(request.name)) this.readValues.note(request, round.sendings[at]!.answer)
    if (record.purpose !== 'aside') this.surveyed = null
  }

  /** Passes on the rounds that were kept. They must not change afterwards. */
  save(): void {
    for (const round of this.rounds.slice(this.savedCount)) this.listener.round(round)
    this.savedCount = this.rounds.length
    if (this.isBrief) this.surveyed = null // the recovery may have marked them
    this.listener.saved?.()
  }

  /** Returns the services that have exited by themselves, and were started again, since the last call. */
  takeCrashed(): string[] {
    return this.nodes.takeCrashed().map((node) => serviceOf(this.cluster.settings, node)!.name)
  }

  close(): void {
    this.sender.close()
  }

  /** Whether a request is sent by a client program. That takes one request at a time, and can't be made to leave. */
  usesProgram(request: string | null): boolean {
    const { requests } = this.cluster.system.clients.described as NamedWorkload
    return requests.some(({ name, http }) => name === request && http === null)
  }

  isRead(name: string): boolean {
    return this.plan.workload.requests.some((one) => one.name === name && one.isRead)
  }

  async markEnd(): Promise<void> {
    using round = await LiveRound.open(this, 'end', this.background)
    this.keep(round)
  }

  async watchIdle(): Promise<void> {
    this.listener.step(message.attempts.run.idle)
    using round = await this.open('idle')
    await round.watch(IDLE_MS)
    this.keep(round)
    this.background = this.survey.background
  }

  /** Sends a request a few times without a fault. */
  async learn(name: string): Promise<void> {
    this.listener.step(message.attempts.run.plain(name))
    const hasWorkers = this.plan.cluster.services.some(({ isWorker }) => isWorker)
    const lateMs = hasWorkers ? (this.isBrief ? IDLE_MS : LATE_WITHIN_MS) : LATE_CALLS_MS
    const isRead = this.isRead(name)
    let expected: string[] | null = null
    for (let left = this.isBrief ? LEARNED_MIN : USUAL_SENDINGS; left > 0 && !this.isOver; left--) {
      const request = await this.prepare(name, 'usual')
      if (!request) return
      const trace: Trace = await this.sendPlain(request, 'usual', expected, isRead ? LATE_CALLS_MS : lateMs)
      if (!trace.sending.answer) return
      expected = trace.calls.map(keyOf)
      if (this.isBrief && isRead && left === 1) await this.learnCacheHit(request, trace)
    }
  }

  /** If a read has filled a cache in a store, the same read shows which calls that saves. */
  private async learnCacheHit(request: HeldRequest, miss: Trace): Promise<void> {
    if (!miss.calls.some(({ kind, protocol }) => kind === 'write' && traitsOf(protocol).dataIn === 'keys')) return
    const { sending, calls } = await this.sendPlain(request, 'aside', [])
    const made = calls.map(keyOf)
    const saved = miss.calls.map(keyOf).filter((key) => !made.includes(key))
    if (sending.answer?.outcome === 'ok') this.savedByCache.set(request.name, saved)
  }

  /** Sends requests without a fault, and sends them again when their connections have been idle for a time. */
  async sendTwice(uses: readonly { link: string; request: string }[], idleMs: number): Promise<void> {
    const names = [...new Set(uses.map(({ request }) => request))]
    const requests: (HeldRequest | null)[] = []
    for (const name of [...names, ...names]) requests.push(await this.prepare(name))
    using round = await this.open('reuse')
    for (const [at, request] of requests.entries()) {
      const first = round.traces[at - names.length]
      if (first) await this.halt.orAfter(lastEventMs(first) + idleMs - round.nowMs())
      if (!request) return
      const index = round.send(request)
      await round.until(() => round.isAnswered(index), ANSWER_WITHIN_MS)
    }
    this.keep(round, { reused: uses.map(({ link }) => link) })
  }

  /**
   * Returns a request that is ready to be sent; null = one that it needs fails.
   * @param purpose `uncached`: it has to make its calls, so a read gets the values that were used longest ago
   */
  async prepare(name: string, purpose: 'usual' | 'aside' | 'uncached' = 'aside'): Promise<HeldRequest | null> {
    const send = async (needed: HeldRequest) => {
      const isLearned = purpose === 'usual' && !this.section.requests.includes(needed.name)
      const { sending } = await this.sendPlain(needed, isLearned ? 'usual' : 'aside', this.lateKeysOf(needed.name))
      return sending.answer ?? { outcome: 'unknown' as const }
    }
    let request = await prepareRequest(this.sender, name, send)
    if ('error' in request && !this.halt.reason) request = await prepareRequest(this.sender, name, send) // a login may have expired
    if ('error' in request) return null
    if (!this.isBrief || purpose === 'usual' || !this.isRead(name)) return request
    return this.readValues.choose(request, () => this.sender.hold(name), purpose === 'uncached')
  }

  /** Sends the requests of these calls without a fault until they work as before, and restarts the callers if they don't. */
  async recover(targets: readonly Target[], how: Partial<Watching> = {}): Promise<Recovery> {
    const { patience = () => BY_ITSELF_MS, isAnswerEnough = false } = how
    const leftOut = new Set<string>()
    const cured = new Map<string, Watch>()
    let hasRestarted = false
    for (const [name, own] of Map.groupBy(targets, ({ request }) => request)) {
      if (name === null || this.broken.has(name)) continue
      // Behind an open breaker, a fallback may give a good answer.
      const isCached = (one: Target): boolean => one.isCached || !!this.savedByCache.get(name)?.includes(keyOf(one))
      const keys = own.flatMap((one) => (isCached(one) && !isAnswerEnough ? [] : keyOf(one.behind[0] ?? one)))
      const watch = await this.untilWorking(name, { ...how, patience, keys, leftOut })
      if (watch.works) continue
      hasRestarted = true
      const works = await this.worksAfterRestart(name, own, isAnswerEnough ? [] : keys, watch.last)
      if (works && watch.last.sending.answer?.outcome !== 'ok') cured.set(name, watch)
      if (works || this.halt.reason || (this.isBrief && this.isOver)) continue
      this.broken.add(name)
      this.listener.note(say.broken(name))
    }
    return { leftOut, hasRestarted, cured }
  }

  /** Whether the request of a call makes it again, after a restart. */
  async comesAgain(target: Target): Promise<boolean> {
    if (this.broken.has(target.request!)) return false
    return (await this.untilWorking(target.request!, { keys: [keyOf(target)], patience: () => this.afterRestartMs }))
      .works
  }

  /** Restarts the services that make these calls, or the calls that lead to them. */
  async restart(targets: readonly Target[], isRemedy = false): Promise<void> {
    if (this.halt.reason) return
    const nodes = this.callersOf(targets)
    if (nodes.length > 0 && isRemedy) this.listener.step(say.restarting(nodes))
    for (const node of nodes) void this.nodes.kill(node)
    await this.nodes.bringBack()
  }

  /** Returns how long `restart` is likely to take. */
  restartMs(targets: readonly Target[]): number {
    const lives = this.callersOf(targets).map((id) => this.cluster.node(id).lives.list.at(-1)!)
    return Math.max(0, ...lives.map(({ startedNs, readyNs }) => ((readyNs ?? startedNs) - startedNs) / 1e6))
  }

  /** Sends a request without a fault until it works, by default only once. */
  async untilWorking(name: string, how: Partial<Watching> = {}): Promise<Watch> {
    const { patience = () => 0, keys = [], leftOut, isAnswerEnough, again } = how
    const beganMs = performance.now()
    const result = (works: boolean): Watch => ({ works, last: this.lastPlain!, watchedMs: performance.now() - beganMs })
    let mayBeCached = false
    for (let waitMs = AGAIN_AFTER_MS; !this.halt.reason; waitMs = Math.min(2 * waitMs, AGAIN_AFTER_MS_MAX)) {
      const request: HeldRequest | null =
        again?.name === name ? again : await this.prepare(name, mayBeCached ? 'uncached' : 'aside')
      const expected = this.lateKeysOf(name).filter((key) => keys.includes(key))
      const { sending, calls } = (request && (await this.sendPlain(request, 'aside', expected))) ?? {}
      const lacking = keys.filter((key) => !calls?.some((call) => keyOf(call) === key))
      if (sending?.answer?.outcome === 'ok' && (isAnswerEnough || lacking.length === 0)) return result(true)
      mayBeCached = this.lastPlain?.sending.answer?.outcome === 'ok'
      if (sending?.answer) for (const key of lacking) leftOut?.add(key)
      if (sending?.answer?.outcome !== 'ok') this.sender.forget({ keepsSetup: false }) // a restart may have ended the session
      const endMs = Math.min(beganMs + patience(this.lastPlain!), this.isBrief ? this.endMs : Infinity)
      if (performance.now() + waitMs > endMs) break
      await this.halt.orAfter(waitMs)
    }
    return result(false)
  }

  /**
   * A brief measurement first restarts only the services that make the calls, because services start one after another.
   * @param last if that has got a good answer, only the calls that it lacks count
   */
  private async worksAfterRestart(
    name: string,
    targets: readonly Target[],
    keys: string[],
    last: Trace,
  ): Promise<boolean> {
    const lacking = targets.filter((target) => !last.calls.some((call) => keyOf(call) === keyOf(target)))
    const suspects = last.sending.answer?.outcome === 'ok' && lacking.length > 0 ? lacking : targets
    const direct = suspects.map((target) => ({ ...target, outer: [] }))
    if (this.isBrief && this.callersOf(direct).length < this.callersOf(targets).length) {
      await this.restart(direct, true)
      if ((await this.untilWorking(name, { keys, patience: () => AGAIN_AFTER_MS_MAX })).works) return true
    }
    await this.restart(targets, true)
    return (await this.untilWorking(name, { patience: () => this.afterRestartMs })).works
  }

  private get afterRestartMs(): number {
    return this.isBrief ? Math.max(BY_ITSELF_MS, this.shortWaitMs) : AFTER_RESTART_MS
  }

  private callersOf(targets: readonly Target[]): string[] {
    return this.nodes.callersOf(targets.flatMap((target) => [target, ...target.outer].map(({ link }) => link)))
  }

  /** Returns the keys of the calls that a request causes, and for which nobody waits. */
  private lateKeysOf(name: string): string[] {
    const isOwn = (target: Target): boolean => target.request === name && !target.isCached && target.behind.length === 0
    return (this.surveyed ?? this.survey).targets.flatMap((target) =>
      isOwn(target) && target.isLate ? keyOf(target) : [],
    )
  }

  /**
   * Sends a request without a fault, and returns its trace when the links are quiet.
   * @param expected the keys of the calls that may come after the answer; null = any may
   * @param lateMs for how long they are awaited
   */
  private async sendPlain(
    request: HeldRequest,
    purpose: Round['purpose'],
    expected: readonly string[] | null,
    lateMs = LATE_WITHIN_MS,
  ): Promise<Trace> {
    using round = await this.open(purpose)
    round.send(request)
    const usualMs =
      this.isBrief && purpose === 'aside' ? this.survey.requests.get(request.name)?.answer?.tookMs : undefined
    const withinMs =
      usualMs === undefined ? ANSWER_WITHIN_MS : Math.min(this.section.longestMs, Math.max(0, this.leftMs))
    await round.until(() => round.isAnswered(0), withinMs + 2 * (usualMs ?? 0))
    const isComplete = (): boolean => {
      const { calls } = round.traces[0]!
      const hasCome = (key: string): boolean => calls.some((call) => keyOf(call) === key)
      const isWaiting = calls.some(awaitsAnswer)
      return expected !== null && expected.every(hasCome) && !isWaiting && round.silenceMs >= QUIET_MS
    }
    const hasPublished = (): boolean => round.traces[0]!.calls.some(({ message }) => message)
    // A consumer may have a port, so only a message shows that there is a worker.
    if (!(await round.until(isComplete, lateMs)) && !this.halt.reason && lateMs < LATE_WITHIN_MS && hasPublished())
      await round.until(isComplete, LATE_WITHIN_MS - lateMs)
    this.keep(round)
    const none = { sending: round.sendings[0]!, root: null, calls: [], hits: [], untilMs: 0, isMixed: false }
    return (this.lastPlain = round.traces[0] ?? none)
  }
}
