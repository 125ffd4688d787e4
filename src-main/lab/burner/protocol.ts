/**
 * The protocol between the engine and a burner process: the start configuration, and the reports on the IPC channel.
 */

/** Environment variable that holds the `BurnerConfig` as JSON. */
export const BURNER_CONFIG_ENV = 'FAULTLINE_BURNER'

export interface BurnerConfig {
  /** share of each 100 ms that a core is kept busy, 0 to 1 */
  share: number
  /** number of cores to keep busy, with one thread each */
  cores: number
}

/** burner → engine: CPU time that all threads got since the last report. A burner exits when the channel closes. */
export type BurnerReport = { type: 'burned'; cpuMs: number; elapsedMs: number }
