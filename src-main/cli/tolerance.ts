/** The options that say how much worse than its baseline a value may be. */
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { conditionMetric } from '@shared/plan/expectations/condition'
import { metricNames, metrics } from '@shared/plan/expectations/metrics'
import { nearestWord } from '@shared/yaml/nearest'
import { type Tolerance, WORSE_BY } from '@shared/run/studies/gate'
import { parseCondition } from '@shared/yaml/condition'
import { optional, withDefault } from './options'
import { usageError, type ValueType } from './values'

const say = message.commands.gate

/** Reads a ratio above 0. */
const percentage: ValueType<number> = {
  placeholder: 'PERCENT',
  read(text, option) {
    const percent = /^\s*(\d+(?:\.\d+)?)\s*%\s*$/.exec(text)?.[1]
    if (percent !== undefined && Number(percent) > 0) return Number(percent) / 100
    throw usageError(say.notPercentage(option, text))
  },
}

const differences: ValueType<Tolerance['least']> = {
  placeholder: 'LIST',
  isList: true,
  read: (text, option) => Object.fromEntries(text.split(',').map((entry) => differenceOf(entry, option))),
}

export const toleranceOptions = {
  'worse-by': withDefault(percentage, `${100 * WORSE_BY}%`, texts.help.verbs.gate.worseBy),
  'least-difference': optional(differences, texts.help.verbs.gate.leastDifference),
}

const numeric = metricNames.filter((metric) => metrics[metric].unit !== 'word')

/**
 * Reads `elections=2` for one metric, or `5ms` for all metrics with this unit. A bare number needs a metric, because
 * it is more likely a time without its unit than a count.
 */
function differenceOf(entry: string, option: string): [keyof Tolerance['least'], number] {
  const at = entry.indexOf('=')
  const [name, text] = [entry.slice(0, Math.max(0, at)).trim(), entry.slice(at + 1).trim()]
  const candidates = numeric.filter((metric) => (at < 0 ? /[^\d\s.]/.test(text) : metric === name))
  if (at >= 0 && candidates.length === 0) {
    const near = nearestWord(name, numeric)
    throw usageError(say.notNumeric(option, name), near === null ? null : message.usage.didYouMean(near))
  }
  for (const metric of candidates) {
    const read = parseCondition(`== ${text}`, { ...conditionMetric(metric), isSigned: false })
    if (read.ok) return [at < 0 ? metrics[metric].unit : metric, Number(read.value.value)]
  }
  throw usageError(say.notDifference(option, entry.trim()), say.writeDifference)
}
