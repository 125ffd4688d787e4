/** Makes a plan from an interval of a run: the faults of that time, each as an entry of its own. */
import { noDescriptions } from '../../descriptions/in-plan'
import { addItem, applyEdits, asYaml, type EditResult, removeValue, setValue } from '../../yaml/edit'
import { changedParameters } from '../faults/configured'
import { parsePlan } from '../parse'
import type { FaultSpec } from '../plan'
import { formatDuration } from '../../yaml/units'
import { faultTimes } from '../time/phases'
import { unfold } from '../time/unfold'

const SHORTEST_MS = 1_000

/**
 * Returns the plan with only the faults that were active between two times. Repeated and random faults become single
 * ones, with the times that the seed gave them.
 *
 * @param fromMs since load start
 */
export function planOfInterval(text: string, fromMs: number, toMs: number): string {
  const { plan } = parsePlan(text, noDescriptions)
  if (!plan) return text
  const faults = unfold(plan, plan.seed)
    .map((spec) => ({ spec, ...faultTimes(spec, plan) }))
    .filter(({ atMs, untilMs }) => atMs < toMs && untilMs > fromMs)
  const ids = new Set(faults.map(({ spec }) => spec.id))
  const edits: ((now: string) => EditResult)[] = [
    ...plan.expect
      .flatMap((expectation, i) =>
        expectation.fault !== null && !ids.has(expectation.fault)
          ? [(now: string) => removeValue(now, `expect[${i}]`)]
          : [],
      )
      .toReversed(),
    (now) => removeValue(now, 'monkey'),
    (now) => removeValue(now, 'timeline'),
    (now) =>
      setValue(now, 'phases.faults', formatDuration(Math.max(SHORTEST_MS, Math.ceil((toMs - fromMs) / 100) * 100))),
    ...faults.map(({ spec, atMs, untilMs }) => (now: string) => {
      const startMs = Math.round(Math.max(0, atMs - fromMs))
      return addItem(now, 'timeline', entryText(spec, startMs, Math.round(Math.min(untilMs, toMs) - fromMs) - startMs))
    }),
  ]
  return applyEdits(text, edits)
}

/** Writes a fault as a timeline entry, with the parameters that differ from their defaults. */
function entryText({ id, fault, target, values }: FaultSpec, atMs: number, forMs: number): string {
  const parameters = changedParameters(fault, values).map(({ name, value }) => `${name}: ${asYaml(value)}`)
  const targets = target.kind === 'none' ? [] : [`target: ${asYaml(target.text)}`]
  return `{ id: ${id.replaceAll('.', '-')}, at: ${formatDuration(atMs)}, for: ${formatDuration(Math.max(100, forMs))}, ${[`fault: ${fault}`, ...targets, ...parameters].join(', ')} }`
}
