/** The protocol `data` of a system: how the engine looks into its databases, beside the links, so that no fault acts. */
import type { Text } from '@shared/languages/text'
import type { Snapshot } from '@shared/run/data/snapshot'

/** No method rejects. Each has a time limit, and says why it has no answer. */
export interface Data {
  /** Reads all stores at once. One that is down, or can't be read at all, is there with the reason. */
  snapshot(): Promise<Snapshot>
  /**
   * Runs one statement that only reads, in the store that has this service's name. For Redis it is a command.
   *
   * @param values those of its `${name}`. They are passed as parameters, so that they stay values
   */
  query(store: string, statement: string, values?: Values): Promise<QueryAnswer>
  /**
   * Runs a command of the description in its folder. `${db.url}` and the like lead directly to that service.
   *
   * @param values those of its other `${name}`. A value never adds an argument
   */
  run(command: string, values?: Values): Promise<CommandAnswer>
  /** Ends its connections and commands. It precedes the shutdown of the nodes, since PostgreSQL waits for its clients. */
  close(): void
}

export type Values = Readonly<Record<string, string>>

/** Each value is the text that the server has sent, or null for NULL. Of many rows, only the first are kept. */
export type QueryAnswer = { kind: 'rows'; rows: (string | null)[][] } | NoAnswer

/** `output` is the beginning of its standard output. A command that was killed has no answer. */
export type CommandAnswer = { kind: 'exited'; code: number; output: string } | NoAnswer

export interface NoAnswer {
  kind: 'unknown'
  why: Text
}
