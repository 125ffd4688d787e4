/** Follows the messages of a request through their broker: which are still due, and why one was lost. */
import { calleeOf, callerOf, type FaultOnCall, restartedBy } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import type { MessageLoss, MessageRisk } from '@shared/vocabulary/call-by-call'
import { isDelivery, isPublish, nameKey, wasAccepted } from './calls'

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
 * Whether a consumer asks for an earlier message as a part of the request. If it doesn't get it, the message waits for the
 * next request, so its absence shows no loss.
 */
export function isFetched(delivery: SeenCall, calls: readonly SeenCall[]): boolean {
  const before = calls.slice(0, calls.indexOf(delivery))
  const isOwn = before.some((call) => isPublish(call) && call.message!.hash === delivery.message?.hash)
  return isDelivery(delivery) && !isOwn && before.some((call) => call.link === delivery.link && !call.message)
}

/** Whether a fault has kept a fetched message from its consumer, and the broker still has it. */
export const isLeftUnfetched = ({ calls }: Try): boolean =>
  calls.some(
    (call) =>
      call.isWithheld &&
      isFetched(call, calls) &&
      !hasRisk(call, 'auto-ack') &&
      !deliveriesOf(call, calls).some(wasTaken),
  )

/**
 * Returns the links whose consumers have lost their connections through a fault, and have not had their usual messages
 * since. Such a message may only be waiting for its consumer.
 *
 * @param usual the calls of the request without a fault
 * @param restarted the services that a fault has restarted, which ends the connections of all their callers
 */
export function linksAwaitingMessages(
  { calls }: { calls: readonly SeenCall[] },
  usual: readonly SeenCall[],
  restarted: readonly string[] = [],
): string[] {
  if (!calls.some((call) => call.message && (isDelivery(call) || wasAccepted(call)))) return []
  const wasBroken = (link: string): boolean =>
    restarted.includes(calleeOf(link)) || calls.some((call) => call.link === link && call.hitBy !== undefined)
  const taken = Map.groupBy(
    calls.filter((call) => wasTaken(call) || hasRisk(call, 'auto-ack')),
    nameKey,
  )
  const due = usual.filter((call) => call.isPushed && (taken.get(nameKey(call))?.length ?? 0) < call.nth!)
  return [...new Set(due.map(({ link }) => link))].filter(wasBroken)
}

/** A broker takes a message back if the connection ends before the acknowledgement. */
const wasTaken = ({ isPushed, hitBy, ending }: SeenCall): boolean =>
  isPushed === true && hitBy === undefined && ending !== 'cut' && ending !== 'given-up'

/**
 * Says what on the wire explains why these faults have lost an effect; empty = no message does.
 * @param usual the calls of the request without a fault
 */
export function explainLoss(
  faults: readonly FaultOnCall[],
  { calls }: Try,
  usual: readonly SeenCall[] = [],
): LostMessage[] {
  const restarted = restartedBy(faults.at(-1)!)
  if (restarted !== null) {
    const isToIt = ({ link }: SeenCall): boolean => calleeOf(link) === restarted
    // A service that publishes after its answer may find the broker gone.
    const due = usual.find((call) => isToIt(call) && isPublish(call))
    const isUnsent = due !== undefined && !calls.some((call) => isToIt(call) && call.message)
    return isUnsent ? [unconfirmed(due)] : lostInRestart(calls.filter(isToIt))
  }
  const hit = calls.findLast(({ hitBy }) => hitBy !== undefined)
  if (hit === undefined) return []
  // A transaction has no confirms.
  if (isPublish(hit) && hit.isWithheld && hit.transaction === undefined) return [unconfirmed(hit)]
  const [first, ...later] = calls.filter((call) => call.message && callerOf(call.link) === callerOf(hit.link))
  // What a service does before its first message is no work for one. If it has published first, it may have got a reply.
  if (first === undefined || !isDelivery(first) || first.atMs > hit.atMs) return []
  // After the fault, it may have put the message into a queue for retries.
  if (later.some((call) => isPublish(call) && call.atMs > hit.atMs && call.message!.hash === first.message!.hash))
    return []
  const last = later.findLast(isDelivery) ?? first
  const why = whyDropped(last)
  return why ? [{ why, link: last.link }] : []
}

const unconfirmed = (publish: SeenCall): LostMessage => ({
  why: hasRisk(publish, 'no-confirms') ? 'no-confirms' : 'unheeded-confirm',
  link: publish.link,
})

/** The risks of a message that its consumers have had explain nothing. */
function lostInRestart(calls: readonly SeenCall[]): LostMessage[] {
  const waiting = calls.filter(
    (call) => call.message && (isLeftWaiting(call, calls) || !deliveriesOf(call, calls).every(wasTaken)),
  )
  return LOST_IN_RESTART.flatMap((why) => {
    const call = waiting.find((one) => hasRisk(one, why))
    return call ? { why, link: call.link } : []
  })
}

/** @param delivery the last one that a consumer has had */
function whyDropped(delivery: SeenCall): MessageLoss | null {
  if (hasRisk(delivery, 'auto-ack')) return 'auto-ack'
  if (!delivery.isPushed || delivery.ending !== 'answered') return null
  return delivery.error === undefined ? 'early-ack' : 'rejected'
}

const hasRisk = ({ message }: SeenCall, risk: MessageRisk): boolean => message?.risks?.includes(risk) === true
