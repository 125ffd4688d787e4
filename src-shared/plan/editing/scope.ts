/** Which requests and which time an expectation is about, as a form offers it. */
import { metrics } from '../expectations/metrics'
import type { Metric, PlanPhase } from '../plan'
import { planPhases } from '../sections/fields'
import { type EditResult, removeValue, setValue, valueAt } from '../../yaml/edit'

/** `with-after`: also the time after the fault, until the next one */
export type Scope =
  | { kind: 'run' }
  | { kind: 'phase'; phase: PlanPhase }
  | { kind: 'fault' | 'with-after'; fault: string }

/** Returns every time that a metric can be limited to. */
export function scopesOf(metric: string, faults: readonly string[]): Scope[] {
  const { narrowedBy } = metrics[metric as Metric] ?? { narrowedBy: [] }
  const hasPhases = hasDuring(metric)
  return [
    { kind: 'run' },
    ...(narrowedBy.includes('fault')
      ? faults.flatMap((fault): Scope[] =>
          hasPhases
            ? [
                { kind: 'fault', fault },
                { kind: 'with-after', fault },
              ]
            : [{ kind: 'fault', fault }],
        )
      : []),
    ...(hasPhases
      ? planPhases.filter((phase) => phase !== 'warmup').map((phase): Scope => ({ kind: 'phase', phase }))
      : []),
  ]
}

/** @param path of the expectation */
export function scopeAt(text: string, path: string): Scope {
  const read = (key: string): string | null => valueAt(text, `${path}.${key}`)?.replace(/^["']|["']$/g, '') ?? null
  const [metric, fault, phase] = [read('metric'), read('fault'), read('phase')]
  if (fault !== null) return { kind: read('during') === 'fault' || !hasDuring(metric) ? 'fault' : 'with-after', fault }
  return phase === null ? { kind: 'run' } : { kind: 'phase', phase: phase as PlanPhase }
}

/**
 * Whether a metric of a fault can be limited to the time in which it is in force. Others, such as `recovery`, have
 * their own time.
 */
const hasDuring = (metric: string | null): boolean => metrics[metric as Metric]?.narrowedBy.includes('phase') ?? false

/** Returns the edits that limit an expectation to a time. */
export function setScope(path: string, scope: Scope): ((text: string) => EditResult)[] {
  const set =
    (key: string, value: string | null) =>
    (text: string): EditResult =>
      value === null ? removeValue(text, `${path}.${key}`) : setValue(text, `${path}.${key}`, value)
  return [
    set('phase', scope.kind === 'phase' ? scope.phase : null),
    set('fault', 'fault' in scope ? scope.fault : null),
    (text) =>
      set('during', scope.kind === 'fault' && hasDuring(valueAt(text, `${path}.metric`)) ? 'fault' : null)(text),
  ]
}

/**
 * Returns the edits that give an expectation another metric, without the limits that this metric can't have. A metric
 * of single faults, such as `recovery`, is limited to `fault`, and one of a link to `link`.
 */
export function setMetric(
  text: string,
  path: string,
  metric: string,
  fault: string | null,
  link?: string,
): ((now: string) => EditResult)[] {
  const { narrowedBy } = metrics[metric as Metric]
  const before = scopeAt(text, path)
  const about = 'fault' in before ? before.fault : isOfFaults(metric) ? fault : null
  const isPossible = before.kind === 'phase' ? narrowedBy.includes('phase') : before.kind === 'run'
  const scope: Scope =
    about !== null && narrowedBy.includes('fault')
      ? { kind: 'fault', fault: about }
      : isPossible
        ? before
        : { kind: 'run' }
  return [
    (now) => setValue(now, `${path}.metric`, metric),
    ...(['op', 'group', 'link'] as const)
      .filter((key) => !narrowedBy.includes(key))
      .map((key) => (now: string) => removeValue(now, `${path}.${key}`)),
    ...(link !== undefined && narrowedBy.includes('link')
      ? [(now: string) => setValue(now, `${path}.link`, link)]
      : []),
    ...setScope(path, scope),
  ]
}

/** Whether a metric exists only for faults, and is the worst of all of them unless one is named. */
const isOfFaults = (metric: string): boolean =>
  metrics[metric as Metric].narrowedBy.includes('fault') && !metrics[metric as Metric].narrowedBy.includes('phase')
