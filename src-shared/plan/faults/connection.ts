/** Faults of single TCP connections: resets, late closes, small segments, and a limited number of bytes. */
import { duration, size } from '../field'
import { formatSize } from '../units'
import { pathAndStream, pathFault, streamConflict, toxics } from './proxy-calls'

/** Toxiproxy reads up to 32 KiB at a time. */
const SLICE_BYTES_MAX = 16 * 1024
/** With fewer bytes per connection, no handshake and no request gets through: the link is effectively cut. */
const USEFUL_BYTES_MIN = 1_000

export const connectionFaults = {
  reset: pathFault({
    help: 'resets every connection on a link once data is sent on it',
    everyday: ['connections break', 'dropped connections'],
    caution:
      'Older connections are closed normally (FIN). With a delay above 2s, Toxiproxy hangs when the fault ends, and the run is INVALID',
    alsoCalled: ['rst', 'reset_peer', 'reset-peer', 'connection-reset', 'abort', 'network-reset'],
    parameters: {
      delay: duration({
        help: 'time from the first data on a connection to its reset',
        initial: 0,
        min: 0,
        max: 60_000,
      }),
      ...pathAndStream,
    },
    takesOut: () => 'links', // data sent during the fault does not arrive
    conflict: streamConflict,
    calls: (scene) =>
      toxics(scene, { type: 'reset_peer', attributes: { timeout: scene.values.delay } }, scene.values.stream),
  }),

  'slow-close': pathFault({
    help: 'delays the close of a connection for the other side',
    everyday: ['hanging connections'],
    caution: 'Combine it with a crash, or with clients that open a connection per request',
    alsoCalled: ['slow_close', 'slowclose', 'late-close', 'half-open', 'linger'],
    parameters: {
      delay: duration({ help: 'delay of the close, e.g. 2s', min: 1, max: 60_000 }),
      ...pathAndStream,
    },
    fullAfterMs: ({ delay }) => delay,
    conflict: streamConflict,
    calls: (scene) =>
      toxics(scene, { type: 'slow_close', attributes: { delay: scene.values.delay } }, scene.values.stream),
  }),

  slicing: pathFault({
    help: 'splits traffic on a link into small slices, with a pause after each',
    everyday: ['small packets'],
    caution: 'Slices have 50 to 100 % of averageSize + variation. Without a pause, the kernel can join them',
    alsoCalled: ['slicer', 'slice', 'fragment', 'fragmentation', 'segments'],
    parameters: {
      averageSize: size({ help: 'average size of a slice, e.g. 100B', min: 1, max: SLICE_BYTES_MAX }),
      variation: size({
        help: 'largest deviation from the average size; less than averageSize',
        initial: 0,
        min: 0,
        max: SLICE_BYTES_MAX,
      }),
      delay: duration({ help: 'pause after each slice', initial: 0, min: 0, max: 1_000, fractional: true }),
      ...pathAndStream,
    },
    conflict(values) {
      if (values.variation < values.averageSize) return streamConflict(values)
      const message = `variation ${formatSize(values.variation)} is not less than averageSize ${formatSize(values.averageSize)}`
      return { parameter: 'variation', message, suggestion: formatSize(values.averageSize - 1) }
    },
    calls(scene) {
      const { averageSize, variation, delay, stream } = scene.values
      const delayUs = Math.round(delay * 1_000)
      return toxics(
        scene,
        { type: 'slicer', attributes: { average_size: averageSize, size_variation: variation, delay: delayUs } },
        stream,
      )
    },
  }),

  limit: pathFault({
    help: 'closes each connection after a number of bytes',
    everyday: ['connections end early'],
    caution: 'Longer messages never arrive, even if repeated',
    alsoCalled: ['limit_data', 'limit-data', 'cut-after', 'truncate'],
    parameters: {
      bytes: size({ help: 'size of the data before the close, e.g. 20KB', min: 1, max: 1e9 }),
      ...pathAndStream,
    },
    takesOut: ({ bytes }) => (bytes < USEFUL_BYTES_MIN ? 'links' : 'nothing'),
    conflict: streamConflict,
    calls: (scene) =>
      toxics(scene, { type: 'limit_data', attributes: { bytes: scene.values.bytes } }, scene.values.stream),
  }),
}
