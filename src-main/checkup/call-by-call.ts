/**
 * What a check-up makes of its search call by call. The search is one run, on a system that has had many faults by its
 * end. So each finding gets a row of its own, and is confirmed by its own plan on a fresh system.
 */
import { createHash } from 'node:crypto'
import { isAbout, message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { applyEdits, setValue, valueAt } from '@shared/yaml/edit'
import { findingPlan } from '@shared/plan/templates/finding-plan'
import { reasonOf } from '@shared/result/outcome'
import { answerCommand } from '@shared/result/sections/questions'
import type { BlindSpot } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import type { BrokenCall, EffectFinding, Effects } from '@shared/call-by-call/effects'
import { restartedBy } from '@shared/call-by-call/settings'
import type { Report } from '@shared/run/report'
import type { CheckupRow } from '@shared/checkup/checkup'
import type { StudyRuns } from '@shared/run/studies/study'
import type { NotExamined, Weakness } from '@shared/checkup/weaknesses'
import { slugOf } from '@shared/descriptions/texts/words'
import type { FindingKind as EffectKind } from '@shared/vocabulary/call-by-call'
import type { FindingKind, RowState } from '@shared/vocabulary/checkup'
import { CHANCES } from './confirmation'
import type { ExperimentRuns } from './rows'
import type { PlanWriter, StoredVariant } from './variants'

const say = message.checkupCalls

const SYMPTOMS: Record<EffectKind, FindingKind> = {
  lost: 'lost-writes',
  'done-twice': 'done-twice',
  'half-done': 'half-done',
  'wrong-answer': 'wrong-answers',
}

/** A finding of the search, with the plan that repeats only its faults. `variant` is also the id of its row. */
export interface Replay extends StoredVariant {
  finding: EffectFinding
}

export const isSearch = ({ experiment }: Pick<ExperimentRuns, 'experiment'>): boolean =>
  experiment.kind === 'call-by-call'

/** @param search the row of the search; undefined = the check-up has none */
export function replaysOf(search: ExperimentRuns | undefined, soFar: StudyRuns, writer: PlanWriter): Replay[] {
  return (search?.runs[0]?.report.effects?.findings ?? []).map((finding) => ({
    ...writer.variantWith(`${search!.id}-${finding.id}`, soFar, () => planToRun(search!.text, finding)),
    finding,
  }))
}

/** The plan of a stored run needs the outline of its description. */
const planToRun = (text: string, finding: EffectFinding): string =>
  applyEdits(findingPlan(text, finding), [(now) => setValue(now, 'cluster.outline', valueAt(text, 'cluster.outline')!)])

/** The search has had the first chance to show the finding. */
export const isOpen = (replay: Replay): boolean =>
  replay.plan !== null && confirmingRun(replay) === undefined && replay.runs.length < CHANCES - 1

/** Returns the first run on a fresh system that has shown the finding again. */
const confirmingRun = ({ runs, finding }: Replay): Report | undefined =>
  runs
    .map(({ report }) => report)
    .find((report) => isUsable(report) && report.effects?.findings.some(({ kind }) => kind === finding.kind))

/** Whether no data showed a finding, and no fresh system did. The late retry of an earlier attempt looks like that. */
const isDismissed = (replay: Replay): boolean =>
  replay.finding.certainty === 'risk' &&
  replay.runs.every(({ report }) => !report.effects?.findings.length) &&
  replay.runs.filter(({ report }) => isUsable(report) && report.effects?.faults_hit).length >= CHANCES - 1

const noteOf = ({ finding: { request, faults } }: Replay): NotExamined => ({
  kind: 'requests',
  names: [request],
  sentence: say.dismissed(request, faults[0]!.call),
})

export interface CallByCallRows {
  /** one for each finding, or else one for the search */
  rows: CheckupRow[]
  weaknesses: Weakness[]
  notExamined: NotExamined[]
  blindSpots: BlindSpot[]
}

/** @param forPeople returns the text of a plan as people get it */
export function resultOfSearch(
  search: ExperimentRuns | undefined,
  all: readonly Replay[],
  forPeople: PlanWriter['forPeople'],
): CallByCallRows {
  if (search === undefined) return { rows: [], weaknesses: [], notExamined: [], blindSpots: [] }
  const report = search.runs[0]?.report
  const planOf = (text: string): string => forPeople(text, search.basis.plan.seed)
  const replays = all.filter((one) => !isDismissed(one))
  const notExamined = [
    ...(report ? questionsIn(report) : []),
    ...(report?.effects && report.effects.faults_hit > 0 ? gapsIn(report.effects) : []),
    ...all.filter(isDismissed).map(noteOf),
  ]
  const gaps = { notExamined, blindSpots: report?.effects ? doubtsAbout(report.effects) : [] }
  if (replays.length > 0) {
    const rows = replays.map((replay) => ({
      ...rowOf(replay, report!),
      experiment: search.id,
      plan: planOf(replay.text),
    }))
    return { rows, weaknesses: rows.map((row, at) => weaknessOf(row, replays[at]!)), ...gaps }
  }
  const [state, sentence] = withoutFinding(search)
  const row = {
    ...{ id: search.id, name: search.name, fault: search.experiment.kind, target: null, state, sentence },
    ...{ finding: null, confirmed: false, findings: [], runs: report ? [report.run] : [] },
  }
  return { rows: [{ ...row, plan: state === 'not-tried' ? null : planOf(search.text) }], weaknesses: [], ...gaps }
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

function rowOf(replay: Replay, search: Report): Omit<CheckupRow, 'plan'> {
  const { variant: id, finding: found, runs } = replay
  const confirmation = confirmingRun(replay)
  const [finding, confirmed] = [SYMPTOMS[found.kind], confirmation !== undefined]
  const told = [message.callReport.verdict.one(found.headline, found.condition), found.evidence]
  const sentence = message.grammar.sentences(confirmed ? told : [...told, message.checkupAgenda.onlyWarm])
  const counts = { seen: 1 + Number(confirmed), of: 1 + runs.filter(({ report }) => isUsable(report)).length }
  const { fault, link } = found.faults[0]!
  const restarted = restartedIn(found)
  const name = restarted === null ? say.ofRequest(found.request) : say.ofRestart(found.request, restarted)
  return {
    ...{ id, name, fault, target: restarted ?? link, state: 'found', finding, confirmed, sentence },
    findings: [
      {
        ...{ finding, confirmed, ...counts, ...(!confirmed && { only_warm: true }) },
        ...{ sentence, run: (confirmation ?? search).run, remedies: [] },
      },
    ],
    runs: [search.run, ...runs.map(({ report }) => report.run)],
  }
}

/** A restart is about a service. Its link may be the user's, which the system doesn't have. */
const restartedIn = ({ faults: [first] }: EffectFinding): string | null => restartedBy(first!)

/** Its id names the request, the link and the faults with their calls, so it is the same whatever else was found. */
function weaknessOf(row: CheckupRow, { finding: found }: Replay): Weakness {
  const { kind, faults, also, headline, remedy, request, also_in: others = [] } = found
  const shortIdOf = ([first]: readonly BrokenCall[]): string => `${SYMPTOMS[kind]}:${request}:${first!.link}`
  const idOf = (some: readonly BrokenCall[]): string =>
    `${shortIdOf(some)}:${some.map((one) => placeOf(one, some[0]!.link)).join('+')}`
  const formerId = shortIdOf(faults)
  const { finding, confirmed, sentence, run } = row.findings[0]!
  return {
    ...{ id: idOf(faults), former_id: formerId, ...(also.length > 0 && { other_ids: also.map(idOf) }) },
    ...{ kind: finding, title: headline, sentence, advice: remedy },
    ...{ finding, confirmed, shown_by: [{ row: row.id, finding }], run },
    ...{ requests: [request, ...others], [restartedIn(found) === null ? 'link' : 'service']: row.target! },
  }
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
