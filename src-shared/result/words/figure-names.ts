/** Names figures and planned faults in everyday words, for readers who know neither the plan nor its metrics. */
import { texts } from '../../languages'
import { translated } from '../../languages/translated'
import type { Metric } from '../../plan/expectations/metrics'
import type { PlannedFault } from '../../plan/faults/planned'
import type { Spread } from '../../run/studies/run-comparison'
import { faultInWords } from './fault-name'
import { duration } from './numbers'

const say = texts.comparisonAnswers
const { metrics: names, afterEnd, theFault } = texts.opening.expectations

type Scope = 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'check' | 'link'
/** a figure of a result, or an expectation of a plan */
type Scoped = Pick<Spread, 'metric'> & { [Key in Scope]?: Spread[Key] | null }

/** Returns a name such as "longest response time for browse while stock was frozen". */
export function figureName(figure: Scoped, faults: readonly PlannedFault[] = []): string {
  const { metric, fault, during, phase, op, group, slo, check, link } = figure
  const { scope } = say
  return say.figure(names[metric as Metric] ?? metric, [
    ...[check, slo].flatMap((name) => (name ? scope.named(name) : [])),
    ...(link ? [scope.link(link.replace('->', ' → '))] : []),
    ...[op, group].flatMap((name) => (name ? scope.of(name) : [])),
    ...(metric === 'recovery.from_heal'
      ? [afterEnd(fault ? plannedInWords(fault, faults) : theFault)]
      : fault
        ? [timeOf(fault, during === 'fault', faults)]
        : []),
    ...(phase ? [scope.phase(phase)] : []),
  ])
}

/** Returns a name such as "the crash of the leader". */
export function plannedInWords(id: string, faults: readonly PlannedFault[] = []): string {
  const all = faults.map((one) => ({ ...one, targets: one.target === '' ? [] : [subjectOf(one.target)] }))
  return translated(faultInWords(id, all))
}

/** Uses the id of the fault if it is unknown, or if another one would have the same words. */
function timeOf(id: string, isDuring: boolean, faults: readonly PlannedFault[]): string {
  const fault = faults.find((one) => one.id === id)
  const event = fault && eventOf(fault)
  if (!event || faults.some((other) => other !== fault && eventOf(other) === event))
    return isDuring ? say.scope.duringFault(id) : say.scope.afterFault(id)
  return isDuring ? say.scope.during(event) : say.scope.after(event)
}

const NAMED_MAX = 3

/** Says what was broken in each run; nothing if there were no faults. */
export function brokenText(faults: readonly PlannedFault[]): string[] {
  if (faults.length === 0) return []
  const named = faults.slice(0, NAMED_MAX).map((fault) => {
    const parameters = Object.entries(fault.parameters).map(([name, value]) => `${name} ${value}`)
    return say.faults.lasting(eventOf(fault), duration(fault.for_ms), texts.grammar.series(parameters))
  })
  const more = faults.length > NAMED_MAX ? [say.faults.more(faults.length - NAMED_MAX)] : []
  return [say.faults.inEachRun([...named, ...more])]
}

function eventOf({ fault, target }: PlannedFault): string {
  const { kinds, other } = say.faults
  const subject = subjectOf(target)
  return Object.hasOwn(kinds, fault) ? kinds[fault as keyof typeof kinds](subject) : other(subject, fault)
}

function subjectOf(target: string): string {
  const { targets, link, bothWays, system } = say.faults
  const [, from, arrow, to] = /^([\w.-]+?)\s*(<->|->)\s*([\w.-]+)$/.exec(target) ?? []
  if (from && to) return (arrow === '->' ? link : bothWays)(subjectOf(from), subjectOf(to))
  return Object.hasOwn(targets, target) ? targets[target as keyof typeof targets] : target || system
}
