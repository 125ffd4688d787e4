/** Follows the messages of a request through their broker: which are still due, and why one was lost. */
import { calleeOf, callerOf, type FaultOnCall, restartedBy } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import type { MessageLoss, MessageRisk } from '@shared/vocabulary/call-by-call'
import { isDelivery, isPublish, wasAccepted } from './calls'

export interface LostMessage {
  why: MessageLoss
  /** on which it shows */
  link: string
}

/** A broker writes a persistent message to disk only some time later, and a confirm would wait for that. */
const LOST_IN_RESTART: readonly MessageRisk[] = ['transient-queue', 'transient-message', 'no-confirms']

const deliveriesOf = ({ message }: SeenCall, calls: readonly SeenCall[]): SeenCall[] =>
  calls.filter((call) => isDelivery(call) && call.message!.hash === message!.hash)

/** Whether a call publishes a message that no consumer gets during these calls. */
export const isLeftWaiting = (call: SeenCall, calls: readonly SeenCall[]): boolean =>
  isPublish(call) && deliveriesOf(call, calls).length === 0

/**
 * Returns the links whose consumers have lost their connections through a fault, and have not had their usual messages
 * since. Such a message may only be waiting for its consumer.
 *
 * @param usual the calls of the request without a fault
 */
export function linksAwaitingMessages({ calls }: { calls: readonly SeenCall[] }, usual: readonly SeenCall[]): string[] {
  const hits = calls.filter(({ hitBy }) => hitBy !== undefined)
  if (!calls.some((call) => call.message && (isDelivery(call) || wasAccepted(call)))) return []
  const due = Map.groupBy(
    usual.filter(({ isPushed }) => isPushed),
    ({ link }) => link,
  )
  return [...due].flatMap(([link, { length }]) => {
    const received = calls.filter((call) => call.isPushed && call.link === link && call.hitBy === undefined)
    return hits.some((hit) => hit.link === link) && received.length < length ? link : []
  })
}

/** Whether the caller of a link has made no call on it since a fault has hit one. */
export function hasStayedAway(link: string, calls: readonly SeenCall[]): boolean {
  const own = calls.filter((call) => call.link === link)
  const hit = own.findLast(({ hitBy }) => hitBy !== undefined)
  return hit !== undefined && own.every(({ connection }) => connection <= hit.connection)
}

/** Says what on the wire explains why these faults have lost an effect; empty = no message does. */
export function explainLoss(faults: readonly FaultOnCall[], { calls }: Try): LostMessage[] {
  const restarted = restartedBy(faults.at(-1)!)
  if (restarted !== null) return lostInRestart(calls.filter(({ link }) => calleeOf(link) === restarted))
  const hit = calls.findLast(({ hitBy }) => hitBy !== undefined)
  if (hit === undefined) return []
  if (isPublish(hit) && hit.isWithheld)
    return [{ why: hasRisk(hit, 'no-confirms') ? 'no-confirms' : 'unheeded-confirm', link: hit.link }]
  const delivery = calls.findLast((call) => isDelivery(call) && callerOf(call.link) === callerOf(hit.link))
  const why = delivery && whyDropped(delivery)
  return why ? [{ why, link: delivery.link }] : []
}

const lostInRestart = (calls: readonly SeenCall[]): LostMessage[] =>
  LOST_IN_RESTART.flatMap((why) => {
    const call = calls.find((one) => hasRisk(one, why))
    return call ? { why, link: call.link } : []
  })

/** @param delivery the last one that a consumer has had */
function whyDropped(delivery: SeenCall): MessageLoss | null {
  if (hasRisk(delivery, 'auto-ack')) return 'auto-ack'
  if (!delivery.isPushed || delivery.ending !== 'answered') return null
  return delivery.error === undefined ? 'early-ack' : 'rejected'
}

const hasRisk = ({ message }: SeenCall, risk: MessageRisk): boolean => message?.risks?.includes(risk) === true
