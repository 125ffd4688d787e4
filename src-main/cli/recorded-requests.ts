/** Saves the requests of `faultline record` in their description, and says what was saved. */
import { dirname, relative } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { variablesIn } from '@shared/system/texts/secrets'
import { parseSystem } from '../engine/plans'
import { dataFolder } from '../engine/processes/paths'
import { passTrustOn } from '../engine/systems/described/loading/trust'
import type { Recorded } from '../engine/systems/described/recording/record'
import { replaceFile, writeNew } from '../output/write'
import { shellWord } from './layout'
import { readText } from './plan-file'

const say = texts.recording

export interface SavedRequests {
  /** the number of requests that were recorded */
  count: number
  file: string
  text: string
  /** of the requests that were added */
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
export function saveRequests({ count, addTo }: Recorded, file: string, started: string): SavedRequests {
  const copy = addTo(started)
  if (copy.names.length === 0) return { ...copy, count, file, problem: null }
  try {
    const now = readText(file)
    const added = addTo(now)
    const [error] = parseSystem(added.text, dirname(file)).problems.filter(({ severity }) => severity === 'error')
    if (error) throw new FaultlineError('usage', message.recording.wouldBreak(error.line, error.message))
    replaceFile(file, added.text)
    passTrustOn(dataFolder(), file, now, added.text)
    return { ...added, count, file, problem: null }
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    const copied = writeNew(file.replace(/(\.ya?ml)?$/i, '-recorded.yaml'), copy.text)
    return { ...copy, count, file: copied, problem: error.text }
  }
}

/** Returns what was saved, and what to do next. */
export function summaryOf({ count, file, text, names, leftOut, problem }: SavedRequests): string {
  const shown = relative('.', file)
  const unset = variablesIn(text.replace(/^ *#.*/gm, '')).filter((name) => process.env[name] === undefined)
  const next = [
    ...(problem === null ? [] : [say.copied(translated(problem))]),
    ...(unset.length > 0 ? [texts.drafts.export(unset)] : []),
    texts.drafts.copied,
    `faultline system try ${shellWord(shown)}`,
    `faultline checkup ${shellWord(shown)}`,
  ]
  const head = count === 0 ? say.nothing : names.length === 0 ? say.noneUsable(count) : say.added(count, names, shown)
  return [head, ...leftOut.map(translated), ...(names.length > 0 ? next : [])].join('\n  ')
}
