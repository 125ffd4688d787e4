/** A round in progress: it sends requests, arms and ends their faults, and follows the calls that they cause. */
import type { HookSetting } from '@shared/plan/faults/call-hook'
import type { Plan } from '@shared/plan/plan'
import { serviceOf } from '@shared/plan/topology/services'
import type { BrokenLink } from '@shared/run/in-force'
import type { LinkCall } from '@shared/run/records/calls'
import type { Question, Round, RoundCall, RoundIdle, Sending } from '@shared/run/records/round'
import { isLinkWait } from '@shared/vocabulary/timeouts'
import type { CallNames } from '../../call-by-call/attempts/call-names'
import type { Waiting } from '../../call-by-call/attempts/nodes'
import { rounded } from '../../call-by-call/attempts/seen-calls'
import { CallWatch } from '../../cluster/call-watch'
import type { Cluster } from '../../cluster/cluster'
import type { HeldRequest } from '../../load/named/sender'
import { refusedBefore } from '../analysis/targets'
import { keyOf, lastEventMs, type Trace, traceRound } from '../analysis/traces'
import { armedFaults } from './faults'
import { UnreachableLinks } from './unreachable-links'

/** The taps are asked more often the sooner after the last call, within these limits. */
const [LOOK_EVERY_MS_MIN, LOOK_EVERY_MS_MAX] = [4, 40]
/** The user never times out. The lab decides when a request has had no answer. */
const USER_WAITS_MS = 2 ** 30
/** limits the size of a record, and the time of tracing it */
const CALLS_MAX = 3_000

export interface RoundContext {
  plan: Plan
  cluster: Cluster
  names: CallNames
  halt: Waiting
}

export class LiveRound implements Disposable {
  readonly sendings: Sending[] = []
  /** by sending */
  readonly requests: (HeldRequest | null)[] = []
  /** These four are as of the last look. */
  traces: Trace[] = []
  calls: RoundCall[] = []
  idle: RoundIdle[] = []
  exits: Round['exits'] = []
  /** whether a call or a request was still waiting when all faults ended */
  wasCutOff = false
  idleFromMs: number | null = null
  hasEnded = false
  private isReleased = false
  private readonly users: AbortController[] = []
  /** by sending: the ids of its faults */
  private readonly armed = new Map<number, string[]>()
  /** the faults in force, each with the index of its sending. `isBefore`: it leads to a fallback */
  private inForce: (BrokenLink & { index: number; isBefore?: true })[] = []
  private readonly unreachable: UnreachableLinks
  private readonly openedNs: number

  private constructor(
    private readonly context: RoundContext,
    private readonly purpose: Round['purpose'],
    private readonly background: ReadonlySet<string>,
    private readonly taps: CallWatch,
  ) {
    this.openedNs = context.cluster.clock.nowNs()
    this.unreachable = new UnreachableLinks(context.cluster, () => this.nowMs())
  }

  /** @param background the keys of the calls that the system makes by itself */
  static async open(
    context: RoundContext,
    purpose: Round['purpose'],
    background: ReadonlySet<string>,
  ): Promise<LiveRound> {
    return new LiveRound(context, purpose, background, await CallWatch.begin(context.cluster.relay, []))
  }

  nowMs(): number {
    return rounded(this.context.cluster.clock.nowNs() - this.openedNs)
  }

  /** in the order in which they were broken */
  get brokenLinks(): BrokenLink[] {
    return this.inForce.map(({ link, kind }) => ({ link, kind }))
  }

  isUnreachable(link: string): boolean {
    return this.unreachable.has(link)
  }

  /** Whether the last look has seen the answer to a sending. */
  isAnswered(index: number): boolean {
    return this.traces[index]?.root?.ending === 'answered'
  }

  /** Sends a request without a fault, and returns the index of the sending. */
  send(request: HeldRequest): number {
    return this.begin(request, { atMs: this.nowMs() })
  }

  /** Arms the faults of a question, and sends its request. @param repeats which further attempts are hit */
  async ask(question: Question, request: HeldRequest | null, repeats: HookSetting['repeats']): Promise<number> {
    const { names } = this.context
    const index = this.sendings.length
    names.learn(request?.values ?? [])
    const faults = armedFaults(question, index, repeats, names)
    this.armed.set(
      index,
      faults.map(({ id }) => id),
    )
    if (question.kind === 'connect') await this.unreachable.add(question.target, index)
    if (question.kind === 'refused') await this.unreachable.refuse(question.target.link)
    for (const link of refusedBefore(question.target)) await this.unreachable.refuse(link)
    const atMs = this.nowMs()
    await this.taps.arm(faults)
    for (const { link, failure } of question.target.behind)
      this.inForce.push({ link, kind: failure, index, isBefore: true })
    this.inForce.push({ link: question.target.link, kind: question.kind, index })
    return this.begin(request, { atMs: request ? this.nowMs() : atMs, question })
  }

  /** Ends the faults that have led to a fallback, which would hit other requests too. */
  async disarmBefore(index: number): Promise<void> {
    const ids = this.armed.get(index)!.filter((id) => id !== String(index))
    if (ids.length > 0) await this.taps.disarm(ids)
    for (const link of refusedBefore(this.sendings[index]!.question!.target)) await this.unreachable.accept(link)
    this.inForce = this.inForce.filter((one) => one.index !== index || !one.isBefore)
  }

  makeDead(link: string): Promise<void> {
    return this.unreachable.makeDead(link)
  }

  /** Lets the user close the connection. */
  leave(index: number): void {
    const sending = this.sendings[index]!
    if (sending.answer || sending.request === null) return
    sending.leftMs ??= this.nowMs()
    this.users[index]!.abort()
  }

  /** Ends the time that counts for a sending, but leaves its calls held. */
  stopWatching(index: number): void {
    this.sendings[index]!.endMs ??= this.traces[index]?.untilMs ?? this.nowMs()
  }

  /** Ends the faults of a sending, and resets the connections that they hold. A link stays unreachable. */
  async release(index: number): Promise<void> {
    this.stopWatching(index)
    await this.taps.disarm(this.armed.get(index)!)
    this.inForce = this.inForce.filter(
      (one) => one.index !== index || (isLinkWait(one.kind) && this.isUnreachable(one.link)),
    )
  }

  /** Ends all faults. A reset of a held call may use idle connections, or make a process exit, so these no longer count. */
  async releaseAll(): Promise<void> {
    this.wasCutOff = this.traces.some(({ hits, root }) => hits.some(isOpen) || (root !== null && isOpen(root)))
    this.isReleased = true
    for (const index of this.armed.keys()) this.stopWatching(index)
    await this.unreachable.restore()
    await this.taps.disarm()
    this.inForce = []
    await this.hideGiveUps(false)
  }

  /** Adds the services that have exited a moment after their answer. */
  addLateExits(services: readonly string[]): void {
    if (this.exits.length === 0 && !this.wasCutOff)
      this.exits.push(...services.map((service) => ({ service, atMs: this.nowMs() })))
  }

  hideGiveUps(hidesGiveUps: boolean): Promise<void> {
    return this.context.cluster.relay.tellAll({ type: 'time', hidesGiveUps })
  }

  /** the time since a request last began or ended a call */
  get silenceMs(): number {
    const endsMs = this.calls.flatMap((call) => (call.isBackground ? [] : call.atMs + call.tookMs))
    const lastMs = Math.max(0, ...endsMs, ...this.traces.map((trace) => lastEventMs(trace)))
    return this.nowMs() - lastMs
  }

  /** Looks until a condition holds. Returns false if the time is over first, or the run is halted. */
  async until(isMet: () => boolean | Promise<boolean>, withinMs = Infinity): Promise<boolean> {
    const { halt } = this.context
    const endMs = this.nowMs() + withinMs
    while (!halt.reason) {
      const isLast = this.nowMs() >= endMs
      await this.look()
      if (await isMet()) return true
      if (isLast) break
      await halt.orAfter(Math.min(Math.max(this.silenceMs / 10, LOOK_EVERY_MS_MIN), LOOK_EVERY_MS_MAX))
    }
    return false
  }

  async watch(forMs: number): Promise<void> {
    await this.until(() => false, forMs)
  }

  /** Returns the record as of the last look. Its sendings can still be marked. */
  record(): Round {
    const { purpose, openedNs: atNs, sendings, calls, idle, idleFromMs, exits } = this
    return {
      kind: 'round',
      purpose,
      atNs,
      tookMs: this.nowMs(),
      sendings,
      calls,
      idle,
      ...(idleFromMs !== null && { idleFromMs }),
      exits,
    }
  }

  /** An error that leaves faults armed ends the run, and the taps with it. */
  [Symbol.dispose](): void {
    this.hasEnded = true
    this.inForce = []
    this.taps.end()
    for (const user of this.users) user.abort()
  }

  private begin(request: HeldRequest | null, known: Pick<Sending, 'atMs' | 'question'>): number {
    const { plan, names } = this.context
    const to = plan.workload.requests.find(({ name }) => name === request?.name)?.to ?? null
    const sending: Sending = { request: request?.name ?? null, to, ...known }
    const user = new AbortController()
    names.learn(request?.values ?? [])
    void request?.send(USER_WAITS_MS, user.signal).then((answer) => user.signal.aborted || (sending.answer = answer))
    this.users.push(user)
    this.requests.push(request)
    return this.sendings.push(sending) - 1
  }

  private async look(): Promise<void> {
    const { cluster } = this.context
    // An answer that comes during the look would seem to be earlier than the end of its last call.
    const sendings = this.sendings.map((sending) => ({ ...sending }))
    const tookMs = this.nowMs()
    const [{ calls, open, idle }] = await Promise.all([this.taps.read(), this.unreachable.look()])
    const waiting = open.map((call): LinkCall => ({ ...call, tookMs: 0, ending: 'open' }))
    // Data on a link that can't be read may need no answer.
    const seen = [...calls, ...waiting.filter(({ request, fault }) => (request ?? fault) !== undefined)]
    const all = [...seen.map((call) => this.roundCall(call)), ...this.unreachable.calls]
    this.calls = this.withoutSurplus(all).sort((a, b) => a.atMs - b.atMs)
    const { traces, unowned } = traceRound({ sendings, calls: this.calls, tookMs }, this.background)
    this.traces = traces
    for (const call of unowned) if (call.atMs >= 0) call.isBackground = true
    if (this.isReleased && this.wasCutOff) return
    this.idle = idle.map(({ atNs, ...one }) => ({
      ...one,
      atMs: rounded(atNs - this.openedNs),
      idleMs: Math.round(one.idleMs),
    }))
    this.exits = cluster.nodes.flatMap(({ id, lives }) =>
      lives.endsSince(this.openedNs).map(({ exitedNs }) => ({
        service: serviceOf(cluster.settings, id)!.name,
        atMs: rounded(exitedNs - this.openedNs),
      })),
    )
  }

  private roundCall({ atNs, request, fault, ...facts }: LinkCall): RoundCall {
    const [index, before] = fault?.split('.') ?? []
    const call = request === undefined ? null : this.context.names.of(request)
    return {
      ...facts,
      call,
      ...(this.background.has(keyOf({ link: facts.link, call })) && { isBackground: true }),
      atMs: rounded(atNs - this.openedNs),
      ...(index !== undefined && atNs >= this.openedNs && { hitFor: Number(index) }),
      ...(before !== undefined && { isBefore: true }),
    }
  }

  /** Calls in the background are the first to go. */
  private withoutSurplus(calls: RoundCall[]): RoundCall[] {
    if (calls.length <= CALLS_MAX) return calls
    return calls.filter((call) => call.hitFor !== undefined || !call.isBackground).slice(0, CALLS_MAX)
  }
}

const isOpen = ({ ending }: RoundCall): boolean => ending === 'open'
