/**
 * The engine's half of a fault: how its effect is observed, how it is measured, and when it is gone. The other half,
 * its definition in `src-shared/plan/faults`, says what it does; the dry run and the run share it.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { FaultDefinition } from '@shared/plan/faults/fault'
import type { FaultValues } from '@shared/plan/plan'
import type { DrawnTarget } from '@shared/plan/schedule'
import { type FaultSize, innerOf, type InnerSample, type NodeSample, type RunEvent } from '@shared/run/records/event'
import type { FailpointKind, FailpointOf } from '@shared/plan/faults/failpoint'
import { meanOf, medianOf } from '@shared/stats/quantiles'
import type { Cluster } from '../cluster/cluster'
import type { NodeProcess } from '../cluster/node-process'
import { clientTarget } from '../lab/probes/health'
import type { Probe, ProberReading } from '../lab/probes/prober'
import type { ClientLoad } from './client-load'

/** One observer for each definition in a record of faults, with the types of that definition's parameters. */
export type ObserversOf<Definitions extends Record<string, FaultDefinition>> = {
  [Kind in keyof Definitions]: FaultObserver<ParameterValues<Definitions[Kind]>>
}

/** The parameter values of a fault, by name. */
export type ParameterValues<Definition extends FaultDefinition> = Parameters<Definition['calls']>[0]['values']

export interface FaultObserver<V = FaultValues> {
  /**
   * how long the effect can take to appear, in ms. A fault without a visible effect by then (and by its end) counts as
   * never observed
   */
  withinMs(values: V): number
  /**
   * the engine's own requests and connections that show the effect. They run from the acknowledgement until the fault
   * is gone
   */
  probes?(context: Pick<FaultObservation<V>, 'cluster' | 'values' | 'drawn' | 'responderPaths'>): Probe[]
  isThere(observation: FaultObservation<V>): FaultEvidence
  isGone(observation: FaultObservation<V>): FaultEvidence
  /** the fault's undo leaves the effect in place when the run is over, so nothing waits for its end then */
  outlastsRun?: true
  /**
   * compares the configured with the measured size, from all readings since the acknowledgement. Called every second
   * and just before the undo. Null without readings
   */
  size?(observation: FaultObservation<V>): FaultSize | null
  /** returns what is recorded together with the evidence; called when the effect is there */
  facts?(observation: FaultObservation<V>): ObservedFacts | null
}

export type ObservedFacts = Pick<RunEvent & { kind: 'fault' }, 'droppedBytes' | 'wasFlushed'>

/** What was observed, for the log; null = nothing yet. */
export type FaultEvidence = Message | null

/** Everything that an observer can base its answer on. All moments are in ns since the run's origin. */
export interface FaultObservation<V = FaultValues> {
  /** the id of the fault */
  id: string
  cluster: Cluster
  load: ClientLoad
  values: V
  drawn: DrawnTarget
  /** what is probed in place of the client paths of `drawn`: see `tapped.ts` */
  responderPaths?: ProbedPath[]
  /** just before the first call: earlier reports of the nodes show the state without the fault */
  requestedNs: number
  /** when the last call was acknowledged; for `isGone`, the last undo call */
  acknowledgedNs: number
  /** the planned end */
  untilNs: number
  /** results of the fault's own probes that began at a moment or later, oldest first */
  readings(fromNs: number): ProberReading[]
  /**
   * how long the unfinished probes of a target have been running, in ms; only those that began since the
   * acknowledgement
   */
  waitingMs(target: string): number[]
  /**
   * Returns the delay that the standing network and other faults add to the path of a probe's target, in ms: one way on
   * a link, both ways together on a client path. Null if it changed between the two moments.
   */
  besideMs(target: string, fromNs: number, toNs: number): number | null
}

/** A way on which a probe sends requests and reads the answers. */
export interface ProbedPath {
  /** as its readings name it */
  target: string
  port: number
  /** the node that answers; null = a probe responder does */
  node: string | null
  /** a small request that is answered there; absent = HTTP */
  request?: string | undefined
}

/** Returns the target's client paths. */
export const pathsOf = ({
  cluster,
  drawn,
  responderPaths,
}: Pick<FaultObservation, 'cluster' | 'drawn' | 'responderPaths'>): ProbedPath[] =>
  responderPaths ??
  drawn.clients.map((node) => ({
    target: clientTarget(node),
    port: cluster.node(node).client,
    node,
    request: cluster.system.clients.healthRequest ?? undefined,
  }))

/** Returns the target's links whose both ends are running. An effect can only be observed on these. */
export function observableLinks({
  cluster,
  drawn,
}: Pick<FaultObservation, 'cluster' | 'drawn'>): { from: string; to: string }[] {
  return drawn.links.filter(
    ({ from, to }) => cluster.node(from).state === 'running' && cluster.node(to).state === 'running',
  )
}

/** Returns a node's reports between two moments, oldest first. */
export function reportsBetween(cluster: Cluster, node: string, fromNs: number, toNs = Infinity): NodeSample[] {
  return cluster.node(node).history.filter(({ atNs }) => atNs >= fromNs && atNs < toNs)
}

/** The same, of a node that reports its inside; otherwise none. */
export const innerSamplesOf = (...range: Parameters<typeof reportsBetween>): InnerSample[] =>
  reportsBetween(...range).flatMap((sample) => innerOf(sample) ?? [])

/** Checks every target. Null while one of them doesn't meet the condition. */
export function allNodes(
  { cluster, drawn: { nodes } }: Pick<FaultObservation, 'cluster' | 'drawn'>,
  holds: (node: NodeProcess) => boolean,
  says: (nodes: Message) => Message,
): FaultEvidence {
  return nodes.every((id) => holds(cluster.node(id))) ? says(message.grammar.series(nodes)) : null
}

/** Checks the newest reading of every target. Null while one of them has none, or doesn't meet the condition. */
export function newestOfAll<T>(
  { drawn: { nodes } }: Pick<FaultObservation, 'drawn'>,
  readingsOf: (node: string) => readonly T[],
  holds: (reading: T) => boolean,
  says: (node: string, reading: T) => Message,
): FaultEvidence {
  const newest = nodes.flatMap((node) =>
    readingsOf(node)
      .slice(-1)
      .filter(holds)
      .map((reading) => says(node, reading)),
  )
  return newest.length === nodes.length ? message.grammar.series(newest) : null
}

/** A node follows an order to set or end a failpoint within this time. */
const ORDER_NS = 100e6

/**
 * Returns the failpoints of one kind that other faults had set in a node between two moments, each with its start. Null
 * if that changed in between: then readings can't be attributed to one fault.
 */
export function besideFailpoints<K extends FailpointKind>(
  { id, cluster }: Pick<FaultObservation, 'id' | 'cluster'>,
  node: string,
  kind: K,
  fromNs: number,
  toNs: number,
): (FailpointOf<K> & { sinceNs: number })[] | null {
  const settledNs = fromNs - ORDER_NS
  const others = cluster
    .node(node)
    .failpointTimes.filter(
      ({ fault, failpoint, setNs, endedNs }) =>
        fault !== id && failpoint.kind === kind && setNs <= toNs && endedNs >= settledNs,
    )
  if (others.some(({ setNs, endedNs }) => setNs > settledNs || endedNs < toNs)) return null
  return others.map(({ failpoint, setNs }) => ({ ...(failpoint as FailpointOf<K>), sinceNs: setNs }))
}

/** Systematic errors of the methods: twice the 5 % or 2 ms from the handbook's page "Network faults, measured". */
const [ERROR_SHARE, ERROR_MS] = [0.1, 4]
/** Error to allow for where there are too few readings for an interval. */
const ERROR_SHARE_OF_FEW = 0.25

/**
 * Returns the mean of the readings with its 95 % confidence interval, next to the configured size. Null without
 * readings.
 *
 * @param without the same size without the fault, such as 0 for a delay or Infinity for a throughput. A fault is weaker
 *   than
 *   configured if its size is nearer to this. Omitted where the size can't tell.
 */
export function sizeOf(
  what: Message,
  configured: number,
  readings: readonly number[],
  unit: string,
  without?: number,
): FaultSize | null {
  const mean = meanOf(readings)
  return (
    mean && compared({ what, asked: configured, seen: mean.mean, spread: mean.halfWidth, n: mean.n, unit }, without)
  )
}

/**
 * The same with the median. It suits times: other work on the machine makes a few readings much longer, and none
 * shorter.
 */
export function medianSizeOf(
  what: Message,
  configured: number,
  readings: readonly number[],
  unit: string,
  without?: number,
): FaultSize | null {
  const median = medianOf(readings)
  return (
    median &&
    compared(
      {
        what: message.effects.quantities.median(what),
        asked: configured,
        seen: median.median,
        spread: median.halfWidth,
        n: median.n,
        unit,
      },
      without,
    )
  )
}

/** Sets `isWeaker` where the size misses the configured one by more than the measurement error. */
export function compared(size: FaultSize, without: number | undefined): FaultSize {
  if (without === undefined) return size
  const { asked, seen, spread, unit } = size
  const missing = without < asked ? asked - seen : seen - asked
  const error =
    Math.max(ERROR_SHARE * Math.abs(asked), unit === 'ms' ? ERROR_MS : 0) +
    (spread ?? ERROR_SHARE_OF_FEW * Math.abs(asked))
  return missing > error ? { ...size, isWeaker: true } : size
}
