/** Faults that take processor time or memory from a node, or block its event loop. */
import { duration, integer, percentage, size } from '../field'
import type { Call } from '../schedule'
import { formatDuration } from '../units'
import { faultsWith } from './fault'
import { withFailpoint } from './node-calls'

const MIB = 1024 * 1024

const define = faultsWith({ family: 'resource' })

export const resourceFaults = {
  cpu: define({
    cause: 'machine', // its burner competes with all nodes
    help: 'keeps processor cores busy for a share of each 100 ms',
    everyday: ['busy processor', 'high CPU usage'],
    caution:
      'It also slows other nodes, proxies and the load generator. If requests are sent too late, the run is INVALID',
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
      share: percentage({ help: 'busy share of each core, e.g. 80%', min: 0.05, max: 1 }),
      cores: integer({ help: 'number of cores', initial: 1, min: 1, max: 64 }),
    },
    calls({ id, drawn: { nodes }, values: { share, cores } }) {
      const burn = (node: string, of: number): Call => ({ method: 'BURN', path: node, body: { id, share: of, cores } })
      return { calls: nodes.map((node) => burn(node, share)), undo: nodes.toReversed().map((node) => burn(node, 0)) }
    },
  }),

  'loop-stall': define({
    cause: 'cpu',
    help: "blocks the node's event loop at regular intervals, as garbage collection does",
    everyday: ['garbage collection', 'short freezes'],
    caution: 'The measured stall can be up to 50 ms too short',
    alsoCalled: ['gc', 'gc-pause', 'event-loop', 'stop-the-world', 'stall-loop'],
    parameters: {
      stall: duration({ help: 'length of each stall', min: 50, max: 1_500 }),
      period: duration({ help: 'time from one stall to the next', initial: 1_000, min: 10, max: 60_000, usual: 's' }),
    },
    conflict({ stall, period }) {
      if (stall * 1.25 <= period) return null
      const message = `a stall of ${formatDuration(stall)} leaves the node less than a fifth of each ${formatDuration(period)}: it could not process the order to stop`
      return { parameter: 'period', message, suggestion: formatDuration(Math.ceil(stall * 1.25)) }
    },
    fullAfterMs: ({ stall, period }) => period + stall,
    calls: (scene) =>
      withFailpoint(scene, { kind: 'loop-stall', stallMs: scene.values.stall, everyMs: scene.values.period }),
  }),

  memory: define({
    help: 'makes the node process use additional memory',
    everyday: ['out of memory', 'high memory usage'],
    caution: 'If the machine runs out, the system swaps or kills a process',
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
      size: size({ help: 'additional memory, e.g. 200MiB', min: MIB, max: 4096 * MIB }),
    },
    calls: (scene) => withFailpoint(scene, { kind: 'memory', bytes: scene.values.size }),
  }),
}
