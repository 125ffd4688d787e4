/**
 * The definition of a fault: its description, its parameters, the calls that apply and undo it, and what it takes out
 * of service. Plan validation, the dry run, help, forms and the handbook are all derived from it.
 */
import type { Message } from '../../languages/text'
import type { PlanService } from '../../services/service'
import type { Cause, DrillCause } from '../../vocabulary/diagnosis'
import type { FaultFamily } from '../../vocabulary/runs'
import type { Capability } from '../capabilities'
import type { FaultValues, PlanNode } from '../plan'
import type { Field } from '../../yaml/field'
import type { Call, DrawnTarget } from '../schedule'
import type { CallHook } from './call-hook'
import type { Shape } from './shapes'

/** @typeParam V the values of its parameters, by name */
export interface FaultDefinition<V = FaultValues> extends RequiredParts<V>, OptionalParts<V> {
  family: FaultFamily
  /** in addition to the keys that every entry has: id, phase, at, for, fault and target */
  parameters: Parameters
}

type Parameters = Record<string, Field<unknown>>
type ValuesOfFields<P> = { [K in keyof P]: P[K] extends Field<infer T> ? T : never }

interface RequiredParts<V> {
  /** one line */
  help: Message
  /** what people call it who don't know its name; searches find it by these words, and the handbook lists them */
  everyday: readonly Message[]
  /** other names for this fault, also those of other tools: a plan that uses one gets this fault suggested */
  alsoCalled: readonly string[]
  calls(context: FaultContext<V>): FaultCalls
}

/** The defaults are below. */
interface OptionalParts<V> {
  /** what the target can be. `groups`: client groups, all of them by default; `none`: the whole cluster */
  targets: 'nodes' | 'nodes or links' | 'groups' | 'none'
  /** returns the services of which the target must name one; null = `targets` applies */
  wholeServices(system: Targeted): { among: readonly PlanService[]; help: Message } | null
  /** what is out of service while the fault lasts: the nodes, the links that it touches, or nothing */
  takesOut(values: V): 'nodes' | 'links' | 'nothing'
  /** a limitation or side effect that the user has to know before choosing this fault; null = none */
  caution: Message | null
  /** the cause that a diagnosis should name; null = it has no rule for this fault */
  cause: Cause | null
  /** returns another cause for these values, which are written as in a plan; null = `cause` applies */
  causeWith(written: Record<string, string>): Cause | null
  /** the cause that a diagnosis should name only if clients have felt the fault: more load need not do harm */
  causeIfFelt: Cause | null
  /** the cause that a trainee should name if clients have felt the fault, although the diagnosis has no rule for it */
  drillCause: DrillCause | null
  /** what a fault on single calls does to a call; null = it is another kind of fault */
  hook: CallHook<V> | null
  /** what the system or the workload must have */
  needs: readonly Capability[]
  /** Operators also use it to restore service. While service fails, it belongs to the incident and is no new fault. */
  isRemedy: boolean
  /** it restarts its nodes in whatever state they are, so it may overlap with faults that hold them */
  revives: boolean
  /** It keeps its nodes from running, and does nothing else to them. So a restart ends it. */
  halts: boolean
  /** It is over once its nodes serve again, so a drill can end it then. */
  isMomentary: boolean
  /** It restarts its nodes with its parameter `settings`. A drill lists it as a change, which can be rolled back. */
  deploys: boolean
  /** It starts spare replicas of the service that is its target, until as many run as its parameter `to` says. */
  addsReplicas: boolean
  /** It discards what its nodes have not synced, which not every file system allows. */
  discardsUnsynced: boolean
  /** the parameter that can hold the HTTP status with which it answers in place of a service */
  statusParameter: string | null
  /** what its toxic does to the timing of data; a toxic that `delays` has to come before one that `holds` */
  timing: 'holds' | 'delays' | null
  /**
   * the part of a node target that it acts on: the node itself, its links to nodes outside the target, or its client
   * path
   */
  touches(values: V): 'nodes' | 'links' | 'clients'
  /** which links between a node target and the other nodes it acts on; `around` = all of them */
  shape(values: V): Shape
  /** how many of its nodes are out of service at the same time, at most */
  outAtOnce(values: V): number
  /** delay that it adds to a link or a client path in one direction, in ms; 0 = none, or unknown */
  delayMs(values: V): number
  /** how long it has to last to have its full effect, in ms */
  fullAfterMs(values: V): number
  /** returns an error where each parameter is valid but their combination is not */
  conflict(values: V): Conflict | null
  /** returns an error where a parameter names a node that doesn't fit */
  misfit(values: V, nodes: readonly PlanNode[], capabilities: readonly Capability[]): Conflict | null
  /** @param nodes the target. @returns how it changes the membership; null = not at all */
  membersChange(values: V, nodes: readonly string[]): MembersChange | null
}

interface Targeted {
  capabilities: readonly Capability[]
  services: readonly PlanService[]
}

export interface FaultCalls {
  /** in the order to perform. A call with `after_ms` waits until the fault is that old, and so do all calls after it */
  calls: Call[]
  /**
   * in the order to perform: the last call is undone first. Each must be harmless when there is nothing left to undo
   */
  undo: Call[]
}

/** The input from which a fault derives its calls. */
export interface FaultContext<V = FaultValues> {
  /** id of the fault's entry in the timeline */
  id: string
  /** its name in plans, such as `latency` */
  fault: string
  values: V
  /** node names as in the view that the target was drawn from: symbolic names result in symbolic calls */
  drawn: DrawnTarget
  /** all nodes of the plan, including those that don't run yet */
  nodes: readonly PlanNode[]
  services: readonly PlanService[]
  /** all client groups of the load: each has its own proxy to every node, e.g. `client-n1` */
  clientGroups: readonly string[]
  /** from the start of the fault to its planned end */
  durationMs: number
  /** of the system under test */
  capabilities: readonly Capability[]
  /** seed of the plan: random choices within the fault are drawn from it and from the fault's id */
  seed: number
}

export type MembersChange =
  /** `withVote`: joining learners become voters. `named`: the key of the plan that says which nodes join */
  | { kind: 'change'; joins: readonly string[]; withVote: boolean; leaves: readonly string[]; named: 'target' | 'with' }
  | { kind: 'forced'; voters: readonly string[] }

export interface Conflict {
  parameter: string
  message: Message
  suggestion: string | null
}

const defaults: OptionalParts<unknown> = {
  targets: 'nodes',
  wholeServices: () => null,
  takesOut: () => 'nothing',
  caution: null,
  cause: null,
  causeWith: () => null,
  causeIfFelt: null,
  drillCause: null,
  hook: null,
  needs: [],
  isRemedy: false,
  revives: false,
  halts: false,
  isMomentary: false,
  deploys: false,
  addsReplicas: false,
  discardsUnsynced: false,
  statusParameter: null,
  timing: null,
  touches: () => 'nodes',
  shape: () => 'around',
  outAtOnce: () => Infinity,
  delayMs: () => 0,
  fullAfterMs: () => 0,
  conflict: () => null,
  misfit: () => null,
  membersChange: () => null,
}

/**
 * Returns a function that completes the definitions of similar faults with what they have in common, and with the
 * defaults. The types of their values follow from their parameters.
 */
export function faultsWith(common: Pick<FaultDefinition, 'family'> & Partial<OptionalParts<never>>) {
  return <P extends Parameters = Record<never, never>>(
    definition: RequiredParts<ValuesOfFields<P>> & Partial<OptionalParts<ValuesOfFields<P>>> & { parameters?: P },
  ): FaultDefinition<ValuesOfFields<P>> => ({ ...defaults, parameters: {}, ...common, ...definition })
}
