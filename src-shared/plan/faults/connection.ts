/** Faults of single TCP connections: resets, silence, late closes, small segments, and a limited number of bytes. */
import { message } from '../../languages/message'
import { duration, size } from '../../yaml/field'
import { formatSize } from '../../yaml/units'
import type { Call } from '../schedule'
import {
  clientProxies,
  pathAndStream,
  pathFault,
  pathParameter,
  peerProxy,
  streamConflict,
  toxics,
} from './proxy-calls'

/**
 * While `reset_peer` waits, it can't be removed, and its proxy is locked (reset_peer.go). So a longer delay is made by a
 * latency in front of it, which ends at once.
 */
const RESET_WAIT_MS_MAX = 1_500
/** Toxiproxy reads up to 32 KiB at a time. */
const SLICE_BYTES_MAX = 16 * 1024
/** With fewer bytes per connection, no handshake and no request gets through: the link is effectively cut. */
const USEFUL_BYTES_MIN = 1_000

export const connectionFaults = {
  reset: pathFault({
    help: message.faultHelp.reset.help,
    everyday: message.faultHelp.reset.everyday,
    caution: message.faultHelp.reset.caution,
    alsoCalled: ['rst', 'reset_peer', 'reset-peer', 'connection-reset', 'abort', 'network-reset'],
    parameters: {
      delay: duration({
        help: message.faultHelp.reset.delay,
        initial: 0,
        min: 0,
        max: 60_000,
      }),
      ...pathAndStream,
    },
    takesOut: () => 'links', // data sent during the fault does not arrive
    fullAfterMs: ({ delay }) => (delay > RESET_WAIT_MS_MAX ? delay : 0),
    conflict: streamConflict,
    calls(context) {
      const { delay, stream } = context.values
      const resetAfter = (timeout: number) => toxics(context, { type: 'reset_peer', attributes: { timeout } }, stream)
      if (delay <= RESET_WAIT_MS_MAX) return resetAfter(delay)
      const latency = { type: 'latency', attributes: { latency: delay, jitter: 0 } } as const
      const [wait, reset] = [toxics({ ...context, id: `${context.id}.delay` }, latency, stream), resetAfter(0)]
      return { calls: [...wait.calls, ...reset.calls], undo: [...reset.undo, ...wait.undo] }
    },
  }),

  'dead-connections': pathFault({
    help: message.interventions.dead.help,
    everyday: message.interventions.dead.everyday,
    caution: message.interventions.dead.caution,
    needs: ['services'],
    alsoCalled: ['dead-connection', 'silent-connections', 'stale-connections', 'half-open-connections'],
    parameters: { path: pathParameter },
    calls(context) {
      const proxies = [...context.drawn.links.map(peerProxy), ...clientProxies(context)]
      const set = (path: string, silence: boolean): Call => ({ method: 'TAP', path, body: { id: context.id, silence } })
      return {
        calls: proxies.map((proxy) => set(proxy, true)),
        undo: proxies.toReversed().map((proxy) => set(proxy, false)),
      }
    },
  }),

  'slow-close': pathFault({
    help: message.faultHelp.slowClose.help,
    everyday: message.faultHelp.slowClose.everyday,
    caution: message.faultHelp.slowClose.caution,
    alsoCalled: ['slow_close', 'slowclose', 'late-close', 'half-open', 'linger'],
    parameters: {
      delay: duration({ help: message.faultHelp.slowClose.delay, min: 1, max: 60_000 }),
      ...pathAndStream,
    },
    fullAfterMs: ({ delay }) => delay,
    conflict: streamConflict,
    calls: (context) =>
      toxics(context, { type: 'slow_close', attributes: { delay: context.values.delay } }, context.values.stream),
  }),

  slicing: pathFault({
    timing: 'holds',
    help: message.faultHelp.slicing.help,
    everyday: message.faultHelp.slicing.everyday,
    caution: message.faultHelp.slicing.caution,
    alsoCalled: ['slicer', 'slice', 'fragment', 'fragmentation', 'segments'],
    parameters: {
      averageSize: size({ help: message.faultHelp.slicing.averageSize, min: 1, max: SLICE_BYTES_MAX }),
      variation: size({
        help: message.faultHelp.slicing.variation,
        initial: 0,
        min: 0,
        max: SLICE_BYTES_MAX,
      }),
      delay: duration({ help: message.faultHelp.slicing.delay, initial: 0, min: 0, max: 1_000, fractional: true }),
      ...pathAndStream,
    },
    conflict(values) {
      if (values.variation < values.averageSize) return streamConflict(values)
      const why = message.faultHelp.slicing.variationTooLarge(
        formatSize(values.variation),
        formatSize(values.averageSize),
      )
      return { parameter: 'variation', message: why, suggestion: formatSize(values.averageSize - 1) }
    },
    calls(context) {
      const { averageSize, variation, delay, stream } = context.values
      const delayUs = Math.round(delay * 1_000)
      return toxics(
        context,
        { type: 'slicer', attributes: { average_size: averageSize, size_variation: variation, delay: delayUs } },
        stream,
      )
    },
  }),

  limit: pathFault({
    help: message.faultHelp.limit.help,
    everyday: message.faultHelp.limit.everyday,
    caution: message.faultHelp.limit.caution,
    alsoCalled: ['limit_data', 'limit-data', 'cut-after', 'truncate'],
    parameters: {
      bytes: size({ help: message.faultHelp.limit.bytes, min: 1, max: 1e9 }),
      ...pathAndStream,
    },
    takesOut: ({ bytes }) => (bytes < USEFUL_BYTES_MIN ? 'links' : 'nothing'),
    conflict: streamConflict,
    calls: (context) =>
      toxics(context, { type: 'limit_data', attributes: { bytes: context.values.bytes } }, context.values.stream),
  }),
}
