/**
 * The types of a parsed plan. All defaults are filled in, and names of numbers end in their unit. Where a type follows
 * from fields, these say in `sections/fields.ts` what each value means.
 */
import type { RaftSettings } from '../raft'
import type { TimeoutsSection } from '../timeouts/settings'
import type { CallByCall } from '../call-by-call/settings'
import type { PlanService } from '../services/service'
import type { LiveMetric, Metric } from './expectations/metrics'
import type { ClientSettings } from './load/client'
import type { Workload } from '../workload/workload'
import type { Relation } from '../yaml/condition'
import type { ValuesOf } from '../yaml/field'
import type {
  alertFields,
  drillFields,
  goodFields,
  loadFields,
  answerFields,
  changeFields,
  messageFields,
  nodeFields,
  planPhases,
  scopeFields,
  sloFields,
} from './sections/fields'

export type { LiveMetric, Metric }

export type PlanPhase = (typeof planPhases)[number]

/** A parsed target; `text` is the target as written. */
export type Target = { text: string } & (
  | { kind: 'leader' | 'follower' | 'any' | 'all' | 'minority' | 'majority' }
  /** `follower#2`: the second follower by id, counting those that are down last. `place` counts from 0 */
  | { kind: 'numbered'; place: number }
  | { kind: 'node'; node: string }
  /** directed links: `from`/`to` a node id, 'leader', 'follower#2' or '*' */
  | { kind: 'link'; from: string; to: string; both: boolean }
  /** several links, e.g. those between two zones */
  | { kind: 'links'; links: { from: string; to: string }[] }
  /** an expression; `isByRole`: the nodes that match depend on the leader */
  | { kind: 'set'; isByRole: boolean; parts: TargetPart[] }
  /** the nodes of an earlier entry; `root`: the first one in a chain of such targets, `of`: its target */
  | {
      kind: 'same'
      entry: string
      root: string
      of: Exclude<Target, { kind: 'same' | 'link' | 'links' | 'groups' | 'none' }>
    }
  /** client groups, for faults that change the load */
  | { kind: 'groups'; groups: string[] }
  /** for faults that act on the whole cluster */
  | { kind: 'none' }
)

/** A part of a target. The parts have no node in common, and the number of nodes doesn't depend on the leader. */
export interface TargetPart {
  /** number of nodes to draw; null = all that match */
  take: number | null
  /** ids of the voters that match while they lead */
  leading: string[]
  /** ids of the nodes that match while they don't lead */
  others: string[]
}

/**
 * The condition that a fault waits for instead of a time. The fault begins once, as soon as the condition has held for
 * `forMs` in its phase. If that doesn't happen in time, the fault never starts.
 */
export type StartCondition = {
  /** as written */
  text: string
  /** how long the condition has to hold; 0 = not at all */
  forMs: number
  /** from the start of the phase; null = until the phase ends */
  withinMs: number | null
} & (
  | { kind: 'leader elected' | 'leader lost' }
  /** `value`: ms, ratio, count or per second, as the metric's unit */
  | { kind: 'metric'; metric: LiveMetric; relation: Relation; value: number }
)

/** The properties that all faults have. */
export interface FaultBase {
  id: string
  /** id of its timeline entry: `crash-1` for `crash-1.2`, `monkey` for `monkey-3`, otherwise equal to `id` */
  entry: string
  phase: PlanPhase
  /** from the start of `phase`; 0 with `when` */
  atMs: number
  /** null = until the phase ends; 'end' = until the run ends; always a number with `when` */
  forMs: number | 'end' | null
  when: StartCondition | null
  target: Target
}

export interface FaultSpec extends FaultBase {
  /** its `kind` in the list of faults (`faults/index.ts`) */
  fault: string
  /** its parameters by name, each in the unit of its field (ms, bytes, per second, ratio) */
  values: FaultValues
}

/** An entry of the timeline: one fault, or a fault that repeats. `unfold` turns it into single faults. */
export interface TimelineEntry extends FaultSpec {
  repeat: FaultRepetition | null
}

/** Repetition k, counted from 0, begins at `atMs + k·everyMs` or up to `spreadMs` later, drawn from the seed. */
export interface FaultRepetition {
  count: number
  everyMs: number
  spreadMs: number
}

/** Draws random faults from the seed, one after the other, for a whole phase. */
export interface Monkey {
  phase: PlanPhase
  /** shortest and longest time before each fault, from the end of the previous one or the start of the phase */
  gapMs: [number, number]
  faults: MonkeyFault[]
}

export interface MonkeyFault {
  /** its probability is its share of the sum of all weights */
  weight: number
  /** shortest and longest duration */
  forMs: [number, number]
  fault: string
  values: FaultValues
  target: Target
}

export type FaultValues = Readonly<Record<string, unknown>>

export type PlanNode = ValuesOf<typeof nodeFields>

export interface Slo extends ValuesOf<typeof sloFields> {
  good: ValuesOf<typeof goodFields>
  /** null = the rules of the plan */
  alerts: AlertRule[] | null
}

/** Fires while the burn rate of the error budget exceeds `burn` over both windows. */
export type AlertRule = ValuesOf<typeof alertFields>

export interface Expectation extends ValuesOf<typeof scopeFields> {
  metric: Metric
  /** name of the objective if the metric is `slo` */
  slo: string | null
  /** name of the description's check if the metric is `check` */
  check?: string
  /** as written */
  is: string
  relation: Relation
  /** ms, ratio, count, or a word (linearizable, slo) */
  value: number | string
}

export interface Guard {
  /** as written */
  when: string
  metric: LiveMetric
  relation: Relation
  /** ms, ratio, count or per second, as the metric's unit */
  value: number
  /** how long the condition has to hold; 0 = not at all */
  forMs: number
  then: 'stop'
}

export interface LoadSettings extends ValuesOf<typeof loadFields> {
  /** the weight of each request of the workload, by name; their sum is not necessarily 100 */
  mix: Record<string, number>
  client: ClientSettings
  /** `rate: up to 40/s`: a warm-up that lasts until the system is steady may lower the rate */
  mayBeLowered?: true
}

/** The delay of links from nodes of one zone to nodes of another or the same, in addition to that of all links. */
export interface ZoneLink {
  from: string
  to: string
  latencyMs: number
  jitterMs: number
}

/** What the nodes run: Faultline's own Raft implementation, or real etcd. */
export const SYSTEMS = ['faultline', 'etcd'] as const
export type SystemName = (typeof SYSTEMS)[number]
/** `described`: a system that a file describes */
export type PlanSystem = SystemName | 'described'

export interface EtcdSettings {
  /** added to the command line of every member, such as `--quota-backend-bytes=16777216` */
  flags: string[]
}

/** What a trainee is told when the plan is played as a drill. Times count from the first fault. */
export interface DrillSection extends ValuesOf<typeof drillFields> {
  /** what people write to the trainee */
  messages: ValuesOf<typeof messageFields>[]
  /** from vague to clear; empty = they are derived from the faults */
  hints: string[]
  /** the remedy as actions, which a reference run performs */
  steps: TimelineEntry[]
  /** the list of recent changes. `was`: the settings before an earlier change, which its rollback restores */
  changes: (ValuesOf<typeof changeFields> & { was: Record<string, string> })[]
  /** diagnoses that are as right as the causes of the faults */
  answers: ValuesOf<typeof answerFields>[]
}

/** The values that a plan gives to variables, by service and variable. */
export type PlanEnv = Record<string, Record<string, string>>

export interface Plan {
  faultline: 1
  title: string
  hypothesis: string | null
  seed: number
  cluster: {
    system: PlanSystem
    /** the name or the file of the description, its settings as written, and variables by service; null for other systems */
    described: {
      reference: string
      settings: Record<string, string>
      env?: PlanEnv
    } | null
    etcd: EtcdSettings
    nodes: PlanNode[]
    /** at least one; each node belongs to exactly one of them */
    services: PlanService[]
    raft: RaftSettings
    network: { latencyMs: number; jitterMs: number }
  }
  /** delays between zones, one way; other pairs have none */
  zones: ZoneLink[]
  blastRadius: { nodes: number; allowQuorumLoss: boolean }
  workload: Workload
  /** client groups, at least one */
  loads: LoadSettings[]
  phases: {
    /** with `steadyWithinMs`, its least length. `warmedUp` returns the plan with the length that it had in a run */
    warmupMs: number
    /** present if the warm-up lasts until the system is steady: its limit */
    steadyWithinMs?: number
    baselineMs: number
    faultsMs: number
    /** with `untilRecovered`, its limit */
    recoveryMs: number
    /** the phase `recovery` ends as soon as the system has recovered */
    untilRecovered?: true
    /** absent = the default; `holdMsOf` returns what applies */
    holdMs?: number
  }
  timeline: TimelineEntry[]
  monkey: Monkey | null
  slos: Slo[]
  /** for objectives without their own rules; null = the default rules in `alert-rules.ts` */
  alerts: AlertRule[] | null
  expect: Expectation[]
  /** figures that a comparison needs of each run; every value meets them */
  measures?: Expectation[]
  guards: Guard[]
  /** interval between the reports of a node */
  observe: { everyMs: number }
  /** requests to trace: a random sample, slow ones and failed ones; null = none */
  traces: { sample: number; slowMs: number } | null
  /** null = the plan says nothing about drills; it can be played as one nevertheless */
  drill: DrillSection | null
  /** present if the run sends one request at a time and breaks its calls. It then has no load, phases or timeline */
  callByCall?: CallByCall
  /** present if the run measures timeouts. It then has no load, phases or timeline either */
  timeouts?: TimeoutsSection
}

export const TITLE_LENGTH_MAX = 200
