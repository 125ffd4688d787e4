/** Gets single requests ready to be sent, each with things of its own to work on. */
import type { NamedWorkload } from '@shared/descriptions/named/request'
import type { Plan } from '@shared/plan/plan'
import { entryNodes } from '@shared/plan/topology/services'
import type { RequestAttempt, SeenAnswer } from '@shared/run/records/attempt'
import type { Cluster } from '../../cluster/cluster'
import { type HeldRequest, NamedSender } from '../../load/named/sender'
import type { UsualAnswers } from '../../load/named/usual-answers'

/** The request that another one needs, and why it has failed. */
export type Unprepared = NonNullable<RequestAttempt['unprepared']>

/** @param cluster is ready */
export function createSender(plan: Plan, cluster: Cluster, usual?: UsualAnswers): NamedSender {
  const entries = entryNodes(plan).map((id) => ({ id, port: cluster.clientPort(plan.loads[0]!.name, id) }))
  const workload = cluster.system.clients.described as NamedWorkload
  return new NamedSender(workload, entries, (what) => cluster.broken(what), cluster.lab.hide, usual)
}

/** Sends all that a request needs, and returns it with its values. Only logins are used again. */
export async function prepareRequest(
  sender: NamedSender,
  name: string,
  send: (needed: HeldRequest) => Promise<Pick<SeenAnswer, 'outcome' | 'error'>>,
  varied?: number,
): Promise<HeldRequest | Unprepared> {
  sender.forget({ keepsSetup: true })
  for (;;) {
    const request = sender.hold(name, varied)
    if (request.name === name) return request
    const { outcome, error } = await send(request)
    if (outcome === 'ok') continue
    sender.forget({ keepsSetup: false })
    return { request: request.name, error: error ?? outcome }
  }
}
