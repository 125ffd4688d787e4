/** The study of `compare` with `by`: runs every configuration in rounds, and recommends one if the runs prove it. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { plannedFaultsOf } from '@shared/plan/faults/planned'
import { sameConfiguration, wholePlan } from '@shared/plan/variants/comparison'
import {
  type FigureComparison,
  isMoreBetter,
  type RunConfiguration,
  RUNS_MIN,
} from '@shared/plan/variants/run-comparison'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import { expectationName } from '@shared/result/outcome'
import { closestOf, unmetOf, variesFaults } from '@shared/result/studies/figure-answer'
import { cheaperRivalOf, hasBeatenAll, isFitBy, variedTestPaths } from '@shared/result/studies/winner-rules'
import { faultInWords, type NamedFault } from '@shared/result/words/fault-name'
import { figureText, spreadText } from '@shared/result/words/spread'
import { hasViolation, isMost } from '@shared/run/evidence'
import type { ComparedConfiguration, FigureResult, RankedPair } from '@shared/run/studies/run-comparison'
import {
  type Design,
  interleaved,
  lackingSlots,
  roundsOf,
  type StudyHeader,
  type StudyRun,
  type StudyRuns,
} from '@shared/run/studies/study'
import { pairedDifferenceOf, pairedEquivalenceP, type Samples, samplesOf } from '@shared/stats/pairs'
import { finite } from '@shared/stats/quantiles'
import {
  blindSpotsOfStudy,
  describeConditions,
  hasHeld,
  measuredOf,
  seriesOf,
  spreadsOf,
  measureOfRun,
} from './measured'
import { duel, type Entrant, gapsOf, isClearlyBehind, ranked, type Score } from './ranking'
import { tryNext } from './try-next'
import { unfeltSituations } from './unfelt'

const say = message.studies.answers

const ALPHA = 0.05

interface Contender extends Entrant {
  configuration: RunConfiguration
  rounds: (StudyRun | null)[]
  counted: StudyRun[]
  /** true if the configuration gets no runs now */
  isOut: boolean
}

export function figureDesign(comparison: FigureComparison): Design<FigureResult> {
  const { configurations } = comparison
  return {
    kind: 'figures',
    plans: configurations.map(({ plan }) => plan),
    variant: (name) => configurations.find((one) => one.name === name)!,
    agenda(soFar) {
      const all = contendersOf(comparison, soFar)
      const lacking = all.flatMap(({ name, rounds, isOut }) => (isOut ? [] : lackingSlots(name, rounds)))
      const done = all.reduce((sum, { counted }) => sum + counted.length, 0)
      return { next: interleaved(lacking, soFar.seeds[0]!)[0] ?? null, done, left: lacking.length }
    },
    combine: (soFar, header) => resultOf(comparison, soFar, header),
  }
}

/** Returns the sign that makes less better, for the figure that decides. */
const signOf = ({ configurations }: FigureComparison): number =>
  isMoreBetter(configurations[0]!.plan.measures![0]!.metric) ? -1 : 1

function contendersOf(comparison: FigureComparison, soFar: StudyRuns): Contender[] {
  const sign = signOf(comparison)
  const all = comparison.configurations.map((configuration): Contender => {
    const rounds = roundsOf(configuration.name, soFar)
    const counted = rounds.filter((run) => run !== null)
    const reports = counted.map(({ report }) => report)
    const scores = reports.flatMap((report): Score[] => {
      const [value, isMissed] = [measureOfRun(report, 0), hasHeld(report) === false]
      if (value === null && !isMissed) return []
      return [{ seed: report.plan.seed, isMissed, cost: value === null ? Infinity : sign * value }]
    })
    const verdicts = reports.map(hasHeld)
    return {
      name: configuration.name,
      configuration,
      rounds,
      counted,
      scores,
      isFit: isFitBy({
        trials: counted.length,
        held: verdicts.filter((held) => held === true).length,
        not_held: verdicts.filter((held) => held === false).length,
        hasExpectations: configuration.plan.expect.length > 0,
        hasViolation: reports.some(({ expectations }) => hasViolation(expectations)),
      }),
      lacking: rounds.length - counted.length,
      // A run that failed twice would probably fail again, for example because the system refuses a setting.
      isOut: reports.some(({ end }) => end === 'ERRORED'),
    }
  })
  const [leader] = ranked(all)
  for (const one of all) one.isOut ||= leader !== undefined && isClearlyBehind(one, leader, comparison.difference)
  return all
}

function resultOf(comparison: FigureComparison, soFar: StudyRuns, header: StudyHeader): FigureResult {
  const all = contendersOf(comparison, soFar)
  const isComplete = header.end === 'COMPLETED'
  const configurations = all.map(({ configuration, counted, isOut, lacking }, index): ComparedConfiguration => {
    const [figure = null, against = null] = spreadsOf(counted)
    return {
      ...measuredOf(configuration, soFar),
      figure,
      against,
      stopped_early: isOut && lacking > 0 && counted.every(({ report }) => report.end !== 'ERRORED'),
      same_as: sameConfiguration(comparison.configurations, index, wholePlan)?.name ?? null,
      series: seriesOf(counted),
    }
  })
  const [by, against] = comparison.configurations[0]!.plan.measures!
  const invalid = [
    ...header.invalid,
    ...all.flatMap(({ name, scores, counted }, index) => {
      if (!isComplete || isMost(scores.length, counted.length)) return []
      const { runs, usable } = configurations[index]!
      const reason = runs.findLast(({ counts, value }) => counts && value === null)?.reason
      const why = usable === counted.length || !reason ? say.noValue(by!.metric) : reason
      return [say.tooFewUsable(name, scores.length, counted.length, why)]
    }),
  ]
  const ranking = ranked(all)
  const duels = duelsOf(ranking, comparison)
  const missing = missingSituations(comparison.configurations)
  const series = configurations.flatMap((one) => one.series ?? [])
  const unfelt = isComplete ? unfeltSituations(comparison.configurations, series) : []
  const varied = variedTestPaths(configurations)
  const isEnough = missing.length + unfelt.length + varied.length === 0
  const { plan } = (ranking[0] ?? all[0]!).configuration
  const planned = plannedFaultsOf(plan)
  const answer = !isComplete
    ? open(ranking[0] ? say.ahead(ranking[0].name) : say.nothingYet)
    : invalid.length > 0
      ? open(say.invalid)
      : answerOf(ranking, duels, configurations, comparison, isEnough)
  return {
    ...header,
    ...blindSpotsOfStudy(soFar),
    valid: invalid.length === 0,
    invalid,
    faults: planned,
    warnings: variesFaults(comparison) ? [say.otherFaults] : [],
    by: by!.metric,
    against: against!.metric,
    difference: comparison.difference,
    configurations,
    pairs: duels.map(({ pair }) => pair),
    missing,
    unfelt,
    recommendation: {
      name: answer.name,
      provisional: !isComplete,
      sentence: message.grammar.sentences([
        ...answer.sentences,
        ...(varied.length > 0 ? [say.otherTests(varied)] : []),
        ...missing.map(({ situation, unjudged }) => say.missing(situation, unjudged)),
        ...unfelt.map(({ situation, faults }) =>
          say.unfelt(
            situation,
            faults.map((id) => faultInWords(id, planned)),
          ),
        ),
      ]),
      conditions: describeConditions(plan, header.system),
      try_next: answer.next ?? null,
    },
  }
}

interface Duel {
  rival: Contender
  isBeaten: boolean
  pair: RankedPair
}

/** Returns the deciding figure of the usable runs of two configurations. */
function measuresOf(a: Contender, b: Contender): Samples {
  const bySeed = ({ counted }: Contender): Map<number, number> =>
    new Map(
      counted.flatMap(({ report }) => {
        const value = measureOfRun(report, 0)
        return value === null ? [] : [[report.plan.seed, value]]
      }),
    )
  return samplesOf(bySeed(a), bySeed(b))
}

const missedShare = ({ scores }: Contender): number => scores.filter(({ isMissed }) => isMissed).length / scores.length

/** Compares the first of the ranking with each of the others. */
function duelsOf([leader, ...rivals]: readonly Contender[], { difference: margin }: FigureComparison): Duel[] {
  if (!leader) return []
  const tests = rivals.map((rival) => {
    const samples = measuresOf(leader, rival)
    const figure = samples.a.length > 0 && samples.b.length > 0 ? pairedDifferenceOf(samples) : null
    const { p, effect } = duel(leader, rival)
    const isSame = wholePlan(leader.configuration.plan) === wholePlan(rival.configuration.plan)
    const matters = missedShare(rival) > missedShare(leader) || Math.abs(figure?.value ?? 0) > margin
    const isBeaten = p < ALPHA && effect < 0.5 && matters && !isSame
    const isEquivalent = rival.isFit === leader.isFit && figure !== null && pairedEquivalenceP(samples, margin) < ALPHA
    return { rival, figure, p, effect, isBeaten, isEquivalent }
  })
  // If it beats only some, each of these claims pays for all pairs that could have been the first and the last.
  const pairs = (rivals.length * (rivals.length + 1)) / 2
  const pOfAll = tests.every(({ isBeaten }) => isBeaten) ? Math.max(...tests.map(({ p }) => p)) : 1
  return tests.map(({ rival, figure, p, effect, isBeaten, isEquivalent }): Duel => {
    const adjusted = Math.min(pOfAll, p * pairs)
    return {
      rival,
      isBeaten,
      pair: {
        a: leader.name,
        b: rival.name,
        difference: finite(figure?.value ?? null),
        low: finite(figure?.low ?? null),
        high: finite(figure?.high ?? null),
        p_adjusted: adjusted,
        effect: Number(effect.toFixed(3)),
        answer: isBeaten ? (adjusted < ALPHA ? 'different' : 'unclear') : isEquivalent ? 'equivalent' : 'unclear',
      },
    }
  })
}

interface Answer {
  name: string | null
  sentences: Message[]
  next?: Record<string, string> | null
}

const open = (...sentences: Message[]): Answer => ({ name: null, sentences })

/** @param isEnough whether the plan has all that a recommendation needs */
function answerOf(
  ranking: readonly Contender[],
  duels: readonly Duel[],
  results: readonly ComparedConfiguration[],
  comparison: FigureComparison,
  isEnough: boolean,
): Answer {
  const resultOf = ({ name }: Contender): ComparedConfiguration => results.find((one) => one.name === name)!
  const leader = ranking[0]!
  const faults = plannedFaultsOf(leader.configuration.plan)
  if (!leader.isFit) return noneOf(ranking.map(resultOf), faults)
  const best = resultOf(leader)
  const unfit = ranking.filter(({ isFit }) => !isFit).map(({ name }) => name)
  const missed = unfit.length > 0 ? [say.unfit(unfit)] : []
  if (!hasBeatenAll(duels.map(({ pair }) => pair))) {
    const unbeaten = duels.filter(({ isBeaten }) => !isBeaten)
    const names = [leader.name, ...unbeaten.map(({ rival }) => rival.name)]
    if (unbeaten.every(({ pair }) => pair.answer === 'equivalent'))
      return open(
        say.equivalent(names, best.figure!.metric, figureText(best.figure!, comparison.difference)),
        ...missed,
      )
    if (comparison.trials < RUNS_MIN) return open(say.tooFewRuns(RUNS_MIN), ...missed)
    return open(say.unclear(names), ...roundsWon(leader, unbeaten[0]!.rival), ...missed)
  }
  const second = resultOf(ranking[1]!)
  const price = cheaperRivalOf(ranking.map(resultOf))
  const sentences = [
    best.expectations.length > 0 ? say.firstAndHeld(best.name, best.held, best.trials) : say.first(best.name),
    ...(best.figure && second.figure
      ? [
          say.figures(
            expectationName(best.figure, faults),
            spreadText(best.figure),
            spreadText(second.figure),
            second.name,
          ),
        ]
      : []),
    ...roundsWon(leader, ranking[1]!),
    ...(price
      ? [
          say.price(
            expectationName(best.against!, faults),
            spreadText(best.against!),
            spreadText(price.against!),
            price.name,
          ),
        ]
      : []),
    ...missed,
  ]
  return { name: isEnough ? best.name : null, sentences }
}

/** Says in how many of their common rounds the leader was ahead of a rival, unless it never was. */
function roundsWon(leader: Contender, rival: Contender): Message[] {
  const gaps = gapsOf(leader, rival)
  const won = gaps.filter((gap) => gap < 0).length
  return won === 0 ? [] : [say.roundsWon(leader.name, rival.name, won, gaps.length)]
}

/** Says which configuration comes closest, and what to try. @param ranking the best one first */
function noneOf(ranking: readonly ComparedConfiguration[], faults: readonly NamedFault[]): Answer {
  const closest = closestOf(ranking)
  const unmet = unmetOf(closest).map((one) => expectationName(one, faults))
  const next = tryNext(closest, ranking)
  const [path, value] = Object.entries(next ?? {})[0] ?? []
  return {
    name: null,
    next,
    sentences: [
      say.noneFits,
      ...(unmet.length > 0 ? [say.closest(closest.name, unmet)] : []),
      path === undefined ? say.tryOther : say.tryValue(path, value!),
    ],
  }
}
