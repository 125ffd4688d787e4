/**
 * Observation of network faults with probes: the engine's own connections through the same proxies. A fault is there
 * when the probes of every target show it, and gone when none does.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Path, Stream } from '@shared/plan/faults/proxy-calls'
import type { FaultSize } from '@shared/run/records/event'
import { clientTarget } from '../lab/probes/health'
import type { LinkEnd } from '../lab/probes/link'
import type { Probe, ProberReading } from '../lab/probes/prober'
import {
  type FaultEvidence,
  type FaultObserver,
  observableLinks,
  type FaultObservation,
  pathsOf,
  type ProbedPath,
} from './fault'

/** Only this many links of a fault are probed, so that probes don't become a load of their own. */
export const TARGETS_MAX = 4
/** A single reading can be distorted by other work on the machine. */
const READINGS_IN_A_ROW = 2
/** Limit of unfinished probes per target. */
const AT_ONCE_MAX = 20
/** An unfinished probe shows the effect once it has taken this share of the expected time. */
const VISIBLE_SHARE = 0.6
/** A busy machine can delay a probe too, but not by this much. */
const WAITED_MS_MIN = 300

/** Parameters that network faults share. */
export interface OnPath {
  path: Path
  stream?: Stream
  /** a probe responder answers the probes, which can tell more than a node */
  hasResponder?: true
}

interface ProbedFault<V> {
  withinMs(values: V): number
  onLink(link: LinkEnd, values: V): Probe
  onClientPath(target: string, port: number, values: V, request: ProbedPath['request']): Probe
  /** how long a probe takes because of the fault, for faults that show in this time */
  takesMs?(values: V): number
  /** readings are times that include every delay on the path: subtract the delays that are not this fault's */
  isDelay?: true
  /** whether the reading shows the effect; null = it says nothing about it */
  shows(reading: ProberReading, values: V): boolean | null
  /** the reading as text */
  says(reading: ProberReading): Message
  /** an additional condition for the end: a periodic fault is not over in the pause between two periods */
  isOver?(observation: FaultObservation<V>): boolean
  size?(readings: ProberReading[], observation: FaultObservation<V>): FaultSize | null
}

export function probed<V extends OnPath>(fault: ProbedFault<V>): FaultObserver<V> {
  const readingsOf = (observation: FaultObservation<V>): ProberReading[] => {
    const readings = observation.readings(observation.acknowledgedNs)
    return fault.isDelay ? ownDelays(readings, observation) : readings
  }
  const check = (observation: FaultObservation<V>, isExpected: boolean): FaultEvidence => {
    const { values } = observation
    const readings = readingsOf(observation).filter((reading) => fault.shows(reading, values) !== null)
    const evidence = probedTargets(observation).map((target) => {
      const last = readings.filter((reading) => reading.target === target).slice(-READINGS_IN_A_ROW)
      const holds =
        last.length === READINGS_IN_A_ROW && last.every((reading) => fault.shows(reading, values) === isExpected)
      if (holds) return message.grammar.labelled(target, fault.says(last.at(-1)!))
      return isExpected && fault.takesMs ? waitsOn(target, fault.takesMs(values), observation) : null
    })
    return joined(evidence)
  }
  return {
    withinMs: (values) => fault.withinMs(values),
    probes: (context) => probesOf(context, fault, fault.takesMs?.(context.values) ?? 0),
    isThere: (observation) => check(observation, true),
    isGone: (observation) => (fault.isOver?.(observation) === false ? null : check(observation, false)),
    size: (observation) => fault.size?.(readingsOf(observation), observation) ?? null,
  }
}

/** Joins the evidence of all targets; null if there is none for one of them. */
export const joined = (evidence: readonly FaultEvidence[], join = message.grammar.series): FaultEvidence =>
  evidence.length > 0 && evidence.every((text) => text !== null) ? join(evidence) : null

/**
 * Returns a probe for each target. Probes overlap if they take longer than their interval: one at a time, long ones
 * would give too few readings.
 *
 * @param takesMs how long a probe takes because of the fault
 */
export function probesOf<V>(
  context: Pick<FaultObservation<V>, 'cluster' | 'drawn' | 'values' | 'responderPaths'>,
  { onLink, onClientPath }: Pick<ProbedFault<V>, 'onLink' | 'onClientPath'>,
  takesMs = 0,
): Probe[] {
  const { cluster, values } = context
  const probes = [
    ...linksProbed(context).map(({ from, to }) => onLink(cluster.linkEnd(from, to), values)),
    ...pathsProbed(context).map(({ target, port, request }) => onClientPath(target, port, values, request)),
  ]
  return probes.map((probe) => ({ ...probe, atOnce: Math.min(AT_ONCE_MAX, 1 + Math.floor(takesMs / probe.everyMs)) }))
}

/**
 * Finds the effect in unfinished probes. A delay that is nearly as long as the fault, or longer, shows only there.
 *
 * @param takesMs how long a probe takes because of the fault
 */
export function waitsOn(target: string, takesMs: number, observation: FaultObservation<unknown>): FaultEvidence {
  const { cluster, drawn, untilNs, acknowledgedNs } = observation
  const isDown = drawn.clients.some((node) => clientTarget(node) === target && cluster.node(node).state !== 'running')
  if (isDown) return null // probes of a stopped node wait too
  const enoughMs = Math.max(WAITED_MS_MIN, VISIBLE_SHARE * Math.min(takesMs, (untilNs - acknowledgedNs) / 1e6))
  const long = observation.waitingMs(target).filter((ms) => ms >= enoughMs)
  return long.length >= READINGS_IN_A_ROW ? message.effects.network.noResponse(target, Math.max(...long)) : null
}

/** Subtracts the delays of the standing network and of other faults. Leaves out readings during which these changed. */
export function ownDelays(
  readings: readonly ProberReading[],
  { besideMs }: Pick<FaultObservation, 'besideMs'>,
): ProberReading[] {
  return readings.flatMap((reading) => {
    const { target, atNs, value } = reading
    if (value === null) return [reading]
    const otherMs = besideMs(target, atNs, atNs + value * 1e6)
    return otherMs === null ? [] : [{ ...reading, value: value - otherMs }]
  })
}

export const linksProbed = (of: Pick<FaultObservation, 'cluster' | 'drawn'>): { from: string; to: string }[] =>
  observableLinks(of).slice(0, TARGETS_MAX)

const pathsProbed: typeof pathsOf = (of) => pathsOf(of).slice(0, TARGETS_MAX)

/** Returns the probed links and client paths, as their readings name them. */
export function probedTargets(of: Parameters<typeof pathsOf>[0]): string[] {
  return [...linksProbed(of).map(({ from, to }) => `${from}->${to}`), ...pathsProbed(of).map(({ target }) => target)]
}

export const readingValues = (readings: readonly ProberReading[]): number[] =>
  readings.flatMap(({ value }) => (value === null ? [] : [value]))
