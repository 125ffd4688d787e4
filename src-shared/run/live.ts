/**
 * The data of the Live screen, sent five times a second. The size of a frame depends on the number of nodes and faults,
 * not on the request rate. The renderer rejects frames of another version.
 */
import { z } from 'zod'
import { textSchema } from '../languages/schema'
import type { Capability } from '../plan/capabilities'
import { faultSize } from './records/event'
import { SPEAKS } from '../protocols/protocols'
import { faultFamilies } from '../vocabulary/runs'
import { liveDrill } from './drills/live'

/** The time between two frames, and so the width of a bin in the live charts. */
export const BIN_MS = 200

export const LIVE_VERSION = 7

/** Single requests and links are seen over this time, because a second may have too few of them. */
export const RECENT_MS = 2_000

const nodeState = z.enum([
  'leader',
  'follower',
  'candidate',
  'learner',
  'running',
  'starting',
  'paused',
  'down',
  'stale-leader',
])
const phase = z.enum(['preflight', 'warmup', 'baseline', 'faults', 'recovery', 'cleanup'])

const callFigures = z.object({
  /** null = single calls are not seen, because the link carries no readable HTTP */
  perS: z.number().nullable(),
  /** calls with an error status or cut off by the other side, and waits that the caller gave up */
  failedPerS: z.number(),
  givenUpPerS: z.number(),
  medianMs: z.number().nullable(),
})

export const liveFrame = z.object({
  v: z.literal(LIVE_VERSION),
  run: z.string(),
  title: z.string(),
  /** the system under test with its version, e.g. "etcd 3.6.17"; empty until it is located */
  system: z.string(),
  /** increases by one for each frame; a gap means that frames were dropped */
  seq: z.number().int(),
  phase,
  /** the current step, e.g. "starting 5 nodes"; empty if the phase is enough */
  step: textSchema,
  /** current time and end of the plan, in ms since load start; negative before it */
  nowMs: z.number(),
  totalMs: z.number(),
  /** the run ends before `totalMs` if the system recovers */
  mayEndEarly: z.literal(true).optional(),
  phases: z.array(z.object({ phase, fromMs: z.number(), toMs: z.number() })),
  state: z.enum(['STARTING', 'SERVING', 'DEGRADED', 'NOT SERVING', 'STOPPING', 'ENDED']),
  /** one line on why the cluster is degraded or not serving; otherwise empty */
  reason: textSchema,
  /** how long `state` has lasted */
  stateForMs: z.number(),
  /** of the system and its workload (`plan/capabilities.ts`) */
  capabilities: z.array(z.custom<Capability>((name) => typeof name === 'string')),
  /** false: no node of the system ever leads */
  isLed: z.boolean(),
  leader: z.object({ node: z.string(), term: z.number() }).nullable(),
  nodes: z.array(
    z.object({
      id: z.string(),
      /** null = no zone */
      zone: z.string().nullable(),
      state: nodeState,
      /** null = the system has none */
      term: z.number().nullable(),
      /** null = not reported by this system */
      commit: z.number().nullable(),
      /** entries behind the newest commit index; null = not reported by this system */
      lag: z.number().nullable(),
      pid: z.number().nullable(),
    }),
  ),
  /** those that have names */
  services: z.array(
    z.object({
      name: z.string(),
      nodes: z.array(z.string()),
      speaks: z.enum(SPEAKS),
      calls: z.array(z.string()),
      control: z.enum(['signals', 'commands', 'none']),
      isLed: z.boolean(),
      isContainer: z.literal(true).optional(),
    }),
  ),
  /** what the fault `deploy` can change (`plan/deployable.ts`); absent in a drill, and without a description */
  deployable: z
    .array(z.object({ service: z.string(), name: z.string(), value: z.string(), options: z.array(z.string()) }))
    .optional(),
  /** between nodes; of services, only those that carry calls or answers */
  links: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      /** as configured; touched: a fault acts here that neither cuts nor just delays the link */
      state: z.enum(['ok', 'cut', 'slow', 'touched']),
      delayMs: z.number(),
      /** as measured by the nodes */
      rttMs: z.number().nullable(),
    }),
  ),
  /** the time after which an answer is late; absent = there is no limit */
  timeLimitMs: z.number().optional(),
  /** requests that ended in the last second */
  load: z.object({
    ok: z.number(),
    fail: z.number(),
    unknown: z.number(),
    /**
     * ratio of requests that were good for the first objective, or ok without one. Requests in flight for too long
     * count too
     */
    availability: z.number().nullable(),
    /** response times in ms of all requests of the last `latencyOverMs`; null = too few requests */
    p50: z.number().nullable(),
    p99: z.number().nullable(),
    max: z.number().nullable(),
    /** the slowest requests are still waiting, so the true P99 is higher */
    isP99AtLeast: z.boolean(),
    latencyOverMs: z.number(),
    /** median response time of the requests that failed */
    failedP50: z.number().nullable(),
    /** requests without an answer yet, and the age of the oldest one in ms (null = none) */
    inFlight: z.number(),
    oldestMs: z.number().nullable(),
  }),
  /** each named request of the load, by those that ended in the last `RECENT_MS`; empty for the register */
  requests: z.array(
    z.object({
      name: z.string(),
      to: z.string().nullable(),
      perS: z.number(),
      /** ratio that was good for the first objective; null = none ended */
      availability: z.number().nullable(),
      medianMs: z.number().nullable(),
      /** the commonest reason for a bad one, as in a result */
      error: z.string().nullable(),
    }),
  ),
  /** each link between services, such as `web->db`, by what ended or passed in the last `RECENT_MS` */
  calls: z.array(
    callFigures.extend({
      link: z.string(),
      /** the calls to each node of the called service; absent = it has only one */
      replicas: z.record(z.string(), callFigures).optional(),
      /** in both directions */
      bytesPerS: z.number(),
    }),
  ),
  /** the whole run so far */
  total: z.object({ ok: z.number(), fail: z.number(), unknown: z.number() }),
  /** bins of 200 ms that ended since the last frame, at most 10, for the charts */
  bins: z.array(
    z.object({
      atMs: z.number(),
      ok: z.number(),
      /** of those ok, how many were good for the first objective */
      good: z.number(),
      fail: z.number(),
      unknown: z.number(),
      /** response times at the end of the bin: of the ok requests in the window of `load`, if one is a second old at most */
      p50: z.number().nullable(),
      p99: z.number().nullable(),
      max: z.number().nullable(),
      /** of the requests that failed in the last second */
      failedP50: z.number().nullable(),
      failedMax: z.number().nullable(),
      /** age of the oldest request in flight, if it is overdue */
      waitingMs: z.number().nullable(),
      /** requests in flight at the end of the bin, and how many of them for more than a second */
      inFlight: z.number(),
      overdue: z.number(),
    }),
  ),
  faults: z.array(
    z.object({
      id: z.string(),
      fault: z.string(),
      family: z.enum(faultFamilies),
      /** as in the plan; once the fault begins, the actual nodes or links */
      targets: z.array(z.string()),
      /** where it acts, once the target was drawn; all empty = the whole cluster */
      at: z.object({
        nodes: z.array(z.string()),
        links: z.array(z.object({ from: z.string(), to: z.string() })),
        /** nodes whose client path it acts on */
        clients: z.array(z.string()),
        /** client groups */
        groups: z.array(z.string()),
      }),
      /** its parameters as in the plan, and the most important one; empty if there are none */
      configured: z.string(),
      label: z.string(),
      /** last observed effect; null = none yet */
      measured: textSchema.nullable(),
      /** configured and measured size so far; null = not measured yet */
      size: faultSize.nullable(),
      state: z.enum(['planned', 'applying', 'active', 'undoing', 'gone', 'failed']),
      plannedFromMs: z.number(),
      plannedToMs: z.number(),
      effectiveFromMs: z.number().nullable(),
      effectiveToMs: z.number().nullable(),
    }),
  ),
  /** the last alerts, oldest first; `resolvedMs` is null while one is firing */
  alerts: z.array(
    z.object({
      slo: z.string(),
      rule: z.string(),
      severity: z.enum(['page', 'ticket']),
      objective: z.number().optional(),
      firedMs: z.number(),
      resolvedMs: z.number().nullable(),
    }),
  ),
  /** new log lines since the last frame, at most 20 */
  log: z.array(z.object({ atMs: z.number(), source: textSchema, text: textSchema })),
  /**
   * null = not a drill. In a drill, the frame shows only what an operator can see: no faults, phases or changed links
   */
  drill: liveDrill.nullable(),
  /** absent unless the run goes call by call and has begun its attempts. `step` says which one is being made */
  callByCall: z
    .object({
      attempts: z.number(),
      faultsHit: z.number(),
      findings: z.array(z.object({ id: z.string(), headline: textSchema, condition: textSchema })),
      questions: z.number(),
    })
    .optional(),
  /** only while a check-up measures timeouts: the weaknesses that are certain so far */
  weaknesses: z.array(z.object({ id: z.string(), title: textSchema })).optional(),
  /** absent unless the run is one of a repeat: the runs that have ended, and the time until all have */
  repeat: z
    .object({
      repeat: z.string(),
      held: z.number(),
      not_held: z.number(),
      of: z.number(),
      planned: z.number(),
      leftMs: z.number(),
      /** what a person should know, such as that a stopped repeat continues; may be empty */
      note: textSchema,
      /** true in the last frame of the repeat, which follows the last one of its last run */
      isOver: z.boolean(),
    })
    .optional(),
  /** set in the last frame */
  ended: z
    .object({
      end: z.enum(['COMPLETED', 'CANCELED', 'ERRORED']),
      stopped_by: textSchema.nullable(),
      verdict: z.enum(['HELD', 'NOT_HELD', 'INCONCLUSIVE']),
      valid: z.boolean(),
      /** reason for the verdict, or why the run is not valid */
      reason: textSchema,
      /** as in the list of runs */
      timeouts: z.object({ flags: z.number(), is_complete: z.boolean() }).optional(),
      cleanup: z.object({ done: z.number(), of: z.number() }),
    })
    .nullable(),
})

export type LiveFrame = z.infer<typeof liveFrame>

/** Times of recent requests in ms; null = too few requests. */
export type LiveTimes = Pick<LiveFrame['load'], 'p50' | 'p99' | 'max'>
