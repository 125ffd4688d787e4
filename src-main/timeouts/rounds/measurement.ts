/** Decides which questions are asked, and in which order. Each stage uses what the ones before it have shown. */
import { errorText, FaultlineError } from '@shared/failure'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import type { Question, Target } from '@shared/run/records/round'
import { type CallTimeouts, inheritsDeadline, type TimeoutSetting } from '@shared/timeouts/timeouts'
import type { QuestionKind } from '@shared/vocabulary/timeouts'
import { briefName } from '../../call-by-call/search/calls'
import { giveValues } from '../../cluster/new-values'
import { platform } from '../../lab/platform'
import { answersTo, measureCall } from '../analysis/calls'
import { measureIdle } from '../analysis/idle'
import { keyOf, LATE_WITHIN_MS } from '../analysis/traces'
import { AT_ONCE_MS, isLonger, TOLERANCE } from '../analysis/waits'
import { Asking } from './asking'
import type { Bench } from './bench'
import { faultFor } from './faults'
import type { Pending } from './launcher'
import { slowDown } from './slow-dependency'

const say = message.timeouts.run

/** A call that is still open this long after its user has left goes on. */
const CANCELED_WITHIN_MS = 1_000
/** A trickle lasts at least this many timeouts, and this long. */
const [TRICKLE_TIMES, TRICKLE_MS_MIN] = [1.5, 3_000]

/** A wait that needs a round of its own lasts this many timeouts, or this part of the longest wait. */
const ALONE_TIMES = 3

export interface Environment {
  /** Returns the variables and settings of a service that have this value. */
  settingsMatching(service: string, timeoutMs: number): TimeoutSetting[]
  /** Returns these settings of one service with other values, which differ from each other. */
  trialValues(settings: TimeoutSetting[]): TimeoutSetting[]
  /** is called after the first request, which may reach a real host in place of its stand-in */
  checkStandIns(): Promise<void>
  /** is called when all links that can be used have been */
  checkLinks(): Promise<void>
}

type Measured = { target: Target; call: CallTimeouts }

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
      await this.askAboutFailures()
      await (bench.section.slow === null ? this.askAboutWaits() : this.askAboutBothCosts())
      if (!bench.isOver) await bench.markEnd()
      else if (!bench.halt.reason) bench.listener.note(say.budgetUsed)
    } finally {
      bench.save()
    }
  }

  private async askAboutWaits(): Promise<void> {
    await this.askAboutSilence()
    await this.askAboutReuse()
    await this.askAboutLeaving()
    await this.askAboutOtherWaits()
    await this.askAboutRefusals()
    await this.proveSettings()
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

  /** A failure can reveal a fallback, which is then a target too. So all links are broken, also those that aren't wanted. */
  private async askAboutFailures(): Promise<void> {
    const { bench } = this
    const done = new Set<string>()
    const nextTarget = (): Target | undefined => {
      const { targets } = bench.survey
      const isLacking = bench.section.links?.some((link) => !targets.some((one) => one.link === link && !one.isCached))
      const open = targets.filter(
        (one) => one.request !== null && !done.has(keyOf(one)) && (isLacking || this.isWanted(one)),
      )
      return open.find(({ isCached }) => !isCached) ?? open[0]
    }
    for (let target; !bench.isOver && (target = nextTarget());) {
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
    const measured = this.measured()
    const questions = measured.map((one) => ({
      ...this.pending(one, 'silence'),
      isOptional: !isByRoute(one.target) && one !== measured.find(({ target }) => target.link === one.target.link),
    }))
    this.bench.listener.step(say.holding(questions.length, this.bench.section.longestMs))
    await this.asking.askAll(inSafeOrder(questions), true)
  }

  /** A server that closes first is no danger if its caller discards the connection when it next needs one. */
  private async askAboutReuse(): Promise<void> {
    const { bench } = this
    const direct = this.timed().flatMap(({ target }) =>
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
    const one = this.measured().find(({ target }) => target.request !== null && faultFor('slow', target.protocol))
    if (!one) return
    const { target } = one
    const name = message.timeouts.callOn(target.call, target.link)
    bench.listener.step(say.failing(name, 'silence'))
    await this.asking.askAll([{ ...this.pending(one, 'silence'), isAlone: true }])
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
    const questions = this.timed()
      .filter(isClear)
      .map((one) => ({ ...this.pending(one, 'leave'), patienceMs: CANCELED_WITHIN_MS }))
    this.bench.listener.step(say.leaving)
    await this.asking.askAll(inSafeOrder(questions))
  }

  /** Unreachable links come last, because no other request can pass them. */
  private async askAboutOtherWaits(): Promise<void> {
    const { bench } = this
    const timed = this.timed()
    const isAsked = (target: Target): boolean =>
      bench.survey.asked.some(({ sending }) => keyOf(sending.question!.target) === keyOf(target))
    // The long waits may have shown polls that are too slow for the start.
    const slowPolls = this.measured().filter(({ target }) => target.request === null && !isAsked(target))
    const canceled = timed.filter(({ call }) => call.waits.answer!.seen === 'canceled')
    const hasBody = ({ target, call }: Measured): boolean =>
      faultFor('stall', target.protocol) !== null &&
      target.kind !== 'delivery' &&
      !target.isMessage &&
      // A stall without an end would keep the one connection from the questions about it.
      !(target.hasStream && call.waits.answer!.seen === 'still-waiting')
    // Keepalive matters only where no timeout ends the wait.
    const endless = timed.filter(
      ({ target, call }) => traitsOf(target.protocol).pingsBesideCalls && call.waits.answer!.seen === 'still-waiting',
    )
    const trickles = timed.filter(hasBody).flatMap((one) => {
      const { ms, seen } = one.call.waits.answer!
      const patienceMs = Math.min(bench.section.longestMs, Math.max(TRICKLE_MS_MIN, TRICKLE_TIMES * (ms ?? Infinity)))
      // A limit on the whole call would have ended the silence too.
      return seen === 'still-waiting' ? [] : { ...this.otherWait(one, 'trickle'), patienceMs }
    })
    const questions = [
      ...inSafeOrder([
        ...slowPolls.map((one) => this.pending(one, 'silence')),
        ...canceled.map((one) => this.pending(one, 'own-timeout')),
        ...timed.filter(hasBody).map((one) => this.otherWait(one, 'stall')),
        ...trickles,
      ]),
      ...inSafeOrder(firstOfEachLink(endless).map((one) => this.pending(one, 'dead'))),
      ...inSafeOrder(await this.connectQuestions(timed)),
    ]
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
    const questions = firstOfEachLink(this.timed().filter(isShown)).map((one) => ({
      ...this.pending(one, 'refused'),
      afterwards: { timeoutMs: 0, links: this.linksAfterFailure(one.target) },
    }))
    if (questions.length === 0) return
    bench.listener.step(say.refusing(bench.section.longestMs))
    await this.asking.askAll(inSafeOrder(questions))
  }

  /** Returns the other links that the request of a call goes on to when that has failed. */
  private linksAfterFailure(target: Target): string[] {
    const { calls = [], hits = [] } = answersTo(this.bench.survey, target, 'reset')[0] ?? {}
    return calls.flatMap(({ atMs, link }) => (atMs > hits[0]!.atMs && link !== target.link ? link : []))
  }

  private async connectQuestions(timed: readonly Measured[]): Promise<Pending[]> {
    const { cluster } = this.bench
    const questions: Pending[] = []
    if (!platform.canHangConnections) return questions
    for (const first of firstOfEachLink(timed)) {
      if ((await cluster.system.serviceLinks!.connecting(first.target.link)) === null) continue
      const links = this.linksAfterFailure(first.target)
      const timeoutMs = first.call.waits.answer!.ms
      questions.push({
        ...this.otherWait(first, 'connect'),
        ...(timeoutMs !== null && { afterwards: { timeoutMs, links } }),
      })
    }
    return questions
  }

  /** Restarts the callers once with other values of all settings that match a timeout, and measures these again. */
  private async proveSettings(): Promise<void> {
    const { bench, environment } = this
    const nameOf = ({ service, kind, name }: TimeoutSetting): string => `${service} ${kind} ${name}`
    const matched = this.timed().flatMap((one) => {
      const timeoutMs = one.call.waits.answer!.ms
      const settings =
        timeoutMs === null || inheritsDeadline(one.call)
          ? []
          : environment.settingsMatching(callerOf(one.target.link), timeoutMs)
      return settings.length > 0 ? { ...one, settings } : []
    })
    const distinct = new Map(matched.flatMap(({ settings }) => settings.map((one) => [nameOf(one), one] as const)))
    const byService = Map.groupBy(distinct.values(), ({ service }) => service)
    const trials = [...byService.values()].flatMap((own) => environment.trialValues(own))
    if (trials.length === 0 || bench.isOver) return
    bench.listener.step(say.proving([...new Set(trials.map(({ name }) => name))]))
    const questions = matched.flatMap((one): Pending[] => {
      const settings = one.settings.flatMap((usual) =>
        trials.flatMap((trial) => (nameOf(trial) === nameOf(usual) ? { usual, trial } : [])),
      )
      const question: Question = { kind: 'proof', target: one.target, settings }
      const patienceMs = 1.2 * Math.max(...settings.map(({ trial }) => trial.value_ms)) + 2 * AT_ONCE_MS
      return settings.length > 0 ? [{ ...this.pending(one, 'proof'), question, patienceMs }] : []
    })
    try {
      for (const node of giveValues(bench.cluster, trials)) void bench.nodes.kill(node)
      await bench.recover(matched.map(({ target }) => target))
      await this.asking.askAll(inSafeOrder(questions))
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error
      bench.listener.note(say.notProven(errorText(error)))
    }
  }

  private isWanted({ link, call }: Target): boolean {
    const { links, slow } = this.bench.section
    return (links?.includes(link) ?? true) && (slow === null || slow === call)
  }

  /** Returns the calls that wait for an answer. */
  private measured(): Measured[] {
    const { survey } = this.bench
    const targets = survey.targets.filter((target) => this.isWanted(target) && !target.noWait)
    return targets.map((target) => ({ target, call: measureCall(survey, target) }))
  }

  /** Returns the calls whose wait for an answer is known; of a store, one. */
  private timed(): Measured[] {
    const timed = this.measured().filter(({ call }) => call.waits.answer)
    return timed.filter(
      (one) => isByRoute(one.target) || one === timed.find(({ target }) => target.link === one.target.link),
    )
  }

  private pending({ target, call }: Measured, kind: QuestionKind): Pending {
    const reactions = kind === 'silence' ? Object.values(call.after) : call.after.silence ? [call.after.silence] : []
    const isRetried = reactions.some(({ attempts, total }) => attempts! > 1 || total! > 1)
    const mayExit = Object.values(call.after).some(({ exited }) => exited)
    // A store blocks others through the connection that they share, which an attempt to connect doesn't have yet.
    const isBlocking = call.blocks_others === true && ((kind !== 'connect' && kind !== 'refused') || isByRoute(target))
    return {
      question: { kind, target, isRetried, links: this.linksOf(target) },
      patienceMs: this.bench.section.longestMs,
      // If a caller leaves its connections open, only the time of its answer shows its timeout. No other fault may delay that.
      isAlone: isBlocking || mayExit || this.bench.usesProgram(target.request) || call.waits.answer?.seen === 'went-on',
      pauseMs: call.after.reset?.pauses_ms[0] ?? 0,
    }
  }

  /** Returns the links that the request of a call uses, also if the call fails. */
  private linksOf(target: Target): string[] {
    const { survey } = this.bench
    const usual = survey.requests.get(target.request!)?.traces.flatMap(({ calls }) => calls) ?? []
    const instead = answersTo(survey, target, 'reset').flatMap(({ fallbacks }) => fallbacks)
    return [...new Set([target, ...usual, ...instead].map(({ link }) => link))]
  }

  /** A call without a timeout is flagged already, so its other waits get no round of their own. Others get a short one. */
  private otherWait(measured: Measured, kind: QuestionKind): Pending {
    const { ms, seen } = measured.call.waits.answer!
    const pending = this.pending(measured, kind)
    const shortMs = Math.max(ALONE_TIMES * (ms ?? Infinity), pending.patienceMs / ALONE_TIMES, TRICKLE_MS_MIN)
    const patienceMs = pending.isAlone ? Math.min(pending.patienceMs, shortMs) : pending.patienceMs
    return { ...pending, patienceMs, isOptional: seen === 'still-waiting' }
  }
}

const isByRoute = ({ protocol }: Target): boolean => traitsOf(protocol).callsApplication

/** Returns of each link the call that has the fewest other links before it. */
const firstOfEachLink = (calls: readonly Measured[]): Measured[] =>
  Array.from(
    Map.groupBy(calls, ({ target }) => target.link).values(),
    (own) =>
      own.toSorted((a, b) => a.target.before.length - b.target.before.length || a.target.atMs - b.target.atMs)[0]!,
  )

/** Later calls come first, so that no request has to pass a held one. Cached calls precede all, before a request fills the cache. */
const inSafeOrder = (questions: readonly Pending[]): Pending[] =>
  questions.toSorted(
    ({ question: { target: a } }, { question: { target: b } }) =>
      Number(b.isCached) - Number(a.isCached) || b.before.length - a.before.length || b.atMs - a.atMs,
  )
