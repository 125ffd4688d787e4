/** Drafts a description from the files and commands that `faultline new` is given, or from what is pasted. */
import { dirname } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Draft } from '@shared/drafts/draft'
import { type DraftSource, SOURCE_BYTES_MAX } from '@shared/drafts/types'
import { shippedParts } from '../applications/loading/read-system'
import { draftNameOf, draftSourceAt } from '../applications/loading/draft-source'
import { note } from './output'
import { readFileOrStdin } from './plan-file'
import { usageError, type ValueType } from './values'

/** Reads `NAME=COMMAND` as a line of a Procfile. */
export const namedCommand: ValueType<string> = {
  placeholder: 'NAME=COMMAND',
  read(typed) {
    const [, name, command] = /^([\w-]+)=\s*(\S.*)$/.exec(typed.trim()) ?? []
    if (name === undefined) throw usageError(message.drafts.problems.notCommand, message.drafts.problems.commandLike)
    return `${name}: ${command}`
  },
}

/**
 * @param paths `-` is standard input
 * @param commands as `namedCommand` reads them
 * @param file where the description will be
 */
export async function draftFrom(paths: readonly string[], commands: readonly string[], file: string): Promise<Draft> {
  const { draftDescription } = await import('@shared/drafts/draft') // its parsers take time to load
  const sources: DraftSource[] = []
  for (const path of paths)
    sources.push(
      path === '-'
        ? { ...draftSourceAt(path, dirname(file), pasted()), name: texts.drafts.input }
        : draftSourceAt(path, dirname(file)),
    )
  const named = commands.length > 0 ? draftSourceAt('--run', dirname(file), commands.join('\n')) : undefined
  return draftDescription(draftNameOf(dirname(file)), sources, shippedParts, named)
}

function pasted(): string {
  if (process.stdin.isTTY) note(texts.drafts.paste)
  return readFileOrStdin('-', undefined, SOURCE_BYTES_MAX)
}
