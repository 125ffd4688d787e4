/** The causes of damage that outlasts its fault although all processes run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { linkNames } from '@shared/plan/topology/services'
import { waitClause } from '@shared/result/words/waits'
import { type Aftermath, endsOf } from '@shared/run/figures/impact'
import { traitsOf } from '@shared/protocols/protocols'
import { promisesOf } from '../../base-plan'
import { callsPerRequest, inUse, linkDuring, linkIn } from '../../experiments/earlier'
import { judgedFault } from '../../judged'
import { type Case, type WeaknessRule, type Explanation, failures, hangs, unrecovered } from '../cause'
import { isPlain, placeIn } from '../../experiments/experiment'
import { aftermathIn, endingOf, factsOf, stillFailing, waitOn } from '../evidence'
import { isWorker, linksTowards } from '../../paths'
import { describeAftermath, newLineOf, situationOf, sufferingOf } from '../wording'

const { title, seen: say } = message.weaknesses

/** Returns the links that the experiment has broken, and then those above them. Under load, any link may break. */
function suspectsOf({ experiment: { link, service }, basis: { plan } }: Case): string[] {
  if (link !== undefined) return [link, ...linksTowards(endsOf(link)[0], plan)]
  if (service !== null) return linksTowards(service, plan)
  const depthOf = (name: string): number => linksTowards(endsOf(name)[0], plan).length
  return linkNames(plan.cluster).toSorted((a, b) => depthOf(b) - depthOf(a))
}

/** A caller goes on using connections that give no answer, or its calls on them never end. */
export const deadConnections: WeaknessRule = {
  kind: 'dead-connections',
  explain(one) {
    const { report, experiment, basis } = one
    const sending = factsOf(report, 'kept-sending').filter(({ until_ms }) => until_ms === null)
    const waiting = factsOf(report, 'stopped-calling').filter((fact) => fact.again_ms === null && fact.waiting)
    const found = (link: string, what: Message): Explanation[] => [
      onLink(link, title.deadConnections(...endsOf(link)), what, one),
    ]
    // A service that is stuck itself leaves its callers waiting too, so only the broken links count.
    const facts = [...sending, ...waiting].filter(({ called }) => called === experiment.service)
    if (facts.length > 0)
      return [...Map.groupBy(facts, ({ service }) => service).values()].flatMap(([fact]) => {
        const { service, called } = fact!
        const what =
          fact!.kind === 'kept-sending'
            ? say.keptSending(service, called)
            : say.keptWaiting(service, called, fact!.waiting!)
        return found(`${service}->${called}`, what)
      })
    if (experiment.kind !== 'dead-connections') return []
    // A caller that has closed its connections is stuck for another reason.
    const kept = inUse(experiment.links ?? [], { ...basis, runs: new Map() }).filter((link) => {
      const [during, after] = [linkDuring(report, link), aftermathIn(report)?.links.find((it) => it.link === link)]
      return during?.given_up === 0 && after?.given_up === 0
    })
    return kept.length === 1 ? found(kept[0]!, say.keptOpen(...endsOf(kept[0]!))) : []
  },
}

/** PostgreSQL refuses all statements in a transaction that has failed. */
const IN_FAILED_TRANSACTION = '25P02'

export const abortedTransaction: WeaknessRule = {
  kind: 'aborted-transaction',
  explain: (one) =>
    (aftermathIn(one.report)?.links ?? []).flatMap(({ link, errors }) => {
      const count = errors?.[IN_FAILED_TRANSACTION] ?? 0
      const what = say.stillAborted(link, count, IN_FAILED_TRANSACTION)
      return count > 1 ? [onLink(link, title.abortedTransaction(...endsOf(link)), what, one)] : []
    }),
}

/** A service that has started without a dependency doesn't call it when it is there. */
export const neverConnects: WeaknessRule = {
  kind: 'never-connects',
  explain: (one) => (one.experiment.kind === 'start-without' ? ofSilence(one, title.neverConnects) : []),
}

/** No call is made any more, and requests fail with an error. A breaker that stays open looks like this. */
export const neverCallsAgain: WeaknessRule = {
  kind: 'never-calls-again',
  explain: (one) => (areWaiting(one) ? [] : ofSilence(one, title.neverCallsAgain)),
}

/** No call is made any more, and requests wait. A pool or a semaphore whose slots have leaked looks like this. */
export const blocked: WeaknessRule = {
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

/** A request that a proxy in front ends after this time has waited too. */
const WAIT_MS_MIN = 1_000

function areWaiting({ report }: Case): boolean {
  const [worst] = stillFailing(report)
  return worst !== undefined && (endingOf(worst) !== 'error' || (worst.response_ms.p50 ?? 0) >= WAIT_MS_MIN)
}

/** Blames the deepest of the broken links whose caller had work, but made no call. */
function ofSilence(one: Case, titleOf: (caller: string, called: string) => Message): Explanation[] {
  const after = aftermathIn(one.report)
  if (after === undefined) return []
  const halfMs = (after.from_ms + after.to_ms) / 2
  const facts = factsOf(one.report, 'stopped-calling')
  const silent = suspectsOf(one).flatMap((link) => {
    const fact = facts.findLast(({ service, called, at_ms }) => `${service}->${called}` === link && at_ms < halfMs)
    const [caller, called] = endsOf(link)
    if (fact === undefined) return isIdle(link, after, one) ? [{ link, what: say.noCallArrived(caller, called) }] : []
    const { again_ms: againMs, waiting, may_have_tried: mayHaveTried } = fact
    if (waiting || (againMs ?? Infinity) < after.to_ms - WAIT_MS_MIN) return []
    const tookMs = againMs === null ? null : Math.round(againMs - after.from_ms)
    return [{ link, what: mayHaveTried ? say.noCallArrived(caller, called) : say.neverCalled(caller, called, tookMs) }]
  })
  // The links that a request uses after its failing step fall silent too, and nothing tells them apart under load.
  if (one.experiment.service === null && silent.length > 1) return []
  // Each caller of the same service is stuck by itself.
  const deepest = silent.filter(({ link }) => endsOf(link)[1] === endsOf(silent[0]!.link)[1])
  return deepest.map(({ link, what }) => onLink(link, titleOf(...endsOf(link)), what, one))
}

/** With fewer calls in the run without a fault, a link may be idle by chance. */
const USUAL_CALLS_MIN = 8

/**
 * Whether a link in regular use carried no call after the fault, although its caller had work. The facts of a run miss
 * that if its own baseline had few calls.
 */
function isIdle(link: string, after: Aftermath, { basis: { plan, control } }: Case): boolean {
  const [caller] = endsOf(link)
  const own = after.links.find((one) => one.link === link)
  const hasWork =
    plan.workload.requests.some(({ to }) => to === caller) ||
    after.links.some((one) => endsOf(one.link)[1] === caller && (one.calls ?? 0) >= USUAL_CALLS_MIN)
  const isUsed = (linkIn(control, link)?.periods[0]?.calls ?? 0) >= USUAL_CALLS_MIN
  return hasWork && isUsed && own?.calls === 0 && !own.unseen
}

/** As many calls as this, relative to the run without a fault, are more than chance explains. */
const CALLS_FACTOR_MIN = 2
const BAD_CALLS_SHARE_MIN = 0.5

/** Returns the links after a fault, with their calls relative to the run without one; 0 = that is not known. */
function loadAfter({ report, basis: { control } }: Case): (Aftermath['links'][number] & { factor: number })[] {
  const after = aftermathIn(report)
  const sent = after?.requests.reduce((sum, { total }) => sum + total, 0) ?? 0
  return (after?.links ?? []).map((period) => {
    const usual = control && callsPerRequest(control, period.link, null)
    return { ...period, factor: usual && sent > 0 ? (period.calls ?? 0) / sent / usual : 0 }
  })
}

/** After a cache has restarted, the calls on another link multiply, pile up, or take long. */
export const stampede: WeaknessRule = {
  kind: 'stampede',
  explain(one) {
    const { experiment, report, basis } = one
    const { kind, service: cache } = experiment
    const isCache = basis.plan.cluster.services.some(
      ({ name, speaks }) => name === cache && traitsOf(speaks).dataIn === 'keys',
    )
    if (!isCache || (kind !== 'bounce' && kind !== 'down')) return []
    const symptoms = [...unrecovered(one), ...(kind === 'bounce' ? failures(one) : [])]
    const above = linksTowards(cache!, basis.plan)
    const callers = above.filter((link) => endsOf(link)[1] === cache).map((link) => endsOf(link)[0])
    const signs = loadAfter(one)
      // A worker that catches up with its queue also makes more calls.
      .filter(({ link }) => !isWorker(endsOf(link)[0], basis.plan))
      .filter(({ link }) => callers.includes(endsOf(link)[0]) && !above.includes(link))
      .flatMap(({ link, factor, ...period }) => {
        const clause = waitClause(linkIn(report, link)!, period)
        const more = factor >= CALLS_FACTOR_MIN ? [message.checkups.noticed.storm(link, Math.floor(factor))] : []
        return clause ? [{ link, seen: [...more, say.sentence(clause)] }] : more.map((it) => ({ link, seen: [it] }))
      })
    return signs.slice(0, 1).map(({ link, seen }) => ({
      place: link,
      symptoms,
      title: title.stampede(cache!, endsOf(link)[1]),
      seen: [
        situationOf(one),
        ...seen,
        ...(unrecovered(one).length > 0 ? describeAftermath : sufferingOf)(symptoms, one),
      ],
      link,
      service: endsOf(link)[0],
    }))
  },
}

/** A link still carries multiplied calls, most of which fail. Or requests still wait when the load is normal again. */
export const lastingOverload: WeaknessRule = {
  kind: 'lasting-overload',
  explain(one) {
    const [busiest] = loadAfter(one)
      .filter(({ factor }) => factor >= CALLS_FACTOR_MIN)
      .filter(({ calls = 0, failed = 0, given_up }) => failed + given_up >= BAD_CALLS_SHARE_MIN * calls)
      .toSorted((a, b) => b.factor - a.factor)
    // Retries against a service that stays broken look the same, but fail at once.
    if (busiest !== undefined && (busiest.given_up > 0 || one.experiment.service === null)) {
      const { link, factor } = busiest
      return [onLink(link, title.lastingRetries(endsOf(link)[1]), say.stillBusy(link, Math.floor(factor)), one)]
    }
    const { kind } = one.experiment
    if ((kind !== 'spike' && kind !== 'spike-with-delays') || !areWaiting(one)) return []
    const symptoms = unrecovered(one)
    const seen = [situationOf(one), ...describeAftermath(symptoms, one)]
    return [{ place: placeIn(one.experiment), symptoms, title: title.lastingOverload, seen }]
  },
}

/** @param what a clause about the link, which follows "X was back after 3 s, but" */
function onLink(link: string, ownTitle: Message, what: Message, one: Case): Explanation {
  const { report, experiment } = one
  const { effective_ms: fromMs, undone_ms: toMs } = judgedFault(report)!
  const symptoms = unrecovered(one)
  const [service] = endsOf(link)
  const ms = Math.round((toMs! - fromMs!) / 100) * 100
  const start = isPlain(experiment)
    ? [say.backBut(experiment.service, ms, what)]
    : [situationOf(one), say.backBut(null, ms, what)]
  const seen = [...start, ...describeAftermath(symptoms, one), ...newLineOf(service, report)]
  return { place: link, symptoms, title: ownTitle, seen, link, service, weight: Number(isPlain(experiment)) }
}
