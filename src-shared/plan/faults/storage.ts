/** Faults of a node's disk: slow, full, failing, hanging, or with damaged data. */
import { duration } from '../field'
import { faultsWith } from './fault'
import { signalNode, startNode, stopNode, withFailpoint, withFatalFailpoint } from './node-calls'

const SCOPE = "Simulated below the node's log; snapshots are not affected"

const define = faultsWith({ family: 'storage' })

export const storageFaults = {
  'fsync-slow': define({
    cause: 'slow-disk',
    help: "delays each fsync of the node's log",
    everyday: ['slow disk', 'slow storage'],
    caution: SCOPE,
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
      delay: duration({ help: 'additional time for each fsync, e.g. 100ms', min: 1, max: 60_000 }),
      grow: duration({ help: 'increase of the delay per second', initial: 0, min: 0, max: 10_000 }),
    },
    fullAfterMs: ({ delay }) => delay,
    calls: (scene) =>
      withFailpoint(scene, { kind: 'fsync-slow', delayMs: scene.values.delay, growMsPerS: scene.values.grow }),
  }),

  'disk-full': define({
    cause: 'disk-full',
    help: "fails the node's next log write with ENOSPC, which stops the node until the fault ends",
    everyday: ['no disk space'],
    caution: SCOPE,
    alsoCalled: ['enospc', 'no-space', 'fill-disk', 'disk-fill', 'fill'],
    takesOut: () => 'nodes',
    calls: (scene) => withFatalFailpoint(scene, { kind: 'disk-full' }),
  }),

  'disk-error': define({
    cause: 'disk-error',
    help: "fails the node's next log write or fsync with EIO, which stops the node until the fault ends",
    everyday: ['broken disk'],
    caution: SCOPE,
    alsoCalled: ['eio', 'io-error', 'disk-failure', 'bad-disk', 'io-fault', 'disk-loss'],
    takesOut: () => 'nodes',
    calls: (scene) => withFatalFailpoint(scene, { kind: 'disk-error' }),
  }),

  'disk-hang': define({
    cause: 'slow-disk',
    help: "blocks writes and fsyncs of the node's log until the fault ends",
    everyday: ['disk does not respond'],
    caution: `${SCOPE}. No effect on a node without writes`,
    alsoCalled: ['io-hang', 'disk-stall', 'stuck-disk', 'pause-volume-io'],
    takesOut: () => 'nodes',
    calls: (scene) => withFailpoint(scene, { kind: 'disk-hang' }),
  }),

  'torn-write': define({
    cause: 'crash',
    help: 'kills the node process during its next write, which leaves an incomplete record in its log',
    everyday: ['power cut'],
    caution: 'The write was not acknowledged',
    alsoCalled: ['torn', 'partial-write', 'power-loss', 'power-failure'],
    takesOut: () => 'nodes',
    calls: (scene) => withFatalFailpoint(scene, { kind: 'torn-write' }),
  }),

  'bit-flip': define({
    cause: 'crash',
    help: 'kills the node process and flips one bit of its log: the node refuses to start until the fault ends',
    everyday: ['corrupt data', 'damaged file'],
    caution: 'The bit is never in the last batch, which the node would truncate like a torn write',
    alsoCalled: ['corrupt', 'corruption', 'bitrot', 'bit-rot', 'data-corruption', 'io-mistake', 'bitflip'],
    takesOut: () => 'nodes',
    calls(scene) {
      const { nodes } = scene.drawn
      const { calls, undo } = withFailpoint(scene, { kind: 'bit-flip', seed: scene.seed })
      const kills = nodes.map((node) => signalNode(node, 'SIGKILL'))
      // A node that has not found the damage yet still runs: it has to stop before it can start with the bit restored.
      return {
        calls: [...calls, ...kills, ...nodes.map(startNode)],
        undo: undo.flatMap((clear) => [clear, stopNode(clear.path), startNode(clear.path)]),
      }
    },
  }),
}
