/** Reads the files in which a user writes the values of a system: its description, compose files and env files. */
import { statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Description } from '@shared/descriptions/description'
import { placeOfValue, type UserFile, type UserFiles } from '@shared/descriptions/value-place'
import type { TimeoutSetting } from '@shared/timeouts/timeouts'
import { readTextFile } from '../../files/text-files'
import { openProject } from './projects'
import { readSystem } from './read-system'

/** @param reference of the description, as a plan names it @throws FaultlineError if a compose project can't be read */
export function userFilesOf(reference: string, { compose }: Description): UserFiles {
  const { file } = readSystem(reference, '.')
  const folder = dirname(file)
  const read = (paths: readonly string[]): UserFile[] =>
    [...new Set(paths.map((path) => resolve(folder, path)))]
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
      .map((path) => ({ file: path, text: readTextFile(path) }))
  if (!compose) return { yaml: read([file]), env: [] }
  const composeFiles = compose.files.map((path) => resolve(folder, path)).toReversed()
  return {
    yaml: read([...(composeFiles.includes(file) ? [] : [file]), ...composeFiles]),
    env: read(openProject(compose, folder).envFiles),
  }
}

/** Returns a setting with the place of its value, if that can be found. */
export function withPlace(setting: TimeoutSetting, reference: string, description: Description): TimeoutSetting {
  const key = description.services.find(({ name }) => name === setting.service)?.composed?.key
  const place = placeOfValue(setting, [setting.service, key ?? setting.service], userFilesOf(reference, description))
  return { ...setting, ...(place && { place }) }
}
