/**
 * The score of a drill. Each part is judged apart, so that a wrong diagnosis doesn't spoil the rest. The damage counts
 * most, because clicks can't improve it: it compares the trainee with the same drill in which nobody acted, and with
 * the remedy by the book.
 */
import { totalRatePerS } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { isAdded } from '@shared/plan/templates/drill-actions'
import {
  type RightDiagnosis,
  type Debrief,
  type DrillReference,
  entriesOf,
  HINT_POINTS,
  firstSignMs,
  incidentFromMs,
  meantCause,
  type PartScore,
} from '@shared/run/drills/drill'
import { type Incident, isRightFor, kindOf } from '@shared/run/figures/diagnosis'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import { placeShare } from './places'

const OF = { declare: 20, diagnosis: 30, damage: 40, process: 10 } as const

/** A declaration this soon after the first visible sign gets all points, and none after the later time. */
const [PROMPT_MS, LATE_MS] = [30_000, 180_000]
/**
 * If acting could save less than an outage of this length, the drill is calm, and only what the trainee adds counts.
 */
const NEGLIGIBLE_OUTAGE_S = 5
/** In a calm drill, damage like an outage of this length loses all points. */
const NEEDLESS_OUTAGE_S = 30

type Known = Pick<Debrief, 'truth' | 'answers' | 'signals' | 'entries' | 'damage' | 'onsetMs' | 'isGameDay'>

export function scoreOf(drill: Known, plan: Plan, incidents: readonly Incident[]): PartScore[] {
  const isFelt = drill.truth.some((fault) => fault.isFelt)
  return [
    { part: 'declare', earned: declarePoints(drill, isFelt), of: OF.declare },
    { part: 'diagnosis', earned: diagnosisPoints(drill, isFelt, incidents, plan), of: OF.diagnosis },
    { part: 'damage', earned: damagePoints(drill, plan), of: OF.damage },
    { part: 'process', earned: processPoints(drill), of: OF.process },
  ]
}

/** Returns the points out of 100. Parts that can't be judged don't count. */
export function pointsOf(parts: readonly PartScore[]): number {
  const judged = parts.filter(({ earned }) => earned !== null)
  const sum = (of: (part: PartScore) => number): number => judged.reduce((all, part) => all + of(part), 0)
  return Math.round((100 * sum(({ earned }) => earned!)) / sum((part) => part.of))
}

/**
 * Without an incident, not declaring one is right. An alarm before the incident is a false one, whatever comes later.
 */
function declarePoints(drill: Known, isFelt: boolean): number {
  const declared = entriesOf(drill.entries, 'declared')[0]
  if (!isFelt) return declared ? 0 : OF.declare
  const fromMs = incidentFromMs(drill)
  if (!declared || declared.atMs < fromMs) return 0
  const left = 1 - (declared.atMs - (firstSignMs(drill) ?? fromMs) - PROMPT_MS) / (LATE_MS - PROMPT_MS)
  return Math.round(OF.declare * Math.min(1, Math.max(0, left)))
}

/**
 * A third each for the kind of the problem, its place and its cause. With several faults, each counts equally, and one
 * of the author's answers counts for all planned ones. If users felt nothing, "nothing is wrong" is right too.
 *
 * The named causes earn at most their average. So a right and a wrong one earn what a guess between them would.
 */
function diagnosisPoints(
  { entries, truth, answers = [] }: Known,
  isFelt: boolean,
  incidents: readonly Incident[],
  plan: Plan,
): number {
  const suspected = entriesOf(entries, 'hypothesis').at(-1)?.hypothesis.causes
  if (suspected === undefined) return 0
  if (suspected.length === 0) return isFelt ? 0 : OF.diagnosis
  const forFault = (said: RightDiagnosis, fault: Known['truth'][number]): number =>
    rightShare(said, meantCause(said.cause, fault, incidents), fault.nodes, plan)
  const forAnswers = (said: RightDiagnosis): number =>
    Math.max(0, ...answers.map(({ cause, nodes }) => rightShare(said, cause, nodes, plan)))
  const foundOf = (fault: Known['truth'][number]): number => Math.max(...suspected.map((said) => forFault(said, fault)))

  const wanted = truth.filter((fault) => fault.isFelt || !isFelt)
  const [added, planned] = [wanted.filter(({ id }) => isAdded(id)), wanted.filter(({ id }) => !isAdded(id))]
  const ofPlanned = Math.max(average(planned.map(foundOf)), ...suspected.map(forAnswers))
  const found = wanted.length === 0 ? ofPlanned : average([...planned.map(() => ofPlanned), ...added.map(foundOf)])
  const right = average(suspected.map((said) => Math.max(forAnswers(said), ...truth.map((one) => forFault(said, one)))))
  return Math.round(OF.diagnosis * Math.min(found, right))
}

const average = (shares: readonly number[]): number =>
  shares.reduce((sum, share) => sum + share, 0) / Math.max(1, shares.length)

function rightShare(said: RightDiagnosis, cause: DrillCause | null, nodes: readonly string[], plan: Plan): number {
  if (cause === null) return 0
  const isKind = kindOf(said.cause) === kindOf(cause)
  return ((isKind ? 1 : 0) + (isRightFor(said.cause, cause) ? 1 : 0) + placeShare(said.nodes, nodes, plan)) / 3
}

/** Whether acting could save next to nothing. */
export const isCalm = ({ unattended, byTheBook }: DrillReference, plan: Plan): boolean =>
  unattended - (byTheBook ?? 0) < totalRatePerS(plan) * NEGLIGIBLE_OUTAGE_S

/**
 * All points for the damage of the remedy by the book, none for that of an unattended cluster, and less than none for
 * more. Ending the drill avoids no damage.
 */
function damagePoints({ damage: { trainee, reference, isUnfinished } }: Known, plan: Plan): number | null {
  if (reference === null) return null
  const { unattended, byTheBook } = reference
  const share = isCalm(reference, plan)
    ? 1 - Math.max(0, trainee - unattended) / (totalRatePerS(plan) * NEEDLESS_OUTAGE_S)
    : (unattended - trainee) / (unattended - (byTheBook ?? 0))
  return Math.round(OF.damage * Math.min(isUnfinished ? 0 : 1, Math.max(-1, share)))
}

/** Points for a hypothesis before the first action; each hint costs some, unless a game master gave it. */
function processPoints({ entries, isGameDay }: Known): number {
  const firstAction = entriesOf(entries, 'action')[0]
  const firstHypothesis = entriesOf(entries, 'hypothesis')[0]
  const isPlanned =
    firstAction === undefined || (firstHypothesis !== undefined && firstHypothesis.atMs <= firstAction.atMs)
  return (isPlanned ? OF.process : 0) - (isGameDay ? 0 : HINT_POINTS * entriesOf(entries, 'hint').length)
}
