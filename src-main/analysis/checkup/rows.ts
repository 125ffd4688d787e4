/** Turns the runs of each experiment into its row, and the rows into the answer of the check-up. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { applyEdits, removeValue, setValue } from '@shared/plan/editing/edit'
import { LATE } from '@shared/run/figures/impact'
import {
  type Checkup,
  type CheckupRow,
  type Finding,
  type FindingKind,
  isJudged,
  isSevere,
  type RowState,
  type TriedRemedy,
} from '@shared/run/studies/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import type { Experiment } from './battery'
import { countsOf, doubtOf, duringFault, isClean, isConfirmed, isUnexercised, missedFor, wasNoticed } from './findings'
import type { Basis } from './plans'
import { noticedIn, noticedWithout } from './sentences'

const say = message.checkups

/** An experiment with its runs so far. */
export interface Attempt extends Pick<Experiment, 'id' | 'name'> {
  experiment: Experiment
  basis: Basis
  /** of its plan */
  text: string
  runs: StudyRun[]
  /** the run that shows how hanging requests end; absent = there is none */
  longRun?: StudyRun | undefined
  /** why it doesn't run; null = it does */
  skipped: { state: 'not-tried' | 'not-exercised'; why: Text } | null
}

/** @param remediesOf returns the remedies that were tried for a finding */
export function rowOf(attempt: Attempt, remediesOf: (finding: FindingKind) => TriedRemedy[]): CheckupRow {
  const { id, name, experiment, basis, text, runs, longRun } = attempt
  const { entry } = experiment
  const counts = countsOf(runs)
  const findings = counts.map((count): Finding => {
    const { finding, seen, of } = count
    return {
      finding,
      seen: seen.length,
      of,
      confirmed: isConfirmed(count),
      sentence: noticedIn(seen[0]!, finding, experiment, basis, longRun),
      run: seen[0]!.report.run,
      remedies: remediesOf(finding),
    }
  })
  const [worst] = findings
  const [state, sentence] = worst ? ['found' as const, worst.sentence] : withoutFinding(attempt)
  return {
    id,
    name,
    fault: entry?.fault ?? null,
    target: entry?.target ?? null,
    state,
    finding: worst?.finding ?? null,
    confirmed: worst?.confirmed ?? false,
    findings,
    sentence,
    runs: runs.map(({ report }) => report.run),
    ...(longRun && { long_run: longRun.report.run }),
    plan: state === 'not-tried' ? null : forPeople(text, counts[0]?.seen[0]!.report.plan.seed ?? basis.plan.seed),
  }
}

function withoutFinding({ experiment, basis, runs, skipped }: Attempt): [RowState, Text] {
  const clean = runs.find(isClean)
  if (clean) return [stateOf(clean, experiment), noticedWithout(clean, experiment, basis)]
  if (skipped !== null) return [skipped.state, skipped.why]
  const last = runs.at(-1)
  if (last === undefined) return ['waiting', '']
  return [isUnexercised(last) ? 'not-exercised' : 'unknown', doubtOf(last)]
}

/** A system has survived only what its users didn't notice. @param run one without a finding */
function stateOf(run: StudyRun, { demand, entry }: Experiment): RowState {
  if (!wasNoticed(run)) return 'survived'
  if (demand.kind !== 'return') return 'promised'
  return entry!.fault === 'power-cut' ? 'unavoidable' : 'single-point'
}

/** Only the plan of a stored run needs the outline of its description. */
const forPeople = (text: string, seed: number): string =>
  applyEdits(text, [(now) => removeValue(now, 'cluster.outline'), (now) => setValue(now, 'seed', String(seed))])

/**
 * Returns, for each request, the services without which it has failed quickly. `promises.needs` would excuse just that,
 * so a service is left out if any of its faults has made the request hang or has given it a wrong answer.
 */
export function likelyNeeds(attempts: readonly Attempt[]): Record<string, string[]> {
  const missed = attempts.flatMap(({ experiment: { demand }, runs }) =>
    demand.kind !== 'dependency'
      ? []
      : runs.flatMap((run) =>
          (['wrong-answers', 'outage', 'degraded'] as const)
            .flatMap((finding) => missedFor(run, finding))
            .flatMap(({ metric, op }) => (op === undefined ? [] : { metric, op, service: demand.service, run })),
        ),
  )
  const needed = [...Map.groupBy(missed, ({ op, service }) => `${op} ${service}`).values()].filter(
    (all) =>
      all.every(({ metric }) => metric !== 'response.p90' && metric !== 'wrong_answers') &&
      all.some(({ metric, op, run }) => metric === 'unavailability.longest' && hasErrors(run, op)),
  )
  const byRequest = Map.groupBy(needed, (all) => all[0]!.op)
  return Object.fromEntries([...byRequest].map(([op, own]) => [op, own.map((all) => all[0]!.service)]))
}

const hasErrors = ({ report }: StudyRun, op: string): boolean =>
  duringFault(report).some(({ name, error }) => name === op && error !== undefined && error.error !== LATE)

/** @param rows the first one has no fault */
export function conclusionOf(
  rows: readonly CheckupRow[],
  isControlBroken: boolean,
  isComplete: boolean,
): Pick<Checkup, 'answer' | 'summary'> {
  const [control, ...faults] = rows as [CheckupRow, ...CheckupRow[]]
  const severe = rows.flatMap(({ findings }) => findings.filter(({ finding }) => isSevere(finding)))
  const hasFailed = severe.some(({ confirmed }) => confirmed)
  if (isControlBroken) {
    const summary = control.state === 'found' ? say.summary.failsAlone : say.summary.broken
    return { answer: hasFailed ? 'failed' : 'open', summary: summary(control.sentence) }
  }
  if (faults.length === 0)
    return isComplete
      ? { answer: 'passed', summary: say.summary.onlyControl(control.sentence) }
      : { answer: 'open', summary: say.summary.noRun }
  const inState = (state: RowState): number => faults.filter((row) => row.state === state).length
  const isOpen = !isComplete || severe.length > 0 || inState('unknown') > 0 || !faults.some(isJudged)
  const found = Map.groupBy(
    faults.filter(({ confirmed }) => confirmed),
    ({ finding }) => finding!,
  )
  return {
    answer: hasFailed ? 'failed' : isOpen ? 'open' : 'passed',
    summary: say.summary.tally({
      faults: faults.length,
      states: Object.fromEntries(faults.map(({ state }) => [state, inState(state)])),
      found: Object.fromEntries([...found].map(([finding, own]) => [finding, own.length])),
      unconfirmed: faults.filter(({ finding, confirmed }) => finding !== null && !confirmed).length,
    }),
  }
}
