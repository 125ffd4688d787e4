/** Faults of a node's disk: slow, full, failing, hanging, or with damaged data. */
import { message } from '../../languages/message'
import { duration } from '../../yaml/field'
import { faultsWith } from './fault'
import { signalNode, startNode, stopNode, withFailpoint, withFatalFailpoint } from './node-calls'

const define = faultsWith({ family: 'storage', needs: ['failpoints'] })

export const storageFaults = {
  'fsync-slow': define({
    cause: 'slow-disk',
    help: message.faultHelp.fsyncSlow.help,
    everyday: message.faultHelp.fsyncSlow.everyday,
    caution: message.faultHelp.belowLog,
    alsoCalled: [
      'disk',
      'storage',
      'slow-disk',
      'disk-slow',
      'disk-latency',
      'io-delay',
      'fsync',
      'io',
      'io-stress',
      'io-latency',
      'disk-io-pressure',
      'io-pressure',
      'hdd',
      'volume-io-latency',
      'disk-burn',
    ],
    parameters: {
      delay: duration({ help: message.faultHelp.fsyncSlow.delay, min: 1, max: 60_000 }),
      grow: duration({ help: message.faultHelp.fsyncSlow.grow, initial: 0, min: 0, max: 10_000 }),
    },
    fullAfterMs: ({ delay }) => delay,
    calls: (context) =>
      withFailpoint(context, { kind: 'fsync-slow', delayMs: context.values.delay, growMsPerS: context.values.grow }),
  }),

  'disk-full': define({
    cause: 'disk-full',
    help: message.faultHelp.diskFull.help,
    everyday: message.faultHelp.diskFull.everyday,
    caution: message.faultHelp.belowLog,
    alsoCalled: ['enospc', 'no-space', 'fill-disk', 'disk-fill', 'fill'],
    takesOut: () => 'nodes',
    calls: (context) => withFatalFailpoint(context, { kind: 'disk-full' }),
  }),

  'disk-error': define({
    cause: 'disk-error',
    help: message.faultHelp.diskError.help,
    everyday: message.faultHelp.diskError.everyday,
    caution: message.faultHelp.belowLog,
    alsoCalled: ['eio', 'io-error', 'disk-failure', 'bad-disk', 'io-fault', 'disk-loss'],
    takesOut: () => 'nodes',
    calls: (context) => withFatalFailpoint(context, { kind: 'disk-error' }),
  }),

  'disk-hang': define({
    cause: 'slow-disk',
    help: message.faultHelp.diskHang.help,
    everyday: message.faultHelp.diskHang.everyday,
    caution: message.faultHelp.diskHang.caution,
    alsoCalled: ['io-hang', 'disk-stall', 'stuck-disk', 'pause-volume-io'],
    takesOut: () => 'nodes',
    calls: (context) => withFailpoint(context, { kind: 'disk-hang' }),
  }),

  'torn-write': define({
    cause: 'crash',
    help: message.faultHelp.tornWrite.help,
    everyday: message.faultHelp.tornWrite.everyday,
    caution: message.faultHelp.tornWrite.caution,
    alsoCalled: ['torn', 'partial-write'],
    takesOut: () => 'nodes',
    calls: (context) => withFatalFailpoint(context, { kind: 'torn-write' }),
  }),

  'bit-flip': define({
    cause: 'crash',
    help: message.faultHelp.bitFlip.help,
    everyday: message.faultHelp.bitFlip.everyday,
    caution: message.faultHelp.bitFlip.caution,
    alsoCalled: ['corrupt', 'corruption', 'bitrot', 'bit-rot', 'data-corruption', 'io-mistake', 'bitflip'],
    takesOut: () => 'nodes',
    calls(context) {
      const { nodes } = context.drawn
      const { calls, undo } = withFailpoint(context, { kind: 'bit-flip', seed: context.seed })
      const kills = nodes.map((node) => signalNode(node, 'SIGKILL'))
      // A node that has not found the damage yet still runs: it has to stop before it can start with the bit restored.
      return {
        calls: [...calls, ...kills, ...nodes.map(startNode)],
        undo: undo.flatMap((clear) => [clear, stopNode(clear.path), startNode(clear.path)]),
      }
    },
  }),
}
