/** What people can see, do and answer in a drill, and what they are scored on. */
import type { DrillCause } from './diagnosis'

export const drillParts = ['declare', 'diagnosis', 'damage', 'process'] as const
export type DrillPart = (typeof drillParts)[number]

/** What a trainee can look at, apart from the map and the log that are always visible. */
export const drillViews = ['graphs', 'nodes', 'calls', 'changes', 'metrics', 'status', 'node-log', 'handbook'] as const
export type DrillView = (typeof drillViews)[number]

export const serviceCauses = [
  'crash',
  'pause',
  'cpu',
  'error-answers',
  'no-answer',
  'partition',
  'flapping',
  'latency',
  'jitter',
  'bandwidth',
  'retry-storm',
  'overload',
  'metastable',
  'exhausted-pool',
  'cold-cache',
  'bad-change',
  'stuck-worker',
  'stuck-clients',
  'duplicates',
] as const satisfies readonly DrillCause[]
export type ServiceCause = (typeof serviceCauses)[number]

/** In the order of the dashboard. Times are in ms, rates per second, `cpu` is in cores and `memory` in bytes. */
export const nodeMetrics = [
  'health',
  'requests',
  'failed',
  'calls',
  'failed-calls',
  'call-time',
  'fsync',
  'fastest-peer',
  'slowest-peer',
  'lost-peers',
  'pending',
  'lag',
  'loop-lag',
  'cpu',
  'memory',
] as const
export type NodeMetric = (typeof nodeMetrics)[number]

/** 1 is the worst. */
export const severities = [1, 2, 3, 4] as const
export type Severity = (typeof severities)[number]

/** What an operator can do. `plan/templates/drill-actions.ts` defines each action. */
export type DrillAction =
  | 'transfer'
  | 'restart'
  | 'isolate'
  | 'remove'
  | 'add'
  | 'shed-load'
  | 'stop-retries'
  | 'longer-timeouts'
  | 'rollback'
  | 'set'
  | 'switch-off'
  | 'scale'

/** `harm`: a request got a good answer, but a check found its data wrong. No graph shows that. */
export type SignalKind = 'requests' | 'harm' | 'page' | 'ticket' | 'leader' | 'node-down' | 'evidence'

/** Whether the trainee declared an incident, and whether that was right. */
export const declarations = ['declared', 'missed', 'false-alarm', 'calm'] as const
export type Declaration = (typeof declarations)[number]

/** The roles in a game day. */
export type TeamRole = 'commander' | 'operator' | 'communicator'
