/** Lets Compose resolve the user's project, and remembers the result while the project's files are unchanged. */
import { readFileSync, statSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import { type ProjectInputs, withoutValues } from '@shared/descriptions/compose/secrets'
import { resolveFiles } from '@shared/drafts/compose/resolve'
import { SOURCE_BYTES_MAX } from '@shared/drafts/types'
import { type OnUse, type Variables, parseEnvFile } from '@shared/descriptions/compose/interpolation'
import { z } from 'zod'
import { askCompose, findCompose } from './compose'
import { type PrintedFormat, parseComposeConfig } from './round-trip'

export type { ResolvedProject }

const say = message.containerEngine

const REMEMBERED_MAX = 16
const ASKING_SERVICE = 'faultline-variables'
/** After the place, Compose quotes the text that it can't read in a file of variables, which may be any file. */
const BAD_VARIABLES = /failed to (?:read|load|parse) (.+?): (?:line (\d+): |Invalid template|unterminated|unexpected)/i

const resolvedProject = z.looseObject({
  name: z.string(),
  services: z.record(z.string(), z.record(z.string(), z.unknown())).default({}),
})

interface Remembered {
  /** by the paths of the files that were read or looked for */
  stamps: Map<string, string>
  inputs: ProjectInputs
  result: ResolvedProject | FaultlineError
}

const remembered = new Map<string, Remembered>()

/**
 * Returns the project as `docker compose config` does in its folder, with the variables of this process. It needs no
 * engine and fetches nothing. The result has the secrets of `.env`, so it must not be stored. While nothing changes, it
 * is the same object, which callers must not change.
 *
 * @param files in the order in which they are merged; an override file is read only if it is among them
 * @throws FaultlineError `missing` without Compose; `usage` if Compose refuses the project
 */
export const resolveProject = (files: readonly string[], profiles: readonly string[] = []): ResolvedProject =>
  resolveWithInputs(files, profiles).resolved

/** Also returns the variables that have gone into the project. */
export function resolveWithInputs(
  files: readonly string[],
  profiles: readonly string[],
): { resolved: ResolvedProject; inputs: ProjectInputs } {
  const paths = files.map((file) => resolve(file))
  const env = environmentOf(paths)
  const key = JSON.stringify([paths, profiles, env])
  let known = remembered.get(key)
  if (!known || [...known.stamps].some(([path, stamp]) => stampOf(path) !== stamp)) {
    const followed = follow(paths, profiles, env)
    known = { ...followed, result: configOf(paths, profiles, env, followed.inputs) }
    remembered.set(key, known)
    if (remembered.size > REMEMBERED_MAX) remembered.delete(remembered.keys().next().value!)
  }
  if (known.result instanceof FaultlineError) throw known.result
  return { resolved: known.result, inputs: known.inputs }
}

/**
 * Returns variables as Compose has them for a project, from this process or from `.env`; null = it is not set.
 * `compose config` prints them only in a service's `environment`, so the project gets one more service.
 *
 * @throws FaultlineError as `resolveProject`
 */
export function projectVariables(
  files: readonly string[],
  profiles: readonly string[],
  names: readonly string[],
): Record<string, string | null> {
  const paths = files.map((file) => resolve(file))
  const asking = JSON.stringify({ services: { [ASKING_SERVICE]: { image: 'none', environment: names } } })
  const result = configOf(paths, profiles, environmentOf(paths), resolveWithInputs(files, profiles).inputs, asking)
  if (result instanceof FaultlineError) throw result
  const { environment = {} } = result.services[ASKING_SERVICE]!
  return Object.fromEntries(names.map((name) => [name, environment[name] ?? null]))
}

const environmentOf = (paths: readonly string[]) => ({ ...process.env, PWD: dirname(paths[0]!) })

/**
 * Returns Compose's own refusal, since that lasts until a file changes, and throws other failures.
 *
 * @param override the text of one more file. It goes through stdin, since a snap can't read Faultline's data folder
 */
function configOf(
  paths: string[],
  profiles: readonly string[],
  env: Variables,
  inputs: ProjectInputs,
  override?: string,
): Remembered['result'] {
  const files = override === undefined ? paths : [...paths, '-']
  const choice = [...files.flatMap((path) => ['--file', path]), ...profiles.map((profile) => `--profile=${profile}`)]
  const cwd = stampOf(paths[0]!) === '' ? undefined : dirname(paths[0]!) // Compose says that the file is missing
  const printAs = (format: PrintedFormat) => ({
    format,
    ...askCompose(findCompose(), [...choice, 'config', '--format', format], env, cwd, override),
  })
  // Trust and surveys belong to hashes of the JSON. Some valid projects have none, such as one with a key in `build.ssh`.
  const asJson = printAs('json')
  const ended = asJson.status === 0 || asJson.status === null ? asJson : printAs('yaml')
  const refusal = (reason: Text) => new FaultlineError('usage', say.invalidProject(paths[0]!, reason))
  if (ended.status === null) throw refusal(ended.error?.message ?? `${ended.signal}`)
  if (/COMPOSE_EXPERIMENTAL_\w+_REMOTE/.test(ended.stderr) && ended.status !== 0)
    return new FaultlineError('usage', say.remoteFiles(paths[0]!), say.copyRemoteFiles)
  const project = resolvedProject.safeParse(parseComposeConfig(ended.stdout, ended.format)).data
  return ended.status === 0 && project ? project : refusal(reasonIn(ended.stderr, inputs))
}

/** Returns the last errors of Compose, without the values of variables. */
function reasonIn(stderr: string, inputs: ProjectInputs): Text {
  const [, file, line] = BAD_VARIABLES.exec(stderr) ?? []
  if (file !== undefined) return say.badVariables(file, line === undefined ? null : Number(line))
  const errors = withoutValues(stderr, inputs).split('\n')
  return errors
    .filter((one) => !/^$|^WARN|level=warning/.test(one))
    .slice(-5)
    .join('\n')
}

/** Compose doesn't say which files and variables it reads, so Faultline's own resolver follows them. */
function follow(paths: string[], profiles: readonly string[], env: Variables): Omit<Remembered, 'result'> {
  const folder = dirname(paths[0]!)
  const stamps = new Map<string, string>()
  const inputs: ProjectInputs = { shell: {}, files: {} }
  const pathOf = (name: string): string => resolve(folder, name.replace(/^~(?=\/)/, homedir))
  const read = (name: string): string | null => {
    const path = pathOf(name)
    stamps.set(path, stampOf(path))
    return textAt(path)
  }
  const onEnvFile = (name: string, found: Variables): void => void (inputs.files[pathOf(name)] = found)
  const onUse: OnUse = (name, _, value) => {
    if (value && value === env[name] && name !== 'PWD') inputs.shell[name] = value
  }
  for (const path of env['COMPOSE_ENV_FILES']?.split(',') ?? [])
    onEnvFile(
      path,
      parseEnvFile(read(path), (earlier) => (name) => env[name] ?? earlier[name]),
    )
  const files = paths.map((path) => ({ name: basename(path), text: read(path) ?? '' }))
  const variables = { ...env, ...(profiles.length > 0 && { COMPOSE_PROFILES: profiles.join(',') }) }
  try {
    resolveFiles({ files, name: basename(folder), read, onEnvFile }, variables, onUse)
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error // Compose decides whether the project is valid
  }
  return { stamps, inputs }
}

/** Returns what changes with the file; empty if it can't be found. */
function stampOf(path: string): string {
  try {
    const { ino, size, ctimeNs } = statSync(path, { bigint: true })
    return `${ino} ${size} ${ctimeNs}`
  } catch {
    return ''
  }
}

function textAt(path: string): string | null {
  try {
    const stats = statSync(path)
    return stats.isFile() && stats.size <= SOURCE_BYTES_MAX ? readFileSync(path, 'utf8') : null
  } catch {
    return null
  }
}
