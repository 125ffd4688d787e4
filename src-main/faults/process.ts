/** Observers of process faults. They see when processes exit, start and serve again. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { processFaults } from '@shared/plan/faults/process'
import type { FaultSize } from '@shared/run/records/event'
import { platform } from '../lab/platform'
import type { NodeProcess } from '../cluster/node-process'
import type { NodePart } from '../cluster/runner'
import {
  allNodes,
  type FaultEvidence,
  type FaultObservation,
  type ObservedFacts,
  type ObserversOf,
  sizeOf,
  type ParameterValues,
} from './fault'

const { process: say, quantities } = message.effects
const { containerNodes } = message

type Where = Pick<FaultObservation, 'cluster' | 'drawn' | 'requestedNs'> & { values?: unknown }

/** On a busy machine, a process that was started serves only after seconds. */
export const RETURN_MS_MAX = 5_000

export const processObservers: ObserversOf<typeof processFaults> = {
  crash: {
    withinMs: () => RETURN_MS_MAX,
    isThere: (observation) => allExited(observation, say.killed),
    isGone: allServe,
    size: earlyRestart,
  },

  'power-cut': {
    withinMs: () => RETURN_MS_MAX,
    isThere(observation) {
      const cut = cutOfAll(observation)
      return cut && message.powerCut.dropped(message.grammar.series(observation.drawn.nodes), cut.droppedBytes)
    },
    isGone: allServe,
    size: earlyRestart,
    facts: cutOfAll,
  },

  restart: {
    withinMs: () => RETURN_MS_MAX,
    isThere: (observation) => allExited(observation, say.stopped) ?? allStarted(observation),
    isGone: allServe,
    size: (observation) => downTime(observation, observation.values.down),
  },

  'crash-loop': {
    withinMs: () => RETURN_MS_MAX,
    isThere: (observation) => allExited(observation, say.killedFirst),
    isGone: allServe,
    size(observation) {
      const upMs = exitsOf(observation).flatMap(({ next }) =>
        next?.exitedNs == null ? [] : [(next.exitedNs - next.startedNs) / 1e6],
      )
      return sizeOf(quantities.uptime, observation.values.up, upMs, 'ms')
    },
  },

  'rolling-restart': {
    withinMs: () => RETURN_MS_MAX,
    isThere(observation) {
      const { nodes } = observation.drawn
      return exitsOf(observation).length > 0 ? say.firstStopped(nodes[0]!, nodes.length - 1) : null
    },
    isGone: allServe,
    size: (observation) => downTime(observation, observation.values.down),
  },

  'slow-start': {
    withinMs: () => 605_000, // the longest delay plus the start itself
    isThere(observation) {
      const { drawn, values } = observation
      const startMs = startTimesMs(observation, 'since the request')
      if (startMs.length < drawn.nodes.length) return stillStarting(observation)
      return startMs.every((ms) => ms >= values.delay) ? say.servedAfter(drawn.nodes, Math.max(...startMs)) : null
    },
    isGone: allServe,
    size(observation) {
      const beforeMs = startTimesMs(observation, 'before')
      const baselineMs = beforeMs.reduce((sum, ms) => sum + ms, 0) / Math.max(1, beforeMs.length)
      return sizeOf(
        quantities.startDelay,
        observation.values.delay,
        startTimesMs(observation, 'since the request').map((ms) => ms - baselineMs),
        'ms',
      )
    },
  },

  pause: {
    withinMs: () => 2_000,
    isThere(observation) {
      const isSuspended = (target: NodeProcess | NodePart): boolean => {
        if (!('pids' in target)) return observation.cluster.isSuspended(target.id)
        const pids = target.pids()
        return pids.length > 0 && countStopped(pids) === pids.length
      }
      return allTargets(observation, isSuspended, hitsContainer(observation) ? containerNodes.paused : say.suspended)
    },
    isGone(observation) {
      if (partNamed(observation) !== null)
        return allTargets(
          observation,
          (part) => part.state === 'running' && 'pids' in part && countStopped(part.pids()) === 0,
          say.running,
        )
      const { cluster, acknowledgedNs } = observation
      const isResumed = ({ id, state }: NodeProcess): boolean => state !== 'down' && !cluster.isSuspended(id)
      if (hitsContainer(observation)) return allNodes(observation, isResumed, say.running)
      const isReporting = (node: NodeProcess): boolean => (node.sample?.atNs ?? 0) > acknowledgedNs && isResumed(node)
      return allNodes(observation, isReporting, say.reporting)
    },
  },
}

/** The state of a container comes from its engine, which may report no samples of it. */
const hitsContainer = ({ cluster, drawn }: Where): boolean =>
  drawn.nodes.some((id) => cluster.node(id).child?.container)

const countStopped = (pids: readonly number[]): number =>
  [...platform.statesOf(pids).values()].filter(({ isStopped }) => isStopped).length

/** Returns the exits of the targets' processes since the fault was requested, in order of the targets. */
export function exitsOf(observation: Where) {
  return targetsOf(observation).flatMap((target) => target?.lives.endsSince(observation.requestedNs) ?? [])
}

/** Returns the process that the fault names, if the nodes have several. */
function partNamed({ cluster, values }: Where): string | null {
  return cluster.hasSeveralProcesses ? ((values as { process?: string | null } | undefined)?.process ?? null) : null
}

/** Returns what the fault acts on: its nodes, or one process of each. */
function targetsOf(observation: Where): (NodeProcess | NodePart | undefined)[] {
  const { cluster, drawn } = observation
  const name = partNamed(observation)
  return drawn.nodes.map((id) => (name === null ? cluster.node(id) : cluster.runnerOf(id).parts.get(name)))
}

function allTargets(
  observation: Where,
  holds: (target: NodeProcess | NodePart) => boolean,
  says: (targets: Message) => Message,
): FaultEvidence {
  const [name, nodes] = [partNamed(observation), message.grammar.series(observation.drawn.nodes)]
  const isTrue = targetsOf(observation).every((target) => target !== undefined && holds(target))
  return isTrue ? says(name === null ? nodes : say.part(name, nodes)) : null
}

/** Every target's process has exited since the fault was requested. It may be running again. */
export const allExited = (observation: Where, says: (targets: Message) => Message): FaultEvidence =>
  allTargets(observation, ({ lives }) => lives.endsSince(observation.requestedNs).length > 0, says)

/** Covers nodes that were down when their restart was requested. */
const allStarted = (observation: Where): FaultEvidence =>
  allTargets(
    observation,
    ({ lives }) => (lives.list.at(-1)?.startedNs ?? -Infinity) >= observation.requestedNs,
    say.started,
  )

export function allServe(observation: Where): FaultEvidence {
  return allTargets(observation, ({ state }) => state === 'running', say.serving)
}

/** Measures the time from each exit to the next start. */
function downTime(observation: Where, configuredMs: number): FaultSize | null {
  const readings = exitsOf(observation).flatMap(({ exitedNs, next }) =>
    next ? [(next.startedNs - exitedNs) / 1e6] : [],
  )
  return sizeOf(quantities.downtime, configuredMs, readings, 'ms')
}

function earlyRestart(observation: FaultObservation<{ restart: number | null }>): FaultSize | null {
  const { restart } = observation.values
  return restart === null ? null : downTime(observation, restart)
}

/** Returns what all targets have lost in a power cut; null = it is not complete yet. */
function cutOfAll({ cluster, drawn, requestedNs }: Where): (ObservedFacts & { droppedBytes: number }) | null {
  const cuts = drawn.nodes.flatMap((id) => cluster.disks.cutSince(id, requestedNs) ?? [])
  if (cuts.length < drawn.nodes.length) return null
  return {
    droppedBytes: cuts.reduce((sum, { droppedBytes }) => sum + droppedBytes, 0),
    ...(cuts.some(({ wasFlushed }) => wasFlushed) && { wasFlushed: true }),
  }
}

type SlowStart = FaultObservation<ParameterValues<(typeof processFaults)['slow-start']>>

/**
 * An unfinished start shows the delay once it has taken this share of it, and longer than any start without the fault.
 */
const [VISIBLE_SHARE, LONG_START_NS] = [0.6, 3e9]

/** Covers a delay that is nearly as long as the fault, or longer: it shows while the node is not serving yet. */
function stillStarting({ cluster, drawn, values, requestedNs, acknowledgedNs, untilNs }: SlowStart): FaultEvidence {
  const enoughNs = Math.max(LONG_START_NS, VISIBLE_SHARE * Math.min(values.delay * 1e6, untilNs - acknowledgedNs))
  const startedNs = drawn.nodes
    .map((id) => cluster.node(id).lives.list.at(-1))
    .map((life) => (life?.readyNs === null && life.exitedNs === null ? life.startedNs : Infinity))
  const isLong = startedNs.every((atNs) => atNs >= requestedNs && cluster.clock.nowNs() - atNs >= enoughNs)
  return isLong ? say.stillStarting(drawn.nodes, (cluster.clock.nowNs() - Math.max(...startedNs)) / 1e6) : null
}

/**
 * Returns the time from start to serving, for the processes started since the fault was requested or for those before.
 */
function startTimesMs({ cluster, drawn, requestedNs }: SlowStart, when: 'since the request' | 'before'): number[] {
  return drawn.nodes.flatMap((id) =>
    cluster
      .node(id)
      .lives.list.flatMap(({ startedNs, readyNs }) =>
        readyNs !== null && startedNs >= requestedNs === (when === 'since the request')
          ? [(readyNs - startedNs) / 1e6]
          : [],
      ),
  )
}
