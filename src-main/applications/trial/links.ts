/** The steps of `system try` that show which links of the description the requests have used. */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import { isNamedAsCheck } from '@shared/run/figures/health-checks'
import { endsOf } from '@shared/vocabulary/links'
import type { Service, ServiceCall } from '@shared/descriptions/description'
import { originOf, originText, takesVariables } from '@shared/descriptions/sections/origins'
import { type UnreadLink, unreadSentences } from '@shared/protocols/unread'
import type { Use } from '../../cluster/link-use'
import { howToLink } from '../links/bypasses'
import { rememberProtocols } from '../loading/seen-protocols'
import { certificateHint } from '../third-parties/findings'
import { isOptionalLink, standInLinks } from '../third-parties/unused-stand-ins'
import type { RunningTrial } from './running'
import { ASK_EVERY_MS, type GivenStep, type SentTo } from './steps'

const say = message.services.trial
const ofWorkers = message.workers.trial

/** Links report several times a second, and a service may call another one after it has answered. */
const USED_WITHIN_MS = 1_500
/** A worker may still be loading, or may ask for jobs only every few seconds. */
const USED_BY_WORKER_WITHIN_MS = 5_000

interface WrittenLink {
  service: Service
  call: ServiceCall
  link: string
}

/** Reports the use of each link of these callers, and the connections that have passed none. */
export async function checkLinks(trial: RunningTrial, callers: readonly Service[]): Promise<void> {
  const { services } = trial.options.description
  const links = linksOf(callers)
  const isUsed = (link: string): boolean => isUsedByRequests(trial.use.of(link), trial.sent)
  const sinceMs = performance.now()
  const isAwaited = ({ service, link }: WrittenLink): boolean =>
    !isUsed(link) &&
    performance.now() - sinceMs < (service.kind === 'worker' ? USED_BY_WORKER_WITHIN_MS : USED_WITHIN_MS)
  while (links.some(isAwaited) && !trial.isAborted()) await delay(ASK_EVERY_MS)
  await trial.cluster.relay.finish()
  const haveRequestsFailed = trial.hasFailed
  const toStandIns = standInLinks(services)
  for (const { service, call, link } of links.filter((one) => !trial.bypasses.has(one.link))) {
    const { calls, connections, bytes } = trial.use.of(link)
    const step = { step: 'link', request: link } as const
    const called = services.find(({ name }) => name === call.to)!
    const remedy = howToLink(service, called, call)
    const note = service.kind === 'worker' ? ofWorkers.workUnchecked(service.name) : null
    const [unused, ifItShould] =
      service.kind === 'worker'
        ? [ofWorkers.idleLink(service.name), ofWorkers.ifJobNeedsIt]
        : [say.unused, say.ifItShould]
    if (isUsed(link))
      trial.report({
        ...step,
        answer: say.used(calls, connections, bytes),
        ok: true,
        remedy: certificateHint(service, called, call) ?? note,
      })
    else if (!isOptionalLink(link, toStandIns, isUsed))
      trial.report({
        ...step,
        answer: calls > 0 ? say.onlyChecks : unused,
        warning: true,
        unused: true,
        remedy: call.isByName ? remedy : (haveRequestsFailed ? say.afterFailure : ifItShould)(remedy),
      })
  }
  for (const { link, isDescribed, what, remedy } of trial.bypasses.values())
    trial.report({ step: 'link', request: link, answer: what, warning: !isDescribed, remedy })
  for (const name of rememberProtocols(trial.options, trial.useSinceStart))
    if (!trial.options.description.compose)
      trial.report({ step: 'links', node: name, answer: say.speaksGrpc(name), ok: true, remedy: say.writeSpeaks(name) })
  // The description itself says that a host at an `https://` address uses TLS, and that is not the caller's choice.
  const unexplained = links.filter(({ call }) => !services.find(({ name }) => name === call.to)!.at?.isTls)
  for (const step of unreadSteps(trial, unexplained)) trial.report(step)
}

/** Says what each link carries that the tap can't read. The links of a survey pass no tap, so the bridge has read them. */
function unreadSteps({ useSinceStart, system }: RunningTrial, written: readonly WrittenLink[]): GivenStep[] {
  const all: UnreadLink[] = [
    ...written.map(({ link }) => ({ ...useSinceStart.of(link), link, isPart: useSinceStart.of(link).calls > 0 })),
    ...(system.containers?.links.seen() ?? []).flatMap((one) =>
      one.from === one.to ? [] : { ...one, link: `${one.from}->${one.to}`, isPart: one.protocol !== undefined },
    ),
  ]
  return all.flatMap((one) => {
    const [answer, remedy] = unreadSentences([one])
    return answer && remedy ? { step: 'links', answer, ok: true, remedy } : []
  })
}

/** Warns of each service that neither a request nor a link leads to. */
export function checkUnreached(trial: RunningTrial): void {
  const { services } = trial.options.description
  const linked = [...linksOf(services), ...trial.bypasses.values()].flatMap(({ link }) => endsOf(link))
  for (const { name, nodes, isWorker } of trial.plan.cluster.services) {
    const origin = services.some(takesVariables) && originOf(services.find((one) => one.name === name)!)
    const advice = isWorker ? ofWorkers.linkWorker : say.linkOrRemove
    if (!linked.includes(name) && !trial.sent.some(({ to }) => to === name))
      trial.report({
        step: 'link',
        node: nodes[0]!,
        answer: say.unreached(name),
        warning: true,
        remedy: origin ? message.thirdParties.run.listUnderCalls(name, originText(origin)) : advice(name),
      })
  }
}

const linksOf = (callers: readonly Service[]): WrittenLink[] =>
  callers.flatMap((service) => service.calls.map((call) => ({ service, call, link: `${service.name}->${call.to}` })))

/** Health checks don't count, unless a request asks for that route itself. */
export function isUsedByRequests({ routes, bytes }: Pick<Use, 'routes' | 'bytes'>, sent: readonly SentTo[]): boolean {
  const isSent = (route: string): boolean => sent.some((one) => one.route === route)
  return routes.size === 0 ? bytes > 0 : [...routes].some((route) => !isNamedAsCheck(route) || isSent(route))
}
