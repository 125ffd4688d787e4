/**
 * Resolves the project of a compose file for a draft: by Compose where it is installed, and else by `resolve.ts`. Both
 * get the same variables: markers for secrets and for what has no value, and nothing else of the user's shell.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { jsonOf } from '../../text'
import { overridesOf } from '../../descriptions/compose/files'
import { type ComposeProject, projectOf } from '../../descriptions/compose/project'
import { folderOf, nameOf } from '../../descriptions/compose/paths'
import type { DraftSource } from '../types'
import { firstReading, type Variables, withMarkers } from '../../descriptions/compose/interpolation'
import { type ComposeFile, type Resolution, resolveFiles } from './resolve'

const say = message.drafts.leftOut

/** A source of a draft is no description, so this is enough. It also holds for an override file, which has no image. */
export const declaresServices = (text: string): boolean =>
  /^\s*\{/.test(text)
    ? /"services"\s*:/.test(text) && Object.hasOwn(jsonOf(text) ?? { services: null }, 'services')
    : /^["']?(?:services|include)["']? *:/m.test(text)

/** Gives the first compose file the further ones, which are merged into it. */
export function withComposeFilesJoined(sources: readonly DraftSource[]): DraftSource[] {
  const [first, ...further] = sources.filter(({ text }) => declaresServices(text))
  return sources.filter((one) => !further.includes(one)).map((one) => (one === first ? { ...one, further } : one))
}

/** @throws FaultlineError `usage` for a file that is not valid, or that expands beyond the limit */
export function loadProject(source: DraftSource): Pick<Resolution, 'project' | 'cut' | 'leftOut'> {
  const { further = [], compose } = source
  const beside = overrideBeside(source)
  const files: (ComposeFile & { path?: string | undefined })[] = [source, ...further]
  if (beside && further.length === 0) files.push(beside)
  const input = { files, name: nameOf(folderOf(source.path ?? 'project/file')), read: source.read }
  const fixed = { PWD: '.', ...(compose?.profiles && { COMPOSE_PROFILES: compose.profiles }) }
  // Compose gets no project that is beyond our limits or on other hosts, and this reading finds the secrets.
  const { first, markers } = firstReading((onUse) => resolveFiles(input, fixed, onUse))
  const given = { ...markers, ...fixed }
  const paths = files.map(({ path }) => path)
  const canAsk = !first.hasRemoteFiles && paths.every((path) => path !== undefined)
  const ofCompose = canAsk ? parseComposeOutput(compose?.config(paths, given) ?? null) : null
  const own = ofCompose ? first : resolveFiles(input, given)
  const order = new Map(own.project.map(({ name }, index) => [name, index]))
  return {
    project: (ofCompose ?? own.project)
      .toSorted((one, other) => (order.get(one.name) ?? 0) - (order.get(other.name) ?? 0)) // Compose sorts by name
      .map((one) => ({ ...one, environment: withMarkers(one.environment, first.variables, markers) })),
    cut: own.cut,
    leftOut: [
      ...(canAsk && !ofCompose && compose?.isInstalled() ? [say.composeFailed] : []),
      ...unreadFiles(files, beside, own.variables),
      ...own.leftOut,
    ],
  }
}

function overrideBeside(source: DraftSource): (ComposeFile & { path: string }) | null {
  for (const name of overridesOf(source.name)) {
    const text = source.read(name)
    if (text !== null) return { name, text, path: name }
  }
  return null
}

/** Names the files that `docker compose up` would read, and the draft hasn't. */
function unreadFiles(files: readonly ComposeFile[], beside: ComposeFile | null, variables: Variables): Message[] {
  const usual = variables['COMPOSE_FILE']?.split(':') ?? (beside ? [beside.name] : [])
  return usual.filter((path) => !files.some(({ name }) => name === nameOf(path))).map((path) => say.unnamedFile(path))
}

/** Reads what Compose has printed, in which each `$` is doubled. */
export function parseComposeOutput(printed: string | null): ComposeProject | null {
  const read = projectOf(jsonOf(printed?.replaceAll('$$', '$') ?? ''))
  return 'project' in read ? read.project : null
}
