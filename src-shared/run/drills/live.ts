/** What the players of a drill may know before its debrief. */
import { z } from 'zod'
import { textSchema } from '../../languages/schema'
import { controls } from '../../plan/templates/drill-controls'
import type { DrillAction } from '../../vocabulary/drills'
import { drillAction } from './drill'
import { roles, severity } from './game-day'
import { nodeReading } from './node-readings'

/** What a trainee may know of a drill before its debrief. */
export const drillBrief = z.object({
  id: z.string(),
  service: z.string(),
  level: z.number(),
  brief: z.string(),
  /** `etcd 3.6` or our own nodes */
  system: z.string(),
  nodes: z.number(),
  /** 0 for a cluster */
  services: z.number(),
  /** what the system allows */
  actions: z.array(drillAction),
  requestsPerS: z.number(),
  /** a good request, as text; null = any successful one */
  objective: textSchema.nullable(),
  /** the longest that it can take */
  durationMs: z.number(),
})
export type DrillBrief = z.infer<typeof drillBrief>

/** The state of a drill in a live frame. */
export const liveDrill = z.object({
  brief: drillBrief,
  /** the players have said so, or their time to look around is over */
  isReady: z.boolean(),
  /** null = one person plays */
  team: z
    .object({
      roles,
      severity: severity.nullable(),
      updates: z.array(z.object({ atMs: z.number(), text: z.string() })),
    })
    .nullable(),
  controls,
  messages: z.array(z.object({ atMs: z.number(), from: z.string(), text: z.string() })),
  declaredMs: z.number().nullable(),
  hints: z.array(z.object({ atMs: z.number(), text: textSchema })),
  hintsLeft: z.number(),
  actions: z.array(
    z.object({
      id: z.string(),
      action: drillAction,
      /** as the move named it. `node` is its text */
      subject: z.string(),
      node: z.string(),
      atMs: z.number(),
      /** on: it lasts and can be ended */
      state: z.enum(['running', 'on', 'done', 'failed']),
      /** why it failed; '' = it didn't */
      reason: textSchema,
    }),
  ),
  /** the metrics of the nodes; null = none were read since the last frame */
  reading: nodeReading.nullable(),
  /** the trainee now says what it was, then finishes; null = the drill goes on */
  over: z.enum(['held', 'time', 'master']).nullable(),
})
export type LiveDrill = z.infer<typeof liveDrill>

/** Whether an action is running or in effect. A second one would add to it, so the engine refuses that. */
export const isUnderWay = (actions: LiveDrill['actions'], action: DrillAction, subject: string): boolean =>
  actions.some((one) => one.action === action && one.subject === subject && ['running', 'on'].includes(one.state))
