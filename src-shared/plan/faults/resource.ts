/** Faults that take processor time or memory from a node, or block its event loop. */
import { message } from '../../languages/message'
import { duration, integer, percentage, size } from '../../yaml/field'
import { formatDuration } from '../../yaml/units'
import type { Call } from '../schedule'
import { faultsWith } from './fault'
import { withFailpoint } from './node-calls'

const MIB = 1024 * 1024

const define = faultsWith({ family: 'resource' })

export const resourceFaults = {
  cpu: define({
    cause: 'machine', // its burner competes with all nodes
    help: message.faultHelp.cpu.help,
    everyday: message.faultHelp.cpu.everyday,
    caution: message.faultHelp.cpu.caution,
    alsoCalled: [
      'resource',
      'cpu-burn',
      'burn',
      'stress',
      'cpu-stress',
      'noisy-neighbour',
      'hog',
      'cpu-hog',
      'stress-cpu',
      'cpu-load',
      'cpu-pressure',
      'stressors',
      'stress-ng',
      'full-load',
      'cpu-fullload',
    ],
    parameters: {
      share: percentage({ help: message.faultHelp.cpu.share, min: 0.05, max: 1 }),
      cores: integer({ help: message.faultHelp.cpu.cores, initial: 1, min: 1, max: 64 }),
    },
    calls({ id, drawn: { nodes }, values: { share, cores } }) {
      const burn = (node: string, of: number): Call => ({ method: 'BURN', path: node, body: { id, share: of, cores } })
      return { calls: nodes.map((node) => burn(node, share)), undo: nodes.toReversed().map((node) => burn(node, 0)) }
    },
  }),

  'loop-stall': define({
    cause: 'cpu',
    help: message.faultHelp.loopStall.help,
    everyday: message.faultHelp.loopStall.everyday,
    needs: ['failpoints'],
    caution: message.faultHelp.loopStall.caution,
    alsoCalled: ['gc', 'gc-pause', 'event-loop', 'stop-the-world', 'stall-loop'],
    parameters: {
      stall: duration({ help: message.faultHelp.loopStall.stall, min: 50, max: 1_500 }),
      period: duration({ help: message.faultHelp.loopStall.period, initial: 1_000, min: 10, max: 60_000, usual: 's' }),
    },
    conflict({ stall, period }) {
      if (stall * 1.25 <= period) return null
      const why = message.faultHelp.loopStall.stallTooLong(formatDuration(stall), formatDuration(period))
      return { parameter: 'period', message: why, suggestion: formatDuration(Math.ceil(stall * 1.25)) }
    },
    fullAfterMs: ({ stall, period }) => period + stall,
    calls: (context) =>
      withFailpoint(context, { kind: 'loop-stall', stallMs: context.values.stall, everyMs: context.values.period }),
  }),

  memory: define({
    help: message.faultHelp.memory.help,
    everyday: message.faultHelp.memory.everyday,
    needs: ['failpoints'],
    caution: message.faultHelp.memory.caution,
    alsoCalled: [
      'ram',
      'memory-pressure',
      'leak',
      'memory-leak',
      'oom',
      'memory-hog',
      'memory-stress',
      'stress-memory',
      'mem',
      'stress-mem',
      'mem-load',
      'vm',
      'virtual-memory-pressure',
      'physical-memory-pressure',
    ],
    parameters: {
      size: size({ help: message.faultHelp.memory.size, min: MIB, max: 4096 * MIB }),
    },
    calls: (context) => withFailpoint(context, { kind: 'memory', bytes: context.values.size }),
  }),
}
