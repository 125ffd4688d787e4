/**
 * `system try` for services. It starts them as a run does, sends each named request, and shows which links these
 * requests have used.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import { namedRequestsOf, servicesAndSteps } from '@shared/descriptions/description'
import { contextOf } from '@shared/descriptions/texts/contexts'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import { isAccepting } from '../../lab/processes/ports'
import { checkLinks, checkUnreached } from './links'
import { type RunningTrial, withServices } from './running'
import { ASK_EVERY_MS, openPortSteps, type TrialOptions } from './steps'

const say = message.services.trial
const ofWorkers = message.workers.trial

/** A service that listens elsewhere for so long will hardly open the right port. */
const WRONG_PORT_FOR_MS = 10_000
/** Most servers listen by then. */
const NO_PORT_FOR_MS = 10_000

/** @returns whether no step failed. @throws FaultlineError `missing` for a program that is not installed */
export const tryServices = (options: TrialOptions, secrets: Secrets): Promise<boolean> =>
  withServices(options, secrets, async (trial) => {
    await trial.cluster.start(() => trial.isAborted())
    if (trial.isAborted()) return
    await untilReady(trial)
    if (!trial.isOver()) await checkUse(trial)
    await trial.checkThirdParties()
  })

async function untilReady(trial: RunningTrial): Promise<void> {
  const watching = new AbortController()
  const watches = [watchPorts(trial, watching.signal), watchForWorkers(trial, watching.signal)]
  try {
    await trial.untilReady()
  } finally {
    watching.abort()
    await Promise.all(watches)
  }
}

async function checkUse(trial: RunningTrial): Promise<void> {
  await trial.beginUse()
  await trial.sendRequests()
  if (!trial.isAborted()) {
    await checkLinks(trial, trial.options.description.services)
    checkUnreached(trial)
  }
  const nodes = trial.cluster.nodes.map(({ id }) => id)
  for (const step of await openPortSteps(trial.system.nodeProcesses, nodes)) trial.report(step)
}

/** Notices a service that ignores PORT, long before its time to start is over. */
async function watchPorts(trial: RunningTrial, signal: AbortSignal): Promise<void> {
  const sinceMs = new Map<string, number>()
  while (await delay(5 * ASK_EVERY_MS, true, { signal }).catch(() => false))
    for (const { id: node, http } of trial.cluster.nodes.filter(({ state }) => state === 'starting')) {
      if (contextOf(trial.system.contexts, node).service!.kind !== 'server') continue
      const ports = (await trial.system.nodeProcesses.listenersOf(node)).map(({ port }) => port)
      if (ports.length === 0 || (await isAccepting(http))) continue
      if (!sinceMs.has(node)) sinceMs.set(node, performance.now())
      if (performance.now() - sinceMs.get(node)! < WRONG_PORT_FOR_MS || trial.hasFailed) continue
      const answer = say.listensElsewhere(ports.join(', '), http)
      const problem = ports.includes(http)
        ? { answer: say.otherHost(http), remedy: say.listenOnLoopback }
        : { answer, remedy: say.passPort(ports[0]!) }
      trial.report({ step: 'ready', node, ...problem })
    }
}

/** Notices a worker without `port: none`. It may also be a slow server, so the trial goes on. */
async function watchForWorkers(trial: RunningTrial, signal: AbortSignal): Promise<void> {
  const { description } = trial.options
  const needed = [...namedRequestsOf(description), ...servicesAndSteps(description).flatMap(({ calls }) => calls)]
  const sinceMs = new Map<string, number>()
  const unneeded = new Set(
    description.services
      .filter(
        ({ name, kind, at, canned }) => kind === 'server' && !at && !canned && !needed.some(({ to }) => to === name),
      )
      .map(({ name }) => name),
  )
  while (await delay(5 * ASK_EVERY_MS, true, { signal }).catch(() => false))
    for (const { id: node } of trial.cluster.nodes.filter(({ state }) => state === 'starting')) {
      const { name } = contextOf(trial.system.contexts, node).service!
      if (!sinceMs.has(node)) sinceMs.set(node, performance.now())
      if (performance.now() - sinceMs.get(node)! < NO_PORT_FOR_MS || !unneeded.delete(name)) continue
      if ((await trial.system.nodeProcesses.listenersOf(node)).length > 0) continue
      const answer = ofWorkers.noPortYet(NO_PORT_FOR_MS)
      trial.report({ step: 'ready', node, answer, warning: true, remedy: ofWorkers.mayBeWorker(name) })
    }
}
