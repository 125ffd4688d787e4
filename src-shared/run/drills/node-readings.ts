/** What an operator's dashboard shows of each node during a drill, read once a second. */
import { z } from 'zod'
import { nodeMetrics } from '../../vocabulary/drills'

export const nodeReading = z.object({
  /** since load start */
  atMs: z.number(),
  /** by metric, then by node. What was not measured is absent */
  values: z.partialRecord(z.enum(nodeMetrics), z.record(z.string(), z.number())),
  /** the nodes whose last health check got no answer */
  silent: z.array(z.string()),
})
export type NodeReading = z.infer<typeof nodeReading>
