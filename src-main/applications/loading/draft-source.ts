/** Reads the files from which a description is drafted. */
import { readdirSync } from 'node:fs'
import { basename, dirname, relative, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type DraftSource, SOURCE_BYTES_MAX } from '@shared/drafts/types'
import { fileErrorText, readTextFile } from '../../files/text-files'
import { installedCompose } from './installed-compose'

/** A draft is named after the folder of its first source. */
export const draftNameOf = (folder: string): string => basename(resolve(folder)).slice(0, 100) || 'Services'

/** @param home the folder of the description @param text absent = the content of the file */
export function draftSourceAt(path: string, home: string, text?: string): DraftSource {
  const folder = resolve(dirname(path))
  return {
    name: basename(path),
    text: text ?? textAt(path),
    folder: relative(home, folder) || '.',
    ...(text === undefined && { path: resolve(path) }),
    read: (other) => orNull(() => readTextFile(resolve(folder, other))),
    list: (other) => orNull(() => readdirSync(resolve(folder, other))),
    compose: installedCompose(folder),
  }
}

function orNull<T>(read: () => T): T | null {
  try {
    return read()
  } catch {
    return null // the draft says what it lacks
  }
}

function textAt(path: string): string {
  try {
    return readTextFile(path, SOURCE_BYTES_MAX)
  } catch (error) {
    throw new FaultlineError('usage', message.drafts.problems.unreadable(path, fileErrorText(error)))
  }
}
