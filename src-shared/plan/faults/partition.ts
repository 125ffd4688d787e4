/** Faults that cut links, for their whole duration or periodically. */
import { message } from '../../languages/message'
import { choice, duration, percentage } from '../../yaml/field'
import type { Call } from '../schedule'
import { cut, type CutMode, pathFault, pathParameter, PERIODS_MAX, periodsOf } from './proxy-calls'
import { type Shape, shapes } from './shapes'

/**
 * A shorter cut has no measured size: the calls that make it take as long, and a busy machine causes silences of this
 * length.
 */
export const MEASURED_CUT_MS_MIN = 50

export const partitionFaults = {
  partition: pathFault({
    cause: 'partition',
    help: message.faultHelp.partition.help,
    everyday: message.faultHelp.partition.everyday,
    caution: message.interventions.partitionCaution,
    alsoCalled: [
      'cut',
      'isolate',
      'split',
      'disconnect',
      'blackhole',
      'netsplit',
      'drop',
      'stall',
      'refuse',
      'down',
      'timeout',
      'unreachable',
      'network-down',
      'disrupt-connectivity',
      'blackhole-port',
      'partition-halves',
      'majority-ring',
      'split-brain',
      'zone-failure',
      'zone-outage',
      'az-failure',
      'az-outage',
      'region-failure',
      'region-outage',
    ],
    parameters: {
      mode: choice<CutMode>({
        help: message.faultHelp.partition.mode,
        options: ['stall', 'drop', 'refuse'],
        synonyms: {
          blackhole: 'drop',
          lose: 'drop',
          loss: 'drop',
          wait: 'stall',
          hold: 'stall',
          delay: 'stall',
          reject: 'refuse',
          close: 'refuse',
          reset: 'refuse',
        },
      }),
      shape: choice<Shape>({
        help: message.faultHelp.partition.shape,
        initial: 'around',
        options: Object.keys(shapes) as Shape[],
        synonyms: { isolate: 'around', star: 'hub', half: 'halves', inbound: 'in', outbound: 'out', line: 'chain' },
      }),
      path: pathParameter,
    },
    shape: ({ shape }) => shape,
    conflict: ({ shape, path }) =>
      shape === 'around' || path === 'peer'
        ? null
        : {
            parameter: 'shape',
            message: message.faultHelp.partition.shapeOnClientPath,
            suggestion: 'around',
          },
    takesOut: () => 'links',
    calls: (context) => cut(context.values.mode, context),
  }),

  flapping: pathFault({
    cause: 'flapping',
    help: message.faultHelp.flapping.help,
    everyday: message.faultHelp.flapping.everyday,
    caution: message.faultHelp.flapping.caution(PERIODS_MAX, MEASURED_CUT_MS_MIN),
    alsoCalled: ['flap', 'flapping-link', 'intermittent', 'flaky', 'unstable', 'strobe'],
    parameters: {
      period: duration({ help: message.faultHelp.flapping.period, min: 200, max: 600_000 }),
      duty: percentage({ help: message.faultHelp.flapping.duty, initial: 0.5, min: 0.05, max: 0.95 }),
      mode: choice<CutMode>({
        help: message.faultHelp.partition.mode,
        initial: 'drop',
        options: ['stall', 'drop', 'refuse'],
      }),
      path: pathParameter,
    },
    takesOut: () => 'links',
    calls(context) {
      const { period, duty, mode } = context.values
      const once = cut(mode, context)
      const healMs = Math.round(period * duty)
      const at = (calls: Call[], afterMs: number): Call[] =>
        afterMs === 0 ? calls : calls.map((call) => ({ ...call, after_ms: afterMs }))
      const calls = periodsOf(period, context.durationMs).flatMap((startMs) => [
        ...at(once.calls, startMs),
        ...(startMs + healMs < context.durationMs ? at(once.undo, startMs + healMs) : []),
      ])
      return { calls, undo: once.undo }
    },
  }),
}
