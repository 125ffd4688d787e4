/** Finds values to try when no configuration meets the expectations. */
import { conditionOf } from '@shared/plan/expectations/condition'
import { multipleOf, scaleOf, valueBetween } from '@shared/plan/variants/scale'
import type { MeasuredVariant } from '@shared/run/studies/run-comparison'

/**
 * Follows one value of the closest configuration in the direction in which its worst expectation improves: halfway to
 * a neighbor that meets it, or beyond the last value if that was better than the one before.
 *
 * @returns the value by its path; null = no varied number changes that expectation
 */
export function tryNext(closest: MeasuredVariant, all: readonly MeasuredVariant[]): Record<string, string> | null {
  const missed = closest.expectations.toSorted((a, b) => b.missed - a.missed)[0]
  const relation = missed && conditionOf(missed)?.relation[0]
  if (!missed || (relation !== '<' && relation !== '>')) return null
  const resultOf = ({ expectations }: MeasuredVariant) => expectations[closest.expectations.indexOf(missed)]
  /** Larger is worse. NaN = unknown. */
  const costOf = (one: MeasuredVariant): number => {
    const { median = null, censored = 0 } = resultOf(one) ?? {}
    return median === null ? (censored > 0 ? Infinity : NaN) : relation === '<' ? median : -median
  }
  for (const path of Object.keys(closest.settings)) {
    const others = ({ settings }: MeasuredVariant): string => JSON.stringify({ ...settings, [path]: null })
    const peers = all.filter((one) => others(one) === others(closest))
    const scale = scaleOf(peers.map(({ settings }) => String(settings[path])))
    if (!scale) continue
    const valueOf = ({ settings }: MeasuredVariant): number => scale.parse(String(settings[path]))!
    const sorted = peers.toSorted((a, b) => valueOf(a) - valueOf(b))
    const [index, own] = [sorted.indexOf(closest), valueOf(closest)]
    const neighbors = [sorted[index - 1], sorted[index + 1]].filter((one) => one !== undefined)
    const meeting = neighbors.find((one) => 2 * (resultOf(one)?.held ?? 0) > one.trials)
    const worse = neighbors.length === 1 && isWorse(costOf(neighbors[0]!), costOf(closest)) ? neighbors[0]! : null
    const value = meeting
      ? valueBetween(scale, own, valueOf(meeting))
      : worse && multipleOf(scale, own, own > valueOf(worse) ? 2 : 0.5)
    if (value && value !== own) return { [path]: scale.format(value) }
  }
  return null
}

/** A difference of less than this share points in no direction. */
const VISIBLE = 0.02

const isWorse = (a: number, b: number): boolean => a - b > VISIBLE * Math.min(Math.abs(a), Math.abs(b))
