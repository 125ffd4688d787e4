/** Describes each fault for the report: its parameters, targets, calls, and the time at which it reached each stage. */
import { expand, substitute } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { configuredParameters } from '@shared/plan/faults/configured'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import { callText } from '@shared/plan/schedule'
import type { FaultMoment, FaultRecord } from '@shared/run/report'
import type { FaultEvent, FaultFinding } from './faults'
import { roundToUs } from './intervals'
import type { TimedRun } from './timed-run'

const CONNECTIONS_OPEN =
  'New connections still opened, and only their data didn’t get through. So no connect timeout was tested'

export function faultRecords(plan: Plan, run: TimedRun, findings: readonly FaultFinding[]): FaultRecord[] {
  const events = faultEvents(plan, run)
  return findings.map((finding) => {
    const { spec, result } = finding
    const own = events.filter(({ id }) => id === spec.id)
    const { roles = {}, calls = [], undo = [] } = own.find(({ stage }) => stage === 'requested') ?? {}
    return {
      ...configurationOf(spec),
      ...(own.some(({ connectionsOpen }) => connectionsOpen) && { caution: CONNECTIONS_OPEN }),
      targets: result.targets.map((name) => ({ name, role: rolesOf(name, roles) })),
      moments: momentsOf(own, finding),
      size: result.size ?? null,
      not_shown: result.not_shown ?? null,
      calls: calls.map(callText),
      undo: undo.map(callText),
    }
  })
}

/**
 * Returns the events of all faults. Older versions did not record the calls: those were the calls of the dry run, with
 * the drawn nodes.
 */
function faultEvents(plan: Plan, { header, events }: TimedRun): FaultEvent[] {
  const found = events.filter((event): event is FaultEvent => event.kind === 'fault')
  if (found.every(({ stage, calls }) => stage !== 'requested' || calls)) return found
  const { schedule } = expand(plan, header.seed)
  return found.map((event) => {
    const scheduled = event.stage === 'requested' ? schedule.find(({ id }) => id === event.id) : undefined
    const { roles = {} } = event
    return scheduled
      ? { ...event, calls: substitute(scheduled.calls, roles), undo: substitute(scheduled.undo, roles) }
      : event
  })
}

function configurationOf({
  id,
  fault,
  values,
  target,
  when,
}: FaultSpec): Pick<FaultRecord, 'id' | 'fault' | 'family' | 'caution' | 'parameters' | 'target' | 'when'> {
  const { family, caution } = faultOf(fault)
  const parameters = configuredParameters(fault, values).map(({ name, value, help }) => ({ name, value, help }))
  return { id, fault, family, caution, parameters, target: target.text, when: when?.text ?? null }
}

/**
 * Returns the target's symbolic name, for a link that of both ends: `follower#2 -> leader`. Null when no role was
 * drawn.
 */
function rolesOf(target: string, roles: Readonly<Record<string, string>>): string | null {
  const roleOf = (node: string): string | null =>
    Object.entries(roles).find(([, actual]) => actual === node)?.[0] ?? null
  const ends = target.split('->')
  return ends.every((end) => roleOf(end) === null) ? null : ends.map((end) => roleOf(end) ?? end).join(' -> ')
}

/** Returns the stages in order of time. At equal times, the planned ones come first. */
function momentsOf(own: readonly FaultEvent[], { planned }: FaultFinding): FaultMoment[] {
  const done = own.flatMap(({ stage, atMs, detail }): FaultMoment[] =>
    stage === 'planned' || stage === 'measured'
      ? []
      : [{ name: stage, at_ms: roundToUs(atMs), detail: detail ?? null }],
  )
  const why = own.find(({ stage }) => stage === 'planned')?.detail ?? null
  const plan: FaultMoment[] = planned
    ? [
        { name: 'planned', at_ms: roundToUs(planned.fromMs), detail: why },
        { name: 'planned-end', at_ms: roundToUs(planned.toMs), detail: null },
      ]
    : []
  return [...plan, ...done].toSorted((a, b) => a.at_ms - b.at_ms)
}
