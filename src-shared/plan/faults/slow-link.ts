/** Faults that slow a link down: a constant delay, periodic spikes, or limited throughput. */
import { message } from '../../languages/message'
import { duration, throughput } from '../../yaml/field'
import { formatDuration, parseThroughput } from '../../yaml/units'
import type { Call } from '../schedule'
import type { Conflict } from './fault'
import { exceptCut, pathAndStream, pathFault, PERIODS_MAX, periodsOf, streamConflict, toxics } from './proxy-calls'

export const LATENCY_MS_MAX = 60_000

/** Toxiproxy counts in KB of 1000 bytes. A rate of 0 blocks the link, which is a partition here. */
const BYTES_PER_KB = 1_000

export const slowLinkFaults = {
  latency: pathFault({
    timing: 'delays',
    cause: 'latency',
    help: message.faultHelp.latency.help,
    everyday: message.faultHelp.latency.everyday,
    alsoCalled: [
      'delay',
      'slow',
      'lag',
      'jitter',
      'slowdown',
      'netem',
      'network-chaos',
      'slow-network',
      'slow-response',
      'response-delay',
    ],
    parameters: {
      latency: duration({ help: message.faultHelp.latency.latency, min: 1, max: LATENCY_MS_MAX }),
      jitter: duration({ help: message.faultHelp.latency.jitter, initial: 0, min: 0, max: LATENCY_MS_MAX }),
      ...pathAndStream,
    },
    delayMs: ({ latency }) => latency,
    fullAfterMs: ({ latency }) => latency,
    conflict: (values) => jitterConflict(values.latency, values.jitter) ?? streamConflict(values),
    calls: (context) =>
      toxics(
        context,
        { type: 'latency', attributes: { latency: context.values.latency, jitter: context.values.jitter } },
        context.values.stream,
      ),
  }),

  // The times of the spikes are fixed, so that a repeated run has the same ones.
  'jitter-spike': pathFault({
    timing: 'delays',
    cause: 'jitter',
    help: message.faultHelp.jitterSpike.help,
    everyday: message.faultHelp.jitterSpike.everyday,
    caution: message.faultHelp.jitterSpike.caution(PERIODS_MAX),
    alsoCalled: ['spikes', 'latency-spike', 'jitter_spike', 'hiccup'],
    parameters: {
      base: duration({ help: message.faultHelp.jitterSpike.base, initial: 0, min: 0, max: LATENCY_MS_MAX }),
      spike: duration({ help: message.faultHelp.jitterSpike.spike, min: 1, max: LATENCY_MS_MAX }),
      period: duration({ help: message.faultHelp.jitterSpike.period, min: 200, max: 600_000 }),
      width: duration({ help: message.faultHelp.jitterSpike.width, min: 50, max: 600_000 }),
      ...pathAndStream,
    },
    delayMs: ({ spike }) => spike,
    fullAfterMs: ({ spike, width }) => Math.min(spike, width),
    conflict: (values) => spikeConflict(values) ?? streamConflict(values),
    calls(context) {
      const { base, spike, period, width, stream } = context.values
      const added = toxics(context, { type: 'latency', attributes: { latency: spike, jitter: 0 } }, stream)
      const changeTo = (latency: number, afterMs: number): Call[] =>
        added.calls.map((call) => latencyChange(call, latency, afterMs))
      const changes = periodsOf(period, context.durationMs).flatMap((startMs) => [
        ...(startMs === 0 ? [] : changeTo(spike, startMs)),
        ...(startMs + width < context.durationMs ? changeTo(base, startMs + width) : []),
      ])
      return { calls: [...added.calls, ...changes], undo: added.undo }
    },
  }),

  bandwidth: pathFault({
    timing: 'holds',
    cause: 'bandwidth',
    help: message.faultHelp.bandwidth.help,
    everyday: message.faultHelp.bandwidth.everyday,
    alsoCalled: [
      'throttle',
      'throughput',
      'narrow',
      'rate-limit',
      'slow-link',
      'rate',
      'shape',
      'limit-rate',
      'bandwidth-limit',
      'limit-bandwidth',
    ],
    parameters: {
      rate: exceptCut(
        throughput({
          help: message.faultHelp.bandwidth.rate,
          min: BYTES_PER_KB,
          max: 1e9,
          whole: BYTES_PER_KB,
        }),
        parseThroughput,
        0,
        'stall',
      ),
      ...pathAndStream,
    },
    conflict: streamConflict,
    calls: (context) =>
      toxics(
        context,
        { type: 'bandwidth', attributes: { rate: context.values.rate / BYTES_PER_KB } },
        context.values.stream,
      ),
  }),
}

/** With more jitter than latency, negative delays are cut off at 0, and the mean delay is no longer the latency. */
export function jitterConflict(latencyMs: number, jitterMs: number): Conflict | null {
  if (jitterMs <= latencyMs) return null
  return {
    parameter: 'jitter',
    message: message.faultHelp.latency.jitterTooLarge(formatDuration(jitterMs), formatDuration(latencyMs)),
    suggestion: formatDuration(latencyMs),
  }
}

/** Changes the toxic in place: to remove it and add it again would release waiting traffic twice as often. */
function latencyChange(addition: Call, latency: number, afterMs: number): Call {
  const body = addition.body as { name: string }
  return {
    method: 'PATCH',
    path: `${addition.path}/${body.name}`,
    body: { ...body, attributes: { latency, jitter: 0 } },
    after_ms: afterMs,
  }
}

function spikeConflict({
  base,
  spike,
  period,
  width,
}: {
  base: number
  spike: number
  period: number
  width: number
}): Conflict | null {
  if (spike <= base) {
    const why = message.faultHelp.jitterSpike.spikeTooSmall(formatDuration(spike), formatDuration(base))
    return { parameter: 'spike', message: why, suggestion: formatDuration(Math.min(LATENCY_MS_MAX, 10 * base)) }
  }
  if (width < period) return null
  const why = message.faultHelp.jitterSpike.widthTooLong(formatDuration(width), formatDuration(period))
  return { parameter: 'width', message: why, suggestion: formatDuration(Math.max(50, Math.floor(period / 4))) }
}
