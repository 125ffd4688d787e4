/** The causes that lie in the life of a process: it dies, doesn't start, stops badly, or has stopped working. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { endsOf } from '@shared/run/figures/impact'
import type { ExpectationResult } from '@shared/run/report'
import type { CauseKind } from '@shared/vocabulary/checkup'
import { placeIn } from '../../experiments/experiment'
import { type CheckedMetric, checkOf, findingOf } from '../../experiments/metrics'
import { judgedFault } from '../../judged'
import { refusedAfterwards } from '../../sentences'
import { type Case, type WeaknessRule, type Explanation, failures, unrecovered, withMetric } from '../cause'
import { byLoss, factsOf, stillFailing } from '../evidence'
import { canReach, isWorker } from '../../paths'
import { describeAftermath, newLineOf, plainly, situationOf, sufferingOf } from '../wording'

const { title, seen: say } = message.weaknesses

/** Returns the processes that ended although the lab had not ended them. */
const exitsIn = ({ report }: Case) => factsOf(report, 'exited').filter(({ by_lab }) => !by_lab)

/** Returns the checks that miss the effect of a request. While a worker does no jobs, they can't tell more. */
const undone = (one: Case): ExpectationResult[] =>
  withMetric(one, 'check').filter((check) => findingOf(check, one.report) !== 'done-twice')

/** Whether a process can have taken the missing effects with it, because some were acknowledged before its exit. */
export function precedesExit(lost: readonly ExpectationResult[], { report, experiment }: Case): boolean {
  const exit = factsOf(report, 'exited').find(({ by_lab, service }) => by_lab && service === experiment.service)
  const groups = lost.flatMap((check) => checkOf(check, report)?.around ?? [])
  return exit !== undefined && (groups.length === 0 || groups.some(({ first_ms }) => first_ms < exit.at_ms))
}

/** Explains all that can follow from a process which has ended. */
function ofExit(one: Case, exit: ReturnType<typeof exitsIn>[number]): Omit<Explanation, 'place' | 'title'> {
  const { service, node, code, signal, at_ms: atMs, back_ms: backMs } = exit
  const failed = failures(one).filter(({ op }) => op === undefined || canReach(op, service, one.basis.plan))
  const lasting = backMs === null && !isWorker(service, one.basis.plan) ? unrecovered(one) : []
  const idle = backMs === null && isWorker(service, one.basis.plan) ? withMetric(one, 'workers.resumed') : []
  const isOwn = (link: string): boolean => backMs === null && endsOf(link).includes(service)
  const feeds = withMetric(one, 'feeds.resumed').filter(({ places = [] }) => places.every(isOwn))
  const jobs = idle.length > 0 ? undone(one) : []
  const afterMs = Math.round(Math.max(0, atMs - (judgedFault(one.report)?.requested_ms ?? 0)))
  const ended = exit.out_of_memory ? say.outOfMemory(node, afterMs) : say.exited(node, afterMs, code, signal)
  return {
    symptoms: [...withMetric(one, 'exits', 'exits.final'), ...lasting, ...failed, ...idle, ...feeds, ...jobs],
    seen: [
      situationOf(one),
      exit.port_closed ? say.closedPort(node, afterMs) : ended,
      ...newLineOf(service, one.report),
      ...(lasting.length > 0 ? describeAftermath(lasting, one) : sufferingOf([...failed, ...jobs], one)),
    ],
    service,
  }
}

/** A service exits, or is not ready, when it starts while a dependency is down. */
export const noStart: WeaknessRule = {
  kind: 'no-start',
  explain(one) {
    const { kind, link, service } = one.experiment
    if (kind !== 'start-without') return []
    const slow = withMetric(one, 'startup.time')
    const exit = exitsIn(one).find((fact) => fact.service === service)
    const found = exit ? ofExit(one, exit) : { symptoms: [], seen: plainly(slow, one), service: service! }
    const symptoms = [...found.symptoms, ...slow]
    return [{ ...found, symptoms, place: link!, link, title: title.noStart(...endsOf(link!)) }]
  },
}

/** A process that the lab has ended exits again when it is started. */
export const noRestart: WeaknessRule = {
  kind: 'no-restart',
  explain(one) {
    const ended = factsOf(one.report, 'exited').filter(({ by_lab }) => by_lab)
    return exitsIn(one)
      .filter(
        ({ node, at_ms, back_ms }) => back_ms === null && ended.some((it) => it.node === node && it.at_ms < at_ms),
      )
      .slice(0, 1)
      .map((exit) => ({ ...ofExit(one, exit), place: exit.service, title: title.noRestart(exit.service) }))
  },
}

/** A process ends by itself when another service is broken, or under load. */
export const died: WeaknessRule = {
  kind: 'died',
  explain(one) {
    const { service: broken } = one.experiment
    const exits = exitsIn(one).filter(({ service }) => service !== broken)
    return [...Map.groupBy(exits, ({ service }) => service)].map(([service, [exit]]) => ({
      ...ofExit(one, exit!),
      place: broken ? `${service}->${broken}` : `${service}@${placeIn(one.experiment)}`,
      title: title.died(service, broken),
    }))
  },
}

/** After a restart, requests are refused with a status such as 404 or 401, which none was without a fault. */
export const forgets: WeaknessRule = {
  kind: 'forgets',
  explain(one) {
    const { report, basis, experiment } = one
    const [lost = []] = byLoss(undone(one), report)
    const refused = refusedAfterwards(report, basis)
    const isOnlyCause = stillFailing(report).every(({ error }) => error?.status !== undefined && error.status < 500)
    if (!precedesExit(lost, one) || refused.length === 0 || !isOnlyCause) return []
    const service = experiment.service!
    const seen = [...(lost.length > 0 ? plainly(lost.slice(0, 1), one) : [situationOf(one)]), ...refused]
    const symptoms = [...lost, ...unrecovered(one)]
    return [{ place: service, symptoms, title: title.forgets(service, lost.length > 0), seen, service }]
  },
}

/** A worker that still runs no longer uses its links. */
export const stuckWorker: WeaknessRule = {
  kind: 'stuck-worker',
  explain(one) {
    const idle = withMetric(one, 'workers.resumed')
    const all = idle.flatMap(({ places = [] }) => places)
    return [...Map.groupBy(all, (name) => endsOf(name)[0])].map(([service, links]) => {
      const broken = one.experiment.link ?? links.find((name) => endsOf(name)[1] === one.experiment.service)
      const link = broken !== undefined && links.includes(broken) ? broken : links[0]!
      const symptoms = [...idle.map((symptom) => ({ ...symptom, places: links })), ...undone(one)]
      const seen = [...plainly(symptoms, one), ...newLineOf(service, one.report)]
      const place = link === broken ? link : `${service}@${one.experiment.service ?? one.experiment.id}`
      return { place, symptoms, title: title.stuckWorker(service, one.experiment.name), seen, link, service }
    })
  },
}

/** A feed has not resumed, although its subscriber still runs. */
export const lostFeed: WeaknessRule = {
  kind: 'lost-feed',
  explain: (one) =>
    withMetric(one, 'feeds.resumed').flatMap((symptom) =>
      (symptom.places ?? []).map((link) => {
        const [symptoms, [service, called]] = [[{ ...symptom, places: [link] }], endsOf(link)]
        const seen = [...plainly(symptoms, one), ...newLineOf(service, one.report)]
        return { place: link, symptoms, title: title.lostFeed(service, called), seen, link, service }
      }),
    ),
}

/** A check misses effects after a worker was killed or stopped. */
export const lostJobs: WeaknessRule = {
  kind: 'lost-jobs',
  explain(one) {
    const { kind, service } = one.experiment
    const symptoms = undone(one)
    const isOfStop =
      kind === 'replica-dies' || kind === 'deployment' || (kind === 'start-without' && precedesExit(symptoms, one))
    if (!isWorker(service, one.basis.plan) || !isOfStop) return []
    return [
      { place: service!, symptoms, title: title.lostJobs(service!), seen: plainly(symptoms, one), service: service! },
    ]
  },
}

/** @param metrics the first is the evidence, and the others follow from it */
const inDeployment = (
  kind: CauseKind,
  titleOf: (service: string) => Message,
  ...metrics: CheckedMetric[]
): WeaknessRule => ({
  kind,
  explain(one) {
    const { service } = one.experiment
    if (service === null || withMetric(one, metrics[0]!).length === 0) return []
    const symptoms = withMetric(one, ...metrics)
    return [{ place: service, symptoms, title: titleOf(service), seen: plainly(symptoms, one), service }]
  },
})

export const DEPLOYMENT: WeaknessRule[] = [
  inDeployment('ignores-stop', title.ignoresStop, 'shutdown.killed'),
  inDeployment('no-drain', title.noDrain, 'shutdown.dropped', 'failures'),
  inDeployment('ready-too-early', title.readyTooEarly, 'startup.errors', 'failures'),
  inDeployment('drops-in-deployment', title.dropsInDeployment, 'failures'),
]
