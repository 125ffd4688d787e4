/** Reads the options that say how much worse than its baseline a value may be. */
import { FaultlineError } from '@shared/failure'
import { measuredOf, parseCondition } from '@shared/plan/condition'
import { metricNames, metrics } from '@shared/plan/metrics'
import { nearestWord } from '@shared/plan/nearest'
import { type Tolerance, WORSE_BY } from '@shared/run/gate'

type Option = string | boolean | undefined

/** @throws FaultlineError that names the wrong value */
export const toleranceOf = (worseBy: Option, least: Option): Tolerance => ({
  worseBy: worseBy === undefined ? WORSE_BY : shareOf(String(worseBy)),
  least: least === undefined ? {} : Object.fromEntries(String(least).split(',').map(differenceOf)),
})

function shareOf(text: string): number {
  const percent = /^\s*(\d+(?:\.\d+)?)\s*%\s*$/.exec(text)?.[1]
  if (percent !== undefined && Number(percent) > 0) return Number(percent) / 100
  throw new FaultlineError('usage', `--worse-by ${text} is not a percentage like 50%.`)
}

const numeric = metricNames.filter((metric) => metrics[metric].unit !== 'word')

/**
 * Reads `elections=2` for one metric, or `5ms` for all metrics with this unit. A bare number needs a metric, because
 * it is more likely a time without its unit than a count.
 */
function differenceOf(entry: string): [keyof Tolerance['least'], number] {
  const at = entry.indexOf('=')
  const [name, text] = [entry.slice(0, Math.max(0, at)).trim(), entry.slice(at + 1).trim()]
  const candidates = numeric.filter((metric) => (at < 0 ? /[^\d\s.]/.test(text) : metric === name))
  if (at >= 0 && candidates.length === 0) {
    const near = nearestWord(name, numeric)
    throw new FaultlineError(
      'usage',
      `--least-difference: "${name}" is not a metric with numbers.`,
      near ? `Did you mean ${near}?` : null,
    )
  }
  for (const metric of candidates) {
    const read = parseCondition(`== ${text}`, { ...measuredOf(metric), isSigned: false })
    if (read.ok) return [at < 0 ? metrics[metric].unit : metric, Number(read.value.value)]
  }
  throw new FaultlineError(
    'usage',
    `--least-difference: "${entry.trim()}" is not a valid difference.`,
    'Write it in the unit of its metric, such as 5ms, 0.2%, 2/s or elections=2.',
  )
}
