/**
 * What has to happen before a plan on a compose project is read, in the terminal and in the window: a person trusts the
 * project, its images are provided, and a survey finds its links. Only then does parsing give the final services.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { type Description, namedRequestsOf } from '@shared/system/description'
import { withReferences } from '@shared/system/in-plan'
import { type TrialStep, unusedLinksIn } from '@shared/system/trial'
import { readSystem, systemPath } from '../../../plans'
import type { DataFolder } from '../../../processes/paths'
import { provideImages } from '../containers/images'
import { rememberUnusedLinks } from '../links/unused-links'
import { descriptionFor, trustedAt } from '../loading/located'
import { ensureSurveyed } from '../trial/trial'

const say = message.composeVerbs

const LINKS_NAMED_MAX = 8

/** A compose file, or a description with `compose`. */
export interface Project {
  /** its whole path */
  file: string
  /** that of the file which was named; it differs for a compose file that has a description beside it */
  named: string
  description: Description
}

export interface Preparing {
  data: DataFolder
  /** the file, as a command has to name it */
  shown: string
  signal: AbortSignal
  /** gets what it is doing; each text replaces the one before */
  onProgress(doing: Text): void
  /** gets what the user should know afterwards too */
  onNote(text: Text): void
}

/** Returns null for any other system, and for a file with errors, which the plan reports. */
export function projectNamed(reference: string, folder: string): Project | null {
  const { file, found } = readSystem(reference, folder)
  if (!('description' in found) || !found.description.compose) return null
  return { file, named: systemPath(reference, folder), description: found.description }
}

/** Returns the projects that a plan names. It needn't be valid, since that may depend on their surveys. */
export function projectsIn(planText: string, folder: string): Project[] {
  const references = new Set<string>()
  withReferences(planText, (reference) => (references.add(reference), reference))
  return [...references].flatMap((reference) => projectNamed(reference, folder) ?? [])
}

/**
 * @returns the description with its survey
 * @throws FaultlineError `untrusted` until a person has accepted the project, `canceled`, or `missing` if it doesn't start
 */
export async function prepareProject(file: string, preparing: Preparing): Promise<Description> {
  const { data, shown, signal, onProgress, onNote } = preparing
  const { text, ...configured } = trustedAt(file, data)
  const { description } = configured
  const steps: TrialStep[] = []
  try {
    onProgress(say.preparing(description.name))
    await provideImages(configured, { onProgress, signal })
    if (description.compose!.isSurveyed) {
      onNote(say.foundBefore(contentsOf(description), shown))
      return description
    }
    onNote(say.surveying(description.name))
    const onStep = (step: TrialStep): void => {
      steps.push(step)
      onProgress(say.surveyStep(message.systems.trial.steps[step.step], step.node ?? step.request ?? ''))
    }
    if (!(await ensureSurveyed({ ...configured, data, onStep, onProgress, isAborted: () => signal.aborted })))
      throw new FaultlineError('missing', failureIn(steps, description), say.seeSteps(shown))
  } catch (error) {
    throw signal.aborted ? new FaultlineError('canceled', say.canceled) : error
  }
  if (!steps.some(hasFailed)) rememberUnusedLinks(data, file, text, unusedLinksIn(steps))
  const surveyed = descriptionFor({ reference: file, settings: {} }).description
  onNote(say.found(contentsOf(surveyed)))
  const doubts = steps.filter(({ ok }) => !ok).length
  if (doubts > 0 && !lacksRequests(surveyed)) onNote(say.warnings(doubts, shown))
  return surveyed
}

export const lacksRequests = (description: Description): boolean => namedRequestsOf(description).length === 0

/** @throws FaultlineError `usage` if a surveyed project has neither requests nor pages */
export function requireRequests(description: Description, shown: string): void {
  if (lacksRequests(description))
    throw new FaultlineError('usage', say.noRequests(description.name), say.howToRecord(shown))
}

/** Says which pages stand in for the requests of a project; null if it has its own. */
export function pagesNote(description: Description, shown: string): Message | null {
  if (description.compose!.hasOwnRequests || lacksRequests(description)) return null
  const pages = namedRequestsOf(description).map(({ http, to }) => say.page(`${http!.method} ${http!.path}`, to!))
  return say.onlyPages(pages, shown)
}

export function contentsOf({ services, steps }: Description): Message {
  const links = services.flatMap(({ name, calls }) => calls.map(({ to }) => `${name}->${to}`))
  const named = links.slice(0, LINKS_NAMED_MAX)
  return say.contents(services.length, steps.length, named, links.length - named.length)
}

const hasFailed = ({ ok, warning }: TrialStep): boolean => !ok && !warning

/** The first failure is the cause of the others. */
function failureIn(steps: readonly TrialStep[], { name }: Description): Message {
  const { node, request, answer, remedy } = steps.find(hasFailed) ?? {}
  const place = node ?? request
  const came = answer && place ? message.grammar.labelled(place, answer) : answer
  return message.grammar.lines([say.failed(name), ...(came ? [came] : []), ...(remedy ? [remedy] : [])])
}
