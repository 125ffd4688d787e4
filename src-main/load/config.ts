/** Reads and validates the configuration in the environment. */
import { type GroupConfig, WORKLOAD_CONFIG_ENV, type WorkloadConfig } from './protocol'
import { shortestValueBytesOf } from './schedule'

/** @throws Error that says what is wrong */
export function readConfig(env: NodeJS.ProcessEnv): WorkloadConfig {
  const text = env[WORKLOAD_CONFIG_ENV]
  if (!text)
    throw new Error(
      `${WORKLOAD_CONFIG_ENV} is not set. The load generator is started by the engine, which passes the configuration as JSON`,
    )
  return validated(JSON.parse(text) as WorkloadConfig)
}

/** @throws Error that says what is wrong */
export function validated(config: WorkloadConfig): WorkloadConfig {
  const wrong = problemIn(config)
  if (wrong) throw new Error(`${WORKLOAD_CONFIG_ENV}: ${wrong}`)
  return config
}

function problemIn({ seed, groups, originNs, durationMs, traces, described }: WorkloadConfig): string | null {
  if (!Number.isSafeInteger(seed)) return 'seed must be an integer'
  if (!(durationMs > 0 && durationMs < Infinity)) return 'durationMs must be above 0'
  if (!/^\d+$/.test(originNs)) return 'originNs must be nanoseconds in decimal digits'
  if (groups.length === 0) return 'groups must not be empty'
  if (traces !== undefined && !/^[\da-f]{16}$/.test(traces)) return 'traces must be 16 hex digits'
  return (
    groups
      .map((group) => problemInGroup(group, durationMs, described?.kind !== 'named'))
      .find((wrong) => wrong !== null) ?? null
  )
}

function problemInGroup({ load, nodes }: GroupConfig, durationMs: number, isRegister: boolean): string | null {
  const isNode = ({ id, port }: (typeof nodes)[number]): boolean => id !== '' && port > 0 && port < 65536
  if (nodes.length === 0 || !nodes.every(isNode)) return 'nodes must not be empty, and each needs an id and a port'
  if (!(load.ratePerS > 0 && load.ratePerS < Infinity)) return 'load.ratePerS must be above 0'
  if (load.arrivals !== 'poisson' && load.arrivals !== 'constant') return 'load.arrivals must be poisson or constant'
  if (!Number.isSafeInteger(load.keys) || load.keys < 1) return 'load.keys must be an integer from 1'
  const { put = 0, cas = 0, append = 0 } = load.mix
  const weights = Object.values(load.mix)
  const isMix = weights.every((weight) => weight >= 0) && weights.some((weight) => weight > 0)
  if (!isMix) return 'load.mix must have a weight above 0'
  if (!(load.client.connectTimeoutMs > 0 && load.client.readTimeoutMs > 0))
    return 'load.client must have timeouts above 0'
  const shortest = shortestValueBytesOf(load, durationMs)
  if (isRegister && load.valueSizeBytes < shortest && put + cas + append > 0) {
    return `load.valueSizeBytes is ${load.valueSizeBytes}: it must be at least ${shortest}, to hold key, client, sequence and checksum`
  }
  return null
}
