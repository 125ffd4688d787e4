/**
 * Faults of the load: client groups that send more requests, prefer one key, write larger values, have few connections,
 * are slow, or retry differently.
 */
import type { LoadChange } from '../../run/load-change'
import { bounded, type Bounds, type Field, integer, percentage, rate, size, throughput } from '../field'
import { RETRIES_MAX } from '../retries'
import type { Call } from '../schedule'
import { writtenText } from '../source'
import { formatRate } from '../units'
import { faultsWith, type FaultCalls, type Scene } from './fault'
import { streamParameter } from './proxy-calls'

const define = faultsWith({ family: 'traffic', targets: 'groups' })

export const trafficFaults = {
  spike: define({
    help: 'changes the request rate of each target client group at once',
    everyday: ['sudden traffic', 'more requests', 'overload'],
    caution: 'If requests are sent too late, the run is INVALID',
    alsoCalled: ['burst', 'surge', 'overload', 'load-spike', 'flash-crowd', 'stampede', 'load', 'stress-load'],
    parameters: {
      rate: rateOrFactor({
        help: 'requests per second, or a multiple of the configured rate, e.g. 3x',
        min: 0.1,
        max: 20_000,
      }),
    },
    calls(scene) {
      const { rate: configured } = scene.values
      return changeLoad(
        scene,
        typeof configured === 'number'
          ? { kind: 'rate', ratePerS: configured }
          : { kind: 'times', factor: configured.times },
      )
    },
  }),

  ramp: define({
    help: 'changes the request rate linearly until the fault ends',
    everyday: ['growing traffic', 'load increases'],
    caution: 'Then the configured rate applies again at once',
    alsoCalled: ['ramp-up', 'growth', 'increase', 'load-ramp'],
    parameters: {
      to: rate({ help: 'rate of each client group at the end, e.g. 1000/s', min: 0.1, max: 20_000 }),
    },
    calls: (scene) => changeLoad(scene, { kind: 'ramp', toPerS: scene.values.to, overMs: scene.durationMs }),
  }),

  'hot-key': define({
    help: "sends a share of a client group's requests to its first key",
    everyday: ['popular key'],
    caution: 'All keys normally have equal shares: a lower one changes nothing',
    alsoCalled: ['hot', 'hotkey', 'hotspot', 'hot-spot', 'skew', 'celebrity'],
    parameters: {
      share: percentage({ help: "share of the group's requests, e.g. 80%", min: 0.01, max: 1 }),
    },
    calls: (scene) => changeLoad(scene, { kind: 'hot-key', share: scene.values.share }),
  }),

  'large-values': define({
    help: 'changes the size of written values',
    everyday: ['big requests', 'large data'],
    caution: 'Appends add to it. A node rejects values above 1MiB',
    alsoCalled: ['large', 'big-values', 'large-payload', 'payload', 'value-size', 'large-requests'],
    parameters: {
      // The minimum has room for the key, client, sequence number and checksum of any plan.
      size: size({ help: 'size of each written value, e.g. 64KB', min: 1_000, max: 1024 * 1024 }),
    },
    calls: (scene) => changeLoad(scene, { kind: 'value-size', sizeBytes: scene.values.size }),
  }),

  pool: define({
    help: 'limits the connections of a client group to each node; further requests wait',
    everyday: ['too few connections'],
    alsoCalled: ['connection-pool', 'pool-exhaustion', 'connections', 'pool-limit'],
    parameters: {
      size: integer({ help: 'connections of the group to each node', min: 1, max: 10_000 }),
    },
    calls: (scene) => changeLoad(scene, { kind: 'pool', size: scene.values.size }),
  }),

  'slow-clients': define({
    help: 'slows clients down, so each holds its connection for longer',
    everyday: ['slow users', 'slow requests'],
    caution: 'For a slow network, use bandwidth with path: client. Nodes notice slow readers with large values only',
    alsoCalled: ['slow-client', 'slow-readers', 'slow-reader', 'slow-consumer', 'slowloris', 'slow-connections'],
    parameters: {
      rate: throughput({ help: 'bytes per second of each request, e.g. 1KB/s', min: 10, max: 1e9, whole: 1 }),
      stream: { ...streamParameter, help: 'sending values (up), reading responses (down), or both' },
    },
    calls: (scene) => changeLoad(scene, { kind: 'pace', bytesPerS: scene.values.rate, stream: scene.values.stream }),
  }),

  retries: define({
    help: 'changes how often clients retry a request without a response',
    everyday: ['clients try again'],
    alsoCalled: ['retry', 'retry-storm', 'stop-retries', 'no-retries', 'aggressive-retries'],
    parameters: {
      times: integer({ help: 'attempts after the first; 0 = no retries', min: 0, max: RETRIES_MAX }),
    },
    calls: (scene) => changeLoad(scene, { kind: 'retries', times: scene.values.times }),
  }),
}

function changeLoad({ id, drawn: { groups } }: Pick<Scene, 'id' | 'drawn'>, change: LoadChange): FaultCalls {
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
