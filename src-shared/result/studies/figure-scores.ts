/** Chooses the figures that show why the configurations of a comparison rank as they do. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import { conditionOf } from '../../plan/expectations/condition'
import { type Metric, metrics } from '../../plan/expectations/metrics'
import { isMoreBetter } from '../../plan/variants/run-comparison'
import type { RepeatedExpectation } from '../../run/studies/repeat'
import type { ComparedConfiguration, FigureResult, Spread } from '../../run/studies/run-comparison'
import type { Score, ScoreColumn } from '../charts/scorecard'
import { plainLimit } from '../opening/expectations'
import { expectationLabel } from '../outcome'
import { figureName } from '../words/figure-names'
import { medianText } from '../words/spread'
import { decidingFigure } from './figure-answer'

const say = texts.comparisonAnswers

/** More don't fit beside each other. */
const COLUMNS_MAX = 4

/**
 * Returns the figure that separates the first two configurations, and an expectation that each of the others has missed.
 * If none has missed any, the second column is the price of the first.
 */
export function scoreColumns(result: FigureResult): ScoreColumn[] {
  const measured = result.configurations.filter(({ usable }) => usable > 0)
  const first = measured.find(({ figure }) => figure)
  const shown: Spread[] = []
  const isShown = (figure: Spread): boolean => shown.some((one) => isSame(one, figure))
  const show = (figure: Spread | null | undefined): void => void (figure && !isShown(figure) && shown.push(figure))
  const meeting = (figure: Spread): number =>
    measured.filter(({ expectations }) => expectations.some((one) => isSame(one, figure) && one.missed === 0)).length

  show(decidingFigure(result)?.[0] ?? first?.figure)
  for (const { expectations } of measured) {
    const missed = expectations.filter((one) => one.missed > 0)
    // One that others have met says more than one that all have missed.
    const telling = missed.filter((one) => meeting(one) > 0)
    const candidates = telling.length > 0 ? telling : missed
    if (!candidates.some(isShown)) show(candidates.toSorted((a, b) => b.missed - a.missed)[0])
  }
  if (shown.length === 1) show(first?.against)
  return shown.slice(0, COLUMNS_MAX).map((figure) => columnOf(figure, result))
}

const isSame = (a: Spread | null, b: Spread): boolean => a !== null && expectationLabel(a) === expectationLabel(b)

function columnOf(figure: Spread, { configurations, faults }: FigureResult): ScoreColumn {
  const expectedOf = ({ expectations }: ComparedConfiguration): RepeatedExpectation | undefined =>
    expectations.filter((one) => isSame(one, figure)).toSorted((a, b) => b.missed - a.missed)[0]
  const [expected, ...others] = configurations.flatMap((one) => expectedOf(one) ?? [])
  const common = others.every((one) => one.expected === expected!.expected) ? expected : undefined
  const limit = common && conditionOf(common)?.value
  const name = figureName(figure, faults)
  return {
    title: common
      ? say.column(name, translated(plainLimit(common)))
      : say.scorecard.direction(say.column(name, null), isMoreBetter(figure.metric)),
    scores: configurations.map((one) => {
      const own = expectedOf(one)
      return own ? judgedScore(own) : plainScore([one.figure, one.against].find((spread) => isSame(spread, figure)))
    }),
    limit: typeof limit === 'number' ? limit : undefined,
    full: metrics[figure.metric as Metric]?.unit === 'ratio' ? 1 : undefined,
  }
}

function plainScore(spread: Spread | null | undefined): Score {
  if (!spread) return { value: null, text: '–' }
  const { median, failures } = spread
  const value = median !== null && median <= (failures?.above_ms ?? Infinity) ? median : null
  return { value, text: translated(medianText(spread) ?? '–') }
}

function judgedScore(expectation: RepeatedExpectation): Score {
  const { value, text } = plainScore(expectation)
  const { held, missed, of, worst } = expectation
  const shown = typeof worst === 'string' ? worst : text
  return {
    value,
    // A median may be within the limit although some runs were not.
    text: held > 0 && missed > 0 ? texts.grammar.noted(shown, say.scorecard.missedIn(missed, of)) : shown,
    isMet: held + missed === 0 ? undefined : missed === 0,
  }
}
