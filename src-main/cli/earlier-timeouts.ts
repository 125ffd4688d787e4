/** `faultline timeouts --against`: reads the earlier result before the run, and says afterwards what has changed. */
import { existsSync } from 'node:fs'
import { z } from 'zod'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { TimeoutChange } from '@shared/result/timeouts/changes'
import { changesTable } from '@shared/result/timeouts/side-by-side'
import { type ComparableTimeouts, comparableTimeouts } from '@shared/timeouts/comparable'
import { GENERATED_BYTES_MAX } from '../files/read'
import { fileErrorText, readTextFile } from '../files/text-files'
import { Archive } from '../run/archive/archive'
import { linesOf } from './summary'
import { usageError } from './values'

const say = message.timeoutReport.changes

/** `report.json` has the figures under `timeouts`, and the output of `--json` at its top. */
const result = z.looseObject({ end: z.string(), valid: z.boolean(), timeouts: z.unknown().optional() })

/** @param name a file, or else the id of a run @throws FaultlineError unless it is a conclusive result with timeouts */
export async function readEarlierTimeouts(name: string): Promise<ComparableTimeouts> {
  const { data } = result.safeParse(existsSync(name) ? parsedFile(name) : await storedReport(name))
  if (!data || !(data.timeouts ?? data['flags'])) throw refusal(say.notTimeouts(name))
  const read = comparableTimeouts.safeParse(data.timeouts ?? data)
  if (!read.success) throw refusal(say.damaged(name, z.core.toDotPath(read.error.issues[0]!.path)))
  if (!data.valid || data.end !== 'COMPLETED' || read.data.links.length === 0) throw refusal(say.unusable(name))
  return read.data
}

const refusal = (what: Message): Error => usageError(what, say.howTo)

function parsedFile(name: string): unknown {
  try {
    return JSON.parse(readTextFile(name, GENERATED_BYTES_MAX).replace(/^\uFEFF/, ''))
  } catch (error) {
    throw refusal(say.unreadable(name, fileErrorText(error)))
  }
}

async function storedReport(run: string): Promise<unknown> {
  using archive = await Archive.open()
  if (!archive.store.hasRun(run)) throw refusal(say.notFound(run))
  return (await archive.model(run)).report
}

/** @param changes null = this run is not conclusive */
export function changesText(changes: readonly TimeoutChange[] | null, earlier: string): string {
  const words = texts.timeoutReport.changes
  if (changes === null) return words.notCompared(earlier)
  const rows = changes.length > 0 ? linesOf(changesTable(changes, [words.before, words.now])) : []
  return [words.against(words.headline(changes.length), earlier), ...rows].join('\n')
}
