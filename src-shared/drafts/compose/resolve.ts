/**
 * Resolves a compose project by the Compose Specification: variables, merged files, `include`, `extends`, `env_file`
 * and profiles. It reads only files of this computer, and names what it can't follow.
 */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { folderOf, isRemote, pathIn } from '../../descriptions/compose/paths'
import {
  expansionLimit,
  interpolate,
  type Lookup,
  lookupIn,
  type OnUse,
  type Variables,
  parseEnvFile,
} from '../../descriptions/compose/interpolation'
import { isCut, longForm } from './long-form'
import { type ComposeProject, projectOf } from '../../descriptions/compose/project'
import {
  isMapping,
  type Mapping,
  mapValues,
  mergeValues,
  applyReplacements,
  type ComposeValue,
  parseComposeValues,
} from './values'

const { leftOut: say, problems } = message.drafts

/** of `include` and `extends`; a cycle reaches it too */
const DEPTH_MAX = 20
/** What opening a file counts towards the limit of expansion. */
const CHARS_PER_FILE = 2_000

export interface ComposeFile {
  name: string
  text: string
}

export interface ProjectFiles {
  /** in the order in which they are merged, as with `-f` */
  files: readonly ComposeFile[]
  /** the name of the project, unless a file has one */
  name: string
  /** Reads a file by its path from the folder of the project; null if that is not possible. */
  read(path: string): string | null
  /** Is told of each `.env` and `env_file` that was read. */
  onEnvFile?(path: string, variables: Variables): void
}

export interface Resolution {
  project: ComposeProject
  /** with those of `.env` */
  variables: Variables
  leftOut: Message[]
  /** whether it includes or extends something on another host */
  hasRemoteFiles: boolean
  /** the services whose command has lost what follows an operator */
  cut: string[]
}

/**
 * @param given the variables of the shell, which come before those of `.env`
 * @throws FaultlineError `usage` for a file that is not valid, or that expands beyond the limit
 */
export const resolveFiles = (files: ProjectFiles, given: Variables, onUse: OnUse = () => {}): Resolution =>
  new Resolver(files, onUse).resolve(given)

/** The place from which a file is read. */
interface Scope {
  /** in which its paths begin */
  folder: string
  variables: Variables
  depth: number
}

class Resolver {
  private readonly leftOut = new Map<string, Message>()
  private readonly count: (chars: number) => void
  private readonly title: string
  private hasRemoteFiles = false

  constructor(
    private readonly source: ProjectFiles,
    private readonly onUse: OnUse,
  ) {
    this.title = source.files[0]!.name
    this.count = expansionLimit(this.title)
  }

  resolve(given: Variables): Resolution {
    const own = this.withEnvFiles(given, [this.open('.env', false)])
    const variables = { COMPOSE_PROJECT_NAME: this.projectName(own), ...own }
    const whole = this.projectIn(this.source.files, { folder: '.', variables, depth: 0 })
    const services = mapValues(this.active(mappingAt(whole, 'services'), variables), (service) =>
      isMapping(service) ? this.withEnvironment(service, variables) : service,
    )
    const read = projectOf({ ...whole, services })
    if ('invalid' in read) throw new FaultlineError('usage', problems.notCompose(this.title, read.invalid))
    const cut = Object.keys(services).filter((name) => isCut(services[name]!))
    return { ...read, variables, cut, leftOut: [...this.leftOut.values()], hasRemoteFiles: this.hasRemoteFiles }
  }

  private projectName(variables: Variables): string {
    const written = this.source.files.map(({ text }) => /^name: *["']?([^\s"'#]+)/m.exec(text)?.[1]).findLast(Boolean)
    const name = written === undefined ? this.source.name : interpolate(written, this.lookup(variables))
    return name.toLowerCase().replace(/[^\w-]/g, '')
  }

  /** Merges files, each with what it includes and extends. */
  private projectIn(files: readonly ComposeFile[], scope: Scope): Mapping {
    let whole: Mapping = {}
    for (const file of files) {
      const { include, ...own } = this.contentOf(file, scope)
      const included = listAt(applyReplacements({ include: include ?? null }), 'include').filter(isMapping)
      for (const entry of included) whole = this.mergedInto(whole, this.included(entry, scope))
      const known = { ...mappingAt(whole, 'services'), ...mappingAt(own, 'services') }
      const services = mapValues(mappingAt(own, 'services'), (service) => this.extended(service, known, scope))
      whole = this.mergedInto(whole, { ...own, services })
    }
    const services = mapValues(mappingAt(whole, 'services'), (service) =>
      isMapping(service) && isMapping(service['build'])
        ? { ...service, build: { context: scope.folder, ...service['build'] } }
        : (service ?? {}),
    )
    return { ...whole, services }
  }

  private mergedInto(earlier: Mapping, later: Mapping): Mapping {
    const whole = applyReplacements(mergeValues(earlier, later)) as Mapping
    this.count(JSON.stringify(whole).length / 8)
    return whole
  }

  private contentOf(file: ComposeFile, { folder, variables, depth }: Scope): Mapping {
    if (depth > DEPTH_MAX) throw new FaultlineError('usage', problems.cycle(this.title))
    const lookup = this.lookup(variables)
    const content = longForm(
      parseComposeValues(file, (text, key) => interpolate(text, lookup, key), this.count),
      folder,
    )
    const known = Object.entries(isMapping(content) ? content : {}).filter(([key]) => !key.startsWith('x-'))
    return Object.fromEntries(known)
  }

  /** An included project has its own folder and its own `.env`. */
  private included(entry: Mapping, outer: Scope): Mapping {
    const files = textsAt(entry, 'path').map((path) => this.open(path))
    if (files.length === 0 || !files.every((file) => file !== null)) return {}
    const folder = textAt(entry, 'project_directory') ?? folderOf(files[0]!.name)
    const named = textsAt(entry, 'env_file').map((path) => this.open(path))
    const variables = this.withEnvFiles(
      outer.variables,
      named.length > 0 ? named : [this.open(pathIn(folder, '.env'), false)],
    )
    const project = this.projectIn(files, { folder, variables, depth: outer.depth + 1 })
    const services = mapValues(mappingAt(project, 'services'), (service) =>
      isMapping(service) ? this.withPassedVariables(service, variables) : service,
    )
    return { ...project, services }
  }

  /** @param siblings the services of its file */
  private extended(service: ComposeValue, siblings: Mapping, scope: Scope): ComposeValue {
    if (!isMapping(service) || !isMapping(service['extends'])) return service
    if (scope.depth > DEPTH_MAX) throw new FaultlineError('usage', problems.cycle(this.title))
    const { extends: reference, ...own } = service
    const [path, name] = [textAt(reference, 'file'), textAt(reference, 'service') ?? '']
    const file = path === null ? null : this.open(path)
    if (path !== null && file === null) return own
    const inner = { ...scope, folder: file ? folderOf(file.name) : scope.folder, depth: scope.depth + 1 }
    const others = file ? mappingAt(this.contentOf(file, inner), 'services') : siblings
    if (!Object.hasOwn(others, name)) {
      this.leaveOut(say.noBase(name))
      return own
    }
    const base = applyReplacements(this.extended(others[name]!, others, inner))
    this.count(JSON.stringify(base ?? null).length)
    return mergeValues(base, own)
  }

  /** Returns the services that have no profile, or one of those in COMPOSE_PROFILES. */
  private active(services: Mapping, variables: Variables): Mapping {
    const chosen = new Set((variables['COMPOSE_PROFILES'] ?? '').split(',').map((profile) => profile.trim()))
    const inactive: { name: string; profile: string }[] = []
    const active = mapValues(services, (service, name) => {
      const profiles = textsAt(service, 'profiles')
      if (profiles.length === 0 || chosen.has('*') || profiles.some((profile) => chosen.has(profile))) return service
      inactive.push({ name, profile: profiles[0]! })
      return undefined
    })
    const profiles = new Set(inactive.map(({ profile }) => profile))
    if (inactive.length > 0)
      this.leaveOut(
        say.profiles(
          inactive.map(({ name }) => name),
          [...profiles],
        ),
      )
    return active
  }

  /** Adds the variables of `env_file` to `environment`, which comes first. */
  private withEnvironment(written: Mapping, variables: Variables): Mapping {
    const { env_file: _, ...service } = this.withPassedVariables(written, variables)
    if (service['environment'] && !isMapping(service['environment'])) return service
    const own = mappingAt(service, 'environment') as Record<string, string | null>
    const ofFiles: Record<string, string> = {}
    for (const entry of listAt(written, 'env_file')) {
      const file = this.open(textAt(entry, 'path') ?? '', textAt(entry, 'required') !== 'false')
      if (file === null) continue
      const found =
        textAt(entry, 'format') === 'raw'
          ? Object.fromEntries([...file.text.matchAll(/^([^\s#=]+)=(.*)/gm)].map((line) => line.slice(1)))
          : parseEnvFile(file.text, (earlier) => this.lookup(variables, own, earlier, ofFiles))
      this.source.onEnvFile?.(file.name, found)
      Object.assign(ofFiles, found)
    }
    return { ...service, environment: { ...ofFiles, ...own } }
  }

  /** Gives each name without a value, in `environment` and `build.args`, that of the project's variable. */
  private withPassedVariables(service: Mapping, variables: Variables): Mapping {
    const lookup = this.lookup(variables)
    const filled = (owner: Mapping, key: string): Mapping =>
      isMapping(owner[key])
        ? { ...owner, [key]: mapValues(owner[key], (value, name) => value ?? lookup(name, '+') ?? null) }
        : owner
    const { build } = service
    return { ...filled(service, 'environment'), ...(isMapping(build) && { build: filled(build, 'args') }) }
  }

  private withEnvFiles(given: Variables, files: readonly (ComposeFile | null)[]): Variables {
    const ofFiles: Record<string, string> = {}
    for (const { name, text } of files.filter((file) => file !== null)) {
      const found = parseEnvFile(text, (earlier) => this.lookup(given, earlier, ofFiles))
      this.source.onEnvFile?.(name, found)
      Object.assign(ofFiles, found)
    }
    return { ...ofFiles, ...given }
  }

  private lookup(...scopes: Parameters<typeof lookupIn>[0]): Lookup {
    return lookupIn(scopes, this.onUse, this.count)
  }

  /** Returns null for a file that can't be read, and names it if it is required. */
  private open(path: string, isRequired = true): ComposeFile | null {
    this.hasRemoteFiles ||= isRemote(path)
    const text = isRemote(path) ? null : this.source.read(path)
    this.count(CHARS_PER_FILE + (text?.length ?? 0))
    if (text === null && isRequired)
      this.leaveOut(isRemote(path) ? say.remoteFile(withoutAccount(path)) : say.file(path))
    return text === null ? null : { name: path, text }
  }

  private leaveOut(what: Message): void {
    this.leftOut.set(String(what), what)
  }
}

const withoutAccount = (url: string): string => url.replace(/(?<=:\/\/)[^/]*@/, '')

const valueAt = (owner: ComposeValue, key: string): ComposeValue => (isMapping(owner) ? (owner[key] ?? null) : null)

function mappingAt(owner: ComposeValue, key: string): Mapping {
  const value = valueAt(owner, key)
  return isMapping(value) ? value : {}
}

function listAt(owner: ComposeValue, key: string): ComposeValue[] {
  const value = valueAt(owner, key)
  return Array.isArray(value) ? value : []
}

function textAt(owner: ComposeValue, key: string): string | null {
  const value = valueAt(owner, key)
  return typeof value === 'string' ? value : null
}

const textsAt = (owner: ComposeValue, key: string): string[] =>
  listAt(owner, key).filter((item) => typeof item === 'string')
