/** Saves recorded requests in their description. Those of a compose file go to a new description beside it. */
import { basename, dirname, join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { replaceFile, writeNew } from '../../files/write'
import { parseSystem } from '../loading/read-system'
import { fileErrorText, readTextFile } from '../../files/text-files'
import { dataFolder } from '../../lab/processes/paths'
import { passTrustOn } from '../loading/trust'
import { DESCRIPTION_NAME, descriptionBeside, isComposeAt, starterFor } from '../loading/compose-files'
import type { Recorded } from './record'

const say = message.recording

export interface SavedRequests {
  /** the number of requests that were recorded */
  count: number
  file: string
  text: string
  /** the names of the requests that were added */
  names: string[]
  leftOut: Message[]
  /** why `file` is a copy; null = it is the description */
  problem: Text | null
}

/**
 * Adds the requests to the description as it is now. If that fails, they go to a copy beside it, so that the
 * recording is not lost.
 *
 * @param started the text with which the system was started
 */
export function saveRequests({ count, addTo }: Recorded, named: string, started: string): SavedRequests {
  const file = descriptionBeside(named) ?? named // it may have been created meanwhile
  const isNew = isComposeAt(file)
  const copy = addTo(isNew ? starterFor(file) : started)
  if (copy.names.length === 0) return { ...copy, count, file, problem: null }
  if (isNew) {
    const created = writeNew(join(dirname(file), DESCRIPTION_NAME), copy.text)
    passTrustOn(dataFolder(), file, started, copy.text, created)
    return { ...copy, count, file: created, problem: null }
  }
  try {
    const now = textNow(file)
    const added = addTo(now)
    const [error] = parseSystem(added.text, dirname(file)).problems.filter(({ severity }) => severity === 'error')
    if (error) throw new FaultlineError('usage', say.wouldBreak(error.line, error.message))
    replaceFile(file, added.text)
    passTrustOn(dataFolder(), file, now, added.text)
    return { ...added, count, file, problem: null }
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    const copied = writeNew(file.replace(/(\.ya?ml)?$/i, '-recorded.yaml'), copy.text)
    return { ...copy, count, file: copied, problem: error.text }
  }
}

/** Says what was saved, and what was not. @param shown the name of the file */
export function describeSaved(
  { count, file, names, leftOut, problem }: SavedRequests,
  shown = basename(file),
): Message[] {
  const head = count === 0 ? say.nothing : names.length === 0 ? say.noneUsable(count) : say.added(count, names, shown)
  return [head, ...leftOut, ...(problem === null ? [] : [say.copied(problem)])]
}

function textNow(file: string): string {
  try {
    return readTextFile(file)
  } catch (error) {
    throw new FaultlineError('usage', message.input.unreadable(file, fileErrorText(error)))
  }
}
