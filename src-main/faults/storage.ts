/**
 * Observers of storage faults. They read the nodes' fsync times, their last messages before an exit, and what a start
 * found in the log.
 */
import { message } from '@shared/languages/message'
import type { storageFaults } from '@shared/plan/faults/storage'
import { innerOf } from '@shared/run/records/event'
import { medianOf } from '@shared/stats/quantiles'
import type { NodeProcess } from '../cluster/node-process'
import {
  allNodes,
  besideFailpoints,
  type FaultEvidence,
  type FaultObserver,
  newestOfAll,
  type FaultObservation,
  type ObserversOf,
  innerSamplesOf,
  sizeOf,
  type ParameterValues,
} from './fault'
import { allExited, allServe, exitsOf } from './process'

const { storage: say, quantities } = message.effects

/** A change of the mean fsync time counts when it reaches this share of the configured delay. */
const VISIBLE_SHARE = 0.6
/** Fsyncs of this long before the fault are the baseline. */
const BASELINE_NS = 5e9
/** No fsync of a working disk takes this long. */
const HANG_MS = 300

export const storageObservers: ObserversOf<typeof storageFaults> = {
  'fsync-slow': {
    withinMs: () => 5_000,
    isThere: (observation) =>
      newestFsyncs(
        observation,
        (addedMs, configuredMs) => configuredMs > 0 && addedMs >= VISIBLE_SHARE * configuredMs,
      ) ?? longFsyncs(observation),
    isGone: (observation) =>
      newestFsyncs(observation, (addedMs, configuredMs) => addedMs <= (1 - VISIBLE_SHARE) * configuredMs),
    size(observation) {
      const delays = observation.drawn.nodes.flatMap((node) => fsyncDelays(node, observation))
      const configuredMs = delays.reduce((sum, delay) => sum + delay.configuredMs, 0) / Math.max(1, delays.length)
      return sizeOf(
        quantities.fsyncDelay,
        configuredMs,
        delays.map(({ addedMs }) => addedMs),
        'ms',
        0,
      )
    },
  },

  'disk-full': stopsWith(/ENOSPC/),
  'disk-error': stopsWith(/EIO/),

  'disk-hang': {
    withinMs: () => 5_000,
    isThere: (observation) => allHang(observation, HANG_MS),
    isGone(observation) {
      const isBack = (node: NodeProcess): boolean => {
        const sample = innerOf(node.sample)
        return sample !== null && sample.atNs > observation.acknowledgedNs && sample.fsyncPendingMs < HANG_MS
      }
      return allNodes(observation, isBack, say.unblocked)
    },
  },

  'torn-write': {
    withinMs: () => 5_000,
    isThere: (observation) => allExited(observation, message.effects.process.killedWriting),
    isGone(observation) {
      const serving = allServe(observation)
      const tornBytes = exitsOf(observation).map(({ next }) => next?.tornBytes ?? 0)
      return serving && say.torn(serving, tornBytes)
    },
  },

  'bit-flip': stopsWith(/at offset \d+/),
}

/** Observes nodes that stop themselves and give a reason that matches the pattern. */
function stopsWith(pattern: RegExp): FaultObserver<unknown> {
  return {
    withinMs: () => 10_000,
    isThere({ cluster, drawn, requestedNs }) {
      const reasons = drawn.nodes.map(
        (id) =>
          cluster
            .node(id)
            .lives.endsSince(requestedNs)
            .findLast(({ fatalError }) => fatalError !== null)?.fatalError ?? null,
      )
      return reasons.every((reason): reason is string => reason !== null && pattern.test(reason))
        ? message.grammar.separate(reasons)
        : null
    },
    isGone: allServe,
  }
}

type SlowFsync = FaultObservation<ParameterValues<(typeof storageFaults)['fsync-slow']>>

/** Checks the newest mean fsync time of every target. */
const newestFsyncs = (
  observation: SlowFsync,
  holds: (addedMs: number, configuredMs: number) => boolean,
): FaultEvidence =>
  newestOfAll(
    observation,
    (node) => fsyncDelays(node, observation),
    ({ addedMs, configuredMs }) => holds(addedMs, configuredMs),
    (node, { addedMs }) => say.slowFsync(node, addedMs),
  )

/** Covers a delay that is nearly as long as the fault, or longer: it shows while the fsync is still running. */
function longFsyncs(observation: SlowFsync): FaultEvidence {
  const { values, untilNs, acknowledgedNs } = observation
  return allHang(
    observation,
    Math.max(HANG_MS, VISIBLE_SHARE * Math.min(values.delay, (untilNs - acknowledgedNs) / 1e6)),
  )
}

/** Every target has a write that has been blocked for at least this long. */
function allHang(
  { cluster, drawn, requestedNs }: Pick<FaultObservation, 'cluster' | 'drawn' | 'requestedNs'>,
  enoughMs: number,
): FaultEvidence {
  const pendingMs = drawn.nodes
    .map((id) => innerOf(cluster.node(id).sample))
    .map((sample) => (sample && sample.atNs > requestedNs ? sample.fsyncPendingMs : 0))
  return pendingMs.every((ms) => ms >= enoughMs) ? say.blocked(drawn.nodes, Math.min(...pendingMs)) : null
}

/** Returns one delay for each report since the acknowledgement in which an fsync finished. */
function fsyncDelays(node: string, observation: SlowFsync): { addedMs: number; configuredMs: number }[] {
  const { values, requestedNs, acknowledgedNs } = observation
  const baselineMs =
    medianOf(meanFsyncs(node, observation, requestedNs - BASELINE_NS, requestedNs).map(({ ownMs }) => ownMs))?.median ??
    0
  return meanFsyncs(node, observation, acknowledgedNs).map(({ ownMs, startedNs }) => ({
    addedMs: ownMs - baselineMs,
    configuredMs: values.delay + (values.grow * Math.max(0, startedNs - requestedNs)) / 1e9,
  }))
}

/**
 * Returns the mean fsync time of each report without the delays of other faults. Leaves out reports during which these
 * changed.
 */
function meanFsyncs(
  node: string,
  observation: SlowFsync,
  fromNs: number,
  toNs?: number,
): { ownMs: number; startedNs: number }[] {
  const samples = innerSamplesOf(observation.cluster, node, fromNs, toNs)
  return samples.slice(1).flatMap((sample, index) => {
    const last = samples[index]!
    const count = sample.boot === last.boot ? sample.fsyncs - last.fsyncs : 0
    if (count === 0) return []
    const meanMs = (sample.fsyncMsSum - last.fsyncMsSum) / count
    const startedNs = sample.atNs - meanMs * 1e6
    const others = besideFailpoints(observation, node, 'fsync-slow', Math.min(last.atNs, startedNs), sample.atNs)
    const besideMs = (others ?? []).reduce(
      (sum, { delayMs, growMsPerS, sinceNs }) => sum + delayMs + (growMsPerS * (startedNs - sinceNs)) / 1e9,
      0,
    )
    return others === null ? [] : [{ ownMs: meanMs - besideMs, startedNs }]
  })
}
