/**
 * `system try` for a compose project, which is also its survey. It starts the project without links, watches it, sends
 * the requests, and stores what it has found.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import { type DeclaredCheck, questionOf } from '@shared/descriptions/checks/check'
import { type ProjectSurvey, withSurvey } from '@shared/descriptions/compose/survey'
import { type Description, isContainer, servicesAndSteps } from '@shared/descriptions/description'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import { provideImages } from '../compose/images'
import type { SeenLink } from '../compose/links'
import { configurationsWith, readSurvey, writtenVersionOf, saveSurvey } from '../loading/surveys'
import { checkLinks } from './links'
import { findPages, type Page } from './pages'
import { linkSteps, portSteps, restartSteps, unseenSteps } from './project-steps'
import type { Repeating } from './requests'
import { repeatWhileLinksAppear } from './rounds'
import { type RunningTrial, withServices } from './running'
import { ASK_EVERY_MS, openPortSteps, stepOf, type TrialOptions } from './steps'
import { type ServiceObservations, surveyServices } from './survey'
import { ProjectWatch } from './watch'

const say = message.surveys

/** A service may call another one after it has answered, and a worker may take a job only a little later. */
const QUIET_FOR_MS = { servers: 500, workers: 2_000 }
const QUIET_WITHIN_MS = 6_000

/** @returns whether no step failed. @throws FaultlineError `missing` without an engine, or if a pull or a build fails */
export async function tryProject(options: TrialOptions, secrets: Secrets): Promise<boolean> {
  if (!(await checkImages(options))) return false
  const earlier = readSurvey(options.description, options.home)?.services ?? {}
  const description = withReadableChecks(withoutLinks(options.description, earlier), earlier)
  return withServices({ ...options, description }, secrets, async (trial) => {
    await trial.cluster.start(() => trial.isAborted())
    if (trial.isOver()) return
    const watch = new ProjectWatch(trial)
    try {
      await watch.untilStarted()
      if (!trial.isOver()) await survey(trial, watch, earlier)
    } finally {
      await watch.end()
    }
    await trial.checkThirdParties()
  })
}

/** @returns false if a person has stopped the trial */
async function checkImages(options: TrialOptions): Promise<boolean> {
  const stopping = new AbortController()
  const timer = setInterval(() => options.isAborted() && stopping.abort(), ASK_EVERY_MS)
  try {
    await provideImages(options, { onProgress: options.onProgress, signal: stopping.signal })
  } catch (error) {
    if (!options.isAborted()) throw error
  } finally {
    clearInterval(timer)
  }
  if (!options.isAborted()) options.onStep(stepOf({ step: 'image', ok: true }))
  return !options.isAborted()
}

/** Only the ports of an earlier survey stay, so that a recording can reach a service whose ports no file names. */
function withoutLinks(description: Description, earlier: ProjectSurvey['services']): Description {
  const servers = Object.entries(earlier).filter(([, { mainPort }]) => mainPort !== null)
  const services = servers.map(([name, found]) => [name, { ...found, calls: [], after: [], page: null }])
  const unlinked = withSurvey(description, { services: Object.fromEntries(services) })
  return { ...unlinked, compose: { ...unlinked.compose!, isSurveyed: false } }
}

/** Leaves out the queries to a container whose port this survey has yet to find. Later trials and runs read them. */
function withReadableChecks(description: Description, earlier: ProjectSurvey['services']): Description {
  const { checks, services } = description
  const unreachable = services.filter(
    (service) => isContainer(service) && service.kind === 'worker' && !Object.hasOwn(earlier, service.name),
  )
  const isReadable = (check: DeclaredCheck): boolean => {
    const question = questionOf(check)
    return question?.kind !== 'query' || !unreachable.some(({ name }) => name === question.store)
  }
  return { ...description, checks: checks.filter(isReadable) }
}

async function survey(trial: RunningTrial, watch: ProjectWatch, earlier: ProjectSurvey['services']): Promise<void> {
  const { description, home, sendRequests } = trial.options
  const { hasOwnRequests, version } = description.compose!
  const seen = (): SeenLink[] => trial.system.containers!.links.seen()
  const serviceSurveys = (pages: ReadonlyMap<string, Page>, atStart: readonly SeenLink[]): ProjectSurvey['services'] =>
    surveyServices(observedBy(trial, watch, pages), { links: seen(), atStart }, earlier)
  const repeating: Required<Repeating> = {
    mayRecover: (sinceMs) => watch.mayRecover(sinceMs),
    repeat: (sends) =>
      repeatWhileLinksAppear(
        sends,
        () => seen().length,
        () => trial.isAborted(),
      ),
  }

  if (watch.all.every(({ isStep }) => isStep)) return trial.report({ step: 'ready', remedy: say.start.allEnded })
  await trial.beginUse()
  const atStart = seen()
  for (const step of portSteps(watch, serviceSurveys(new Map(), atStart))) trial.report(step)
  const pages = hasOwnRequests ? new Map<string, Page>() : await findPages(trial, watch, repeating)
  if (trial.isOver()) return
  if (hasOwnRequests || sendRequests) await trial.sendRequests(repeating)
  else if (pages.size === 0)
    trial.report({ step: 'request', answer: say.pages.noRequests, warning: true, remedy: say.pages.record })
  trial.sent.push(...Array.from(pages, ([to, { path }]) => ({ to, route: `GET ${path}` })))
  await untilQuiet(trial, watch)
  await watch.end()
  if (trial.isAborted()) return

  const services = serviceSurveys(pages, atStart)
  const written = trial.hasFailed ? undefined : writtenVersionOf(description)
  // A service that has exited would be stored as one without ports.
  if (watch.all.every(({ node, isStep }) => isStep || node.state !== 'down'))
    saveSurvey(description, home, { version, written, configurations: configurationsWith(trial.options), services })
  const findings = {
    description,
    services,
    links: seen(),
    atStart,
    sent: trial.sent,
    direct: [...watch.direct.values()],
  }
  for (const step of [...restartSteps(watch), ...linkSteps(findings)]) trial.report(step)
  await checkLinks(trial, description.services)
  for (const step of unseenSteps(findings)) trial.report(step)
  const processes = watch.all.flatMap(({ node, service }) => (isContainer(service) ? [] : node.id))
  for (const step of await openPortSteps(trial.system.nodeProcesses, processes)) trial.report(step)
}

/** Waits for the calls that follow the requests. */
async function untilQuiet(trial: RunningTrial, watch: ProjectWatch): Promise<void> {
  const { links } = trial.system.containers!
  const hasWorkers = watch.all.some(({ isStep, sockets }) => !isStep && sockets?.ports.length === 0)
  const quietForMs = QUIET_FOR_MS[hasWorkers ? 'workers' : 'servers']
  const beganMs = performance.now()
  for (let [count, foundMs] = [links.seen().length, beganMs]; !trial.isAborted(); await delay(ASK_EVERY_MS)) {
    const nowMs = performance.now()
    if (links.seen().length > count) [count, foundMs] = [links.seen().length, nowMs]
    if (nowMs - Math.max(foundMs, watch.lastChangeMs()) > quietForMs || nowMs - beganMs > QUIET_WITHIN_MS) return
  }
}

function observedBy(trial: RunningTrial, watch: ProjectWatch, pages: ReadonlyMap<string, Page>): ServiceObservations[] {
  const endsOfSteps = watch.all.flatMap(({ service, isStep, exits }): [string, number][] =>
    isStep ? [[service.name, exits.at(-1)!.atMs]] : [],
  )
  return servicesAndSteps(trial.options.description).map((service) => {
    const nodes = watch.all.filter((one) => one.service.name === service.name)
    const restartsMs = nodes.flatMap(({ lastStartMs, firstStartMs }) => (lastStartMs > firstStartMs ? lastStartMs : []))
    return {
      service,
      listening: [...new Set(nodes.flatMap(({ sockets }) => sockets?.ports ?? []))].toSorted((a, b) => a - b),
      exposed: nodes[0] ? watch.exposedBy(nodes[0]) : [],
      isStep: nodes.every(({ isStep }) => isStep),
      page: pages.get(service.name) ?? null,
      awaitedSteps: [...endsOfSteps, ...trial.endedSteps].flatMap(([step, endMs]) =>
        restartsMs.some((startMs) => startMs > endMs) ? step : [],
      ),
    }
  })
}
