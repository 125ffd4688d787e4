/** The weaknesses that show when the lab stops a process: it loses what it held, or it stops or starts badly. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/vocabulary/links'
import type { CauseKind } from '@shared/vocabulary/checkup'
import { type CheckedMetric, checkOf } from '../../experiments/metrics'
import { isWorker } from '../../paths'
import { refusedAfterwards } from '../../sentences'
import { distinct, only } from '../broken'
import { type Case, type Detector, onEachService, type Symptom, unrecovered, withMetric } from '../cause'
import { byLoss, factsOf, missingEffects, stillFailing, usesService } from '../evidence'
import { plainly, situationOf } from '../wording'

const { title } = message.weaknesses

/** Exits within this time can't be told apart by what they have lost. */
const TOGETHER_MS = 500

/**
 * Returns the services that can have taken missing effects with them, because some were acknowledged before their exit.
 * Of several, these are the first ones that were stopped after the last loss, and that the requests use.
 */
export function lostWith(lost: readonly Symptom[], { report, basis }: Case): string[] {
  const checks = lost.flatMap((symptom) => checkOf(symptom, report) ?? [])
  const groups = checks.flatMap(({ around }) => around)
  const exits = factsOf(report, 'exited').filter(
    ({ by_lab, at_ms }) => by_lab && (groups.length === 0 || groups.some(({ first_ms }) => first_ms < at_ms)),
  )
  const all = distinct(exits.map(({ service }) => service))
  if (all.length < 2) return all
  const lastMs = Math.max(...groups.map(({ last_ms }) => last_ms))
  const nextMs = Math.min(...exits.map(({ at_ms }) => at_ms).filter((ms) => ms >= lastMs - TOGETHER_MS))
  const next = groups.length === 0 ? exits : exits.filter(({ at_ms }) => Math.abs(at_ms - nextMs) <= TOGETHER_MS)
  const names =
    checks.length > 0 ? checks.flatMap(({ each }) => each ?? []) : stillFailing(report).map(({ name }) => name)
  const isUsed = (service: string): boolean =>
    isWorker(service, basis.plan) || names.every((name) => usesService(name, service, basis))
  return distinct(next.map(({ service }) => service)).filter(isUsed)
}

/** Returns the service after whose restart requests are refused with a status such as 404 or 401, and what it has lost. */
export function forgetful(one: Case): { service: string; lost: Symptom[] } | null {
  const { report, basis } = one
  const isOnlyCause = stillFailing(report).every(({ error }) => error?.status !== undefined && error.status < 500)
  if (!isOnlyCause || refusedAfterwards(report, basis).length === 0) return null
  const [lost = []] = byLoss(missingEffects(one), report)
  const service = only(lostWith(lost, one))
  return service === undefined ? null : { service, lost }
}

export const forgets = onEachService('forgets', (service, one) => {
  const found = forgetful(one)
  if (found?.service !== service) return null
  const { lost } = found
  const start = lost.length > 0 ? plainly(lost.slice(0, 1), one) : [situationOf(one)]
  return {
    ...{ place: service, service, symptoms: [...lost, ...unrecovered(one)] },
    ...{
      title: title.forgets(service, lost.length > 0),
      seen: [...start, ...refusedAfterwards(one.report, one.basis)],
    },
  }
})

/** A check misses effects after a worker was killed or stopped, although all workers are at work again. */
export const lostJobs = onEachService('lost-jobs', (service, one) => {
  const { stopped, startsWithout } = one.broken
  const isAtWork = withMetric(one, 'workers.resumed').length === 0
  if (!isWorker(service, one.basis.plan) || !stopped.includes(service) || !isAtWork) return null
  const isOnlyFault = stopped.length === 1 && !startsWithout.some((link) => endsOf(link)[0] === service)
  const symptoms = missingEffects(one).filter(
    (check) => (isOnlyFault || only(lostWith([check], one)) === service) && !forgetful(one)?.lost.includes(check),
  )
  return { place: service, service, symptoms, title: title.lostJobs(service), seen: plainly(symptoms, one) }
})

/** Returns the symptoms of the deployment of one service. */
const ofDeployment = (service: string, one: Case, ...metrics: CheckedMetric[]): Symptom[] =>
  withMetric(one, ...metrics).filter(
    (symptom) =>
      (symptom.service ?? only(one.broken.faults.find(({ id }) => id === symptom.fault)?.services ?? [])) === service,
  )

/** @param following the metrics that follow from `evidence` */
const inDeployment = (
  kind: CauseKind,
  titleOf: (service: string) => Message,
  evidence: CheckedMetric,
  { following = [], unless = [] }: Partial<Record<'following' | 'unless', CheckedMetric[]>> = {},
): Detector =>
  onEachService(kind, (service, one) => {
    if (ofDeployment(service, one, evidence).length === 0 || ofDeployment(service, one, ...unless).length > 0)
      return null
    const symptoms = ofDeployment(service, one, evidence, ...following)
    return { place: service, service, symptoms, title: titleOf(service), seen: plainly(symptoms, one) }
  })

export const ignoresStop = inDeployment('ignores-stop', title.ignoresStop, 'shutdown.killed')

export const noDrain = inDeployment('no-drain', title.noDrain, 'shutdown.dropped', { following: ['failures'] })

export const readyTooEarly = inDeployment('ready-too-early', title.readyTooEarly, 'startup.errors', {
  following: ['failures'],
})

export const dropsInDeployment = inDeployment('drops-in-deployment', title.dropsInDeployment, 'failures', {
  unless: ['shutdown.dropped', 'startup.errors'],
})
