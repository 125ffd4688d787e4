/** Finds the compose project that a command names, and prepares it with its question and its progress in the terminal. */
import { relative, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { SYSTEMS } from '@shared/plan/plan'
import { shellWord } from '@shared/result/words/shell'
import { isFileReference } from '@shared/descriptions/in-plan'
import { dataFolder } from '../lab/processes/paths'
import { systemFileNamed } from '../plans/shipped'
import { composeFileFor, descriptionBeside } from '../applications/loading/compose-files'
import {
  preparationKey,
  OWN_USE,
  pagesNote,
  prepareProject,
  type ProjectToPrepare,
  projectIn,
  projectNamed,
  requireRequests,
} from '../applications/compose/preparation/prepare'
import { sweepAll } from '../lab/janitor/sweep'
import { onInterrupt } from './interrupt'
import { note } from './output'
import { folderOf, planIn, readPlanWithSets } from './plan-file'
import { StatusLine } from './progress'
import { trustedDescription, trustSystemOf } from './trust'
import { takeTurn } from './turn'

const say = texts.composeVerbs

/** The values of `--trust` and `--wait`. */
export interface Permissions {
  trust: boolean
  wait: boolean
  'allow-concurrent'?: boolean
}

/**
 * Returns the name or the path of the system that a user means. A folder stands for its compose file, and a compose
 * file for the description beside it that names it.
 * @throws FaultlineError for an unknown name, or a folder without a compose file
 */
export function systemNamed(name: string): string {
  if (SYSTEMS.some((system) => system === name) || systemFileNamed(name).isShipped) return name
  const file = composeFileFor(name)
  const beside = descriptionBeside(file)
  if (beside !== null) note(say.usesDescription(beside, file))
  return beside ?? file
}

/** Returns the result of `systemNamed` as a plan in the current folder has to name it. */
export const referenceOf = (system: string): string =>
  SYSTEMS.some((name) => name === system) || systemFileNamed(system).isShipped || isFileReference(system)
    ? system
    : `./${system}`

/** Returns a file as the user would type it. */
export const typedPath = (file: string): string => shellWord(displayPath(file))

/** A file below the current folder gets a relative path, and any other one a whole path. */
export function displayPath(file: string): string {
  const way = relative('.', file)
  return way.startsWith('..') ? resolve(file) : way
}

/**
 * Prepares a system if it is a compose project.
 * @param system a result of `systemNamed`
 * @returns null for any other system
 */
export async function prepareSystem(
  system: string,
  permissions: Permissions,
  use = OWN_USE,
): Promise<ProjectToPrepare | null> {
  const project = projectNamed(referenceOf(system), resolve('.'), use)
  return project && prepare(project, permissions)
}

/** Prepares the project of a plan, before that is parsed. @throws FaultlineError for one without requests */
export async function prepareForLoad(project: ProjectToPrepare | null, permissions: Permissions): Promise<void> {
  if (project) checkRequests(await prepare(project, permissions))
}

/** Reads a plan as `readPlan` does, once its system is prepared and trusted. */
export async function readPlanToRun(
  file: string,
  options: Permissions & { set: readonly string[]; variant?: string | undefined },
): Promise<ReturnType<typeof planIn>> {
  const written = readPlanWithSets(file, options.set)
  await prepareForLoad(projectIn(written, folderOf(file), options.variant), options)
  const read = planIn(file, written, options.variant)
  await trustSystemOf(read.plan, options.trust)
  return read
}

/** Says if pages replace the requests of a surveyed project. @throws FaultlineError if it has neither */
export function checkRequests({ file, description }: ProjectToPrepare): void {
  requireRequests(description, typedPath(file))
  const pages = pagesNote(description, typedPath(file))
  if (pages !== null) note(translated(pages))
}

/** For the verbs that start nothing. */
export function noteUnknownLinks(project: ProjectToPrepare | null): void {
  if (project?.description.compose!.isSurveyed === false) note(say.notSurveyed(typedPath(project.file)))
}

/** The plans of a gate share their projects. */
const prepared = new Set<string>()

/** Asks for trust, takes a turn, and provides the images and the survey. @returns the project with its survey */
export async function prepare(project: ProjectToPrepare, permissions: Permissions): Promise<ProjectToPrepare> {
  const { file, named, description, use } = project
  if (prepared.has(preparationKey(project)) && description.compose!.isSurveyed) return project
  if (named !== file) note(say.usesDescription(displayPath(file), displayPath(named)))
  await trustedDescription(referenceOf(displayPath(file)), permissions.trust, use)
  using _turn = await takeTurn(description.name, permissions)
  const data = dataFolder()
  await sweepAll(data.root)
  const interrupt = new AbortController()
  using _handlers = onInterrupt(() => interrupt.abort())
  using status = new StatusLine()
  const surveyed = await prepareProject(project, {
    data,
    shown: typedPath(file),
    signal: interrupt.signal,
    onProgress: (doing) => status.show(translated(doing)),
    onNote(text) {
      status.erase()
      note(translated(text))
    },
  })
  prepared.add(preparationKey(project))
  return { ...project, description: surveyed }
}
