/**
 * How the engine talks to the janitor process: a configuration at its start, and one message on the IPC channel, which
 * says that everything is undone. The janitor answers once, when it is watching.
 */

/** Environment variable that holds the `JanitorConfig` as JSON. */
export const JANITOR_CONFIG_ENV = 'FAULTLINE_JANITOR'

export interface JanitorConfig {
  labDir: string
  /** files of the logs whose lines get times */
  timedLogs?: string[]
}
