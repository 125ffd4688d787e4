/** The fidelity checks, which decide whether a run is valid: measured values of the lab itself and their limits. */
import type { GateName } from '../../vocabulary/runs'

export interface FidelityGate {
  gate: GateName
  /** null = not measured, which counts as passed */
  measured: number | null
  /** the highest value that passes */
  limit: number
  /** unit of `measured` and `limit` */
  unit: 'ms' | 'requests'
  passed: boolean
}

export interface Fidelity {
  send_lag_ms_p99: number | null
  not_sent: number
  /** null = not measured */
  engine_stall_ms_max: number | null
  generator_stall_ms_max: number | null
  gates: FidelityGate[]
}
