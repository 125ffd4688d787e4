/** What an operator's dashboard shows of each node during a drill, read once a second. */
import { z } from 'zod'
import { type NodeMetric, nodeMetrics } from '../../vocabulary/drills'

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
