/** The stages of `ask: failures`. The most telling questions come first, because the budget may end after any of them. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import { linkNames } from '@shared/plan/topology/services'
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { BadAnswerKind } from '@shared/vocabulary/timeouts'
import { briefName } from '../../call-by-call/search/calls'
import { answersTo } from '../analysis/calls'
import { targetBehindCache } from '../analysis/targets'
import { endOf, keyOf } from '../analysis/traces'
import { usesOf } from '../analysis/uses'
import { AT_ONCE_MS, outerLeftMs } from '../analysis/waits'
import { Aftermath } from './aftermath'
import { Asking } from './asking'
import type { Bench } from './bench'
import { FailingLinks } from './failing-links'
import { faultFor } from './faults'
import type { Pending } from './launcher'
import {
  connectQuestions,
  firstOfEachLink,
  hasBody,
  inSafeOrder,
  isByRoute,
  isWanted,
  type Measured,
  measuredCalls,
  nextToFail,
  otherWait,
  pendingOf,
  timedCalls,
} from './questions'

const say = message.timeouts.run

/** A link is costly once a question about it has taken this long, with the recovery. */
const COSTLY_FROM_MS = 2_000
const SLOW_RESTART_MS = 500
/** A process that a closed connection ends has exited by then. */
const EXITS_WITHIN_MS = 250

type Kind = 'reset' | 'error' | 'throttled' | 'refused' | BadAnswerKind

export class FailureQuestions {
  private readonly aftermath: Aftermath
  private readonly asking: Asking
  private readonly failingLinks: FailingLinks
  /** by kind: the keys of the calls that have had their turn */
  private readonly done = new Map<Kind | 'silence', Set<string>>()
  /** each link with the kinds of question that have been costly on it */
  private readonly costly = new Map<string, Set<Kind>>()

  constructor(
    private readonly bench: Bench,
    private readonly environment: { checkLinks(): Promise<void> },
  ) {
    this.aftermath = new Aftermath(bench)
    this.asking = new Asking(bench, this.aftermath)
    this.failingLinks = new FailingLinks(bench, this.aftermath)
  }

  async askAll(): Promise<void> {
    await this.failEachCall('reset')
    await this.failEachLink('reset')
    await this.closeIdleConnections()
    for (const target of this.bench.survey.askedOfLinks.flatMap(targetBehindCache))
      if (this.asking.forgetMiss(target)) this.doneWith('reset').delete(keyOf(target))
    await this.findFallbacks()
    await this.hold(this.silences())
    await this.failEachCall('error')
    await this.failEachCall('reset') // of the fallbacks that only errors lead to
    if (!this.bench.isOver) await this.environment.checkLinks()
    await this.failEachLink('error')
    for (const kind of ['garbled', 'cut', 'throttled'] as const) await this.failEachCall(kind)
    await this.hold([...this.silences(), ...(await this.otherWaits())])
  }

  private async failEachCall(kind: Kind): Promise<void> {
    const done = this.doneWith(kind)
    for (let target; !this.bench.isOver && (target = nextToFail(this.bench, done));) {
      done.add(keyOf(target))
      if (this.applies(kind, target) && this.isAffordable(kind, target)) await this.fail(kind, target)
    }
  }

  private async fail(kind: Kind, target: Target): Promise<void> {
    const { bench } = this
    const pending = { question: { kind, target }, patienceMs: bench.shortWaitMs, isAlone: true }
    const beganMs = performance.now()
    bench.listener.step(say.failing(message.timeouts.callOn(target.call && briefName(target.call), target.link), kind))
    await this.asking.askAll([pending])
    if (performance.now() - beganMs > COSTLY_FROM_MS)
      this.costly.set(target.link, new Set(this.costly.get(target.link)).add(kind))
    const leadsOn = kind === 'reset' || kind === 'error' || kind === 'refused'
    if (leadsOn && answersTo(bench.survey, target, kind)[0]?.hasUnconfirmed) await this.asking.askAll([pending])
  }

  private applies(kind: Kind, target: Target): boolean {
    if (kind === 'reset') return true
    if (target.noWait || !faultFor(kind, target.protocol)) return false
    if (kind === 'error') return !target.isUnrefusable
    if (!isByRoute(target) || !isWanted(this.bench, target) || target.kind === 'delivery') return false
    // No user sees what becomes of the answer to a late call.
    return kind === 'throttled' || (!target.isLate && (kind === 'cut' || this.canNoticeGarbled(target)))
  }

  /**
   * A gateway or a balancer passes answers on unread, so the services behind one are left out. No caller can tell the
   * made-up success of gRPC, an empty message, from a real one.
   */
  private canNoticeGarbled({ link, protocol }: Target): boolean {
    const { services } = this.bench.plan.cluster
    const callee = services.find(({ name }) => name === calleeOf(link))!
    const isProxied = services.some(({ isStock, calls }) => isStock && calls.includes(callee.name))
    return callee.calls.length === 0 && !callee.isBalanced && !isProxied && !traitsOf(protocol).namesStatuses
  }

  /** Each call is reset. Of the routes of a link, only one gets any other fault that has been costly there. */
  private isAffordable(kind: Kind, target: Target): boolean {
    if (kind === 'reset' || !isByRoute(target)) return true
    const isDear = this.needsSlowRestart(target) || this.aftermath.isStored(target)
    return (kind === 'error' || !isDear) && !this.costly.get(target.link)?.has(kind)
  }

  /** Whether each question about a call costs a restart, to empty a cache or to undo its harm, and that takes long. */
  private needsSlowRestart(target: Target): boolean {
    const { bench } = this
    const failed = [target, ...target.behind].map(keyOf)
    const isHarmful = bench.survey.asked.some(
      ({ sending: { question, lasts }, exits }) =>
        question!.kind === 'reset' && failed.includes(keyOf(question!.target)) && (lasts || exits.length > 0),
    )
    return (target.isCached || isHarmful) && bench.restartMs([target]) > SLOW_RESTART_MS
  }

  private async failEachLink(kind: 'reset' | 'error'): Promise<void> {
    const { bench } = this
    const uses = usesOf(bench.survey, bench.section.links ?? linkNames(bench.plan.cluster))
    for (const [link, own] of Map.groupBy(uses, (use) => use.link)) {
      const isCheap = (use: Target): boolean =>
        this.applies(kind, use) && !use.isLate && !this.needsSlowRestart(use) && !this.costly.get(link)?.has(kind)
      const chosen: Target[] = []
      for (const use of own) if ((kind === 'reset' || isCheap(use)) && (await this.canRepeat(use))) chosen.push(use)
      await this.failingLinks.ask(chosen, kind)
    }
  }

  /** A request that only prepares others may work just once, as a registration does. */
  private async canRepeat({ request }: Target): Promise<boolean> {
    const { bench } = this
    if (bench.section.requests.includes(request!)) return true
    const isSetup = bench.plan.workload.requests.some((one) => one.name === request && one.isSetup)
    return isSetup && !bench.isOver && (await bench.untilWorking(request!)).works
  }

  /**
   * A store closes its idle connections when it restarts. A driver reports that outside any call, where many applications
   * have no handler. A link on which a reset has done harm is left out.
   */
  private async closeIdleConnections(): Promise<void> {
    const { bench } = this
    const harmed = bench.survey.asked.flatMap(({ sending: { question, lasts }, exits }) =>
      lasts || exits.length > 0 ? question!.target.link : [],
    )
    const onStores = bench.survey.targets.filter(
      (one) => isWanted(bench, one) && !isByRoute(one) && !one.isMessage && !harmed.includes(one.link),
    )
    for (const [link, own] of Map.groupBy(onStores, (one) => one.link)) {
      if (bench.isOver) return
      const target = own.find(({ isCached }) => !isCached) ?? own[0]!
      // A pool may have closed its connections meanwhile.
      if (target.request !== null && !bench.broken.has(target.request))
        await bench.untilWorking(target.request, { keys: [keyOf(target)] })
      bench.listener.step(say.closingIdle(link))
      using round = await bench.open('aside')
      bench.takeCrashed()
      await bench.cluster.relay.tellAll({ type: 'close-idle', link })
      await round.watch(EXITS_WITHIN_MS)
      bench.keep(round, { closed: link })
      await this.aftermath.recover(round, [target])
      round.addLateExits(bench.takeCrashed())
      bench.save()
    }
  }

  /** A caller with a link that it has not used yet may do so only if another service is down. */
  private async findFallbacks(): Promise<void> {
    const { bench } = this
    const hasUnusedLink = (caller: string): boolean =>
      (bench.section.links ?? linkNames(bench.plan.cluster)).some(
        (link) => callerOf(link) === caller && !bench.survey.targets.some((target) => target.link === link),
      )
    const direct = bench.survey.targets.filter(
      (one) => one.request !== null && !one.isLate && !one.behind[0] && !this.needsSlowRestart(one),
    )
    for (const [link, [target]] of Map.groupBy(direct.filter(isByRoute), (one) => one.link))
      if (!bench.isOver && hasUnusedLink(callerOf(link))) await this.fail('refused', target!)
    await this.failEachCall('reset')
  }

  /** Returns the questions about the calls that have not been held yet. */
  private silences(): Pending[] {
    const done = this.doneWith('silence')
    const measured = measuredCalls(this.bench)
    const open = measured.filter(({ target }) => !done.has(keyOf(target)))
    for (const { target } of open) done.add(keyOf(target))
    const questions = open.map((one) => ({
      ...pendingOf(this.bench, one, 'silence'),
      // A caller that exits after a reset may have no timeout. If it exits again, the others are asked once more.
      isAlone: this.bench.usesProgram(one.target.request),
      isOptional: !isByRoute(one.target) && one !== measured.find(({ target }) => target.link === one.target.link),
    }))
    return inSafeOrder(questions)
  }

  /** A body or a connection without a timeout shows only beside a much shorter timeout for the answer. */
  private async otherWaits(): Promise<Pending[]> {
    const { bench } = this
    const isTelling = ({ target, call }: Measured): boolean =>
      !this.needsSlowRestart(target) &&
      (call.waits.answer!.ms ?? Infinity) < bench.shortWaitMs &&
      call.kind !== 'delivery' &&
      !call.deadline?.ms &&
      !Object.values(call.after).some(({ exited }) => exited)
    const timed = timedCalls(bench).filter(isTelling)
    const withBody = timed.filter((one) => isByRoute(one.target) && hasBody(one) && !one.target.isLate)
    const firsts = firstOfEachLink(withBody)
    const stalls = withBody.map((one) => ({ ...otherWait(bench, one, 'stall'), isOptional: !firsts.includes(one) }))
    const own = timedCalls(bench).flatMap((one) => (this.hasEndedLate(one) ? pendingOf(bench, one, 'own-timeout') : []))
    return [...inSafeOrder([...own, ...stalls]), ...inSafeOrder(await connectQuestions(bench, timed))]
  }

  /** A call that has ended a while after its outer call was canceled slowly, or has a longer timeout of its own. */
  private hasEndedLate({ target, call }: Measured): boolean {
    if (call.waits.answer!.seen !== 'canceled') return false
    const held = answersTo(this.bench.survey, target, 'silence')[0]!.hits[0]!
    return endOf(held) > (outerLeftMs(held) ?? Infinity) + AT_ONCE_MS
  }

  private async hold(questions: readonly Pending[]): Promise<void> {
    const { bench } = this
    if (questions.length === 0 || bench.isOver) return
    bench.listener.step(say.waiting(questions.length, bench.section.longestMs))
    await this.asking.askAll(questions)
  }

  private doneWith(kind: Kind | 'silence'): Set<string> {
    if (!this.done.has(kind)) this.done.set(kind, new Set())
    return this.done.get(kind)!
  }
}
