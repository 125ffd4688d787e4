/** Formats a figure of several runs: its median, and how sure that is. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { type Metric, metrics } from '../../plan/expectations/metrics'
import type { Spread } from '../../run/studies/run-comparison'
import { factor, rate } from './numbers'

const say = message.studies.spread

/** Formats one value in the unit of its metric. A latency that fell on a failed request is no time. */
export function figureText({ metric, failures }: Pick<Spread, 'metric' | 'failures'>, value: number | null): Text {
  if (value === null) return message.repeats.notReached
  if (failures && value > failures.above_ms) return say.failed
  switch (metrics[metric as Metric]?.unit) {
    case 'ratio':
      return message.numbers.share(value)
    case 'rate':
      return rate(value)
    case 'count':
    case 'factor':
      return factor(value)
    default:
      return message.numbers.duration(value)
  }
}

/** Returns null if no run has a value. */
export const medianText = (spread: Spread): Text | null =>
  spread.median === null && spread.censored === 0 ? null : figureText(spread, spread.median)

/** A median has an interval from this number of values on. */
const INTERVAL_MIN = 6

/**
 * Returns the ends of the median's 95 % interval, or with fewer runs the lowest and the highest value; null = there are
 * not even two. An end is null if it was not reached.
 */
export function medianBounds({ low, high, values }: Spread): [number | null, number | null] | null {
  if (values.length < 2) return null
  return values.length >= INTERVAL_MIN ? [low, high] : [values[0]!, values.at(-1)!]
}

/** Returns null if the ends look the same. */
export function rangeText(spread: Spread): Message | null {
  const [low, high] = medianBounds(spread)?.map((end) => figureText(spread, end)) ?? []
  return low === undefined || String(low) === String(high) ? null : message.configurations.between(low, high!)
}

/** "99.2 % (98.9 to 99.5 %)" */
export function spreadText(spread: Spread): Text {
  const [median, range] = [medianText(spread) ?? say.none, rangeText(spread)]
  return range === null ? median : message.grammar.noted(median, range)
}
