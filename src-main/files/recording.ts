/** Saves the history that `load` has recorded. It exists nowhere else, and an experiment can't always be repeated. */
import { statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { writeNew, writeOutputFile } from './write'

/**
 * @param lines returns the text in pieces
 * @param isComplete only a complete history replaces an earlier one; otherwise it gets a name with a number
 * @param spareDir gets the history if `path` can't be written
 * @returns the path of the file
 * @throws FaultlineError if `path` can't be written; the remedy says where the history is instead
 */
export function saveRecording(
  path: string,
  lines: () => Iterable<string>,
  { isComplete, spareDir }: { isComplete: boolean; spareDir: string },
): string {
  try {
    const hasEarlier = (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0
    return hasEarlier && !isComplete ? writeNew(path, lines()) : writeOutputFile(path, 'load', lines())
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    const spare = writeNew(join(spareDir, 'histories', basename(path)), lines())
    throw new FaultlineError(error.code, error.text, message.output.historySaved(spare))
  }
}
