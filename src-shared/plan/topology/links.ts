/**
 * Where the traffic of a peer link travels in each system.
 *
 * In Faultline's own clusters the sender of a link opens its connection, which carries nothing else. Other systems use
 * connections in both directions. In etcd, a message from n1 to n2 mostly travels on a connection that n2 has opened,
 * in the direction of the answers. So a fault on the link n1 → n2 also needs a toxic on the proxy `n2-n1`, on its
 * downstream. Between services, only the caller has a proxy, whose downstream carries the answers.
 */
import { has } from '../capabilities'
import { clientToxics } from '../faults/proxy-calls'
import { groupNames } from '../load/loads'
import type { Plan } from '../plan'
import { type Call, isOnProxy } from '../schedule'
import { dials, serviceOf } from './services'

/** Completes calls on peer links for the plan's system. Other calls stay as they are. */
export function callsOn(plan: Pick<Plan, 'cluster' | 'loads'>, calls: readonly Call[]): Call[] {
  if (has(plan, 'one-way-connections')) return [...calls]
  const groups = groupNames(plan)
  return calls.flatMap((call) => {
    if (call.method === 'TAP') return fitsTap(plan.cluster, call) ? [call] : []
    const [root = '', proxies = '', proxy = '', kind, toxic] = call.path.split('/')
    const [from = '', to = ''] = proxy.split('-')
    if (!isOnProxy(call) || groups.includes(from)) return [call]
    const own = dials(plan.cluster, from, to) ? [call] : []
    if (kind !== 'toxics' || !dials(plan.cluster, to, from)) return own
    const path = [
      root,
      proxies,
      `${to}-${from}`,
      kind,
      ...(toxic === undefined ? [] : [clientToxics(toxic).down]),
    ].join('/')
    const body = call.body as { name?: string; stream?: string } | null
    const mirrored = body && {
      ...body,
      ...(body.name === undefined ? {} : { name: clientToxics(body.name).down }),
      ...(body.stream === undefined ? {} : { stream: 'downstream' }),
    }
    return [...own, { ...call, path, body: mirrored }]
  })
}

/** Whether the proxy of a call exists and has a tap. */
function fitsTap(cluster: Plan['cluster'], { path }: Call): boolean {
  const [from = '', to = ''] = path.split('-')
  const [caller, called] = [serviceOf(cluster, from), serviceOf(cluster, to)]
  return dials(cluster, from, to) && (!called || called !== caller)
}
