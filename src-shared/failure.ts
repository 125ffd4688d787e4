/** Expected failures. Any other exception is an internal error and is reported with its stack trace. */

export type FailureCode =
  /** wrong arguments or an error in a file */
  | 'usage'
  /** nobody has accepted the commands of a system description yet */
  | 'untrusted'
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

/** With the code `untrusted`: the path of the description, and the nodes and settings with which it was to run. */
export interface Untrusted {
  file: string
  use?: { nodes: string[]; settings: Record<string, string> }
}

/** An expected failure: the message says what happened, `remedy` what to do (null = nothing in particular). */
export class FaultlineError extends Error {
  constructor(
    readonly code: FailureCode,
    message: string,
    readonly remedy: string | null = null,
    readonly untrusted?: Untrusted,
  ) {
    super(message)
    this.name = 'FaultlineError'
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** What to do when the files of a run could not be written. */
export const RUN_IS_KEPT = 'The recorded run is kept: `faultline report RUN` writes its report again.'

/**
 * Runs `write`, which writes files into `dir`.
 *
 * @param kept what is not lost, and how to write it again
 *
 * @throws FaultlineError when the system refuses to write there: no space, no permission, no such folder
 */
export function writingTo<T>(dir: string, write: () => T, kept = ''): T {
  try {
    return write()
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error
    const isMissing = 'code' in error && error.code === 'ENOENT'
    const remedy = isMissing
      ? 'Create the folder first, or choose another one.'
      : 'Choose a folder that you may write to, and that has free space.'
    throw new FaultlineError('missing', `Could not write to ${dir}: ${error.message}`, `${remedy} ${kept}`.trimEnd())
  }
}
