/**
 * Translates faults on single calls into `HTTPChaos`, one object for each service that is called.
 *
 * Chaos Mesh puts a proxy in front of one port of the pod. Its rules know the method and the path of a call, but not
 * its caller, and apply to every call that matches. It can replace a status only after the service has answered.
 */
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import { type Selection, selectionOf } from '@shared/plan/faults/call-hook'
import { parseRoute } from '@shared/protocols/route'
import { linksToCalled } from '@shared/plan/faults/single-calls'
import { requestsSent } from '@shared/workload/workload'
import { combined, onlyNotes, type ChaosContext, type Translation } from './chaos-mesh-objects'
import type { ServiceLink } from './service-pods'
import type { DeployedService } from './target'

const say = message.exporting.chaosMesh

interface ErrorValues extends Partial<Selection> {
  status: number
  /** ms */
  retryAfter: number | null
}

export function errorAnswers({ status, retryAfter, ...selection }: ErrorValues, context: ChaosContext): Translation {
  const headers = retryAfter === null ? {} : { headers: { 'Retry-After': String(retryAfter / 1_000) } }
  return onCalls('Response', { replace: { code: status, ...headers } }, selection, context, say.callArrives)
}

/** Returns the translation of `lost-call` or `lost-answer`. A delay would pass the message on in the end, so it is no silence. */
export const lostAt =
  (target: 'Request' | 'Response') =>
  ({ as, ...selection }: Partial<Selection> & { as: string }, context: ChaosContext): Translation => {
    if (as === 'silence') return say.noSilence
    if (as === '200') return say.noOtherBody
    if (as === 'reset') return onCalls(target, { abort: true }, selection, context, say.aborts)
    return onCalls(target, { replace: { code: Number(as) } }, selection, context, say.keepsBody)
  }

function onCalls(
  target: 'Request' | 'Response',
  action: object,
  selection: Partial<Selection>,
  context: ChaosContext,
  note: Text,
): Translation {
  const { share, route, statement, first, nth } = selectionOf(selection)
  if (share < 1) return say.noShare
  if (first !== null || nth !== null) return say.noCounting
  const { drawn, pods } = context
  const links = pods.serviceLinks(linksToCalled(drawn)).filter(isCall)
  const calls = links.filter(({ to }) => to.service.speaks === 'http')
  // Without a route, a lost message also hits the statements on the links of its target.
  const hitsStatements = 'abort' in action && route === null && calls.length < links.length
  if (statement !== null || hitsStatements) return say.onlyHttp
  const { method, segments, operations } = parseRoute(route ?? '/*')
  if (operations.length > 0) return say.noOperations
  const path = segments.map((segment) => segment ?? '*').join('/')
  const rule = { target, ...(method && { method }), path, ...action }
  const objects = pods.byService(calls.flatMap(({ to }) => to.nodes)).map(({ service, selected, changed }) => {
    if (isText(selected)) return selected
    if (service.port === null) return say.noPort(service.name)
    return {
      objects: [{ kind: 'HTTPChaos' as const, spec: { ...selected, port: service.port, ...rule } }],
      changed: [...changed, ...furtherCalls(service, calls, context)],
    }
  })
  const ofPath = [
    ...(path === '/*' ? [say.hitsProbes] : []),
    ...(segments.includes(null) ? [say.widerPath(path)] : []),
    ...(path.endsWith('*') || path === '/' ? [] : [say.exactPath(path)]),
  ]
  return combined([onlyNotes([note, say.newConnections, ...ofPath]), ...objects])
}

const isCall = ({ from, to }: ServiceLink): boolean => from.service.calls.includes(to.service.name)

/** Says which calls get the error at a service besides the planned ones. */
function furtherCalls(service: DeployedService, planned: readonly ServiceLink[], { plan, pods }: ChaosContext): Text[] {
  const { name, port } = service
  const isPlanned = (caller: DeployedService): boolean =>
    planned.some(({ from, to }) => from.service === caller && from.isAll && to.service === service)
  const callers = pods.services
    .filter((other) => other.calls.includes(name) && !isPlanned(other))
    .map((one) => one.name)
  const onSamePort = pods.services
    .filter((other) => service.calls.includes(other.name) && other.port === port)
    .map((one) => one.name)
  return [
    ...(callers.length > 0 ? [say.otherCallers(name, callers)] : []),
    ...(requestsSent(plan).some(({ to }) => to === name) ? [say.hitsUsers(name)] : []),
    ...(onSamePort.length > 0 ? [say.ownCalls(name, onSamePort, port!)] : []),
  ]
}
