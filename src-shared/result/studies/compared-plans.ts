/** Says how the plans of stored runs or repeats differ, and what they have in common. */
import { grammar, words } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { plannedFaultsOf } from '../../plan/faults/planned'
import { parsePlan } from '../../plan/parse'
import { type PlanDifference, shortNames } from '../../plan/variants/difference'
import type { Systems } from '../../descriptions/in-plan'
import { letterOf } from '../charts/shared-timeline'
import { type Cell, code, strong, table, type Table, type RichText } from '../document'
import { brokenText } from '../words/figure-names'

const say = words.comparison
const tell = message.results.comparison

const NAMED_MAX = 3
/** of the values in a label */
const CHARACTERS_MAX = 50

const namesOf = (differences: readonly PlanDifference[], plans: readonly string[]): string[] =>
  shortNames(
    differences.map(({ path }) => path),
    plans,
  )

/** @param plans their texts */
export function whatDiffers(
  differences: readonly PlanDifference[],
  plans: readonly string[],
  isSeedDifferent: boolean,
): Message {
  if (differences.length === 0) return isSeedDifferent ? tell.onlySeed : tell.samePlan
  if (differences.length > NAMED_MAX) return tell.manyDiffer(differences.length)
  return tell.differ(message.grammar.and(namesOf(differences, plans)), differences.length)
}

/** Returns the letter of each plan, with its values if these are short: "A (preVote false)". */
export function labelsOf(differences: readonly PlanDifference[], plans: readonly string[]): string[] {
  const names = namesOf(differences, plans)
  const notes = plans.map((_, plan) =>
    grammar.series(differences.map(({ values, initial }, i) => `${names[i]} ${values[plan] ?? initial ?? say.absent}`)),
  )
  const areShown = differences.length > 0 && notes.every(({ length }) => length <= CHARACTERS_MAX)
  return notes.map((values, plan) => (areShown ? grammar.noted(letterOf(plan), values) : letterOf(plan)))
}

/** Says what was broken; nothing if the plans differ in their faults, or if one can't be read. */
export function brokenInAll(plans: readonly string[], systems: Systems): string[] {
  const [first, ...others] = plans.map((text) => {
    const { plan } = parsePlan(text, systems)
    return plan && plannedFaultsOf(plan)
  })
  return first && others.every((faults) => JSON.stringify(faults) === JSON.stringify(first)) ? brokenText(first) : []
}

/** @param letters names of the compared runs or repeats */
export function differencesTable(
  differences: readonly { path: string; values: (string | null)[]; default?: string | null }[],
  letters: readonly string[],
): Table {
  const rows = differences.map(({ path, values, default: initial = null }): Cell[] => [
    code(path),
    ...values.map((value) => value ?? (initial === null ? say.absent : say.byDefault(initial))),
  ])
  return table('differences', [say.planValue, ...letters], rows, say.differencesTitle)
}

export const comparedFact = (letter: string, title: string, iso: string, id: string): RichText => [
  strong(letter),
  ` ${title}, `,
  { kind: 'time', iso },
  ', ',
  code(id),
]
