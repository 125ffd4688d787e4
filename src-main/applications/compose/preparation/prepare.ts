/**
 * What has to happen before a plan on a compose project is read, in the terminal and in the window: a person trusts the
 * project, its images are provided, and a survey finds its links. Only then does parsing give the final services.
 */
import type { SystemUse } from '@shared/api/systems'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { outlinedPlanOf, parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { ProjectSurvey } from '@shared/descriptions/compose/survey'
import { type Description, namedRequestsOf } from '@shared/descriptions/description'
import { type TrialStep, unusedLinksIn } from '@shared/descriptions/trial'
import { readSystem, systemPath, systemsFrom } from '../../loading/read-system'
import type { DataFolder } from '../../../lab/processes/paths'
import { provideImages } from '../images'
import { rememberUnusedLinks } from '../../links/unused-links'
import { loadPlanDescription, trustedAt, useOf } from '../../loading/located'
import { currentSurvey, saveSurvey, wasSurveyed } from '../../loading/surveys'
import { trySystem } from '../../trial/trial'
import { requireComposeFor } from '../../loading/compose-files'

const say = message.composeVerbs

const LINKS_NAMED_MAX = 8

/** A compose file, or a description with `compose`. */
export interface ProjectToPrepare {
  /** the absolute path of the project's file */
  file: string
  /** the path of the file that was named; it differs for a compose file that has a description beside it */
  named: string
  description: Description
  /** what a plan or a command sets, which may enable other links */
  use: SystemUse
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

/** The settings and variables of the description itself. */
export const OWN_USE: SystemUse = { nodes: [], settings: {} }

/**
 * Returns null for any other system, and for a file with errors, which the plan reports.
 * @throws FaultlineError `missing` if it needs Compose, which isn't installed
 */
export function projectNamed(reference: string, folder: string, use = OWN_USE): ProjectToPrepare | null {
  const { file, found } = readSystem(reference, folder)
  if ('problem' in found) requireComposeFor(file)
  if (!('description' in found) || !found.description.compose) return null
  return { file, named: systemPath(reference, folder), description: found.description, use }
}

/** Returns the project that a plan or its variant runs. The plan needn't be valid, since that may depend on the survey. */
export const projectIn = (planText: string, folder: string, variant?: string): ProjectToPrepare | null =>
  projectOf(outlinedPlanOf(planText, systemsFrom(folder), variant), folder)

/**
 * Returns the projects that a comparison runs, each once: with the plan's own values, or else with those of its first
 * configuration. A plan with errors gives its own project, whose survey may fix them.
 */
export function projectsComparedIn(planText: string, folder: string): ProjectToPrepare[] {
  const own = projectIn(planText, folder)
  const { plan, comparison } = parsePlan(planText, systemsFrom(folder))
  if (!plan) return own ? [own] : []
  const compared = comparison?.configurations.flatMap((one) => projectOf(one.plan, folder) ?? []) ?? []
  return [...Map.groupBy(compared, ({ file }) => file)].map(([file, [first]]) => (file === own?.file ? own : first!))
}

function projectOf(plan: Plan | null, folder: string): ProjectToPrepare | null {
  const described = plan?.cluster.described
  return described ? projectNamed(described.reference, folder, useOf({ described, nodes: [] })) : null
}

/** Tells apart what is prepared separately. */
export const preparationKey = ({ file, use }: Pick<ProjectToPrepare, 'file' | 'use'>): string =>
  JSON.stringify([file, use.settings, use.env ?? {}])

/**
 * @returns the description with its survey
 * @throws FaultlineError `untrusted` until a person has accepted the project, `canceled`, or `missing` if it doesn't start
 */
export async function prepareProject(
  { file, use }: Pick<ProjectToPrepare, 'file' | 'use'>,
  preparing: Preparing,
): Promise<Description> {
  const { data, shown, signal, onProgress, onNote } = preparing
  const { text, ...configured } = trustedAt(file, data, use)
  const { description, home } = configured
  const earlier = currentSurvey(description, home)
  const steps: TrialStep[] = []
  try {
    onProgress(say.preparing(description.name))
    await provideImages(configured, { onProgress, signal })
    if (wasSurveyed(configured)) {
      onNote(say.foundBefore(contentsOf(description), shown))
      return description
    }
    onNote(earlier ? say.surveyingAgain(description.name) : say.surveying(description.name))
    const onStep = (step: TrialStep): void => {
      steps.push(step)
      onProgress(say.surveyStep(message.systems.trial.steps[step.step], step.node ?? step.request ?? ''))
    }
    await trySystem({ ...configured, data, onStep, onProgress, isAborted: () => signal.aborted })
    signal.throwIfAborted()
    if (!earlier && !wasSurveyed(configured))
      throw new FaultlineError('missing', failureIn(steps, description), say.seeSteps(shown))
  } catch (error) {
    throw signal.aborted ? new FaultlineError('canceled', say.canceled) : error
  }
  if (earlier) saveSurvey(description, home, extended(earlier, currentSurvey(description, home) ?? earlier))
  else if (!steps.some(hasFailed)) rememberUnusedLinks(data, file, text, unusedLinksIn(steps))
  const surveyed = loadPlanDescription({ reference: file, settings: {} }).description
  onNote(say.found(contentsOf(surveyed)))
  const [failures, warnings] = [steps.filter(hasFailed).length, steps.filter(({ warning }) => warning).length]
  if (failures + warnings > 0 && !lacksRequests(surveyed)) onNote(say.problems(failures, warnings, shown))
  return surveyed
}

/** A plan may set a value that breaks requests, in order to measure that. What was found with other values stays. */
function extended(earlier: ProjectSurvey, survey: ProjectSurvey): ProjectSurvey {
  const services = Object.entries(survey.services).map(([name, found]) => {
    const { page, mainPort, speaks } = earlier.services[name] ?? found
    return [name, page === null || mainPort !== found.mainPort ? found : { ...found, page, speaks }]
  })
  return { ...survey, services: Object.fromEntries(services) }
}

export const lacksRequests = (description: Description): boolean => namedRequestsOf(description).length === 0

/** @throws FaultlineError `usage` if a surveyed project has neither requests nor pages */
export function requireRequests(description: Description, shown: string): void {
  if (lacksRequests(description))
    throw new FaultlineError('usage', say.noRequests(description.name), say.howToRecord(shown))
}

/** Says which pages replace the requests of a project; null if it has its own. */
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
