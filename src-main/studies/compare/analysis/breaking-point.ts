/**
 * The study of `compare` with `find`. It tries a few values from end to end, halves the range in which the outcome
 * changes, and then repeats the runs on both sides of it. A repeat with another outcome moves that side outwards.
 *
 * Halving alone would miss an outcome that changes more than once, and a single run on each side could be chance.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { plannedFaultsOf } from '@shared/plan/faults/planned'
import { expectedRuns, type RunConfiguration, SCANNED, type Search } from '@shared/plan/variants/run-comparison'
import { valueBetween } from '@shared/plan/variants/scale'
import { expectationName } from '@shared/result/outcome'
import type { BreakingPoint, TriedValue } from '@shared/run/studies/run-comparison'
import {
  type Design,
  interleaved,
  roundsOf,
  type Slot,
  type StudyHeader,
  type StudyRuns,
} from '@shared/run/studies/study'
import { blindSpotsOfStudy, describeConditions, countedIn, hasHeld, measuredOf, spreadsOf } from './measured'

const say = message.studies.search

/** A value gets this many more runs in place of those without a verdict. */
export const SPARE_ROUNDS = 1
/** Unless the plan says otherwise, the range is narrow enough at this share of its larger end. */
const WIDTH = 0.2
/** After this many values, the range is confirmed as it is. */
const VALUES_MAX = 14

interface Point {
  value: number
  configuration: RunConfiguration
  /** runs with each verdict */
  held: number
  missed: number
  outcome: TriedValue['outcome']
  /** null = it has used up its rounds */
  next: Slot | null
}

/** The values that the answer rests on. */
interface Bounds {
  /** from the end that holds to the one that breaks */
  points: Point[]
  /** the last of the first values that hold, and the first after it that breaks */
  holding: Point | undefined
  breaking: Point | undefined
  /** values that break before those, or hold after them */
  stray: Point[]
}

export function searchDesign(search: Search): Design<BreakingPoint> {
  const { scale, between, trials } = search
  /** Reading a plan takes some milliseconds. */
  const known = new Map<number, RunConfiguration | null>()
  const at = (value: number): RunConfiguration | null => {
    if (!known.has(value)) known.set(value, search.at(value))
    return known.get(value)!
  }
  const inside = Array.from({ length: SCANNED - 2 }, (_, i) => valueBetween(scale, ...between, (i + 1) / (SCANNED - 1)))
  const scanned = [...between, ...inside.filter((value) => value !== null)]

  function pointAt(value: number, soFar: StudyRuns): Point[] {
    const configuration = at(value)
    if (!configuration) return []
    const rounds = roundsOf(configuration.name, soFar)
    const verdicts = rounds.flatMap((run) => (run ? [hasHeld(run.report)] : []))
    const count = (verdict: boolean | null): number => verdicts.filter((one) => one === verdict).length
    const [held, missed] = [count(true), count(false)]
    const outcome = held > 0 ? (missed > 0 ? 'mixed' : 'holds') : missed > 0 ? 'breaks' : 'unknown'
    const round = count(null) > SPARE_ROUNDS ? -1 : rounds.indexOf(null)
    return [
      { value, configuration, held, missed, outcome, next: round < 0 ? null : { variant: configuration.name, round } },
    ]
  }

  const pointsOf = (soFar: StudyRuns): Point[] =>
    [...new Set([...scanned, ...soFar.runs.map(({ variant }) => scale.parse(variant)!)])]
      .toSorted((a, b) => a - b)
      .flatMap((value) => pointAt(value, soFar))

  /** Returns the middle of two neighbors, unless they are close enough. */
  function middleOf(a: Point | undefined, b: Point | undefined, soFar: StudyRuns): Point[] {
    if (!a || !b) return []
    const width = search.difference ?? WIDTH * Math.max(Math.abs(a.value), Math.abs(b.value))
    const value = Math.abs(a.value - b.value) > width ? valueBetween(scale, a.value, b.value) : null
    return value === null ? [] : pointAt(value, soFar)
  }

  return {
    kind: 'search',
    plans: search.configurations.map(({ plan }) => plan),
    variant: (name) => at(scale.parse(name)!)!,
    agenda(soFar) {
      const bounds = boundsOf(pointsOf(soFar))
      const { points, holding, breaking } = bounds
      const done = points.reduce((sum, { configuration }) => sum + countedIn(configuration.name, soFar).length, 0)
      const beside = (point: Point | undefined, step: number) => point && points[points.indexOf(point) + step]
      const untried = points.filter(({ outcome, next }) => outcome === 'unknown' && next)
      const middles =
        points.length >= VALUES_MAX || untried.length > 0
          ? []
          : [...middleOf(holding, beside(holding, 1), soFar), ...middleOf(breaking, beside(breaking, -1), soFar)]
      const unconfirmed = witnessesOf(bounds).filter((point) => point.next && !isConfirmed(point, trials))
      const wanted = [untried, middles, unconfirmed].find((some) => some.length > 0) ?? []
      const repeats = unconfirmed.reduce((sum, { held, missed }) => sum + trials - held - missed, 0)
      const left =
        untried.length > 0
          ? Math.max(untried.length, expectedRuns(search) - done)
          : repeats + Math.min(1, middles.length)
      const [next = null] = interleaved(
        wanted.map((point) => point.next!),
        soFar.seeds[0]!,
      )
      return { next, done, left }
    },
    combine: (soFar, header) => resultOf(search, boundsOf(pointsOf(soFar)), soFar, header),
  }
}

const isConfirmed = ({ outcome, held, missed }: Point, trials: number): boolean =>
  outcome !== 'mixed' && held + missed >= trials

/** @param ascending by value */
function boundsOf(ascending: readonly Point[]): Bounds {
  const decided = ascending.filter(({ outcome }) => outcome !== 'unknown')
  const heldShare = (point: Point | undefined): number => (point ? point.held / (point.held + point.missed) : 0)
  const isReversed = heldShare(decided.at(-1)) > heldShare(decided[0])
  const [points, known] = isReversed ? [ascending.toReversed(), decided.toReversed()] : [[...ascending], decided]
  const first = known.findIndex(({ outcome }) => outcome === 'holds')
  const after = known.findIndex(({ outcome }, index) => index > first && outcome !== 'holds')
  const holding = first < 0 ? undefined : known.at(after < 0 ? -1 : after - 1)
  const breaking = known.find(({ outcome }, index) => index > first && outcome === 'breaks')
  const stray = [
    known.findLast(({ outcome }, index) => index < first && outcome === 'breaks'),
    breaking && known.find(({ outcome }, index) => index > known.indexOf(breaking) && outcome === 'holds'),
  ]
  return { points, holding, breaking, stray: stray.filter((point) => point !== undefined) }
}

/** Returns the values that need repeats. If all values have the same outcome, these are the two ends. */
function witnessesOf({ points, holding, breaking, stray }: Bounds): Point[] {
  const isUniform = points.every(({ outcome }) => outcome === points[0]!.outcome)
  const all = isUniform ? [points[0], points.at(-1)] : [holding, breaking, ...stray]
  return all.filter((point) => point !== undefined).filter(({ outcome }) => outcome === 'holds' || outcome === 'breaks')
}

function resultOf(search: Search, bounds: Bounds, soFar: StudyRuns, header: StudyHeader): BreakingPoint {
  const { points } = bounds
  const tried = new Map(
    points.map((point): [Point, TriedValue] => {
      const { value, configuration, outcome } = point
      const [availability = null, p50 = null, p99 = null] = spreadsOf(countedIn(configuration.name, soFar))
      const measured = measuredOf(configuration, soFar)
      return [point, { ...measured, value, outcome, availability, response_p50: p50, response_p99: p99 }]
    }),
  )
  const confirmed = (point: Point | undefined): Point | null =>
    point && isConfirmed(point, search.trials) ? point : null
  const isComplete = header.end === 'COMPLETED'
  const [holding, breaking] = [confirmed(bounds.holding), confirmed(bounds.breaking)]
  const stray = bounds.stray.filter(confirmed)
  const isUniform =
    points.every(({ outcome }) => outcome === points[0]!.outcome) && witnessesOf(bounds).every(confirmed)
  const answer = ((): BreakingPoint['answer'] => {
    if (!isComplete) return 'open'
    if (holding && stray.length > 0) return 'not monotonic'
    if (holding && breaking) return 'found'
    return isUniform && (holding || breaking) ? (holding ? 'holds' : 'breaks') : 'open'
  })()

  const configurationName = ({ configuration }: Point): string => configuration.name
  const those = (outcome: Point['outcome']): Point[] =>
    points.filter((point) => point.outcome === outcome).toSorted((a, b) => a.value - b.value)
  const missedAt = (point: Point): Message[] => {
    const faults = plannedFaultsOf(point.configuration.plan)
    const missed = tried.get(point)!.expectations.flatMap((one) => (one.missed > 0 ? expectationName(one, faults) : []))
    return [missed.length > 0 ? say.missed(configurationName(point), missed) : say.guarded(configurationName(point))]
  }
  const [least, most] = search.between
    .toSorted((a, b) => a - b)
    .map((value) => configurationName(points.find((one) => one.value === value)!))
  const partial = [
    ...(holding ? [say.holdsAt(configurationName(holding), holding.held)] : []),
    ...(breaking ? [say.breaksAt(configurationName(breaking), breaking.missed), ...missedAt(breaking)] : []),
  ]
  const sentences: Record<BreakingPoint['answer'], () => Message[]> = {
    found: () => [
      say.found(
        search.path,
        configurationName(holding!),
        configurationName(breaking!),
        search.trials,
        holding!.value > breaking!.value,
      ),
      ...missedAt(breaking!),
    ],
    'not monotonic': () => [
      say.notMonotonic(search.path, those('holds').map(configurationName), those('breaks').map(configurationName)),
    ],
    holds: () => [say.holdsEverywhere(search.path, least!, most!, points.length)],
    breaks: () => [say.breaksEverywhere(search.path, least!, most!, points.length), ...missedAt(breaking!)],
    open: () => [isComplete ? say.noRange : say.unfinished, ...partial],
  }
  const undecided = isComplete
    ? points.filter((point) => point.outcome !== 'mixed' && !point.next && !confirmed(point))
    : []
  const doubts = [
    ...those('mixed').map((point) => say.mixed(configurationName(point), point.held, point.held + point.missed)),
    ...undecided.slice(0, 1).map((point) => {
      const { runs } = tried.get(point)!
      const last = runs.findLast(({ counts, valid, verdict }) => counts && (!valid || verdict === 'INCONCLUSIVE'))
      return say.undecided(undecided.map(configurationName), last?.reason ?? '')
    }),
  ]
  return {
    ...header,
    ...blindSpotsOfStudy(soFar),
    valid: header.invalid.length === 0 && (!isComplete || those('unknown').length < points.length),
    find: search.path,
    between: search.configurations.map(({ name }) => name) as [string, string],
    answer,
    holds_up_to: holding && configurationName(holding),
    breaks_from: breaking && configurationName(breaking),
    sentence: message.grammar.sentences([...sentences[answer](), ...doubts]),
    conditions: describeConditions((bounds.holding ?? points[0]!).configuration.plan, header.system),
    configurations: [...tried.values()].filter(({ runs }) => runs.length > 0).toSorted((a, b) => a.value - b.value),
  }
}
