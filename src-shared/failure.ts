/** Expected failures. Any other exception is an internal error and is reported with its stack trace. */
import { message } from './languages/message'
import { isMessage, type Message, type Text } from './languages/text'

export type FailureCode =
  /** wrong arguments or an error in a file */
  | 'usage'
  /** nobody has accepted the commands of a system description yet */
  | 'untrusted'
  /** the window has to wait for the images and the survey of a compose project, and then to ask again */
  | 'unprepared'
  | 'not-found'
  /** something that is required is missing or does not work */
  | 'missing'
  /** another process uses what is needed */
  | 'busy'
  /** one of Faultline's own processes did not do what it was told */
  | 'instrument'
  /** too few runs are usable for what was asked */
  | 'inconclusive'
  /** a run lost a write, or its history is not linearizable */
  | 'violated'
  /** a person stopped it before it began */
  | 'canceled'

/** With the codes `untrusted` and `unprepared`: the path of the description, and what a plan adds to it. */
export interface Untrusted {
  file: string
  use?: { nodes: string[]; settings: Record<string, string>; env?: Record<string, Record<string, string>> | undefined }
}

/** An expected failure: `text` says what happened, `remedy` what to do (null = nothing in particular). */
export class FaultlineError extends Error {
  constructor(
    readonly code: FailureCode,
    readonly text: Message,
    readonly remedy: Message | null = null,
    readonly untrusted?: Untrusted,
  ) {
    super(text.english)
    this.name = 'FaultlineError'
  }
}

/** Returns what an error says, for people. */
export const errorText = (error: unknown): Text =>
  error instanceof Error && 'text' in error && isMessage(error.text) ? error.text : messageOf(error)

/** Returns what an error says in English, for logs and other programs. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/**
 * Runs `write`, which writes files into `dir`.
 *
 * @param kept what is not lost, and how to write it again
 *
 * @throws FaultlineError when the system refuses to write there: no space, no permission, no such folder
 */
export function writingTo<T>(dir: string, write: () => T, kept: Message | null = null): T {
  try {
    return write()
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error
    const isMissing = 'code' in error && error.code === 'ENOENT'
    const remedy = isMissing ? message.reading.createFolder : message.reading.chooseFolder
    throw new FaultlineError(
      'missing',
      message.reading.cannotWrite(dir, error.message),
      kept ? message.grammar.sentences([remedy, kept]) : remedy,
    )
  }
}
