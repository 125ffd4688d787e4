/** Turns the runs of each experiment into its row, and the rows into the answer of the check-up. */
import { isAbout, message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { type BlindSpot, blindSpotsField } from '@shared/run/blind-spots'
import { acceptsBlindSpot, isFailing } from '@shared/checkup/accepted'
import {
  type Checkup,
  type CheckupRow,
  type Finding,
  hasNoLoad,
  isJudged,
  type TriedRemedy,
} from '@shared/checkup/checkup'
import { listedIn, shownFinding, showsOnlyExpected } from '@shared/checkup/harm'
import type { NotExamined, Weakness } from '@shared/checkup/weaknesses'
import type { StudyRun } from '@shared/run/studies/study'
import { type FindingKind, isSevere, type RowState } from '@shared/vocabulary/checkup'
import { blindSpotsIn, leavesUnverified } from './blind-spots'
import { type Basis, type Experiment, judgedKeys } from './experiments/experiment'
import {
  type Count,
  countsOf,
  doubtOf,
  freshFirst,
  isClean,
  isConfirmed,
  isFresh,
  isOnlyWarm,
  isUnexercised,
  missedFor,
  showsOutage,
  wasNoticed,
} from './findings'
import { isWorker } from './paths'
import { noticedIn, noticedWithout } from './sentences'

const say = message.checkups

/** An experiment with its runs so far. */
export interface ExperimentRuns extends Pick<Experiment, 'id' | 'name'> {
  experiment: Experiment
  basis: Basis
  /** the text of the experiment's plan */
  text: string
  runs: StudyRun[]
  /** the run among `runs` with earlier faults or a longer load, without which a finding doesn't show; absent = there is none */
  sequence?: { run: StudyRun; text: string; caveat: Text; after?: string[] }
  /** the experiment got no further run, because other experiments have confirmed its weaknesses */
  isKnown?: true
  /** why it doesn't run; null = it does. A group whose finding its members take over has its runs here */
  skipped: { state: 'not-tried' | 'not-exercised' | 'nothing-new' | 'unknown'; why: Text; runs?: StudyRun[] } | null
}

/**
 * @param forPeople returns the text of a plan as people get it
 * @param remediesOf returns the remedies that were tried for a finding
 */
export function rowOf(
  attempt: ExperimentRuns,
  forPeople: (text: string, seed: number) => string,
  remediesOf: (finding: FindingKind) => TriedRemedy[],
): CheckupRow {
  const { id, name, experiment, basis, runs } = attempt
  const entry = judgedKeys(experiment)
  const counts = countsOf(runs)
  const findings = counts.map((count): Finding => {
    const { finding, seen, of } = count
    const after = sequenceFor(count, attempt)?.after
    const noticed = noticedIn(seen[0]!, finding, basis)
    const isSpared = attempt.isKnown && !isConfirmed(count)
    const notes = [caveatOf(count, attempt) ?? [], isSpared ? message.checkupAgenda.known : []].flat()
    return {
      finding,
      ...(missedFor(seen[0]!, finding).some((one) => showsOutage(one, seen[0]!.report)) && { is_outage: true }),
      seen: seen.length,
      of,
      confirmed: isConfirmed(count),
      ...(after && { after }),
      ...(isOnlyWarm(count) && { only_warm: true }),
      sentence: notes.length > 0 ? message.grammar.sentences([noticed, ...notes]) : noticed,
      run: seen[0]!.report.run,
      remedies: remediesOf(finding),
    }
  })
  const [worst] = findings
  const { text } = (counts[0] && sequenceFor(counts[0], attempt)) ?? attempt
  const [state, sentence] = worst ? ['found' as const, worst.sentence] : withoutFinding(attempt)
  return {
    id,
    ...(id !== experiment.id && { experiment: experiment.id }),
    name,
    fault: entry?.fault ?? null,
    target: entry?.target ?? null,
    state,
    finding: worst?.finding ?? null,
    confirmed: worst?.confirmed ?? false,
    findings,
    sentence,
    runs: (attempt.skipped?.runs ?? runs).map(({ report }) => report.run),
    plan: state === 'not-tried' ? null : forPeople(text, counts[0]?.seen[0]!.report.plan.seed ?? basis.plan.seed),
  }
}

/** What a run without a load adds to the result. It names its own weaknesses. */
export interface OwnResult {
  rows: CheckupRow[]
  weaknesses: Weakness[]
  notExamined: NotExamined[]
  blindSpots: BlindSpot[]
}

/** Returns the row of such a run itself. */
export const rowWithoutFinding = (
  { id, name, experiment, basis, text, runs }: ExperimentRuns,
  state: RowState,
  sentence: Text,
  forPeople: (text: string, seed: number) => string,
): CheckupRow => ({
  ...{ id, name, fault: experiment.kind, target: null, state, sentence, finding: null, confirmed: false, findings: [] },
  runs: runs.map(({ report }) => report.run),
  plan: state === 'not-tried' ? null : forPeople(text, basis.plan.seed),
})

/** Says that a finding needs earlier faults, or may need them; null = a fresh system has shown it alone. */
export function caveatOf(count: Count, attempt: ExperimentRuns): Text | null {
  return sequenceFor(count, attempt)?.caveat ?? (isOnlyWarm(count) ? message.checkupAgenda.onlyWarm : null)
}

/** Returns the plan with earlier faults, if no other run on a fresh system has shown the finding. */
function sequenceFor({ seen }: Count, { sequence }: ExperimentRuns): ExperimentRuns['sequence'] {
  const fresh = seen.filter(isFresh)
  return fresh.length === 1 && fresh[0] === sequence?.run ? sequence : undefined
}

function withoutFinding({ experiment, basis, runs, skipped }: ExperimentRuns): [RowState, Text] {
  const clean = freshFirst(runs).find(isClean)
  const shown = clean ?? runs.at(-1)
  const unmet = shown && experiment.whyUnmet?.(shown.report)
  if (unmet) return ['not-exercised', unmet]
  if (isDoubtfulSinglePoint(experiment, runs, basis) && runs.some(isFresh))
    return ['unknown', doubtOf(runs.findLast(isFresh)!)]
  if (clean) return withDoubts(stateOf(clean, experiment), noticedWithout(clean, experiment, basis), runs, basis)
  if (skipped !== null) return [skipped.state, skipped.why]
  const last = runs.at(-1)
  if (last === undefined) return ['waiting', '']
  return [isUnexercised(last) ? 'not-exercised' : 'unknown', doubtOf(last)]
}

/** Good answers alone don't show that the system has survived a fault that may have lost its writes. */
function withDoubts(state: RowState, sentence: Text, runs: readonly StudyRun[], basis: Basis): [RowState, Text] {
  const { blind_spots: doubts } = blindSpotsField(blindSpotsIn(runs, basis).filter(leavesUnverified))
  if (doubts === undefined) return [state, sentence]
  const sentences = [...doubts.map((one) => one.sentence), sentence]
  return [state === 'survived' ? 'unverified' : state, message.grammar.sentences(sentences)]
}

/** No request is sent to a worker, so failures during its crash may be chance, or the damage of an earlier fault. */
export function isDoubtfulSinglePoint(
  { demand, service }: Experiment,
  runs: readonly StudyRun[],
  { plan }: Basis,
): boolean {
  const clean = runs.filter(isClean)
  return demand.kind === 'return' && isWorker(service, plan) && !clean.some(isFresh) && clean.some(wasNoticed)
}

/** A system has survived only what its users didn't notice. @param run one without a finding */
function stateOf(run: StudyRun, { demand, kind, onlyReplica, singlePoints }: Experiment): RowState {
  if (!wasNoticed(run)) return 'survived'
  if (demand.kind !== 'return') return singlePoints?.length ? 'single-point' : 'promised'
  return kind === 'power-cut' || (kind === 'replica-dies' && onlyReplica === undefined) ? 'unavoidable' : 'single-point'
}

/**
 * @param rows the first one has no fault
 * @param cut the budget that has ended the check-up, and the ids of the rows that it left out; null = none has
 * @param single what the runs without a load have tried
 * @param isAsked whether a row is enough for a good answer
 */
export function conclusionOf(
  { rows, ...terms }: Pick<Checkup, 'rows' | 'weaknesses' | 'strict' | 'blind_spots' | 'accepted'>,
  isControlBroken: boolean,
  isComplete: boolean,
  cut: { budgetMs: number; leftOut: readonly string[] } | null,
  single: { links: number; faults: number },
  isAsked: (row: CheckupRow) => boolean,
): Pick<Checkup, 'answer' | 'summary'> {
  const [control, ...others] = rows as [CheckupRow, ...CheckupRow[]]
  const faults = others.filter(({ id }) => !cut?.leftOut.includes(id))
  const cutShort = cut && message.checkupAgenda.cutShort(cut.budgetMs, others.length - faults.length)
  const severe = rows.flatMap(({ findings }) =>
    findings.filter(({ finding, accepted }) => isSevere(finding) && !accepted),
  )
  const hasFailed = rows.some((row) => isFailing(row, terms))
  if (isControlBroken) {
    const summary = control.state === 'found' ? say.summary.failsAlone : say.summary.broken
    const isOnlySlow = isAbout(control.sentence, 'checkups.rows.onlySlow')
    return { answer: hasFailed ? 'failed' : 'open', summary: isOnlySlow ? control.sentence : summary(control.sentence) }
  }
  if (faults.length === 0 && cutShort) return { answer: 'open', summary: cutShort }
  if (faults.length === 0)
    return isComplete
      ? { answer: 'passed', summary: say.summary.onlyControl(control.sentence) }
      : { answer: 'open', summary: say.summary.noRun }
  const spots = terms.blind_spots?.filter((spot) => !terms.accepted?.some((entry) => acceptsBlindSpot(entry, spot)))
  const hasDoubts = faults.some(({ state }) => state === 'unknown') || (terms.strict && spots?.some(leavesUnverified))
  const isOpen = !isComplete || severe.length > 0 || hasDoubts || !faults.filter(isAsked).some(isJudged)
  const tallies = talliesOf(faults, terms.weaknesses ?? [], single)
  return {
    answer: hasFailed ? 'failed' : isOpen ? 'open' : 'passed',
    summary: message.grammar.sentences([...tallies, ...(cutShort ? [cutShort] : [])]),
  }
}

/** The runs without a load have a row for each weakness, and not for each fault. So they are counted apart. */
function talliesOf(
  faults: readonly CheckupRow[],
  weaknesses: Weakness[],
  single: Parameters<typeof conclusionOf>[4],
): Text[] {
  const isApart = single.links + single.faults > 0
  const apart = isApart ? faults.filter((row) => hasNoLoad(row) && row.state !== 'unknown') : []
  const counted = faults.filter((row) => !apart.includes(row))
  const shown = listedIn({ weaknesses }).filter(({ shown_by }) =>
    shown_by.some(({ row }) => apart.some(({ id }) => id === row)),
  )
  const own = counted.filter((row) => !showsOnlyExpected(row, weaknesses))
  const countBy = (some: CheckupRow[], keyOf: (row: CheckupRow) => string): Record<string, number> =>
    Object.fromEntries([...Map.groupBy(some, keyOf)].map(([key, alike]) => [key, alike.length]))
  const tally = say.summary.tally({
    faults: counted.length,
    states: countBy(own, ({ state }) => state),
    found: countBy(
      own.filter(({ confirmed }) => confirmed),
      ({ findings: [worst] }) => shownFinding(worst!),
    ),
    unconfirmed: own.filter(({ finding, confirmed }) => finding !== null && !confirmed).length,
    expected: counted.length - own.length,
    isBesideOthers: apart.length > 0,
  })
  return [
    ...(apart.length > 0 ? [message.checkupCalls.tally(single.links, single.faults, shown.length)] : []),
    ...(counted.length > 0 ? [tally] : []),
  ]
}
