/** Faults that kill, stop, restart or suspend node processes. */
import { choice, duration, optional, text } from '../field'
import type { PlanNode, PlanSystem } from '../plan'
import type { Call } from '../schedule'
import { formatDuration } from '../units'
import { type Conflict, faultsWith } from './fault'
import { onProcess, restartInTurn, setFailpoint, signalNode, startNode, stopNode } from './node-calls'
import { replaceInTurn } from './operator'

const disk = choice<'kept' | 'empty'>({
  help: 'data on return: kept, or empty (a new node replaces it)',
  initial: 'kept',
  options: ['kept', 'empty'],
  synonyms: {
    keep: 'kept',
    full: 'kept',
    lost: 'empty',
    new: 'empty',
    wiped: 'empty',
    erased: 'empty',
    blank: 'empty',
  },
})

const process = optional(
  text({
    help: 'the only process to act on, by its name in the description of the system; default: all',
    maxLength: 100,
  }),
)

/** A node can only be replaced while the others are a majority. */
function needsOthers(
  { disk: state }: { disk: 'kept' | 'empty' },
  nodes: readonly PlanNode[],
  system: PlanSystem,
): Conflict | null {
  if (
    state === 'kept' ||
    system === 'described' ||
    nodes.filter(({ learner, spare }) => !learner && !spare).length >= 3
  )
    return null
  return {
    parameter: 'disk',
    message: 'a node with an empty disk has to be replaced, which needs a majority without it: use at least 3 voters',
    suggestion: 'kept',
  }
}

const define = faultsWith({ family: 'process', cause: 'crash' })

export const processFaults = {
  crash: define({
    help: 'kills the node process with SIGKILL and restarts it when the fault ends, or earlier',
    everyday: ['dead node', 'server dies', 'node goes down'],
    alsoCalled: [
      'kill',
      'sigkill',
      'terminate',
      'die',
      'delete',
      'pod-failure',
      'killer',
      'process-killer',
      'service-kill',
      'shutdown',
      'poweroff',
      'stop-instances',
      'terminate-instances',
      'stop-task',
      'stop-service',
      'vm-stop',
      'ec2-stop',
      'instance-stop',
      'node-stop',
      'stop-node',
      'node-down',
      'node-failure',
    ],
    parameters: {
      restart: optional(
        duration({
          help: 'time from the kill to the restart; default: the whole fault, or half of it with an empty disk',
          min: 100,
          max: 3_600_000,
          usual: 's',
        }),
      ),
      disk,
      process,
    },
    takesOut: () => 'nodes',
    fullAfterMs: ({ restart }) => restart ?? 0,
    misfit: needsOthers,
    calls(scene) {
      const {
        drawn: { nodes },
        durationMs,
        values: { restart, disk: state },
      } = scene
      if (state === 'empty') {
        const [first, ...others] = replaceInTurn(scene)
        const replaced = first ? [{ ...first, after_ms: restart ?? Math.round(durationMs / 2) }, ...others] : []
        return {
          calls: [...nodes.map((node) => signalNode(node, 'SIGKILL')), ...replaced],
          undo: nodes.toReversed().map(startNode),
        }
      }
      const restarts =
        restart === null || restart >= durationMs
          ? []
          : nodes.map((node): Call => ({ ...startNode(node), after_ms: restart }))
      return onProcess(scene.values.process, {
        calls: [...nodes.map((node) => signalNode(node, 'SIGKILL')), ...restarts],
        undo: nodes.toReversed().map(startNode),
      })
    },
  }),

  restart: define({
    isRemedy: true,
    help: 'restarts the node process gracefully; kills it if it is suspended or does not end, and starts it if it is down',
    everyday: ['turn off and on'],
    alsoCalled: ['reboot', 'graceful-restart', 'bounce', 'sigterm', 'reboot-instances', 'redeploy'],
    parameters: {
      down: duration({ help: 'time from exit to start', initial: 1000, min: 0, max: 3_600_000, usual: 's' }),
      disk,
      process,
    },
    takesOut: () => 'nodes',
    revives: true,
    fullAfterMs: ({ down }) => down,
    misfit: needsOthers,
    calls(scene) {
      const {
        drawn: { nodes },
        values: { down, disk: state },
      } = scene
      const [first, ...others] = state === 'empty' ? replaceInTurn(scene) : nodes.map(startNode)
      return onProcess(scene.values.process, {
        calls: [...nodes.map(stopNode), ...(first ? [{ ...first, gap_ms: down }, ...others] : [])],
        undo: nodes.toReversed().map(startNode),
      })
    },
  }),

  'crash-loop': define({
    help: 'kills and restarts the node process once per period',
    everyday: ['keeps crashing'],
    caution: 'If up is shorter than a start (tenths of a second, or more with a long log), the node never recovers',
    alsoCalled: ['crashloop', 'crash-loop-backoff', 'restart-loop'],
    parameters: {
      period: duration({ help: 'time from one kill to the next', min: 500, max: 600_000, usual: 's' }),
      up: duration({
        help: 'time from each start to the next kill; less than period',
        min: 100,
        max: 600_000,
        usual: 's',
      }),
      process,
    },
    takesOut: () => 'nodes',
    conflict({ period, up }) {
      if (up < period) return null
      return {
        parameter: 'up',
        message: `up ${formatDuration(up)} is not less than period ${formatDuration(period)}`,
        suggestion: formatDuration(period / 2),
      }
    },
    calls({ drawn: { nodes }, durationMs, values: { period, up, process: name } }) {
      const calls: Call[] = []
      for (let atMs = 0; atMs < durationMs; atMs += period) {
        const at =
          (after_ms: number) =>
          (call: Call): Call =>
            after_ms === 0 ? call : { ...call, after_ms }
        calls.push(...nodes.map((node) => signalNode(node, 'SIGKILL')).map(at(atMs)))
        if (atMs + period < durationMs) calls.push(...nodes.map(startNode).map(at(atMs + period - up)))
      }
      return onProcess(name, { calls, undo: nodes.toReversed().map(startNode) })
    },
  }),

  'rolling-restart': define({
    isRemedy: true,
    help: 'restarts the target nodes one after another, until the last has started',
    everyday: ['deployment', 'new version'],
    caution: 'With wait: none, all nodes can be down at once',
    alsoCalled: ['rolling', 'rollout', 'rolling-update', 'upgrade', 'deploy'],
    parameters: {
      down: duration({ help: 'time from exit to start', initial: 500, min: 0, max: 600_000, usual: 's' }),
      pause: duration({ help: 'time between one node and the next', initial: 0, min: 0, max: 600_000, usual: 's' }),
      wait: choice<'caught-up' | 'ready' | 'none'>({
        help: 'condition for the next restart: the node has reached the commit index of its return (caught-up), it serves (ready), or none',
        initial: 'caught-up',
        options: ['caught-up', 'ready', 'none'],
        synonyms: { healthy: 'ready', serving: 'ready', no: 'none', nothing: 'none', synced: 'caught-up' },
      }),
    },
    takesOut: () => 'nodes',
    outAtOnce: ({ wait }) => (wait === 'none' ? Infinity : 1),
    revives: true,
    calls: ({ drawn: { nodes }, values: { down, pause, wait } }) => ({
      calls: restartInTurn(nodes, { downMs: down, pauseMs: pause, wait: wait === 'none' ? null : wait }),
      undo: nodes.toReversed().map(startNode),
    }),
  }),

  'slow-start': define({
    help: 'restarts the node process and delays every start during the fault',
    everyday: ['takes long to start'],
    caution: 'The process waits before it replays its log',
    alsoCalled: ['slowstart', 'cold-start', 'slow-boot'],
    parameters: {
      delay: duration({ help: 'additional time for each start, e.g. 2s', min: 100, max: 600_000, usual: 's' }),
    },
    takesOut: () => 'nodes',
    fullAfterMs: ({ delay }) => delay,
    calls({ id, drawn: { nodes }, values: { delay } }) {
      return {
        calls: [
          ...nodes.map((node) => setFailpoint(id, node, { kind: 'slow-start', delayMs: delay })),
          ...nodes.map(stopNode),
          ...nodes.map(startNode),
        ],
        undo: nodes.toReversed().flatMap((node) => [startNode(node), setFailpoint(id, node, null)]),
      }
    },
  }),

  pause: define({
    cause: 'pause',
    help: 'suspends the node process with SIGSTOP and resumes it with SIGCONT when the fault ends',
    everyday: ['frozen node', 'not responding', 'stuck'],
    alsoCalled: ['stop', 'sigstop', 'freeze', 'suspend', 'hang', 'hammer-time', 'pause-process'],
    parameters: { process },
    takesOut: () => 'nodes',
    calls: ({ drawn: { nodes }, values }) =>
      onProcess(values.process, {
        calls: nodes.map((node) => signalNode(node, 'SIGSTOP')),
        undo: nodes.toReversed().map((node) => signalNode(node, 'SIGCONT')),
      }),
  }),
}
