/** The causes of damage that outlasts its fault. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { waitClause } from '@shared/result/words/waits'
import { endsOf } from '@shared/run/figures/impact'
import { promisesOf } from '../../base-plan'
import { judgedFault } from '../../judged'
import { refusedAfterwards } from '../../sentences'
import { type Case, type Cause, type Explanation, failures, hangs, withMetric } from '../cause'
import {
  aftermathIn,
  aftermathOf,
  canReach,
  endingOf,
  factsOf,
  linksTowards,
  newLineOf,
  situationOf,
  stillFailing,
  sufferingOf,
  waitOn,
} from '../evidence'

const { title, seen: say } = message.weaknesses

export const unrecovered = (one: Case) => withMetric(one, 'recovery.from_heal')

/** Returns the processes that ended although the lab had not ended them. */
const exitsIn = ({ report }: Case) => factsOf(report, 'exited').filter(({ by_lab }) => !by_lab)

/** Explains the failures of all requests that can reach a process which has ended. */
function ofExit(one: Case, exit: ReturnType<typeof exitsIn>[number]): Omit<Explanation, 'place' | 'title'> {
  const { service, node, code, signal, at_ms: atMs, back_ms: backMs } = exit
  const failed = failures(one).filter(({ op }) => op === undefined || canReach(op, service, one.basis.plan))
  const lasting = backMs === null ? unrecovered(one) : []
  const afterMs = Math.max(0, atMs - (judgedFault(one.report)?.effective_ms ?? 0))
  return {
    symptoms: [...lasting, ...failed],
    seen: [
      situationOf(one),
      exit.out_of_memory ? say.outOfMemory(node, afterMs) : say.exited(node, afterMs, code, signal),
      ...newLineOf(service, one.report),
      ...(lasting.length > 0 ? aftermathOf(lasting, one) : failed.length > 0 ? sufferingOf(failed, one) : []),
    ],
    service,
  }
}

/** A process ends by itself when another service is broken. */
export const died: Cause = {
  kind: 'died',
  explain: (one) =>
    exitsIn(one)
      .filter(({ service }) => service !== one.experiment.service)
      .slice(0, 1)
      .map((exit) => ({
        ...ofExit(one, exit),
        place: `${exit.service}->${one.experiment.service ?? one.experiment.id}`,
        title: title.died(exit.service, one.experiment.service),
      })),
}

/** A process that the lab has ended exits again when it is started. */
export const noRestart: Cause = {
  kind: 'no-restart',
  explain(one) {
    const ended = factsOf(one.report, 'exited').filter(({ by_lab }) => by_lab)
    return exitsIn(one)
      .filter(
        ({ node, at_ms, back_ms }) => back_ms === null && ended.some((it) => it.node === node && it.at_ms < at_ms),
      )
      .slice(0, 1)
      .map((exit) => ({ ...ofExit(one, exit), place: exit.service, title: title.noRestart(exit.service) }))
  },
}

/** After a restart, requests are refused with a status such as 404 or 401, which none was without a fault. */
export const forgets: Cause = {
  kind: 'forgets',
  explain(one) {
    const { report, basis, experiment } = one
    const restarted = factsOf(report, 'exited').find(({ by_lab, service }) => by_lab && service === experiment.service)
    const refused = refusedAfterwards(report, basis)
    const isOnlyCause = stillFailing(report).every(({ error }) => error?.status !== undefined && error.status < 500)
    if (restarted === undefined || refused.length === 0 || !isOnlyCause) return []
    const { service } = restarted
    const seen = [situationOf(one), ...refused]
    return [{ place: service, symptoms: unrecovered(one), title: title.forgets(service), seen, service }]
  },
}

/** A caller goes on using connections that give no answer, or its calls on them never end. */
export const deadConnections: Cause = {
  kind: 'dead-connections',
  explain(one) {
    const { report } = one
    const sending = factsOf(report, 'kept-sending').filter(({ until_ms }) => until_ms === null)
    const waiting = factsOf(report, 'stopped-calling').filter((fact) => fact.again_ms === null && fact.waiting)
    // A service that is stuck itself leaves its callers waiting too, so only the broken links count.
    const fact = [...sending, ...waiting].find(({ called }) => called === one.experiment.service)
    if (fact === undefined) return []
    const { service, called } = fact
    const what =
      fact.kind === 'kept-sending' ? say.keptSending(service, called) : say.keptWaiting(service, called, fact.waiting!)
    return [onLink(`${service}->${called}`, title.deadConnections(service, called), what, one)]
  },
}

/** No call is made any more, and requests fail with an error. A breaker that stays open looks like this. */
export const neverCallsAgain: Cause = {
  kind: 'never-calls-again',
  explain: (one) => (areWaiting(one) ? [] : ofSilence(one, title.neverCallsAgain)),
}

/** No call is made any more, and requests wait. A pool or a semaphore whose slots have leaked looks like this. */
export const blocked: Cause = {
  kind: 'blocked',
  explain(one) {
    if (!areWaiting(one) || unrecovered(one).length === 0) return []
    const stuck = hangs(one).filter(({ op }) => stillFailing(one.report).some(({ name }) => name === op))
    // During the fault they hung for the same reason, unless their calls took long too.
    return ofSilence(one, title.blocked).map((found) => {
      const hasWaited = (waitOn(found.link!, one.report)?.ms ?? 0) >= promisesOf(one.basis.description).waitsMs
      return hasWaited ? found : { ...found, symptoms: [...found.symptoms, ...stuck] }
    })
  },
}

/** A request that a proxy in front ends after a second or more has waited too. */
const WAIT_MS_MIN = 1_000

function areWaiting({ report }: Case): boolean {
  const [worst] = stillFailing(report)
  return worst !== undefined && (endingOf(worst) !== 'error' || (worst.response_ms.p50 ?? 0) >= WAIT_MS_MIN)
}

/** Blames the deepest link towards the broken service whose caller had work, but made no call. */
function ofSilence(one: Case, titleOf: (caller: string, called: string) => Message): Explanation[] {
  const { report, experiment, basis } = one
  const after = aftermathIn(report)
  if (after === undefined || experiment.service === null) return []
  const halfMs = (after.from_ms + after.to_ms) / 2
  const silences = factsOf(report, 'stopped-calling').filter(
    ({ at_ms, again_ms, waiting }) => at_ms < halfMs && (again_ms ?? Infinity) >= after.to_ms - WAIT_MS_MIN && !waiting,
  )
  return linksTowards(experiment.service, basis.plan)
    .flatMap((link) => silences.filter(({ service, called }) => `${service}->${called}` === link))
    .slice(0, 1)
    .map(({ service, called, again_ms: againMs, may_have_tried: mayHaveTried }) => {
      const tookMs = againMs === null ? null : againMs - after.from_ms
      const what = mayHaveTried ? say.noCallArrived(service, called) : say.neverCalled(service, called, tookMs)
      return onLink(`${service}->${called}`, titleOf(service, called), what, one)
    })
}

/** As many calls as this, relative to the run without a fault, keep a service busy with retries. */
const CALLS_FACTOR_MIN = 2
const BAD_CALLS_SHARE_MIN = 0.5

/** A link still carries multiplied calls, and most of them fail or are given up. */
export const lastingOverload: Cause = {
  kind: 'lasting-overload',
  explain(one) {
    const { report, basis } = one
    const after = aftermathIn(report)
    const before = basis.control?.impact?.[0]
    if (after === undefined || before === undefined) return []
    const sent = ({ requests }: typeof before): number => requests.reduce((sum, { total }) => sum + total, 0)
    const busy = after.links.flatMap((period) => {
      const { link, calls = 0, failed = 0, given_up: givenUp } = period
      const usual = basis.control!.links?.find((it) => it.link === link)
      const usualCalls = usual?.periods[0]?.calls ?? 0
      const factor = calls / sent(after) / (usualCalls / sent(before))
      const isBusy = usualCalls > 0 && factor >= CALLS_FACTOR_MIN && failed + givenUp >= BAD_CALLS_SHARE_MIN * calls
      return isBusy ? [{ link, factor, wait: waitClause(usual!, period) }] : []
    })
    return busy
      .toSorted((a, b) => b.factor - a.factor)
      .slice(0, 1)
      .map(({ link, factor, wait }) => {
        const found = onLink(link, title.lastingOverload(endsOf(link)[1]), say.stillBusy(link, Math.floor(factor)), one)
        return { ...found, seen: found.seen.toSpliced(1, 0, ...(wait ? [say.sentence(wait)] : [])) }
      })
  },
}

/** @param what a clause about the link, which follows "X was back after 3 s, but" */
function onLink(link: string, ownTitle: Message, what: Message, one: Case): Explanation {
  const { report, experiment } = one
  const { effective_ms: fromMs, undone_ms: toMs } = judgedFault(report)!
  const symptoms = unrecovered(one)
  const [service] = endsOf(link)
  const back = say.backBut(experiment.service, Math.round((toMs! - fromMs!) / 1_000) * 1_000 || toMs! - fromMs!, what)
  const seen = symptoms.length === 0 ? [] : [back, ...aftermathOf(symptoms, one), ...newLineOf(service, report)]
  return { place: link, symptoms, title: ownTitle, seen, link, service }
}
