/** Finds the compose project that a description names, and keeps its secrets out of all that this process shows or stores. */
import { createHash, createHmac, randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/yaml/nearest'
import { overridesOf } from '@shared/descriptions/compose/files'
import { type FoundProject, type ProjectSource, servicesIn } from '@shared/descriptions/compose/found'
import { overlap } from '@shared/descriptions/compose/mounts'
import { type ProjectInputs, ProjectSecrets } from '@shared/descriptions/compose/secrets'
import { isSecret } from '@shared/descriptions/texts/found-secrets'
import type { Variables } from '@shared/descriptions/compose/interpolation'
import { type ResolvedProject, resolveWithInputs } from '../../lab/containers/project'
import { textOrNothing } from '../../files/read'
import { hide } from '../../lab/processes/logs'
import { dataFolder } from '../../lab/processes/paths'
import { baseImageOf } from '../compose/image-plan'

/** A key or a certificate fits; a larger file among the `secrets` is data. */
const SECRET_BYTES_MAX = 16 * 1024
const KEY_BYTES = 32

export interface OpenProject {
  /** It has the secrets, so it must not be stored. */
  resolved: ResolvedProject
  secrets: ProjectSecrets
  /** changes with everything but the secrets */
  version: string
  /** changes with the secrets too */
  fingerprint: string
  /** names of the shell's variables that it uses */
  shellVariables: string[]
  /** paths of its `.env` and `env_file` */
  envFiles: string[]
}

const opened = new WeakMap<ResolvedProject, Omit<OpenProject, 'fingerprint'>>()

/** Reads a project for the reader of descriptions. Never throws. @param folder of the description */
export function findProject({ files: named, profiles, empty }: ProjectSource, folder: string): FoundProject {
  try {
    const files = withOverride(named, folder)
    const absent = files.find((file) => !statSync(resolve(folder, file), { throwIfNoEntry: false })?.isFile())
    if (absent !== undefined) return { problem: message.composed.read.noFile(absent), suggestion: null }
    const { resolved, secrets, version, fingerprint } = openProject({ files, profiles }, folder)
    const unmounted = unmountedAmong(empty, resolved, folder)
    if (unmounted) return unmounted
    const services = servicesIn(resolved, secrets, baseImageOf)
    if ('invalid' in services) return { problem: message.composed.read.invalid(services.invalid), suggestion: null }
    return { project: { name: resolved.name, files, version, fingerprint, services } }
  } catch (error) {
    if (!(error instanceof FaultlineError))
      return { problem: message.composed.read.unreadable(messageOf(error)), suggestion: null }
    const problem = error.remedy ? message.grammar.sentences([error.text, error.remedy]) : error.text
    return { problem, suggestion: null }
  }
}

/** @param folder of the description @throws FaultlineError as `resolveProject` */
export function openProject({ files, profiles }: Omit<ProjectSource, 'empty'>, folder: string): OpenProject {
  const paths = files.map((file) => resolve(folder, file))
  const { resolved, inputs } = resolveWithInputs(paths, profiles)
  const granted = grantedVariablesOf(resolved, inputs)
  if (!opened.has(resolved)) {
    const secrets = secretsOf(resolved, inputs, granted)
    const used = [...Object.keys(inputs.shell), ...Object.keys(granted).filter((name) => process.env[name])]
    opened.set(resolved, {
      resolved,
      secrets,
      version: createHash('sha256')
        .update(JSON.stringify(secrets.without(resolved)))
        .digest('hex'),
      shellVariables: [...new Set(used)].toSorted(),
      envFiles: Object.keys(inputs.files),
    })
  }
  const project = opened.get(resolved)!
  hide(paths, project.secrets.values)
  const fingerprint = createHmac('sha256', fingerprintKey()).update(JSON.stringify([resolved, granted]))
  return { ...project, fingerprint: fingerprint.digest('hex') }
}

const keyOfProcess = randomBytes(KEY_BYTES).toString('hex')

/** Returns the data folder's random key. With it, a fingerprint is of no use for guessing a password. */
function fingerprintKey(): string {
  const file = join(dataFolder().root, 'trust.key')
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
    if (!existsSync(file)) writeFileSync(file, randomBytes(KEY_BYTES).toString('hex'), { flag: 'wx', mode: 0o600 })
  } catch {
    // Another process was first, or the folder can't keep an answer either.
  }
  return (existsSync(file) && textOrNothing(file)) || keyOfProcess
}

function withOverride(files: readonly string[], folder: string): string[] {
  const beside =
    files.length === 1 ? overridesOf(basename(files[0]!)).map((name) => join(dirname(files[0]!), name)) : []
  return [...files, ...beside.filter((file) => existsSync(resolve(folder, file))).slice(0, 1)]
}

/** A misspelt path under `empty` would leave a database's folder to be copied. @returns null if each path is mounted */
function unmountedAmong(paths: readonly string[], { services }: ResolvedProject, folder: string): FoundProject | null {
  const mounted = Object.values(services).flatMap(({ volumes = [] }) =>
    volumes.flatMap(({ type, source }) => (type === 'bind' ? source! : [])),
  )
  const wrong = paths.find((path) => !mounted.some((source) => overlap(source, resolve(folder, path))))
  if (wrong === undefined) return null
  const written = mounted.map((source) => `./${relative(folder, source)}`)
  return { problem: message.composed.read.notMounted(wrong), suggestion: nearestWord(wrong, written) }
}

/** Returns the variables that become files of `configs` and `secrets`. The resolved project has only their names. */
function grantedVariablesOf({ configs = {}, secrets = {} }: ResolvedProject, { files }: ProjectInputs): Variables {
  const valueOf = (name: string): string =>
    [process.env, ...Object.values(files)].find((source) => source[name] !== undefined)?.[name] ?? ''
  const names = [...Object.values(configs), ...Object.values(secrets)].flatMap((source) => source?.environment ?? [])
  return Object.fromEntries(names.map((name) => [name, valueOf(name)]))
}

function secretsOf(resolved: ResolvedProject, { shell, files }: ProjectInputs, granted: Variables): ProjectSecrets {
  const contents = Object.entries(resolved.secrets ?? {}).map(([name, source]) => [
    name.replace(/\W/g, '_').toUpperCase(),
    (source?.file ? secretAt(source.file) : (granted[source?.environment ?? ''] ?? '')).trim(),
  ])
  // Compose may use a variable where Faultline's own resolver sees none.
  const named = Object.entries(process.env as Variables).filter(([name, value]) => isSecret(name, value))
  const sources = [shell, ...Object.values(files), Object.fromEntries(named)]
  return new ProjectSecrets(resolved, sources, Object.fromEntries(contents))
}

function secretAt(file: string): string {
  try {
    return textOrNothing(file, SECRET_BYTES_MAX)
  } catch {
    return '' // the engine can mount what the user can't read
  }
}
