/** Words the answer of a comparison by a figure. It names a winner only if that has beaten every other configuration. */
import { configurationWords, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { shortPath } from '../../plan/variants/comparison'
import { RUNS_MIN } from '../../plan/variants/run-comparison'
import { isMost, isProof } from '../../run/evidence'
import type { RepeatedExpectation } from '../../run/studies/repeat'
import type { ComparedConfiguration, FigureResult, MeasuredVariant, Spread } from '../../run/studies/run-comparison'
import { plainLimit } from '../opening/expectations'
import { expectationLabel } from '../outcome'
import { faultText } from '../words/fault-name'
import { brokenText, figureName } from '../words/figure-names'
import { figureText, medianText } from '../words/spread'
import type { StudyHeadline } from './first-page'
import { cheaperRivalOf, hasBeatenAll, isFit, variedTestPaths } from './winner-rules'

const say = texts.comparisonAnswers
const { headlines, next } = say
const stored = texts.studies.answers

export function figureAnswer(result: FigureResult): StudyHeadline {
  const { valid, recommendation, faults } = result
  const broken = faults ? (variesFaults(result) ? [] : brokenText(faults)) : [translated(recommendation.conditions)]
  const ranking = rankingOf(result)
  const varied = variedTestPaths(result.configurations)
  if (!valid || recommendation.provisional || ranking.length < 2) {
    const { invalid, provisional } = configurationWords.headlines
    if (!valid)
      return { tone: 'invalid', headline: invalid, sentences: [stored.invalid], story: broken, next: [next.again] }
    const ahead = ranking[0] ? stored.ahead(ranking[0].name) : say.tooEarly
    const soFar = varied.length > 0 ? say.otherTests(varied) : ahead
    return {
      tone: 'open',
      headline: provisional,
      sentences: [soFar, ...gapsOf(result)],
      story: broken,
      next: [next.finish],
    }
  }
  const answerOf = !isFit(ranking[0]!) ? noneOf : hasBeatenAll(result.pairs) ? winnerOf : tieOf
  const answer = varied.length > 0 ? otherTestsOf(result, ranking, varied) : answerOf(result, ranking)
  return { ...answer, story: [...broken, ...answer.story] }
}

/** Returns the configurations that have a result, the best one first. */
function rankingOf({ pairs, configurations }: FigureResult): ComparedConfiguration[] {
  const names = pairs.length === 0 ? [] : [pairs[0]!.a, ...pairs.map(({ b }) => b)]
  return names.flatMap((name) => configurations.find((one) => one.name === name) ?? [])
}

/** Returns the expectations that a configuration did not meet in most runs, or that one run disproved. */
export const unmetOf = ({ expectations, trials }: MeasuredVariant): RepeatedExpectation[] =>
  expectations.filter((one) => !isMost(one.held, trials) || (one.missed > 0 && isProof(one)))

/** Returns the first configuration with the fewest unmet expectations. */
export const closestOf = <M extends MeasuredVariant>(ranking: readonly M[]): M =>
  ranking.reduce((best, one) => (unmetOf(one).length < unmetOf(best).length ? one : best))

export const variesFaults = ({
  configurations,
}: {
  configurations: readonly Pick<MeasuredVariant, 'settings'>[]
}): boolean =>
  configurations.some(({ settings }) => Object.keys(settings).some((path) => /^(timeline|monkey)\b/.test(path)))

/**
 * Returns the figure that separates the first two configurations: an expectation that the first met more often, or else
 * the figure of `by`. Null = one of them has no value.
 */
export function decidingFigure(result: FigureResult): [own: Spread, other: Spread] | null {
  const [best, rival] = rankingOf(result)
  if (!best || !rival) return null
  const lead = ([own, other]: readonly RepeatedExpectation[]): number =>
    other!.missed / other!.of - own!.missed / own!.of
  const [widest] = best.expectations
    .flatMap((own): [RepeatedExpectation, RepeatedExpectation][] => {
      const other = rival.expectations.find((one) => expectationLabel(one) === expectationLabel(own))
      return other && medianText(own) !== null && medianText(other) !== null ? [[own, other]] : []
    })
    .filter((pair) => lead(pair) > 0.5)
    .toSorted((a, b) => lead(b) - lead(a))
  return widest ?? (best.figure && rival.figure && [best.figure, rival.figure])
}

const valueText = (spread: Spread): string => translated(medianText(spread) ?? texts.studies.spread.none)

/** Says what users noticed with the first two configurations. */
function noticed(result: FigureResult, [best, rival]: readonly ComparedConfiguration[]): string[] {
  const [own, other] = decidingFigure(result) ?? []
  if (!own || !other) return []
  return [say.noticed(figureName(own, result.faults), valueText(own), best!.name, valueText(other), rival!.name)]
}

/** Says what differed and what happened. It recommends nothing, because the easier test would win. */
function otherTestsOf(result: FigureResult, ranking: readonly ComparedConfiguration[], paths: string[]): StudyHeadline {
  const unfit = ranking.filter((one) => !isFit(one)).map(({ name }) => name)
  return {
    tone: 'open',
    headline: headlines.otherTests,
    sentences: [say.otherTests(paths), ...(unfit.length > 0 ? [stored.unfit(unfit)] : [])],
    story: noticed(result, ranking),
    next: [next.sameTest],
  }
}

function winnerOf(result: FigureResult, ranking: readonly ComparedConfiguration[]): StudyHeadline {
  const [best, rival] = ranking as [ComparedConfiguration, ComparedConfiguration]
  const isHeldMore = best.expectations.length > 0 && best.held / best.trials > rival.held / rival.trials
  const tally = say.held(best.held, best.trials, rival.name, rival.held, rival.trials, ranking.length)
  const [gaps, price, seen] = [gapsOf(result), priceOf(result, ranking), noticed(result, ranking)]
  const caveats = gaps.length > 0 ? gaps : price
  return {
    tone: 'good',
    headline: headlines.winner(best.name, ranking.length),
    sentences: [...(isHeldMore ? [tally] : seen), ...caveats],
    story: [...(isHeldMore ? seen : []), ...(gaps.length > 0 ? price : [say.onlyThese])],
    next: [adviceFor(best, result)],
    settings: best.settings,
  }
}

function adviceFor(
  { name, settings }: MeasuredVariant,
  { missing, unfelt = [], faults: planned = [] }: FigureResult,
): string {
  if (missing.length > 0) return next.addMissing(name)
  if (unfelt.length > 0)
    return next.aim(
      name,
      unfelt.flatMap(({ faults }) => faults.map((id) => faultText(id, planned))),
    )
  return Object.keys(settings).length === 0 ? next.keep(name) : next.use(name)
}

/** Names the situations that a comparison of timeouts needs, but did not test. */
const gapsOf = ({ missing, unfelt = [], faults: planned = [] }: FigureResult): string[] => [
  ...(missing.length > 0 ? [say.untested(missing.map(({ situation }) => situation))] : []),
  ...unfelt.map(({ situation, faults }) =>
    say.unfelt(
      situation,
      faults.map((id) => faultText(id, planned)),
    ),
  ),
]

/** Names the first fit rival whose second figure was better than the winner's. */
function priceOf({ faults }: FigureResult, ranking: readonly ComparedConfiguration[]): string[] {
  const [best, rival] = [ranking[0], cheaperRivalOf(ranking)]
  if (!rival) return []
  return [
    say.price(figureName(best!.against!, faults), valueText(best!.against!), valueText(rival.against!), rival.name),
  ]
}

/** The first configuration is fit, but has not beaten all others. */
function tieOf(result: FigureResult, ranking: readonly ComparedConfiguration[]): StudyHeadline {
  const best = ranking[0]!
  const open = result.pairs.filter(({ answer }) => answer !== 'different')
  const tied = [best, ...ranking.filter(({ name }) => open.some(({ b }) => b === name))]
  const names = tied.map(({ name }) => name)
  const unfit = ranking.filter((one) => !isFit(one)).map(({ name }) => name)
  const story = [...noticed(result, ranking), ...(unfit.length > 0 ? [stored.unfit(unfit)] : [])]
  const answer = (headline: string, sentence: string, advice: string): StudyHeadline => ({
    tone: 'open',
    headline,
    sentences: [sentence, ...gapsOf(result)],
    story,
    next: [advice],
  })
  if (new Set(tied.map((one) => one.same_as ?? one.name)).size === 1) {
    const copy = tied.find((one) => one.same_as !== null)!
    const advice = tied.length === ranking.length ? next.otherValues : next.either(names)
    return answer(headlines.equal, configurationWords.same(copy.name, copy.same_as!), advice)
  }
  if (best.figure && open.every((pair) => pair.answer === 'equivalent')) {
    const difference = translated(figureText(best.figure, result.difference))
    const sentence = say.equivalent(names, figureName(best.figure, result.faults), difference)
    return answer(headlines.equal, sentence, next.either(names))
  }
  const runs = Math.max(...ranking.map(({ trials }) => trials))
  return runs < RUNS_MIN
    ? answer(headlines.unclear, say.tooFew(runs, RUNS_MIN), next.moreRuns(RUNS_MIN + 2))
    : answer(headlines.unclear, say.unclear(names), next.moreRuns(2 * runs))
}

function noneOf(result: FigureResult, ranking: readonly ComparedConfiguration[]): StudyHeadline {
  const { noneFits, tryOther } = stored
  const closest = closestOf(ranking)
  const unmet = unmetOf(closest).map((one) => {
    const value = typeof one.worst === 'string' ? one.worst : valueText(one)
    return say.unmet(figureName(one, result.faults), value, translated(plainLimit(one)))
  })
  const [path, value] = Object.entries(result.recommendation.try_next ?? {})[0] ?? []
  return {
    tone: 'bad',
    headline: headlines.none,
    sentences: [noneFits, ...(unmet.length > 0 ? [say.closest(closest.name, unmet.slice(0, 2))] : [])],
    story: noticed(result, ranking),
    next: [path === undefined ? tryOther : next.tryValue(shortPath(path), value!)],
  }
}
