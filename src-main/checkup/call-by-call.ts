/** What a check-up makes of its search call by call. Each finding gets a row, and a plan that repeats only its faults. */
import { createHash } from 'node:crypto'
import { isAbout, message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { findingPlan } from '@shared/plan/templates/finding-plan'
import { reasonOf } from '@shared/result/outcome'
import { answerCommand } from '@shared/result/sections/questions'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import type { BrokenCall, EffectFinding, Effects } from '@shared/call-by-call/effects'
import type { Plan } from '@shared/plan/plan'
import type { PlanCheck } from '@shared/workload/plan-check'
import { calleeOf, restartedBy, victimOf } from '@shared/call-by-call/settings'
import type { Report } from '@shared/run/report'
import { withAccepted } from '@shared/checkup/accepted'
import type { CheckupProgress, CheckupRow } from '@shared/checkup/checkup'
import type { NotExamined, Weakness } from '@shared/checkup/weaknesses'
import { slugOf } from '@shared/descriptions/texts/words'
import type { FindingKind as EffectKind } from '@shared/vocabulary/call-by-call'
import type { FindingKind, RowState } from '@shared/vocabulary/checkup'
import type { Basis } from './experiments/experiment'
import { SEARCH_ID } from './experiments/one-at-a-time'
import { isWorker } from './paths'
import { type ExperimentRuns, type OwnResult, rowWithoutFinding } from './rows'
import type { PlanWriter } from './variants'

const say = message.checkupCalls

const SYMPTOMS: Record<EffectKind, FindingKind> = {
  lost: 'lost-writes',
  'done-twice': 'done-twice',
  'half-done': 'half-done',
  'wrong-answer': 'wrong-answers',
}

/**
 * Returns a row for each finding. The search has one of its own if it has no finding, or its run was not usable.
 * @param forPeople returns the text of a plan as people get it
 */
export function resultOfSearch(search: ExperimentRuns, forPeople: PlanWriter['forPeople']): OwnResult {
  const report = search.runs[0]?.report
  const effects = report?.effects
  const gaps = {
    notExamined: [...(report ? questionsIn(report) : []), ...(effects?.faults_hit ? gapsIn(effects) : [])],
    blindSpots: effects ? doubtsAbout(effects) : [],
  }
  const findings = effects?.findings ?? []
  const isToldByFindings = findings.length > 0 && isUsable(report!)
  const own = isToldByFindings ? [] : [rowWithoutFinding(search, ...withoutFinding(search), forPeople)]
  const rows = findings.map((found) => ({
    ...rowOf(`${search.id}-${found.id}`, found, report!.run),
    plan: forPeople(findingPlan(search.text, found), search.basis.plan.seed),
  }))
  const weaknesses = rows.map((row, at) => weaknessOf(row, findings[at]!, search.basis.plan))
  return { rows: [...own, ...rows], weaknesses, ...gaps }
}

/** Returns the weaknesses of a search that still goes on, without those that are accepted. */
export function earlyFindings(findings: readonly EffectFinding[], basis: Basis): NonNullable<CheckupProgress['early']> {
  const all = findings.map((found) => weaknessOf(rowOf(found.id, found, ''), found, basis.plan))
  return withAccepted([], all, basis.description?.accepted ?? [])
    .weaknesses.filter(({ accepted }) => accepted === undefined)
    .map(({ id, title, link, service }) => ({ id, title, ...(link && { link }), ...(service && { service }) }))
}

function withoutFinding({ runs: [run], skipped }: ExperimentRuns): [RowState, Text] {
  if (run === undefined) return skipped ? [skipped.state, skipped.why] : ['waiting', '']
  const { report } = run
  if (!isUsable(report) || !report.effects) return ['unknown', reasonOf(report)]
  const { faults_hit: hit, inconclusive, requests, questions } = report.effects
  if (hit === 0) return ['not-exercised', inconclusive ?? reasonOf(report)]
  if (isAborted(report.effects) || isUnclear(report.effects)) return ['unknown', reasonOf(report)]
  const judged = requests.filter(({ footprint }) => footprint !== null).map(({ name }) => name)
  const seen = (questions?.length ? message.openQuestions.searched : say.nothingFound)(hit, judged)
  if (inconclusive === null) return ['survived', seen]
  return ['unverified', message.grammar.sentences([say.inconclusive(inconclusive), seen])]
}

/** A question is no weakness. The blind spots of the search count the questions, and these notes name each. */
const questionsIn = ({ run, effects }: Report): NotExamined[] =>
  (effects?.questions ?? []).map((one) => ({
    kind: 'requests',
    names: [one.request],
    sentence: message.openQuestions.inCheckup(one.request, one.question, answerCommand(run, one)),
  }))

const doubtsAbout = ({ inconclusive, requests }: Effects): BlindSpot[] =>
  inconclusive === null
    ? []
    : [
        {
          kind: 'inconclusive-search',
          names: requests.map(({ name }) => name),
          sentence: say.inconclusive(inconclusive),
        },
      ]

const isAborted = ({ inconclusive }: Effects): boolean =>
  inconclusive !== null && isAbout(inconclusive, 'footprints.inconclusive.broken')

const isUnclear = ({ inconclusive }: Effects): boolean =>
  inconclusive !== null && isAbout(inconclusive, 'footprints.inconclusive.unclear')

/** The search has seen the finding twice, on a system that was started for it, with a control in between. */
function rowOf(id: string, found: EffectFinding, run: string): Omit<CheckupRow, 'plan'> {
  const finding = SYMPTOMS[found.kind]
  const sentence = message.grammar.sentences([
    message.callReport.verdict.one(found.headline, found.condition),
    found.evidence,
  ])
  const { fault, link } = found.faults[0]!
  const restarted = restartedIn(found)
  const name = restarted === null ? say.ofRequest(found.request) : say.ofRestart(found.request, restarted)
  return {
    ...{ id, experiment: SEARCH_ID, name, fault, target: restarted ?? link, runs: [run] },
    ...{ state: 'found', finding, confirmed: true, sentence },
    findings: [{ finding, confirmed: true, seen: 1, of: 1, sentence, run, remedies: [] }],
  }
}

/** A restart is about a service. Its link may be the user's, which the system doesn't have. */
const restartedIn = ({ faults: [first] }: EffectFinding): string | null => restartedBy(first!)

/** Its id names the request, the link and the faults with their calls, so it is the same whatever else was found. */
function weaknessOf(row: Omit<CheckupRow, 'plan'>, found: EffectFinding, plan: Plan): Weakness {
  const { kind, faults, also, headline, condition, evidence, remedy, request, also_in: others = [] } = found
  const shortIdOf = ([first]: readonly BrokenCall[]): string => `${SYMPTOMS[kind]}:${request}:${first!.link}`
  const idOf = (some: readonly BrokenCall[]): string =>
    `${shortIdOf(some)}:${some.map((one) => placeOf(one, some[0]!.link)).join('+')}`
  const formerId = shortIdOf(faults)
  const singles = also.filter((some) => some.length === 1).flat()
  const { finding, confirmed, run } = row.findings[0]!
  const underLoad = idsUnderLoad(found, plan)
  const doubt = found.by_repeat ? 'by-repeat' : found.certainty === 'risk' ? 'risk' : null
  return {
    ...{ id: idOf(faults), former_id: formerId, ...(also.length > 0 && { other_ids: also.map(idOf) }) },
    ...{
      kind: finding,
      title: say.title(headline, condition),
      sentence: evidence,
      advice: remedy,
      ...(doubt && { doubt }),
    },
    ...{ finding, confirmed, shown_by: [{ row: row.id, finding }], run },
    ...{ requests: [request, ...others], [restartedIn(found) === null ? 'link' : 'service']: row.target! },
    ...(underLoad.length > 0 && { ids_under_load: underLoad }),
    ...(found.logged && { logged: found.logged }),
    retest: { kind: 'call-by-call', request, faults, ...(singles.length > 0 && { also: singles }) },
  }
}

/** A load names damage to data by the check that sees it, and by the service that was broken. */
function idsUnderLoad({ kind, request, faults, also }: EffectFinding, plan: Plan): string[] {
  const all = [faults, ...also].flat()
  const services = all.map((one) => victimOf(one) ?? calleeOf(one.link))
  const checks = (wanted: PlanCheck['kind'][]): string[] =>
    (plan.workload.checks ?? []).flatMap((one) =>
      wanted.includes(one.kind) && (one.each ?? request) === request ? one.name : [],
    )
  const atServices = (symptom: FindingKind, names: string[]): string[] =>
    names.flatMap((name) => services.map((service) => `${symptom}:${name}@${service}`))
  const ids: Record<EffectKind, string[]> = {
    'done-twice': checks(['one-row', 'one-call']).map((name) => `done-twice:${name}`),
    'half-done': atServices('half-done', checks(['finally'])),
    lost: [
      ...atServices('lost-writes', checks(['effect'])),
      ...all.flatMap((one) => restartedBy(one) ?? []).map((service) => `forgets:${service}`),
      ...services.filter((service) => isWorker(service, plan)).map((service) => `lost-jobs:${service}`),
    ],
    'wrong-answer': services.map((service) => `wrong-answers:${service}`),
  }
  return [...new Set(ids[kind])]
}

const CALL_CHARS_MAX = 40

/** Returns a fault on a call as a part of an id, such as `lost-answer@post-charges`. A long name ends in its hash. */
function placeOf({ fault, link, call, nth }: BrokenCall, firstLink: string): string {
  const slug = slugOf(call)
  const hash = createHash('sha256').update(call).digest('hex').slice(0, 6)
  const name = slug.length > CALL_CHARS_MAX ? `${slug.slice(0, CALL_CHARS_MAX)}.${hash}` : slug
  return `${fault}@${link === firstLink ? '' : `${link}/`}${name}${nth > 1 ? `.call-${nth}` : ''}`
}

function gapsIn(effects: Effects): NotExamined[] {
  const { requests, inconclusive } = effects
  const open = requests.filter(({ footprint, not_tried: left }) => footprint === null || left > 0)
  const names = open.map(({ name }) => name)
  if (names.length > 0 && !isAborted(effects)) return [{ kind: 'requests', names, sentence: say.unfinished(names) }]
  return inconclusive === null ? [] : [{ kind: 'requests', names, sentence: say.inconclusive(inconclusive) }]
}
