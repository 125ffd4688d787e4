/**
 * Brings the system back to work after a round, and finds the damage that lasts until a restart. A request that keeps
 * failing at once may only have met an open circuit breaker. But a breaker doesn't cause errors of the called service, nor
 * a wait, and it doesn't open for a single failure after many successes.
 */
import type { Sending, Target } from '@shared/run/records/round'
import type { LastingDamage } from '@shared/timeouts/timeouts'
import type { HeldRequest } from '../../load/named/sender'
import { userOutcome } from '../analysis/reactions'
import type { Trace, TracedCall } from '../analysis/traces'
import { AT_ONCE_MS } from '../analysis/waits'
import { type Bench, BY_ITSELF_MS, RECONNECTS_WITHIN_MS, type Recovery, type Watch } from './bench'
import type { LiveRound } from './live-round'

/** A system gets at least this long to recover by itself, however quick a restart is. */
const BY_ITSELF_MS_MIN = 1_000
/** the same, if the damage is known to last */
const KNOWN_MS = 300
/** so many requests succeed before the single failure */
const SUCCESSES = 10
/** With fewer long waits left in the budget, the other links need them more. */
const WAITS_LEFT_MIN = 3

/**
 * How a request without a fault fails.
 * - `call-fails`: the called service answers with an error, as in an aborted transaction.
 * - `waits`: it takes long, as when no permit or connection is left.
 * - `at-once`: any other way, as behind a breaker.
 */
type Symptom = 'call-fails' | 'waits' | 'at-once'

export class Aftermath {
  /** by link and symptom: whether it has lasted when it was watched for long */
  private readonly examined = new Map<string, boolean>()

  constructor(private readonly bench: Bench) {}

  /**
   * Recovers as `Bench.recover` does, and marks the sending whose damage has lasted.
   * @param reconnectMs the time for which a caller is to be watched in any case
   */
  async recover(round: LiveRound, targets: readonly Target[], reconnectMs?: number): Promise<Recovery> {
    const { bench } = this
    const asked = round.sendings.filter(({ question }) => question)
    const link = this.linkToExamine(round, asked)
    const shortMs = Math.min(Math.max(bench.restartMs(targets), BY_ITSELF_MS_MIN), BY_ITSELF_MS)
    const patience = (last: Trace): number => {
      if (this.isKnown(last, targets)) return KNOWN_MS
      const symptom = link && this.symptomOf(last, link)
      if (!symptom || symptom === 'at-once' || this.examined.has(`${link} ${symptom}`)) return reconnectMs ?? shortMs
      return symptom === 'waits' ? this.longWatchMs(targets) : (reconnectMs ?? BY_ITSELF_MS)
    }
    // If the failure of a call fails its request, a good answer without that call comes from a cache.
    const isAnswerEnough =
      !targets.some(({ isLate }) => isLate) && asked.every(({ answer }) => answer?.outcome !== 'ok')
    const again = link && isAnswerEnough ? this.repeatable(round.requests.at(-1)) : undefined
    const recovery = await bench.recover(targets, { patience, isAnswerEnough, again })
    const [name, watch] = [...recovery.cured][0] ?? []
    const sending = asked.findLast(({ request }) => request === name)
    if (!link || !watch || !sending || bench.nodes.hasCrashed) return recovery
    const symptom = this.symptomOf(watch.last, link)
    if (this.examined.has(`${link} ${symptom}`) || this.isKnown(watch.last, targets)) return recovery
    const lasting = symptom === 'at-once' && reconnectMs === undefined ? await this.afterOneFailure(sending) : watch
    if (!lasting) return recovery
    this.examined.set(`${link} ${symptom}`, !lasting.works)
    // The end of the budget may have cut the watch short.
    if (!lasting.works && !bench.isOver) sending.lasts = this.damageIn(lasting, link)
    return recovery
  }

  /** Returns the time after which damage counts as lasting. A client of a broker gets the time to connect again. */
  private longWatchMs(targets: readonly Target[]): number {
    return Math.max(this.bench.section.longestMs, targets.some(({ isMessage }) => isMessage) ? RECONNECTS_WITHIN_MS : 0)
  }

  /** Whether a request fails in a way that has lasted before, after a failure of one of these calls or on the way to it. */
  private isKnown(last: Trace, targets: readonly Target[]): boolean {
    const failed = targets.flatMap((target) => [target, ...target.behind])
    return failed.some(({ link }) => this.examined.get(`${link} ${this.symptomOf(last, link)}`))
  }

  /** Returns the link that has failed in a round; null = the round can't show which failure has done harm. */
  private linkToExamine(round: LiveRound, asked: readonly Sending[]): string | null {
    const { question, isAlone } = asked.at(-1) ?? {}
    if (!question || !(isAlone || question.isOfLink) || round.exits.length > 0) return null
    // A caller that is asked to pause may refuse its own requests meanwhile.
    return ['reset', 'error', 'cut', 'garbled'].includes(question.kind) ? question.target.link : null
  }

  /** Returns a request that may be sent again with the same values. A cache may keep its error for these only. */
  private repeatable(request: HeldRequest | null | undefined): HeldRequest | undefined {
    const described = this.bench.plan.workload.requests.find(({ name }) => name === request?.name)
    return described?.isRead ? request! : undefined
  }

  /** Returns null for a good answer. */
  private symptomOf(last: Trace, link: string): Symptom | null {
    const { answer, request } = last.sending
    if (answer?.outcome === 'ok') return null
    if (failedCall(last, link)) return 'call-fails'
    const usualMs = this.bench.survey.requests.get(request!)?.answer?.tookMs ?? 0
    return !answer || answer.tookMs > 5 * usualMs + 2 * AT_ONCE_MS ? 'waits' : 'at-once'
  }

  /**
   * Lets a single call fail in callers that have only just been restarted, and watches its request for long.
   * @returns null if that has done no harm, or has shown nothing
   */
  private async afterOneFailure({ request: name, question }: Sending): Promise<Watch | null> {
    const { bench } = this
    const { target } = question!
    // Behind a cache, too few calls succeed before the failure.
    if (target.isCached) return null
    if (bench.section.links === null && bench.leftMs < WAITS_LEFT_MIN * bench.section.longestMs) return null
    for (let left = SUCCESSES; left > 0; left--)
      if (bench.isOver || !(await bench.untilWorking(name!)).works) return null
    const request = await bench.prepare(name!)
    if (!request) return null
    {
      using round = await bench.open('aside')
      await round.ask(question!, request, undefined)
      await round.until(() => round.isAnswered(0), bench.shortWaitMs)
      await round.releaseAll()
      bench.keep(round)
    }
    const watch = await bench.untilWorking(name!, {
      patience: () => this.longWatchMs([target]),
      again: this.repeatable(request),
    })
    if (watch.works) return watch.watchedMs > BY_ITSELF_MS_MIN ? watch : null
    await bench.restart([target], true)
    await bench.recover([target], { isAnswerEnough: true })
    return watch
  }

  private damageIn({ last, watchedMs }: Watch, link: string): LastingDamage {
    const { error, status } = failedCall(last, link) ?? {}
    const code = error ?? status?.toString()
    return {
      watched_ms: Math.round(watchedMs),
      user: userOutcome(last, this.bench.survey.requests.get(last.sending.request!)?.answer ?? null, true),
      calls_again: last.calls.some((call) => call.link === link && call.kind !== 'housekeeping'),
      ...(code !== undefined && { error: code }),
    }
  }
}

const failedCall = ({ calls }: Trace, link: string): TracedCall | undefined =>
  calls.find((call) => call.link === link && (call.error !== undefined || (call.status ?? 0) >= 400))
