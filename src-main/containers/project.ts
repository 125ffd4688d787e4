/** Lets Compose resolve the user's project, and remembers the result while the project's files are unchanged. */
import { spawnSync } from 'node:child_process'
import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { ResolvedProject } from '@shared/system/compose/resolved'
import { resolveProject as followFiles } from '@shared/system/draft/compose/resolve'
import { SOURCE_BYTES_MAX } from '@shared/system/draft/types'
import type { Variables } from '@shared/system/draft/variables'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { findCompose, OFFLINE } from './compose'

export type { ResolvedProject }

const say = message.containerEngine

const WITHIN_MS = 30_000
const PRINTED_BYTES_MAX = 16 * 1024 * 1024
const REMEMBERED_MAX = 16

const resolvedProject = z.looseObject({
  name: z.string(),
  services: z.record(z.string(), z.record(z.string(), z.unknown())).default({}),
})

interface Remembered {
  /** by the paths of the files that were read or looked for */
  stamps: Map<string, string>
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
export function resolveProject(files: readonly string[], profiles: readonly string[] = []): ResolvedProject {
  const paths = files.map((file) => resolve(file))
  const env = { ...process.env, ...OFFLINE, PWD: dirname(paths[0]!) }
  const key = JSON.stringify([paths, profiles, env])
  let known = remembered.get(key)
  if (!known || [...known.stamps].some(([path, stamp]) => stampOf(path) !== stamp)) {
    known = { stamps: stampsOf(paths, profiles, env), result: askCompose(paths, profiles, env) }
    remembered.set(key, known)
    if (remembered.size > REMEMBERED_MAX) remembered.delete(remembered.keys().next().value!)
  }
  if (known.result instanceof FaultlineError) throw known.result
  return known.result
}

/** Returns Compose's own refusal, since that lasts until a file changes, and throws other failures. */
function askCompose(paths: string[], profiles: readonly string[], env: Variables): Remembered['result'] {
  const { program, args } = findCompose()
  const choice = [...paths.flatMap((path) => ['--file', path]), ...profiles.map((profile) => `--profile=${profile}`)]
  const options = { env, timeout: WITHIN_MS, maxBuffer: PRINTED_BYTES_MAX, encoding: 'utf8' } as const
  const cwd = stampOf(paths[0]!) === '' ? undefined : dirname(paths[0]!) // Compose says that the file is missing
  const ended = spawnSync(program, [...args, ...choice, 'config', '--format', 'json'], { ...options, cwd })
  const refusal = (reason: string) => new FaultlineError('usage', say.invalidProject(paths[0]!, reason))
  if (ended.status === null) throw refusal(ended.error?.message ?? `${ended.signal}`)
  if (/COMPOSE_EXPERIMENTAL_\w+_REMOTE/.test(ended.stderr) && ended.status !== 0)
    return new FaultlineError('usage', say.remoteFiles(paths[0]!), say.copyRemoteFiles)
  // Compose prints each `$` twice, in keys too.
  const project = resolvedProject.safeParse(jsonOf(ended.stdout.split('$$').join('$'))).data
  const errors = ended.stderr.split('\n').filter((line) => !/^$|^WARN|level=warning/.test(line))
  return ended.status === 0 && project ? project : refusal(errors.slice(-5).join('\n'))
}

/** Compose doesn't say which files it reads, so Faultline's own resolver follows `include`, `extends` and `env_file`. */
function stampsOf(paths: string[], profiles: readonly string[], env: Variables): Map<string, string> {
  const folder = dirname(paths[0]!)
  const stamps = new Map<string, string>()
  const read = (name: string): string | null => {
    const path = resolve(folder, name)
    stamps.set(path, stampOf(path))
    return textAt(path)
  }
  for (const path of env['COMPOSE_ENV_FILES']?.split(',') ?? []) read(path)
  const files = paths.map((path) => ({ name: basename(path), text: read(path) ?? '' }))
  const variables = { ...env, ...(profiles.length > 0 && { COMPOSE_PROFILES: profiles.join(',') }) }
  try {
    followFiles({ files, name: basename(folder), read }, variables)
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error // Compose decides whether the project is valid
  }
  return stamps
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
