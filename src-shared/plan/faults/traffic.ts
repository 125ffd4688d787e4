/**
 * Faults of the load: client groups that send more requests, prefer one key, write larger values, have few connections,
 * are slow, or retry differently.
 */
import { message } from '../../languages/message'
import type { LoadChange } from '../load/load-change'
import { RETRIES_MAX } from '../load/retries'
import { bounded, type Bounds, type Field, integer, percentage, rate, size, throughput } from '../../yaml/field'
import { writtenText } from '../../yaml/source'
import { formatRate } from '../../yaml/units'
import type { Call } from '../schedule'
import { faultsWith, type FaultCalls, type FaultContext } from './fault'
import { streamParameter } from './proxy-calls'

const define = faultsWith({ family: 'traffic', targets: 'groups' })

export const trafficFaults = {
  spike: define({
    help: message.faultHelp.spike.help,
    everyday: message.faultHelp.spike.everyday,
    caution: message.faultHelp.spike.caution,
    alsoCalled: ['burst', 'surge', 'overload', 'load-spike', 'flash-crowd', 'stampede', 'load', 'stress-load'],
    parameters: {
      rate: rateOrFactor({
        help: message.faultHelp.spike.rate,
        min: 0.1,
        max: 20_000,
      }),
    },
    causeIfFelt: 'overload',
    calls(context) {
      const { rate: configured } = context.values
      return changeLoad(
        context,
        typeof configured === 'number'
          ? { kind: 'rate', ratePerS: configured }
          : { kind: 'times', factor: configured.times },
      )
    },
  }),

  ramp: define({
    help: message.faultHelp.ramp.help,
    everyday: message.faultHelp.ramp.everyday,
    caution: message.faultHelp.ramp.caution,
    alsoCalled: ['ramp-up', 'growth', 'increase', 'load-ramp'],
    parameters: {
      to: rate({ help: message.faultHelp.ramp.to, min: 0.1, max: 20_000 }),
    },
    causeIfFelt: 'overload',
    calls: (context) => changeLoad(context, { kind: 'ramp', toPerS: context.values.to, overMs: context.durationMs }),
  }),

  'hot-key': define({
    help: message.faultHelp.hotKey.help,
    everyday: message.faultHelp.hotKey.everyday,
    needs: ['register'],
    caution: message.faultHelp.hotKey.caution,
    alsoCalled: ['hot', 'hotkey', 'hotspot', 'hot-spot', 'skew', 'celebrity'],
    parameters: {
      share: percentage({ help: message.faultHelp.hotKey.share, min: 0.01, max: 1 }),
    },
    causeIfFelt: 'overload',
    calls: (context) => changeLoad(context, { kind: 'hot-key', share: context.values.share }),
  }),

  'large-values': define({
    help: message.faultHelp.largeValues.help,
    everyday: message.faultHelp.largeValues.everyday,
    needs: ['register'],
    caution: message.faultHelp.largeValues.caution,
    alsoCalled: ['large', 'big-values', 'large-payload', 'payload', 'value-size', 'large-requests'],
    parameters: {
      // The minimum has room for the key, client, sequence number and checksum of any plan.
      size: size({ help: message.faultHelp.largeValues.size, min: 1_000, max: 1024 * 1024 }),
    },
    causeIfFelt: 'overload',
    calls: (context) => changeLoad(context, { kind: 'value-size', sizeBytes: context.values.size }),
  }),

  pool: define({
    help: message.faultHelp.pool.help,
    everyday: message.faultHelp.pool.everyday,
    alsoCalled: ['connection-pool', 'pool-exhaustion', 'connections', 'pool-limit'],
    parameters: {
      size: integer({ help: message.faultHelp.pool.size, min: 1, max: 10_000 }),
    },
    causeIfFelt: 'overload',
    calls: (context) => changeLoad(context, { kind: 'pool', size: context.values.size }),
  }),

  'slow-clients': define({
    help: message.faultHelp.slowClients.help,
    everyday: message.faultHelp.slowClients.everyday,
    caution: message.faultHelp.slowClients.caution,
    alsoCalled: ['slow-client', 'slow-readers', 'slow-reader', 'slow-consumer', 'slowloris', 'slow-connections'],
    parameters: {
      rate: throughput({ help: message.faultHelp.slowClients.rate, min: 10, max: 1e9, whole: 1 }),
      stream: { ...streamParameter, help: message.faultHelp.slowClients.stream },
    },
    calls: (context) =>
      changeLoad(context, { kind: 'pace', bytesPerS: context.values.rate, stream: context.values.stream }),
  }),

  retries: define({
    help: message.faultHelp.retries.help,
    everyday: message.faultHelp.retries.everyday,
    alsoCalled: ['retry', 'retry-storm', 'stop-retries', 'no-retries', 'aggressive-retries'],
    parameters: {
      times: integer({ help: message.faultHelp.retries.times, min: 0, max: RETRIES_MAX }),
    },
    causeIfFelt: 'retry-storm',
    calls: (context) => changeLoad(context, { kind: 'retries', times: context.values.times }),
  }),
}

function changeLoad({ id, drawn: { groups } }: Pick<FaultContext, 'id' | 'drawn'>, change: LoadChange): FaultCalls {
  const order = (group: string, of: LoadChange | null): Call => ({
    method: 'LOAD',
    path: group,
    body: { id, change: of },
  })
  return {
    calls: groups.map((group) => order(group, change)),
    undo: groups.toReversed().map((group) => order(group, null)),
  }
}

/**
 * Reads a rate that is written as such (`500/s`), in requests per second, or as a multiple of the configured one
 * (`3x`).
 */
function rateOrFactor(bounds: Bounds): Field<number | { times: number }> {
  const { read, ...field } = rate(bounds)
  const formatTimes = (times: number): string => `${times}x`
  return {
    ...field,
    format: (value) => (typeof value === 'number' ? formatRate(value) : formatTimes(value.times)),
    read(node) {
      const digits = /^(\d+(?:\.\d+)?)\s*[x×]$/i.exec(writtenText(node)?.trim() ?? '')?.[1]
      if (digits === undefined) return read(node)
      const times = bounded(Number(digits), { min: 0.1, max: 100 }, formatTimes)
      return times.ok ? { ok: true, value: { times: times.value } } : times
    },
  }
}
