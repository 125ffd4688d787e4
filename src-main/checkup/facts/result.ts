/** What follows from the facts of single requests: the weaknesses with their rows, the matrix, and the gaps. */
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { CheckupRow } from '@shared/checkup/checkup'
import type { Matrix, NotExamined, Retest, Weakness } from '@shared/checkup/weaknesses'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { Report } from '@shared/run/report'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { FINDINGS } from '@shared/vocabulary/checkup'
import { applyEdits, removeValue } from '@shared/yaml/edit'
import { type Basis, TIMEOUTS_ID } from '../experiments/experiment'
import { timeoutsRun } from '../experiments/one-at-a-time'
import { findExits, findLastingDamage, findLostConnections, findWrongAnswers } from './damage'
import { experimentsFor, type Fact, type Facts, factsIn, outerLinks, reactionsOf, subjectsOn, unique } from './fact'
import { likelyNeeds, matrixOf, unverifiedWrites } from './matrix'
import { findDependences, findNeeds } from './needs'
import { findEarlyRetries, findStorms } from './retries'
import { findInnerTimeouts, findLongWaits, findMissingTimeouts, findPartialTimeouts } from './waits'

export interface FactsResult {
  /** one for each weakness */
  rows: CheckupRow[]
  weaknesses: Weakness[]
  notExamined: NotExamined[]
  blindSpots: BlindSpot[]
  matrix?: Matrix
  needs?: Record<string, string[]>
}

/** What these find needs no later question to be certain. */
const EARLY_RULES = [findExits, findLostConnections, findLastingDamage, findMissingTimeouts]

/** Each looks at one call, and none depends on what another has found. */
const RULES = [...EARLY_RULES, findPartialTimeouts, findInnerTimeouts, findLongWaits, findStorms, findEarlyRetries]

/** @param report of a usable run with `timeouts` */
export function resultOfFacts(report: Report, basis: Basis): FactsResult {
  const facts = factsIn(report.timeouts!, basis)
  const dependences = findDependences(facts)
  const found = [
    ...RULES.flatMap((find) => facts.subjects.flatMap((subject) => find(facts, subject))),
    ...facts.timeouts.links.flatMap(({ link }) => findWrongAnswers(facts, link)),
    ...findNeeds(facts, dependences),
  ]
  const groups = Map.groupBy(found, idOf)
  const entries = Array.from(groups.values(), (alike) => weaknessOf(facts, alike, [...groups.keys()], report.run))
  const [matrix, needs] = [matrixOf(facts, dependences, found), likelyNeeds(facts, dependences)]
  return {
    rows: entries.map(({ row }) => row),
    weaknesses: entries.map(({ weakness }) => weakness),
    notExamined: gapsIn(facts.timeouts),
    blindSpots: unverifiedWrites(facts, dependences),
    ...(matrix && { matrix }),
    ...(needs && { needs }),
  }
}

/** Returns the weaknesses that are certain although the measurement goes on, without those that are expected or accepted. */
export function earlyWeaknesses(soFar: Timeouts, basis: Basis): Pick<Weakness, 'id' | 'title' | 'link' | 'service'>[] {
  // Only the judged run knows whether a policy restarts a worker, which makes its exit harmless.
  const facts = factsIn({ ...soFar, restarted_by_policy: basis.plan.cluster.services.map(({ name }) => name) }, basis)
  const found = [...EARLY_RULES, findStorms].flatMap((find) => facts.subjects.flatMap((one) => find(facts, one)))
  const accepted = basis.description?.accepted.map(({ weakness }) => weakness) ?? []
  return [...Map.groupBy(found, idOf)].flatMap(([id, alike]) => {
    const quoted = quotedOf(alike)
    const isAccepted = [id, ...alike.flatMap(otherIdsOf)].some((one) => accepted.includes(one))
    return quoted.isExpected || isAccepted ? [] : { id, title: quoted.title, ...placeOfFact(quoted) }
  })
}

const idOf = ({ kind, place }: Fact): string => `${kind}:${place}`

const placeOfFact = ({ kind, link }: Fact): Pick<Weakness, 'link' | 'service'> =>
  kind === 'hard-dependency' ? { service: calleeOf(link) } : { link, service: callerOf(link) }

/** A discovery is quoted before what is expected, and a fault on the blamed link before one further in. */
const rankOf = ({ isExpected, link, fault }: Fact): number =>
  2 * Number(isExpected ?? false) + Number(link !== fault.link)

const quotedOf = (alike: readonly Fact[]): Fact => alike.toSorted((a, b) => rankOf(a) - rankOf(b))[0]!

/** @param ids those of all weaknesses, which no other one may claim */
function weaknessOf(facts: Facts, alike: Fact[], ids: string[], run: string): { weakness: Weakness; row: CheckupRow } {
  const quoted = quotedOf(alike)
  const { kind, title, fault, isExpected } = quoted
  const id = idOf(quoted)
  const equal = alike.filter((one) => isExpected || !one.isExpected)
  const requests = unique([quoted, ...equal].flatMap((one) => one.requests))
  const finding = FINDINGS.find((one) => equal.some((fact) => fact.finding === one))!
  const sentence = sentenceOf(quoted, requests)
  const otherIds = unique(alike.flatMap(otherIdsOf)).filter((one) => !ids.includes(one))
  const row = `${TIMEOUTS_ID}-${id.replaceAll('->', '-to-').replace(/[^\p{L}\d_-]+/gu, '-')}`
  const retest = retestOf(facts, equal)
  const underLoad = quoted.underLoad ?? experimentsFor(facts, fault)[0]!
  const logged = subjectsOn(facts, fault.link)
    .filter(({ call }) => call.request === null || requests.includes(call.request))
    .flatMap(reactionsOf)
    .find((one) => one.kind === fault.kind && one.logged)?.logged
  return {
    weakness: {
      ...{ id, ...(otherIds.length > 0 && { other_ids: otherIds }), kind, title, sentence },
      advice: quoted.advice ?? message.weaknesses.advice[kind],
      ...{ finding, confirmed: true, shown_by: [{ row, finding }], run, requests },
      ...placeOfFact(quoted),
      ...(isExpected && { is_expected: true }),
      ...(logged && { logged }),
      ...{ retest, under_load: underLoad },
    },
    row: {
      ...{ id: row, experiment: TIMEOUTS_ID, name: title, fault: TIMEOUTS_ID, target: fault.link },
      ...{ state: 'found', finding, confirmed: true, sentence, runs: [run] },
      findings: [{ finding, confirmed: true, seen: 1, of: 1, sentence, run, remedies: [] }],
      plan: quoted.isFlagged ? planOf(retest, facts.basis) : null,
    },
  }
}

/** Says what was seen, and names the requests that this leaves out. */
function sentenceOf({ seen, told }: Fact, requests: readonly string[]): Message {
  const unnamed = requests.filter((name) => name !== told)
  const tell = told === undefined ? message.checkupFacts.requests : message.checkupFacts.alsoRequests
  return message.grammar.sentences([...seen, ...(unnamed.length > 0 ? [tell(unnamed)] : [])])
}

const otherIdsOf = ({ otherIds = [], undoesFallback, fault }: Fact): string[] =>
  undoesFallback ? [...otherIds, `fallback-gap:${calleeOf(fault.link)}-silent`] : otherIds

/** The outer links decide whom a fact blames, so they are measured again too. */
function retestOf(facts: Facts, alike: readonly Fact[]): Extract<Retest, { kind: 'timeouts' }> {
  const requests = unique(alike.flatMap((one) => [...one.requests, ...(one.evidence?.requests ?? [])]))
  const own = unique(alike.flatMap(({ link, fault, evidence }) => [link, fault.link, ...(evidence?.links ?? [])]))
  const outer = own.flatMap((link) => requests.flatMap((request) => outerLinks(facts, request, link)))
  return { kind: 'timeouts', links: unique([...own, ...outer]), requests }
}

/** Returns a plan that expects no flag on these links. It has the time of a strict check-up, and needs no outline. */
function planOf({ links, requests }: Extract<Retest, { kind: 'timeouts' }>, basis: Basis): string {
  const run = timeoutsRun({ links, ...(requests.length > 0 && { requests }) })
  const text = run.planText!({ ...basis, isStrict: true, budgetMs: undefined })
  return applyEdits(text, [(now) => removeValue(now, 'cluster.outline')])
}

const gapsIn = ({ not_measured: gaps }: Timeouts): NotExamined[] =>
  gaps.map(({ link, sentence }) =>
    link ? { kind: 'links', names: [link], sentence } : { kind: 'requests', names: [], sentence },
  )
