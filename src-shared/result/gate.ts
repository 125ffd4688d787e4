/** Describes the result of a gate as a document: one line for each plan, with the reasons, then all values. */
import { configurationWords, gateWords as say, repeatWords } from '../languages'
import { shipped } from '../languages/shipped'
import { translated } from '../languages/translated'
import type { Gate, GatedExpectation, GatedPlan, GateAnswer } from '../run/gate'
import { type Cell, type Document, partsOf, section, table, type Tone } from './document'
import { duration } from './numbers'
import { nameOf, observedText } from './outcome'

export const gateTones = { passed: 'good', failed: 'bad', open: 'open' } as const satisfies Record<GateAnswer, Tone>
export const gateSigns: Record<GateAnswer, string> = { passed: '✓', failed: '✕', open: '?' }

export const gateSummary = (plans: readonly GatedPlan[]): string =>
  say.summary(titlesOf(plans, 'failed'), titlesOf(plans, 'open'), plans.length)

const titlesOf = (plans: readonly GatedPlan[], wanted: GateAnswer): string[] =>
  plans.filter(({ answer }) => answer === wanted).map(({ title }) => shipped(title))

/**
 * Returns a sentence for each reason, with the place of its expectation; null = it is about the whole plan. Empty for a
 * plan that passed.
 */
export function reasonsOf({
  expectations,
  answer,
  end,
  valid,
  problem,
}: GatedPlan): { expectation: number | null; text: string }[] {
  if (answer === 'passed') return []
  const own = expectations.flatMap((one, i) => reasonsFor(one).map((text) => ({ expectation: i, text })))
  const general =
    !valid || end !== 'COMPLETED'
      ? say.stopped(problem === null ? null : translated(problem))
      : expectations.length === 0
        ? say.noExpectations
        : null
  return general === null ? own : [{ expectation: null, text: general }, ...own]
}

function reasonsFor(one: GatedExpectation): string[] {
  const { held, missed, of, median, expected, baseline } = one
  const name = nameOf(one)
  const value = (number: number | null): string => valueText(one, number)
  const now = value(median)
  return [
    ...(one.limit === 'failed'
      ? [say.missed(name, repeatWords.heldIn(missed, of), expected, median === null ? String(one.worst ?? now) : now)]
      : []),
    ...(one.limit === 'open' ? [say.noValue(name, repeatWords.heldIn(held + missed, of))] : []),
    ...(baseline?.answer === 'worse' ? [say.worse(name, now, value(baseline.median), rangeText(one)!)] : []),
    ...(baseline?.answer === 'unclear' ? [say.unclear(name, now, value(baseline.median), baseline.runs_needed)] : []),
  ]
}

const valueText = ({ metric, expected }: GatedExpectation, value: number | null): string =>
  value === null
    ? repeatWords.notReached
    : observedText({ metric, expected, observed: value, held: null }, { faults: [] })

function rangeText(one: GatedExpectation): string | null {
  if (!one.baseline) return null
  const { low, high } = one.baseline
  return configurationWords.between(
    low === null ? '−∞' : valueText(one, low),
    high === null ? '∞' : valueText(one, high),
  )
}

export function describeGate({ answer, summary, seconds, plans }: Gate): Document {
  const { columns } = say
  const colored = (one: GateAnswer): Cell => ({
    kind: 'tone',
    tone: gateTones[one],
    text: `${gateSigns[one]} ${say.headline[one].toLowerCase()}`,
  })
  const runs = plans.reduce((sum, { of }) => sum + of, 0)
  const results = plans.map((plan): Cell[] => [
    colored(plan.answer),
    shipped(plan.title),
    repeatWords.heldIn(plan.held, plan.of),
    reasonsOf(plan)
      .map(({ text }) => text)
      .join(' ') || say.allMet(plan.of),
  ])
  const values = plans.flatMap(({ title, expectations }) =>
    expectations.map((one): Cell[] => [
      shipped(title),
      nameOf(one),
      one.expected,
      repeatWords.heldIn(one.held, one.of),
      one.median === null ? String(one.worst ?? '–') : valueText(one, one.median),
      one.baseline && valueText(one, one.baseline.median),
      rangeText(one),
    ]),
  )
  return {
    title: say.title,
    facts: [],
    parts: partsOf([
      [
        'summary',
        null,
        [
          section('answer', say.title, [
            {
              kind: 'verdict',
              tone: gateTones[answer],
              sign: gateSigns[answer],
              headline: say.headline[answer],
              sentence: summary,
              end: say.end(plans.length, runs, duration(1_000 * seconds)),
            },
            table('plans', [columns.answer, columns.plan, columns.held, columns.why], results),
          ]),
        ],
      ],
      [
        'records',
        repeatWords.questions.records,
        [
          section('values', repeatWords.sections.values, [
            table(
              'values',
              [
                columns.plan,
                columns.expectation,
                columns.expected,
                columns.met,
                columns.median,
                columns.baseline,
                columns.change,
              ],
              values,
            ),
          ]),
        ],
      ],
    ]),
  }
}
