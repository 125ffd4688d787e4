/** Faults that kill, stop, restart or suspend node processes. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Capability } from '../capabilities'
import type { PlanNode } from '../plan'
import { choice, duration, optional, text } from '../../yaml/field'
import { formatDuration } from '../../yaml/units'
import type { Call } from '../schedule'
import { type Conflict, faultsWith } from './fault'
import {
  discardUnsynced,
  onProcess,
  restartInTurn,
  setFailpoint,
  signalNode,
  startNode,
  stopNode,
  stopWithin,
} from './node-calls'
import { replaceInTurn } from './operator'

const disk = choice<'kept' | 'empty'>({
  help: message.faultHelp.crash.disk,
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
    help: message.faultHelp.process,
    maxLength: 100,
  }),
)

export const grace = optional(duration({ help: message.interventions.grace.help, min: 0, max: 3_600_000, usual: 's' }))

const restartAfter = (help: Message) => optional(duration({ help, min: 100, max: 3_600_000, usual: 's' }))

/** Returns the calls that start killed nodes before their fault ends, if it says so. */
const earlyStarts = (nodes: readonly string[], restartMs: number | null, durationMs: number): Call[] =>
  restartMs === null || restartMs >= durationMs
    ? []
    : nodes.map((node) => ({ ...startNode(node), after_ms: restartMs }))

/** A node can only be replaced while the others are a majority. */
function needsOthers(
  { disk: state }: { disk: 'kept' | 'empty' },
  nodes: readonly PlanNode[],
  capabilities: readonly Capability[],
): Conflict | null {
  if (
    state === 'kept' ||
    !capabilities.includes('operators') ||
    nodes.filter(({ learner, spare }) => !learner && !spare).length >= 3
  )
    return null
  return {
    parameter: 'disk',
    message: message.faultHelp.crash.tooFewForEmptyDisk,
    suggestion: 'kept',
  }
}

const define = faultsWith({ family: 'process', cause: 'crash' })

export const processFaults = {
  crash: define({
    help: message.faultHelp.crash.help,
    everyday: message.faultHelp.crash.everyday,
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
      restart: restartAfter(message.faultHelp.crash.restart),
      disk,
      process,
    },
    takesOut: () => 'nodes',
    fullAfterMs: ({ restart }) => restart ?? 0,
    misfit: needsOthers,
    halts: true,
    calls(context) {
      const {
        drawn: { nodes },
        durationMs,
        values: { restart, disk: state },
      } = context
      if (state === 'empty') {
        const [first, ...others] = replaceInTurn(context)
        const replaced = first ? [{ ...first, after_ms: restart ?? Math.round(durationMs / 2) }, ...others] : []
        return {
          calls: [...nodes.map((node) => signalNode(node, 'SIGKILL')), ...replaced],
          undo: nodes.toReversed().map(startNode),
        }
      }
      return onProcess(context.values.process, {
        calls: [...nodes.map((node) => signalNode(node, 'SIGKILL')), ...earlyStarts(nodes, restart, durationMs)],
        undo: nodes.toReversed().map(startNode),
      })
    },
  }),

  'power-cut': define({
    help: message.powerCut.help,
    everyday: message.powerCut.everyday,
    needs: ['node-folders'],
    caution: message.powerCut.caution,
    alsoCalled: ['powercut', 'power-loss', 'power-failure', 'power-outage', 'lazyfs', 'lose-unfsynced-writes'],
    parameters: { restart: restartAfter(message.powerCut.restart) },
    takesOut: () => 'nodes',
    fullAfterMs: ({ restart }) => restart ?? 0,
    discardsUnsynced: true,
    calls: ({ drawn: { nodes }, durationMs, values: { restart } }) => ({
      calls: [
        ...nodes.map((node) => signalNode(node, 'SIGKILL')),
        ...nodes.map(discardUnsynced),
        ...earlyStarts(nodes, restart, durationMs),
      ],
      undo: nodes.toReversed().map(startNode),
    }),
  }),

  restart: define({
    isRemedy: true,
    help: message.faultHelp.restart.help,
    everyday: message.faultHelp.restart.everyday,
    alsoCalled: ['reboot', 'graceful-restart', 'bounce', 'sigterm', 'reboot-instances', 'redeploy'],
    parameters: {
      down: duration({ help: message.faultHelp.restart.down, initial: 1000, min: 0, max: 3_600_000, usual: 's' }),
      grace,
      disk,
      process,
    },
    takesOut: () => 'nodes',
    revives: true,
    fullAfterMs: ({ down }) => down,
    misfit: needsOthers,
    isMomentary: true,
    calls(context) {
      const {
        drawn: { nodes },
        values: { down, grace: graceMs, disk: state },
      } = context
      const [first, ...others] = state === 'empty' ? replaceInTurn(context) : nodes.map(startNode)
      return onProcess(context.values.process, {
        calls: [
          ...nodes.map((node) => stopWithin(node, graceMs)),
          ...(first ? [{ ...first, gap_ms: down }, ...others] : []),
        ],
        undo: nodes.toReversed().map(startNode),
      })
    },
  }),

  'crash-loop': define({
    help: message.faultHelp.crashLoop.help,
    everyday: message.faultHelp.crashLoop.everyday,
    caution: message.faultHelp.crashLoop.caution,
    alsoCalled: ['crashloop', 'crash-loop-backoff', 'restart-loop'],
    parameters: {
      period: duration({ help: message.faultHelp.crashLoop.period, min: 500, max: 600_000, usual: 's' }),
      up: duration({
        help: message.faultHelp.crashLoop.up,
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
        message: message.faultHelp.crashLoop.upTooLong(formatDuration(up), formatDuration(period)),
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
    help: message.faultHelp.rollingRestart.help,
    everyday: message.faultHelp.rollingRestart.everyday,
    caution: message.faultHelp.rollingRestart.caution,
    alsoCalled: ['rolling', 'rollout', 'rolling-update', 'upgrade'],
    parameters: {
      down: duration({ help: message.faultHelp.restart.down, initial: 500, min: 0, max: 600_000, usual: 's' }),
      pause: duration({ help: message.faultHelp.rollingRestart.pause, initial: 0, min: 0, max: 600_000, usual: 's' }),
      wait: choice<'caught-up' | 'ready' | 'none'>({
        help: message.faultHelp.rollingRestart.wait,
        initial: 'caught-up',
        options: ['caught-up', 'ready', 'none'],
        synonyms: { healthy: 'ready', serving: 'ready', no: 'none', nothing: 'none', synced: 'caught-up' },
      }),
      grace,
    },
    takesOut: () => 'nodes',
    outAtOnce: ({ wait }) => (wait === 'none' ? Infinity : 1),
    revives: true,
    isMomentary: true,
    calls: ({ drawn: { nodes }, values: { down, pause, wait, grace: graceMs } }) => ({
      calls: restartInTurn(nodes, { downMs: down, pauseMs: pause, graceMs, wait: wait === 'none' ? null : wait }),
      undo: nodes.toReversed().map(startNode),
    }),
  }),

  'slow-start': define({
    help: message.faultHelp.slowStart.help,
    everyday: message.faultHelp.slowStart.everyday,
    needs: ['failpoints'],
    caution: message.faultHelp.slowStart.caution,
    alsoCalled: ['slowstart', 'cold-start', 'slow-boot'],
    parameters: {
      delay: duration({ help: message.faultHelp.slowStart.delay, min: 100, max: 600_000, usual: 's' }),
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
    help: message.faultHelp.pause.help,
    everyday: message.faultHelp.pause.everyday,
    alsoCalled: ['stop', 'sigstop', 'freeze', 'suspend', 'hang', 'hammer-time', 'pause-process'],
    parameters: { process },
    takesOut: () => 'nodes',
    halts: true,
    calls: ({ drawn: { nodes }, values }) =>
      onProcess(values.process, {
        calls: nodes.map((node) => signalNode(node, 'SIGSTOP')),
        undo: nodes.toReversed().map((node) => signalNode(node, 'SIGCONT')),
      }),
  }),
}
