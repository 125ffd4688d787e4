/**
 * Failpoints: faults that are injected inside a node's process, at its file layer, clocks, event loop or network
 * frames. Each stays active until it is ended, even if the process restarts.
 */
import { z } from 'zod'

const positive = z.number().positive()
const share = z.number().min(0).max(1)

export const failpoint = z.discriminatedUnion('kind', [
  /** delays each fsync by `delayMs`, which grows by `growMsPerS` for each second in this process */
  z.object({ kind: z.literal('fsync-slow'), delayMs: z.number().nonnegative(), growMsPerS: z.number().nonnegative() }),
  /** writes fail with ENOSPC */
  z.object({ kind: z.literal('disk-full') }),
  /** writes and fsyncs fail with EIO */
  z.object({ kind: z.literal('disk-error') }),
  /** writes and fsyncs don't return until it ends */
  z.object({ kind: z.literal('disk-hang') }),
  /** the process kills itself during its next write, so the last record on disk is incomplete */
  z.object({ kind: z.literal('torn-write') }),
  /** flips one bit of the log at the next start, not in the last batch; the first start after the fault corrects it */
  z.object({ kind: z.literal('bit-flip'), seed: z.number() }),
  /** shifts the node's wall clock */
  z.object({ kind: z.literal('clock-step'), stepMs: z.number() }),
  /** the node's clocks run fast by this much; negative = slow */
  z.object({ kind: z.literal('clock-drift'), ppm: z.number().gt(-1_000_000) }),
  /** the node's timers run at this rate: 2 = timeouts pass in half the time */
  z.object({ kind: z.literal('timer-rate'), factor: positive }),
  /** blocks the event loop for `stallMs`, every `everyMs` */
  z.object({ kind: z.literal('loop-stall'), stallMs: positive, everyMs: positive }),
  /** allocates and uses this much memory */
  z.object({ kind: z.literal('memory'), bytes: positive }),
  /** loses, duplicates or reorders frames to these peers with these probabilities, drawn from `seed` */
  z.object({
    kind: z.literal('frames'),
    to: z.array(z.string()),
    loss: share,
    duplicate: share,
    reorder: share,
    seed: z.number(),
  }),
  /** the process waits this long after its start before it serves requests */
  z.object({ kind: z.literal('slow-start'), delayMs: positive }),
])

export type Failpoint = z.infer<typeof failpoint>
export type FailpointKind = Failpoint['kind']
export type FailpointOf<K extends FailpointKind> = Extract<Failpoint, { kind: K }>
