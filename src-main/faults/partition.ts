/**
 * Observers of cut links. On a peer link the receiving node reports that nothing arrives any more. On a client path the
 * probes fail, while the control probes, which go around the proxy, still succeed.
 */
import { message } from '@shared/languages/message'
import { MEASURED_CUT_MS_MIN, type partitionFaults } from '@shared/plan/faults/partition'
import type { FaultSize } from '@shared/run/records/event'
import { beatOnPathProbe } from '../lab/probes/client-path'
import { Silences } from '../lab/probes/conversation'
import { CONTROL_PROBES, healthProbe } from '../lab/probes/health'
import { beatProbe } from '../lab/probes/link'
import type { ProberReading } from '../lab/probes/prober'
import {
  type FaultEvidence,
  medianSizeOf,
  observableLinks,
  type FaultObservation,
  type ObserversOf,
  pathsOf,
  reportsBetween,
  type ParameterValues,
} from './fault'
import { joined, probesOf, probedTargets } from './probed'

const { network: say, quantities, failures } = message.effects

type Partition = FaultObservation<ParameterValues<typeof partitionFaults.partition>>
type Flapping = FaultObservation<ParameterValues<typeof partitionFaults.flapping>>

/** Nodes send heartbeats or pings on every link more often than this, so a longer silence is a cut. */
const SILENT_NS = 300e6
const PROBE_EVERY_MS = 200
const PROBE_DEADLINE_MS = 400

/** A single silence can have another cause, unless it is longer than `LONG_CUT_MS`. */
const CUTS_MIN = 2
const LONG_CUT_MS = 500
/** A silence counts as a cut when it has this share of the configured length. Shorter ones come from the machine. */
const CUT_SHARE_MIN = 0.5
/** For a fault with longer periods, this long without a cut is enough to count as its end. */
const HEALED_MS_MAX = 5_000
/** A working link has had a beat within this time. */
const BEAT_WITHIN_NS = 1e9

export const partitionObservers: ObserversOf<typeof partitionFaults> = {
  partition: {
    withinMs: () => 3_000,
    probes: (context) =>
      pathsOf(context).map(({ target, port, request }) =>
        healthProbe(target, port, PROBE_EVERY_MS, PROBE_DEADLINE_MS, request),
      ),
    isThere(observation) {
      const { cluster, values, acknowledgedNs } = observation
      if (values.path === 'client') return onClientPaths(observation, ({ value }) => value === null)
      const links = observableLinks(observation)
      if (links.length === 0) return null
      const areSilent = links.every(({ from, to }) => {
        const { sample } = cluster.node(to)
        if (!sample) return false
        const link = sample.links.find(({ peer }) => peer === from)
        return (link?.readNs ?? sample.atNs) - Math.max(acknowledgedNs, link?.lastReceivedNs ?? 0) >= SILENT_NS
      })
      return areSilent ? say.linksSilent(links.length, values.mode) : null
    },
    isGone(observation) {
      const { cluster, values, drawn, acknowledgedNs } = observation
      if (values.path === 'client') return onClientPaths(observation, ({ value }) => value !== null)
      const haveReceived = observableLinks(observation).every(({ from, to }) => {
        const last = cluster.node(to).sample?.links.find((link) => link.peer === from)?.lastReceivedNs
        return last != null && last > acknowledgedNs
      })
      return haveReceived ? say.linksBack(drawn.links.length) : null
    },
    size: (observation) =>
      observation.values.path === 'client' ? probesThrough(observation) : framesThrough(observation),
  },

  flapping: {
    withinMs: ({ period }) => 4 * period + 2_000,
    probes: (context) =>
      probesOf(context, {
        onLink: (link, values) => beatProbe(link, silencesOf(values)),
        onClientPath: (target, port, values) =>
          beatOnPathProbe(target, port, () => context.cluster.clock.nowNs() / 1e6, silencesOf(values)),
      }),
    isThere(observation) {
      const { values, untilNs, acknowledgedNs } = observation
      const longEnoughMs = Math.max(
        LONG_CUT_MS,
        CUT_SHARE_MIN * Math.min(cutMsOf(values), (untilNs - acknowledgedNs) / 1e6),
      )
      const evidence = probedTargets(observation).map((target) => {
        const cutsMs = cutsOf(observation, target).map(({ value }) => value!)
        const silentMs = silentForMs(observation, target)
        const isCutNow = silentMs >= longEnoughMs
        const silencesMs = isCutNow ? [...cutsMs, silentMs] : cutsMs
        return silencesMs.length >= CUTS_MIN || isCutNow ? say.silences(target, silencesMs) : null
      })
      return joined(evidence, message.grammar.separate)
    },
    /** Every target has worked for a whole period, or for long enough if the period is long. */
    isGone(observation) {
      const { cluster, values, acknowledgedNs, readings } = observation
      const [nowNs, periodNs] = [cluster.clock.nowNs(), Math.min(values.period, HEALED_MS_MAX) * 1e6]
      if (nowNs < acknowledgedNs + periodNs) return null
      const isHealed = (target: string): boolean => {
        const own = readings(acknowledgedNs).filter((reading) => reading.target === target && reading.value !== null)
        const last = own.at(-1)
        return (
          last !== undefined &&
          last.atNs >= nowNs - BEAT_WITHIN_NS &&
          own.every(({ atNs, value }) => value === 0 || atNs < nowNs - periodNs)
        )
      }
      const targets = probedTargets(observation)
      return targets.length > 0 && targets.every(isHealed) ? say.workAgain(targets) : null
    },
    size: cutShare,
  },
}

/** The last readings of every client path meet the condition. */
function onClientPaths(observation: Partition, holds: (reading: ProberReading) => boolean): FaultEvidence {
  const { cluster, values, acknowledgedNs, readings } = observation
  const evidence = pathsOf(observation).map(({ target: path, node }) => {
    const last = readings(acknowledgedNs)
      .filter(({ target }) => target === path)
      .slice(-2)
    if (last.length < 2 || !last.every(holds)) return null
    if (node === null) return message.grammar.labelled(path, resultOf(last[1]))
    const control = cluster.prober.readings(CONTROL_PROBES).findLast(({ target }) => target === node)
    return say.clientPath(path, resultOf(last[1]), values.mode, node, resultOf(control))
  })
  return joined(evidence)
}

const resultOf = (reading?: ProberReading) => (reading?.failure ? failures[reading.failure] : say.responds)

/** Counts the frames that arrived although the link was cut. */
function framesThrough(observation: Partition): FaultSize | null {
  let [through, n] = [0, 0]
  for (const { from, to } of observableLinks(observation)) {
    const samples = reportsBetween(observation.cluster, to, observation.acknowledgedNs + SILENT_NS)
    const received = samples.flatMap(({ links }) => links.find(({ peer }) => peer === from)?.received ?? [])
    if (received.length === 0) continue
    through += Math.max(0, received.at(-1)! - received[0]!)
    n += received.length
  }
  return n === 0 ? null : { what: quantities.framesThrough, asked: 0, seen: through, spread: null, n, unit: '' }
}

function probesThrough({ acknowledgedNs, readings }: Partition): FaultSize | null {
  const all = readings(acknowledgedNs)
  const through = all.filter(({ value }) => value !== null).length
  return all.length === 0
    ? null
    : { what: quantities.probesThrough, asked: 0, seen: through, spread: null, n: all.length, unit: '' }
}

// Flapping: the probes send beats all the time and record how long none arrives.

/** The interval of the beats is this fraction of a cut, within bounds. */
const BEATS_PER_CUT = 20
const [BEAT_MS_MIN, BEAT_MS_MAX] = [10, 25]

const cutMsOf = ({ period, duty }: Flapping['values']): number => period * duty

function silencesOf(values: Flapping['values']): Silences {
  const beatMs = Math.min(BEAT_MS_MAX, Math.max(BEAT_MS_MIN, cutMsOf(values) / BEATS_PER_CUT))
  return new Silences(beatMs, Math.max(CUT_SHARE_MIN * cutMsOf(values), 2.5 * beatMs))
}

/** Returns the silences of a target that are long enough to be cuts. */
const cutsOf = ({ readings, acknowledgedNs }: Flapping, target: string): ProberReading[] =>
  readings(acknowledgedNs).filter((reading) => reading.target === target && (reading.value ?? 0) > 0)

/** Returns the time since the last beat of a target, or since the fault began. */
function silentForMs({ cluster, readings, acknowledgedNs }: Flapping, target: string): number {
  const last = readings(acknowledgedNs).findLast((reading) => reading.target === target && reading.value !== null)
  return (cluster.clock.nowNs() - (last ? last.atNs + last.value! * 1e6 : acknowledgedNs)) / 1e6
}

/** Measures each cut as a share of the time until the next one. Null for cuts or gaps that are too short to measure. */
function cutShare(observation: Flapping): FaultSize | null {
  const { values } = observation
  if (Math.min(cutMsOf(values), values.period - cutMsOf(values)) < MEASURED_CUT_MS_MIN) return null
  const shares = probedTargets(observation).flatMap((target) => {
    const cuts = cutsOf(observation, target)
    return cuts.slice(1).map((next, at) => (cuts[at]!.value! * 1e6 * 100) / (next.atNs - cuts[at]!.atNs))
  })
  return medianSizeOf(quantities.cutShare, values.duty * 100, shares, '%', 0)
}
