/** Names figures and planned faults in everyday words, for readers who know neither the plan nor its metrics. */
import { texts } from '../../languages'
import type { Metric } from '../../plan/expectations/metrics'
import type { PlannedFault } from '../../plan/faults/planned'
import type { Spread } from '../../run/studies/run-comparison'
import { faultText, relationToFault } from './fault-name'
import { duration } from './numbers'

const say = texts.comparisonAnswers
const { metrics: names, theFault, ...times } = texts.opening.expectations

type Scope = 'fault' | 'during' | 'phase' | 'op' | 'group' | 'slo' | 'check' | 'link'
/** a figure of a result, or an expectation of a plan */
type Scoped = Pick<Spread, 'metric'> & { [Key in Scope]?: Spread[Key] | null }

/** Returns a name such as "longest response time for browse during the freeze of stock". */
export function figureName(figure: Scoped, faults: readonly PlannedFault[] = []): string {
  const { metric, fault, phase, op, group, slo, check, link } = figure
  const { scope } = say
  const time = relationToFault(figure)
  return say.figure(names[metric as Metric] ?? metric, [
    ...[check, slo].flatMap((name) => (name ? scope.named(name) : [])),
    ...(link ? [scope.link(link.replace('->', ' → '))] : []),
    ...[op, group].flatMap((name) => (name ? scope.of(name) : [])),
    ...(fault || time === 'afterEnd' ? [times[time](fault ? faultText(fault, faults) : theFault)] : []),
    ...(phase ? [scope.phase(phase)] : []),
  ])
}

const NAMED_MAX = 3

/** Says what was broken in each run; nothing if there were no faults. */
export function brokenText(faults: readonly PlannedFault[]): string[] {
  if (faults.length === 0) return []
  const named = faults.slice(0, NAMED_MAX).map((fault) => {
    const parameters = Object.entries(fault.parameters).map(([name, value]) => `${name} ${value}`)
    return say.faults.lasting(faultText(fault.id, [fault]), duration(fault.for_ms), texts.grammar.series(parameters))
  })
  const more = faults.length > NAMED_MAX ? [say.faults.more(faults.length - NAMED_MAX)] : []
  return [say.faults.inEachRun([...named, ...more])]
}
