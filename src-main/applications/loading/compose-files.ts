/** Finds the compose file of a folder, and the description that belongs to a compose file. */
import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { isComposeFile } from '@shared/file-kinds'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { readYaml } from '@shared/yaml/yaml'
import { asDescription } from '@shared/descriptions/compose/files'
import { decodeText, isFields } from '@shared/text'
import { findCompose } from '../../lab/containers/compose'
import { readRegularFile, WRITTEN_BYTES_MAX } from '../../files/read'

export const DESCRIPTION_NAME = 'system.yaml'
/** A new description gets a number if its name is taken. */
const DESCRIPTION_NAMES = /^system(?:-\d+)?\.ya?ml$/
/** in the order in which Compose looks for them */
const COMPOSE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']

/** Returns the compose file of a folder, and any other path as it is. @throws FaultlineError for a folder without one */
export function composeFileFor(path: string): string {
  if (!isThere(path, 'isDirectory')) return path
  const file = COMPOSE_NAMES.map((name) => join(path, name)).find((one) => isThere(one, 'isFile'))
  if (file !== undefined) return file
  throw new FaultlineError('usage', message.composeVerbs.noComposeFile(path), message.composeVerbs.nameFile)
}

/** Returns the `system.yaml` beside a compose file that names it; null if there is none, or for any other file. */
export function descriptionBeside(file: string): string | null {
  if (!isComposeAt(file)) return null
  const folder = dirname(file)
  const namesIt = (path: string): boolean =>
    composeFilesIn(textAt(path)).some((named) => resolve(folder, named) === resolve(file))
  const names = readdirSync(folder).filter((name) => DESCRIPTION_NAMES.test(name))
  const inOrder = names.toSorted((a, b) => a.length - b.length || a.localeCompare(b))
  return inOrder.map((name) => join(folder, name)).find(namesIt) ?? null
}

export const isComposeAt = (file: string): boolean => isComposeFile(textAt(file))

/** Whether a file is a compose file, or a description with one. This works without Compose. */
export const namesCompose = (file: string): boolean =>
  composeFilesIn(asDescription(basename(file), textAt(file))).length > 0

/** For a file that can't be used. @throws FaultlineError `missing` if that is because Compose isn't installed */
export function requireComposeFor(file: string): void {
  if (namesCompose(file)) findCompose()
}

/** Returns the text with which the description of a compose file begins. */
export const starterFor = (file: string): string =>
  `${texts.composeVerbs.header}\n${asDescription(basename(file), textAt(file))}`

/** It reads only the key `compose`, so a description with errors is found too, and its errors are reported. */
function composeFilesIn(text: string): string[] {
  try {
    const { compose } = (readYaml(text)?.toJS() ?? {}) as { compose?: unknown }
    return [isFields(compose) ? compose['files'] : compose].flat().filter((one) => typeof one === 'string')
  } catch {
    return [] // an alias has no anchor
  }
}

/** Returns nothing for a file that can't be read. Whoever needs that file reports why. */
function textAt(file: string): string {
  try {
    const decoded = decodeText(readRegularFile(file, WRITTEN_BYTES_MAX))
    return 'text' in decoded ? decoded.text : ''
  } catch {
    return ''
  }
}

function isThere(path: string, kind: 'isFile' | 'isDirectory'): boolean {
  try {
    return statSync(path)[kind]()
  } catch {
    return false
  }
}
