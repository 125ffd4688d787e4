/**
 * Checks whether a plan can run on etcd. Faults inside Faultline's own nodes can't, and the nearest one that can is
 * suggested.
 */
import type { Text } from '../languages/text'
import { inOrder } from './expand'
import type { FaultKind } from './faults'
import type { FaultSpec, Plan } from './plan'
import type { Call, DrawnTarget } from './schedule'
import type { EntryPaths, Source } from './source'
import { MONKEY } from './unfold'

/** The faults that need Faultline's own nodes, with the nearest fault or setting for etcd. null = there is none. */
const nearest: Partial<Record<FaultKind, string | null>> = {
  'slow-start': 'restart, with a longer down',
  loss: 'flapping',
  duplicate: 'reset',
  reorder: 'latency, with jitter',
  'fsync-slow': 'pause',
  'disk-hang': 'pause',
  'disk-full': 'cluster.etcd.flags: ["--quota-backend-bytes=16777216"], which fills the database',
  'disk-error': 'crash',
  'torn-write': 'crash',
  'bit-flip': 'crash',
  'clock-step': null,
  'clock-drift': 'cpu',
  'timer-rate': 'cpu',
  'loop-stall': 'pause',
  memory: 'cpu',
  'force-members': 'replace-node',
}

/** Whether a fault acts from outside the nodes, so that it is also possible with etcd. */
export const runsOnEtcd = (fault: string): boolean => !(fault in nearest)

export function checkEtcd(plan: Plan, entryPaths: EntryPaths, source: Source): void {
  const { nodes } = plan.cluster
  if (nodes.some(({ learner }) => learner))
    source.error(
      'cluster.nodes',
      'etcd starts without learners',
      'spare: true, and a fault add-node with learner: true',
    )
  if (nodes.some(({ priority }) => priority !== nodes[0]!.priority))
    source.error('cluster.nodes', 'members of etcd have no priorities')
  if (plan.loads.some(({ mix }) => mix.append > 0)) source.error('load.mix', 'etcd has no append', 'cas')
  if (plan.traces) source.error('traces', "requests can be traced only in Faultline's own nodes")
  if (source.hasErrors()) return // the timeline can't be expanded reliably
  const reported = new Set<string>()
  for (const { spec, drawn, calls, undo } of inOrder(plan, plan.seed)) {
    const problem = problemOf(spec, drawn, [...calls, ...undo])
    if (problem === null || reported.has(spec.entry)) continue
    reported.add(spec.entry)
    const path = entryPaths.get(spec.entry) ?? MONKEY
    source.error(path === MONKEY ? path : `${path}.${problem.key}`, problem.message, problem.suggestion)
  }
}

function problemOf(
  { fault }: FaultSpec,
  { links }: DrawnTarget,
  calls: readonly Call[],
): { key: string; message: Text; suggestion: string | null } | null {
  const isInNode = ({ method, body }: Call): boolean =>
    method === 'NODE' || (method === 'START' && body !== null && 'voters' in (body as object))
  if (calls.some(isInNode)) {
    return {
      key: 'fault',
      message: `${fault} acts inside Faultline's own nodes, and the cluster runs etcd`,
      suggestion: nearest[fault as FaultKind] ?? null,
    }
  }
  const refuses = calls.some(
    ({ method, body }) => method === 'PATCH' && (body as { enabled?: boolean }).enabled === false,
  )
  const isOneWay = links.some(({ from, to }) => !links.some((other) => other.from === to && other.to === from))
  if (!refuses || !isOneWay) return null
  return {
    key: 'mode',
    message:
      'etcd uses each connection in both directions, so a single direction can be stalled or dropped, but not refused',
    suggestion: 'drop',
  }
}
