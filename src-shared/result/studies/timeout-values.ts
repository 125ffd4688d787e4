/** Describes the comparison of values for a timeout as a document. */
import { configurationWords, grammar, texts, words } from '../../languages'
import { splitSentences } from '../../languages/message'
import { translated } from '../../languages/translated'
import { type ComparedValue, LOST_MAX, type ValuesResult } from '../../run/studies/value-comparison'
import { P99_TO_MEDIAN } from '../../timeouts/slow-answers'
import { bothCostsPlot } from '../charts/value-plot'
import { type Cell, code, type Document, list, note, partsOf, present, section, table, type Tone } from '../document'
import { editBlock, editText, rangeText, reasonsFor } from '../timeouts/advice'
import { duration } from '../words/numbers'
import { drawn, firstPage } from './first-page'

const say = texts.timeoutValues.document
const { percent, plot } = texts.timeoutValues
const { questions, sections } = configurationWords

const TONES: Record<ValuesResult['recommendation']['answer'], Tone> = {
  change: 'good',
  keep: 'good',
  'none-fits': 'bad',
  'no-difference': 'open',
  open: 'open',
}

export function describeValues(result: ValuesResult): Document {
  const { configurations, recommendation, setting, range, link, call, latency_ms: latencyMs } = result
  const { answer } = recommendation
  const best = configurations.find(({ name }) => name === recommendation.name)
  const costs = configurations.flatMap((one) => one.costs ?? [])
  const hasCosts = costs.length > 0
  const isChange = answer === 'change'
  // If a value is recommended, the first sentence is about it, and the rest is about the others.
  const sentences = splitSentences(recommendation.sentence).map(translated)
  const [opening, rest] = best ? [sentences.slice(0, 1), sentences.slice(1)] : [sentences, []]
  const first = firstPage(
    {
      tone: result.valid ? TONES[answer] : 'invalid',
      headline: result.valid
        ? say.headline(answer, setting.name, best?.value_ms ?? 0)
        : configurationWords.headlines.invalid,
      sentences: [grammar.sentences(opening)],
      story: hasCosts ? [say.story(texts.timeouts.callOn(call, link), latencyMs), ...rest] : [],
      next: [
        isChange ? editText(setting, best!.value) : say.next(answer, range.is_empty ? null : rangeText(range)),
        ...(isChange && result.also_sets.length > 0 ? [say.alsoSets(result.also_sets)] : []),
        ...(result.is_latency_assumed ? [say.assumed(latencyMs)] : []),
      ],
    },
    {
      ...(hasCosts && { end: texts.studies.document.end(costs.length, duration(result.seconds * 1_000)) }),
      warnings: result.invalid.map(translated),
      picture: drawn(bothCostsPlot(result)),
      glance: present([
        isChange && editBlock(setting, best!.value),
        {
          ...table(
            'values',
            Object.values(say.columns),
            configurations.map((one) => rowOf(one, result)),
          ),
          isWide: true,
        },
        costs.some(({ hidden }) => hidden > 0) && note(say.hidden),
        costs.some(({ attempts, lost }) => attempts! > 1 && lost > 0) && note(say.retries),
        note(grammar.sentences([say.range(rangeText(range)), ...reasonsFor(range)])),
      ]),
    },
  )
  const runs = configurations.flatMap(({ value_ms, runs: own }) =>
    own.map(({ run }): Cell[] => [duration(value_ms), { kind: 'run', id: run }]),
  )
  const measured: Cell[] = [say.measurement, { kind: 'run', id: result.measured_in }]
  return {
    title: translated(result.title),
    facts: [
      { kind: 'time', iso: result.started },
      [`${words.facts.comparison} `, code(result.comparison)],
      result.system,
    ],
    parts: partsOf([
      ['summary', null, [first]],
      [
        'how',
        questions.how,
        [
          section('method', sections.method, [list(say.method(latencyMs, latencyMs / P99_TO_MEDIAN, LOST_MAX))]),
          section('runs', texts.repeats.sections.runs, [
            table('runs', [say.columns.value, texts.repeats.runColumns.run], [measured, ...runs]),
          ]),
        ],
      ],
    ]),
  }
}

function rowOf({ name, value_ms, costs }: ComparedValue, { setting, recommendation }: ValuesResult): Cell[] {
  const value = plot.row(value_ms, value_ms === setting.value_ms, name === recommendation.name)
  if (!costs) return [value, null, null, null, null]
  const { lost, hidden, waited_ms, user_got, timeout_ms, attempts } = costs
  return [
    value,
    hidden > 0 ? say.withHidden(lost, hidden) : percent(lost),
    say.waited(waited_ms, user_got ?? null),
    timeout_ms === null ? null : duration(timeout_ms),
    attempts,
  ]
}
