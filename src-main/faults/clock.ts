/** Observers of clock faults. Nodes report the times of their own clocks, and the run's clock dates these reports. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { clockFaults } from '@shared/plan/faults/clock'
import type { InnerSample } from '@shared/run/records/event'
import {
  besideFailpoints,
  type FaultEvidence,
  newestOfAll,
  type FaultObservation,
  type ObserversOf,
  innerSamplesOf,
  sizeOf,
} from './fault'

const { clock: say, quantities } = message.effects

/** A clock shows the fault when it has moved by this share of the configured size. */
const VISIBLE_SHARE = 0.9
/** A rate is read from two reports that are this many reports apart. */
const RATE_OVER_SAMPLES = 2

export const clockObservers: ObserversOf<typeof clockFaults> = {
  'clock-step': {
    withinMs: () => 2_000,
    isThere: (observation) =>
      allOffsets(observation, (offsetMs) => offsetMs / observation.values.step >= VISIBLE_SHARE),
    isGone: (observation) =>
      allOffsets(observation, (offsetMs) => Math.abs(offsetMs / observation.values.step) <= 1 - VISIBLE_SHARE),
    size: (observation) =>
      sizeOf(
        quantities.clockOffset,
        observation.values.step,
        observation.drawn.nodes.flatMap((id) => offsetsMs(observation, id)),
        'ms',
        0,
      ),
  },

  'clock-drift': {
    withinMs: () => 2_000,
    isThere: (observation) =>
      allRates(observation, driftPpm, (ppm) => ppm / observation.values.ppm >= VISIBLE_SHARE, say.drift),
    isGone: (observation) =>
      allRates(observation, driftPpm, (ppm) => Math.abs(ppm / observation.values.ppm) <= 1 - VISIBLE_SHARE, say.drift),
    size: (observation) =>
      sizeOf(
        quantities.drift,
        observation.values.ppm,
        observation.drawn.nodes.flatMap((id) => ratesOf(observation, id, driftPpm)),
        'ppm',
        0,
      ),
  },

  'timer-rate': {
    withinMs: () => 2_000,
    isThere: (observation) =>
      allRates(
        observation,
        timerRate,
        (rate) => (rate - 1) / (observation.values.rate - 1) >= VISIBLE_SHARE,
        say.timers,
      ),
    isGone: (observation) =>
      allRates(
        observation,
        timerRate,
        (rate) => Math.abs((rate - 1) / (observation.values.rate - 1)) <= 1 - VISIBLE_SHARE,
        say.timers,
      ),
    size: (observation) =>
      sizeOf(
        quantities.timerRate,
        observation.values.rate,
        observation.drawn.nodes.flatMap((id) => ratesOf(observation, id, timerRate)),
        'x',
        1,
      ),
  },
}

/** Returns how far a node's wall clock is off in each report since the acknowledgement. */
function offsetsMs(observation: FaultObservation<unknown>, id: string): number[] {
  const { cluster, acknowledgedNs } = observation
  return innerSamplesOf(cluster, id, acknowledgedNs).flatMap(({ wallMs, atNs }) => {
    const others = besideFailpoints(observation, id, 'clock-step', atNs, atNs)
    return others === null
      ? []
      : [wallMs - cluster.clock.startedWallMs - atNs / 1e6 - others.reduce((sum, { stepMs }) => sum + stepMs, 0)]
  })
}

const allOffsets = (observation: FaultObservation<unknown>, holds: (offsetMs: number) => boolean): FaultEvidence =>
  newestOfAll(observation, (id) => offsetsMs(observation, id), holds, say.offset)

/** Reads the rate of a node's clock from two reports. Null if another fault changed it in between. */
type Rate = (observation: FaultObservation<unknown>, from: InnerSample, to: InnerSample) => number | null

const driftPpm: Rate = (observation, from, to) => {
  const others = besideFailpoints(observation, to.node, 'clock-drift', from.atNs, to.atNs)
  return (
    others &&
    ((to.monotonicNs - from.monotonicNs) / (to.atNs - from.atNs) - 1) * 1e6 -
      others.reduce((sum, { ppm }) => sum + ppm, 0)
  )
}
/** Relative to the monotonic clock: timers follow its drift too, and that is another fault. */
const timerRate: Rate = (observation, from, to) => {
  const others = besideFailpoints(observation, to.node, 'timer-rate', from.atNs, to.atNs)
  return (
    others &&
    (to.timersNs - from.timersNs) /
      (to.monotonicNs - from.monotonicNs) /
      others.reduce((rate, { factor }) => rate * factor, 1)
  )
}

/** Returns the rates of a node's clock since the acknowledgement. */
function ratesOf(observation: FaultObservation<unknown>, id: string, rate: Rate): number[] {
  const samples = innerSamplesOf(observation.cluster, id, observation.acknowledgedNs)
  return samples.slice(RATE_OVER_SAMPLES).flatMap((sample, index) => {
    const from = samples[index]!
    const read = from.boot === sample.boot ? rate(observation, from, sample) : null
    return read === null ? [] : [read]
  })
}

const allRates = (
  observation: FaultObservation<unknown>,
  rate: Rate,
  holds: (rate: number) => boolean,
  says: (node: string, rate: number) => Message,
): FaultEvidence => newestOfAll(observation, (id) => ratesOf(observation, id, rate), holds, says)
