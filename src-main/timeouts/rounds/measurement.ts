/** Takes a measurement through its stages. Each uses what the ones before it have shown. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import { briefName } from '../../call-by-call/search/calls'
import { answersTo, measureCall } from '../analysis/calls'
import { measureIdle } from '../analysis/idle'
import { keyOf, LATE_WITHIN_MS } from '../analysis/traces'
import { AT_ONCE_MS, isLonger, TOLERANCE } from '../analysis/waits'
import { Asking } from './asking'
import type { Bench } from './bench'
import { FailureQuestions } from './failures'
import { faultFor } from './faults'
import { proveSettings, type Settings } from './proof'
import {
  firstOfEachLink,
  inSafeOrder,
  isByRoute,
  linksAfterFailure,
  type Measured,
  measuredCalls,
  nextToFail,
  otherWaitQuestions,
  pendingOf,
  timedCalls,
} from './questions'
import { slowDown } from './slow-dependency'

const say = message.timeouts.run

/** A call that is still open this long after its user has left goes on. */
const CANCELED_WITHIN_MS = 1_000

export interface Environment extends Settings {
  /** is called after the first request, which may reach a real host in place of its stand-in */
  checkStandIns(): Promise<void>
  /** is called when all links that can be used have been */
  checkLinks(): Promise<void>
}

export class Measurement {
  private readonly asking: Asking

  constructor(
    private readonly bench: Bench,
    private readonly environment: Environment,
  ) {
    this.asking = new Asking(bench)
  }

  /** Resolves when all is measured, the budget is used up, or the run is halted. */
  async perform(): Promise<void> {
    const { bench } = this
    await bench.cluster.relay.tellAll({ type: 'time', hidesGiveUps: false })
    try {
      await this.learn()
      await (bench.isBrief ? new FailureQuestions(bench, this.environment).askAll() : this.askAboutFigures())
      if (!bench.isOver) await bench.markEnd()
      else if (!bench.halt.reason) bench.listener.note(say.budgetUsed)
    } finally {
      bench.save()
    }
  }

  private async askAboutFigures(): Promise<void> {
    await this.askAboutFailures()
    await (this.bench.section.slow === null ? this.askAboutWaits() : this.askAboutBothCosts())
  }

  private async askAboutWaits(): Promise<void> {
    await this.askAboutSilence()
    await this.askAboutReuse()
    await this.askAboutLeaving()
    await this.askAboutOtherWaits()
    await this.askAboutRefusals()
    await proveSettings(this.bench, this.asking, this.environment)
  }

  private async learn(): Promise<void> {
    const { bench, environment } = this
    await bench.watchIdle()
    for (const [at, name] of bench.section.requests.entries()) {
      await bench.learn(name)
      if (at === 0 && !bench.isOver) await environment.checkStandIns()
    }
    bench.save()
  }

  private async askAboutFailures(): Promise<void> {
    const { bench } = this
    const done = new Set<string>()
    for (let target; !bench.isOver && (target = nextToFail(bench, done));) {
      done.add(keyOf(target))
      // Some callers repeat a call only if it has failed on a connection that they have used before.
      if (!target.isCached) await bench.recover([target])
      await this.failInEachWay(target)
    }
    if (!bench.isOver) await this.environment.checkLinks()
  }

  private async failInEachWay(first: Target): Promise<void> {
    const { bench, asking } = this
    let target = first
    const kinds = (['reset', 'error', 'throttled'] as const).filter(
      (kind) => faultFor(kind, target.protocol) && !(kind === 'error' && target.isUnrefusable),
    )
    const ask = (kind: (typeof kinds)[number]): Promise<void> => {
      bench.listener.step(
        say.failing(message.timeouts.callOn(target.call && briefName(target.call), target.link), kind),
      )
      return asking.askAll([{ question: { kind, target }, patienceMs: bench.section.longestMs, isAlone: true }])
    }
    await ask('reset')
    if (target.noWait) return
    if (await this.turnsOutLate(target)) {
      target = { ...target, isLate: true }
      await bench.halt.orAfter(LATE_WITHIN_MS) // for the retries of the questions so far
      await ask('reset')
    }
    for (const kind of kinds.slice(1)) await ask(kind)
    const isRetried = Object.values(measureCall(bench.survey, target).after).some(({ attempts }) => attempts! > 1)
    for (const kind of kinds) {
      const [answer] = answersTo(bench.survey, target, kind)
      // A breaker that remembers earlier faults may have opened before the last attempt.
      if (answer?.hasUnconfirmed || (isRetried && answer?.sending.opensBreaker)) await ask(kind)
    }
  }

  /** A failure that changes nothing may be that of a call for which nobody waits. Its retries may then come much later. */
  private async turnsOutLate(target: Target): Promise<boolean> {
    const [reset] = answersTo(this.bench.survey, target, 'reset')
    if (target.isLate || reset?.sending.answer?.outcome !== 'ok' || reset.hasUnconfirmed) return false
    const patienceMs = 2 * target.outerMs + AT_ONCE_MS
    await this.asking.askAll([{ question: { kind: 'awaited', target }, patienceMs, isAlone: true }])
    return this.bench.survey.targets.some((one) => keyOf(one) === keyOf(target) && one.isLate)
  }

  private async askAboutSilence(): Promise<void> {
    const measured = measuredCalls(this.bench)
    const questions = measured.map((one) => ({
      ...pendingOf(this.bench, one, 'silence'),
      isOptional: !isByRoute(one.target) && one !== measured.find(({ target }) => target.link === one.target.link),
    }))
    this.bench.listener.step(say.holding(questions.length, this.bench.section.longestMs))
    await this.asking.askAll(inSafeOrder(questions), true)
  }

  /** A server that closes first is no danger if its caller discards the connection when it next needs one. */
  private async askAboutReuse(): Promise<void> {
    const { bench } = this
    const direct = timedCalls(bench).flatMap(({ target }) =>
      target.request === null || target.isCached || target.behind[0] ? [] : target,
    )
    let raced = [...Map.groupBy(direct, ({ link }) => link)].flatMap(([link, [target]]) => {
      const idle = measureIdle(bench.rounds, link, bench.section.longestMs)
      // A call to or from another replica needs a new connection in any case.
      const isSingle = bench.plan.cluster.services.every(
        ({ name, nodes }) => nodes.length === 1 || ![callerOf(link), calleeOf(link)].includes(name),
      )
      return idle?.closed_by === 'server' && isSingle
        ? { link, request: target!.request!, afterMs: idle.after_ms! }
        : []
    })
    while (raced.length > 0 && !bench.isOver) {
      const afterMs = Math.min(...raced.map((one) => one.afterMs))
      const alike = raced.filter((one) => !isLonger(one.afterMs, afterMs))
      bench.listener.step(say.reusing(afterMs))
      await bench.sendTwice(alike, afterMs * (1 - TOLERANCE) - AT_ONCE_MS)
      raced = raced.filter((one) => !alike.includes(one))
    }
  }

  /** Measures both costs of one timeout: the wait for a dependency that hangs, and the losses with one that is slow. */
  private async askAboutBothCosts(): Promise<void> {
    const { bench } = this
    const one = measuredCalls(bench).find(({ target }) => target.request !== null && faultFor('slow', target.protocol))
    if (!one) return
    const { target } = one
    const name = message.timeouts.callOn(target.call, target.link)
    bench.listener.step(say.failing(name, 'silence'))
    await this.asking.askAll([{ ...pendingOf(bench, one, 'silence'), isAlone: true }])
    const latencyMs = bench.section.latenciesMs[target.link]!
    const pausesMs = measureCall(bench.survey, target).after.silence?.pauses_ms ?? []
    bench.listener.step(message.timeoutValues.slowing(name, latencyMs))
    await slowDown(bench, target, latencyMs, Math.max(0, ...pausesMs))
  }

  private async askAboutLeaving(): Promise<void> {
    const isClear = ({ target, call: { waits } }: Measured): boolean =>
      target.request !== null &&
      !this.bench.usesProgram(target.request) &&
      !target.isLate &&
      (waits.answer!.ms ?? Infinity) > 2 * AT_ONCE_MS
    const questions = timedCalls(this.bench)
      .filter(isClear)
      .map((one) => ({ ...pendingOf(this.bench, one, 'leave'), patienceMs: CANCELED_WITHIN_MS }))
    this.bench.listener.step(say.leaving)
    await this.asking.askAll(inSafeOrder(questions))
  }

  private async askAboutOtherWaits(): Promise<void> {
    const { bench } = this
    const questions = await otherWaitQuestions(bench)
    bench.listener.step(say.stalling(bench.section.longestMs))
    await this.asking.askAll(questions)
  }

  /**
   * Only the caller's own answer shows this wait. It has a round of its own, because a client backs off for longer the
   * longer it is refused.
   */
  private async askAboutRefusals(): Promise<void> {
    const { bench } = this
    const isShown = ({ target: { protocol, request, isLate, behind } }: Measured): boolean =>
      traitsOf(protocol).waitsForServer && request !== null && !isLate && behind.length === 0
    const questions = firstOfEachLink(timedCalls(bench).filter(isShown)).map((one) => ({
      ...pendingOf(bench, one, 'refused'),
      afterwards: { timeoutMs: 0, links: linksAfterFailure(bench, one.target) },
    }))
    if (questions.length === 0) return
    bench.listener.step(say.refusing(bench.section.longestMs))
    await this.asking.askAll(inSafeOrder(questions))
  }
}
