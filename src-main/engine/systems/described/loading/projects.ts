/** Finds the compose project that a description names, and keeps its secrets out of all that this process shows or stores. */
import { createHash } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/plan/reading/nearest'
import { overridesOf } from '@shared/system/compose/files'
import { type FoundProject, type ProjectSource, servicesIn } from '@shared/system/compose/found'
import { overlap } from '@shared/system/compose/mounts'
import { ProjectSecrets } from '@shared/system/compose/secrets'
import { type Variables, variablesIn } from '@shared/system/draft/variables'
import { isFields } from '@shared/text'
import { type ResolvedProject, resolveProject } from '../../../../containers/project'
import { textOrNothing, WRITTEN_BYTES_MAX } from '../../../../output/read'
import { hide } from '../../../processes/logs'

/** A key or a certificate fits; a larger file among the `secrets` is data. */
const SECRET_BYTES_MAX = 16 * 1024

export interface OpenProject {
  /** It has the secrets, so it must not be stored. */
  resolved: ResolvedProject
  secrets: ProjectSecrets
  /** changes with everything but the secrets */
  version: string
}

const opened = new WeakMap<ResolvedProject, OpenProject>()

/** Reads a project for the reader of descriptions. Never throws. @param folder of the description */
export function findProject({ files: named, profiles, empty }: ProjectSource, folder: string): FoundProject {
  const files = withOverride(named, folder)
  const absent = files.find((file) => !statSync(resolve(folder, file), { throwIfNoEntry: false })?.isFile())
  if (absent !== undefined) return { problem: message.composed.read.noFile(absent), suggestion: null }
  try {
    const { resolved, secrets, version } = openProject({ files, profiles }, folder)
    const unmounted = unmountedAmong(empty, resolved, folder)
    if (unmounted) return unmounted
    const services = servicesIn(resolved, secrets)
    if ('invalid' in services) return { problem: message.composed.read.invalid(services.invalid), suggestion: null }
    return { project: { name: resolved.name, files, version, services } }
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    const problem = error.remedy ? message.grammar.sentences([error.text, error.remedy]) : error.text
    return { problem, suggestion: null }
  }
}

/** @param folder of the description @throws FaultlineError as `resolveProject` */
export function openProject({ files, profiles }: Omit<ProjectSource, 'empty'>, folder: string): OpenProject {
  const paths = files.map((file) => resolve(folder, file))
  const resolved = resolveProject(paths, profiles)
  if (!opened.has(resolved)) {
    const secrets = secretsOf(resolved, dirname(paths[0]!))
    const version = createHash('sha256').update(JSON.stringify(secrets.without(resolved)))
    opened.set(resolved, { resolved, secrets, version: version.digest('hex') })
  }
  const project = opened.get(resolved)!
  hide(paths, project.secrets.values)
  return project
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

/** @param folder of the project */
function secretsOf(resolved: ResolvedProject, folder: string): ProjectSecrets {
  const shell = process.env as Variables
  const ofFile = variablesIn(
    textOrNothing(join(folder, '.env'), WRITTEN_BYTES_MAX),
    (earlier) => (name) => shell[name] ?? earlier[name],
  )
  const valueOf = ({ file, environment }: Record<string, unknown>): string =>
    typeof file === 'string'
      ? textOrNothing(file, SECRET_BYTES_MAX)
      : (shell[String(environment)] ?? ofFile[String(environment)] ?? '')
  const granted = Object.entries(isFields(resolved['secrets']) ? resolved['secrets'] : {}).map(([name, source]) => [
    name.replace(/\W/g, '_').toUpperCase(),
    isFields(source) ? valueOf(source).trim() : '',
  ])
  return new ProjectSecrets(resolved, [shell, ofFile], Object.fromEntries(granted))
}
