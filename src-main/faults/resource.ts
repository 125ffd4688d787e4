/**
 * Observers of resource faults. They read the processor time of the burners, the lateness of the nodes' timers, and the
 * memory of their processes.
 */
import { availableParallelism } from 'node:os'
import { message } from '@shared/languages/message'
import type { resourceFaults } from '@shared/plan/faults/resource'
import type { InnerSample } from '@shared/run/records/event'
import {
  besideFailpoints,
  type FaultEvidence,
  newestOfAll,
  type FaultObservation,
  type ObserversOf,
  innerSamplesOf,
  sizeOf,
  type ParameterValues,
} from './fault'

const { resource: say, quantities } = message.effects

/** An effect counts when it reaches this share of its configured size. */
const VISIBLE_SHARE = 0.5
/** Allocated memory counts as complete at this share: the size of a process varies by itself. */
const ALLOCATED_SHARE = 0.9
const MIB = 1024 * 1024
/** Nodes read their memory once a second, and allocate the memory of a fault step by step. */
const MEMORY_SETTLED_NS = 2e9

export const resourceObservers: ObserversOf<typeof resourceFaults> = {
  cpu: {
    withinMs: () => 5_000,
    isThere({ id: fault, cluster, drawn, acknowledgedNs }) {
      const usedCores = cluster.burners.readings(fault, drawn.nodes).map((readings) => readings.at(-1) ?? 0)
      if (usedCores.length < drawn.nodes.length || usedCores.some((cores) => cores <= 0)) return null
      const lagMs = drawn.nodes.flatMap((id) =>
        innerSamplesOf(cluster, id, acknowledgedNs).map(({ loopLagMsMax }) => loopLagMsMax),
      )
      return say.burning(usedCores, lagMs.length > 0 ? Math.max(...lagMs) : null)
    },
    isGone({ id, cluster, drawn }) {
      return cluster.burners.readings(id, drawn.nodes).length === 0 ? say.noBurner(drawn.nodes) : null
    },
    size({ id, cluster, drawn, values: { share, cores } }) {
      const readings = cluster.burners.readings(id, drawn.nodes).flat()
      // Other processes take a part of this time, which keeps the core as busy. But cores that don't exist make the
      // fault weaker.
      const without = cores > availableParallelism() ? 0 : undefined
      return sizeOf(
        quantities.burnerCpu,
        share * cores * 100,
        readings.map((used) => used * 100),
        '%',
        without,
      )
    },
  },

  'loop-stall': {
    withinMs: () => 65_000, // the longest period plus the first stall
    isThere: (observation) =>
      newestOfAll(
        observation,
        (id) => stallsMs(observation, id).toSorted((a, b) => a - b),
        () => true,
        say.lateTimer,
      ), // the longest one
    isGone(observation) {
      // The first report can still include a stall from before the end.
      const lagsMs = (id: string): number[] =>
        innerSamplesOf(observation.cluster, id, observation.acknowledgedNs)
          .slice(1)
          .map(({ loopLagMsMax }) => loopLagMsMax)
      return newestOfAll(observation, lagsMs, (ms) => ms < VISIBLE_SHARE * observation.values.stall, say.lateTimer)
    },
    size(observation) {
      const readings = observation.drawn.nodes.flatMap((id) => stallsMs(observation, id))
      return sizeOf(quantities.timerDelay, observation.values.stall, readings, 'ms')
    },
  },

  memory: {
    withinMs: () => 30_000,
    isThere: (observation) => allHold(observation, (bytes) => bytes >= ALLOCATED_SHARE * observation.values.size),
    isGone: (observation) => allHold(observation, (bytes) => bytes <= VISIBLE_SHARE * observation.values.size),
    size(observation) {
      const { drawn, values } = observation
      const readings = drawn.nodes.flatMap((id) => {
        const addedBytes = bytesAdded(observation, id)
        // It takes a while to touch all of the memory: readings count from the first complete one.
        return addedBytes.slice(
          Math.max(
            0,
            addedBytes.findIndex((bytes) => bytes >= ALLOCATED_SHARE * values.size),
          ),
        )
      })
      return sizeOf(
        quantities.memory,
        values.size / MIB,
        readings.map((bytes) => bytes / MIB),
        'MiB',
      )
    },
  },
}

/** Returns the longest timer delay of each report that includes a stall. */
function stallsMs(
  { cluster, values, acknowledgedNs }: FaultObservation<ParameterValues<(typeof resourceFaults)['loop-stall']>>,
  id: string,
): number[] {
  return innerSamplesOf(cluster, id, acknowledgedNs).flatMap(({ loopLagMsMax }) =>
    loopLagMsMax >= VISIBLE_SHARE * values.stall ? [loopLagMsMax] : [],
  )
}

/**
 * Returns how much more memory a node held in each report since the acknowledgement than before the fault, without that
 * of other faults.
 */
function bytesAdded(observation: FaultObservation<unknown>, id: string): number[] {
  const { cluster, requestedNs, acknowledgedNs } = observation
  const ownBytes = ({ atNs, rssBytes }: InnerSample): number[] => {
    const others = besideFailpoints(observation, id, 'memory', atNs - MEMORY_SETTLED_NS, atNs)
    return others === null ? [] : [rssBytes - others.reduce((sum, { bytes }) => sum + bytes, 0)]
  }
  const beforeBytes = innerSamplesOf(cluster, id, 0, requestedNs).flatMap(ownBytes).at(-1) ?? 0
  return innerSamplesOf(cluster, id, acknowledgedNs)
    .flatMap(ownBytes)
    .map((bytes) => bytes - beforeBytes)
}

/** Checks how much more memory every target holds than before the fault. */
const allHold = (observation: FaultObservation<unknown>, holds: (addedBytes: number) => boolean): FaultEvidence =>
  newestOfAll(
    observation,
    (id) => bytesAdded(observation, id),
    holds,
    (id, bytes) => say.memory(id, bytes / MIB),
  )
