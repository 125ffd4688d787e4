/** Changes of a client group's load, for faults of the traffic. Each stays active until it is ended. */
import { z } from 'zod'

const share = z.number().min(0).max(1)
const positive = z.number().positive()

export const loadChange = z.discriminatedUnion('kind', [
  /** replaces the plan's rate, to which the other changes refer */
  z.object({ kind: z.literal('base'), ratePerS: positive }),
  /** sets the rate */
  z.object({ kind: z.literal('rate'), ratePerS: positive }),
  /** multiplies the plan's rate */
  z.object({ kind: z.literal('times'), factor: positive }),
  /** changes the rate linearly from the plan's to this one, and keeps it */
  z.object({ kind: z.literal('ramp'), toPerS: positive, overMs: positive }),
  /** sends at least this ratio of the requests to the group's first key */
  z.object({ kind: z.literal('hot-key'), share }),
  z.object({ kind: z.literal('value-size'), sizeBytes: positive }),
  /** limits the connections to each node */
  z.object({ kind: z.literal('pool'), size: positive }),
  /** limits how fast each client sends values (up) and reads responses (down) */
  z.object({ kind: z.literal('pace'), bytesPerS: positive, stream: z.enum(['both', 'up', 'down']) }),
  /** sets how often a request is retried; 0 = never */
  z.object({ kind: z.literal('retries'), times: z.number().int().min(0) }),
])

export type LoadChange = z.infer<typeof loadChange>

/** Returns the highest rate of a group with this change, in requests per second. */
export function highestRatePerS(plannedPerS: number, change: LoadChange | null): number {
  switch (change?.kind) {
    case 'rate':
      return change.ratePerS
    case 'times':
      return change.factor * plannedPerS
    case 'ramp':
      return Math.max(plannedPerS, change.toPerS)
    default:
      return plannedPerS
  }
}
