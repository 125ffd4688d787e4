/** What an operator's dashboard shows of each node during a drill, read once a second. */
import { z } from 'zod'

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

/** Calls are seen on the links into a service, so these metrics cover all its replicas. */
export const isOfService = (metric: NodeMetric): boolean => ['calls', 'failed-calls', 'call-time'].includes(metric)

export const nodeReading = z.object({
  /** since load start */
  atMs: z.number(),
  /** by metric, then by node or service. What was not measured is absent */
  values: z.partialRecord(z.enum(nodeMetrics), z.record(z.string(), z.number())),
  /** the nodes whose last health check got no answer */
  silent: z.array(z.string()),
})
export type NodeReading = z.infer<typeof nodeReading>
