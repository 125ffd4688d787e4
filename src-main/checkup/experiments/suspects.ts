/** Reads from the run of a group which of its members have to run by themselves. */
import type { Plan } from '@shared/plan/plan'
import { linkNames, serviceOf } from '@shared/plan/topology/services'
import { endsOf } from '@shared/vocabulary/links'
import type { ExpectationResult, Report } from '@shared/run/report'
import { isBystander, usersOfLink } from '../facts/uses'
import { judgedFault } from '../judged'
import { linksTowards } from '../paths'
import { aftermathIn, factsOf, stillFailing } from '../weaknesses/evidence'
import { inUse, linkDuring } from './earlier'
import type { Blame, EarlierResults, Experiment, Membership } from './experiment'
import { type CheckedMetric, checkOf } from './metrics'
import { SUPERVISOR_MS } from './starts'

export type Member = Experiment & { group: Membership }

/**
 * Returns the members that may explain a missed limit, and those that the run has not put to their test.
 *
 * @param blames what needs no further explanation
 */
export function suspectsIn(
  report: Report,
  members: Member[],
  plan: Plan,
  seen: EarlierResults,
  blames: readonly Blame[] = [],
): Member[] {
  const missed = report.expectations.filter(({ held }) => held === false)
  const blamed = missed.flatMap((symptom) => {
    const causes = blames.filter(({ symptoms }) => symptoms.includes(symptom))
    const own = suspectsOf(symptom, causes, { report, members, plan, seen })
    return own.length > 0 || causes.length > 0 ? own : members
  })
  // A single point of failure is named only by a row without a finding.
  const entries = missed.length > 0 ? members.filter(({ demand }) => demand.kind === 'return') : []
  const untested = members.filter(
    (member) => wasSpared(member, report) || isUnwatched(member, report) || hasWaited(member, members, report),
  )
  return [...blamed, ...entries, ...untested]
}

interface Case {
  report: Report
  members: Member[]
  plan: Plan
  seen: EarlierResults
}

function suspectsOf(symptom: ExpectationResult, causes: readonly Blame[], one: Case): Member[] {
  const { report, members, plan } = one
  const { metric, link, op, places = [] } = symptom
  const onLinks = (isMeant: (own: string) => boolean): Member[] =>
    members.filter(({ group }) => group.links.some((own) => isMeant(own) && !causes.some((it) => it.link === own)))
  const services = places.map((place) => serviceOf(plan.cluster, place)?.name)
  switch (metric as CheckedMetric) {
    case 'connections':
      return onLinks((own) => own === link)
    case 'workers.resumed':
    case 'feeds.resumed':
      return onLinks((own) => places.includes(own))
    case 'exits':
      return onLinks((own) => services.includes(endsOf(own)[0]))
    case 'exits.final':
      // The links behind a dead process carry no calls, so their callers may be broken too.
      return [
        ...onLinks((own) => services.includes(endsOf(own)[0]) || !worksAgain(own, report)),
        ...members.filter(({ group, service }) => group.links.length === 0 && services.includes(service!)),
      ]
    case 'recovery.from_heal': {
      const failing = stillFailing(report).map(({ name }) => name)
      const used = usedBy(failing, one)
      // A link that gets no work because of a blamed one may be broken too.
      const broken = onLinks((own) => !worksAgain(own, report) && !passesErrorsOn(own, one)).filter((member) =>
        used.includes(member),
      )
      if (broken.length > 0 || causes.length === 0) return broken.length > 0 ? broken : used
      const unexplained = failing.filter((name) => !causes.some(({ requests }) => requests.includes(name)))
      return unexplained.length > 0 ? usedBy(unexplained, one) : []
    }
    default: {
      const used = usedBy([op ?? checkOf(symptom, report)?.each ?? []].flat(), one)
      // A crash loses data. A start without a link does so only if the link then stays silent.
      return used.filter(({ kind, link: own }) => kind !== 'start-without' || staysSilent(own!, report))
    }
  }
}

/** Returns the members whose fault these requests can meet. */
function usedBy(requests: readonly string[], { members, seen: { timeouts } }: Case): Member[] {
  if (timeouts === null) return members
  const isUsed = (link: string): boolean => {
    const users = usersOfLink(timeouts, link)
    // Any request may depend on a link that none causes calls on, such as a feed.
    return users.length === 0 || users.some((name) => requests.includes(name))
  }
  return members.filter(({ group, service }) =>
    group.links.length > 0 ? group.links.some(isUsed) : requests.some((name) => !isBystander(timeouts, name, service!)),
  )
}

/** Whether most calls on a link got good answers while requests were still failing. */
function worksAgain(link: string, report: Report): boolean {
  const after = aftermathIn(report)?.links.find((one) => one.link === link)
  if (after === undefined || after.received_bytes === 0 || after.errors) return false
  return after.calls === undefined || 2 * ((after.failed ?? 0) + after.given_up) < after.calls
}

/** Whether all calls on a link get answers, and a broken link further down explains that these are errors. */
function passesErrorsOn(link: string, { report, plan, seen }: Case): boolean {
  const own = aftermathIn(report)?.links.find((one) => one.link === link)
  if (!own?.received_bytes || own.unanswered || own.given_up > 0) return false
  const below = linkNames(plan.cluster).filter((other) => linksTowards(endsOf(other)[0], plan).includes(link))
  return inUse(below, seen).some((other) => !worksAgain(other, report))
}

const staysSilent = (link: string, report: Report): boolean =>
  factsOf(report, 'stopped-calling').some(
    (fact) => `${fact.service}->${fact.called}` === link && fact.again_ms === null,
  )

/** Fewer failed calls open no breaker. */
const FAILURES_MIN = 5

/** Whether hardly a call got the errors of a member, because its requests had failed at another one before. */
const wasSpared = ({ group }: Member, report: Report): boolean =>
  group.id === 'all-apis-failing' && group.links.some((link) => (linkDuring(report, link)?.calls ?? 0) < FAILURES_MIN)

/** Whether each request that may fail needlessly with the service of a member was allowed to fail with another one. */
const isUnwatched = ({ group: { exposed = [] } }: Member, { expectations }: Report): boolean =>
  exposed.length > 0 && !expectations.some(({ metric, op }) => metric === 'response.p90' && exposed.includes(op!))

/**
 * Whether a service was not ready while its links refused. It may not wait for an optional dependency, and while it waits
 * for one, it doesn't show what it does without another.
 */
function hasWaited({ kind, group, service }: Member, members: readonly Member[], report: Report): boolean {
  if (kind !== 'start-without') return false
  const untilMs = (judgedFault(report)?.undone_ms ?? Infinity) - SUPERVISOR_MS
  const isLate = factsOf(report, 'exited').some(
    (exit) => exit.service === service && (exit.back_ms ?? Infinity) > untilMs,
  )
  const starts = members.filter((one) => one.kind === kind && one.service === service)
  return isLate && (group.mustNotWait === true || starts.length > 1)
}
