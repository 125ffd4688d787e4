/** Chooses the faults to try on a request: on each of its calls, and then on those that only a fault brings about. */
import {
  calleeOf,
  callerOf,
  canKill,
  type CallByCall,
  type CallFaultKind,
  type FaultOnCall,
  isLoss,
  userLink,
  victimOf,
} from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { SeenCall } from '@shared/run/records/attempt'
import { hasFoundWork, ownCalls } from './background'
import {
  callKey,
  callsApplication,
  commitOf,
  isDelivery,
  isInTransaction,
  isPublish,
  nameKey,
  wasAccepted,
  wayOf,
} from './calls'
import type { Footprint } from './footprint'
import { isFetched, isLeftWaiting } from './messages'
import { isHarmless } from './outcome'
import { faultsKey, type Trial } from './trial'

/** The tap notes the end of a stream after it has passed it on, so the user may have the answer by then. */
const NOTED_WITHIN_MS = 30

export interface Choosing {
  section: CallByCall
  footprint: Footprint
  /** its name, and the service that gets it */
  request: { name: string; to: string | null }
  cluster: Plan['cluster']
}

/** Returns all sets of faults that the trials so far call for, tried or not. Single faults come before pairs. */
export function candidatesOf(trials: readonly Trial[], choosing: Choosing): FaultOnCall[][] {
  const { faults: given, also = [], orSimilar } = choosing.section
  const singles = faultsOn(choosing.footprint.calls, choosing.footprint.calls, choosing).map((fault) => [fault])
  const others = [...lateAnswers(singles.flat(), choosing), ...restartsOf(choosing)].map((fault) => [fault])
  if (given === null) return [...singles, ...others, ...pairsOf(trials, choosing)]
  // The given faults come first, so their trial is the first.
  const further = trials.length > 0 ? also.map((fault) => [fault]) : []
  if (!orSimilar || trials[0]?.state !== 'not_hit') return [given, ...further]
  const similar = singles.filter(
    ([one]) => isSimilar(one!, given[0]!) && faultsKey([{ ...given[0]!, ...one! }]) !== faultsKey(given),
  )
  const all = [given, ...further, ...similar.map(([one]) => [{ ...given[0]!, ...one! }])]
  return [...new Map(all.map((faults) => [faultsKey(faults), faults])).values()]
}

export const isSimilar = (a: FaultOnCall, b: FaultOnCall): boolean =>
  a.fault === b.fault && callerOf(a.link) === callerOf(b.link)

/**
 * A kill costs a restart, so it is tried only where work may be left behind: after a call that changes something for
 * good, or that hands a job to a worker, and before the first change that a consumer makes for a message. Inside a
 * transaction, a kill does what a lost connection does.
 */
function faultsOn(made: readonly SeenCall[], among: readonly SeenCall[], choosing: Choosing): FaultOnCall[] {
  const { section, footprint, cluster } = choosing
  // A caller that is starting makes these for itself, and not for the request.
  const calls = made.filter(({ isOfStart }) => !isOfStart)
  const on = (fault: CallFaultKind, isChosen: (call: SeenCall) => boolean | undefined): FaultOnCall[] =>
    calls
      .filter(isChosen)
      .map(({ link, call, nth }) => ({ link, call, nth: nth!, fault }))
      .filter((one) => victimOf(one) === null || (footprint.effects.length > 0 && canKill(cluster, victimOf(one)!)))
      .map((one) => (section.as !== 'reset' && isLoss(fault) ? { ...one, as: section.as } : one))
  const isPoll = (call: SeenCall): boolean => hasFoundWork(call, footprint.background)
  const hasAnswer = ({ ending }: SeenCall): boolean => ending !== 'sent'
  const isLasting = (call: SeenCall): boolean =>
    isPoll(call) ||
    ((call.isChanging || footprint.writes.includes(call)) && wasAccepted(call) && !isInTransaction(call, among))
  const isAcknowledged = (call: SeenCall): boolean => call.isPushed === true && hasAnswer(call)
  const firstWork = new Set(footprint.writes.filter(isDelivery).map((delivery) => firstWorkFor(delivery, footprint)))
  return [
    // Before its answer, a poll that will find something can't be told from the others.
    ...on('lost-call', (call) => !call.isPushed && !isPoll(call)),
    ...on('lost-answer', (call) => !call.isPushed && hasAnswer(call)),
    ...on('refused-publish', (call) => isPublish(call) && hasAnswer(call) && !call.message?.isUnrefusable),
    ...on('lost-delivery', ({ isPushed }) => isPushed),
    ...on('lost-ack', isAcknowledged),
    ...on('kill-before', (call) => firstWork.has(call)),
    ...on('kill-caller', (call) => !call.isPushed && hasAnswer(call) && isLasting(call)),
    ...on('kill-before-ack', isAcknowledged),
    ...on(
      'restart-broker',
      (call) => isAcknowledged(call) && footprint.calls.includes(call) && !isFetched(call, among),
    ),
  ]
}

/** Many callers repeat a call only after their timeout. Its first attempt has acted all the same. */
function lateAnswers(singles: readonly FaultOnCall[], { section, footprint }: Choosing): FaultOnCall[] {
  const writes = new Set(
    footprint.calls.filter((call) => call.isChanging || footprint.writes.includes(call)).map(callKey),
  )
  return singles
    .filter(
      (one) => one.fault === 'lost-answer' && !one.as && section.late.includes(one.link) && writes.has(callKey(one)),
    )
    .map((one) => ({ ...one, as: 'silence' }))
}

const firstWorkFor = (delivery: SeenCall, { writes }: Footprint): SeenCall | undefined =>
  writes.slice(writes.indexOf(delivery) + 1).find((call) => callerOf(wayOf(call)) === callerOf(delivery.link))

/**
 * Restarts each application that has confirmed a change, and each broker in which a message is left waiting, if a
 * reading request can show that it has forgotten it.
 */
function restartsOf({ request, footprint, cluster }: Choosing): FaultOnCall[] {
  if (footprint.views.length === 0) return []
  // The restart begins with the user's answer. It would only lose a later call, as a fault on that call does.
  const answeredMs = footprint.example.answer.tookMs
  const isConfirmed = ({ atMs, tookMs, stream }: SeenCall): boolean =>
    atMs < answeredMs && atMs + tookMs <= answeredMs + (stream === undefined ? 0 : NOTED_WITHIN_MS)
  const keeping = footprint.writes.filter(
    (call) => (callsApplication(call) && isConfirmed(call)) || isLeftWaiting(call, footprint.calls),
  )
  const calls = [{ link: userLink(request.to!), call: request.name }, ...keeping]
  return [...Map.groupBy(calls, ({ link }) => calleeOf(link))].flatMap(([service, [first]]) =>
    canKill(cluster, service) ? { link: first!.link, call: first!.call, nth: 1, fault: 'restart-callee' } : [],
  )
}

/**
 * Adds a second fault to each harmless one after which new calls were made, such as a retry or a fallback. So a pair
 * has the fewest faults: its first one alone shows nothing, and without it the second call is not made.
 */
function pairsOf(trials: readonly Trial[], choosing: Choosing): FaultOnCall[][] {
  const pairs = new Map<string, FaultOnCall[]>()
  const usual = new Set(choosing.footprint.calls.map(callKey))
  const opaqueWrites = new Set(choosing.footprint.writes.filter(({ kind }) => kind === 'opaque').map(nameKey))
  const mayChange = (call: SeenCall): boolean => call.isChanging === true || opaqueWrites.has(nameKey(call))
  for (const { faults, attempts, state } of trials) {
    const [first] = faults
    // After a kill, the new calls are those of the start.
    if (faults.length > 1 || victimOf(first!) !== null || !isHarmless(state)) continue
    const calls = ownCalls(attempts.at(-1)!.first!, choosing.footprint.background)
    const hit = calls.find(({ hitBy }) => hitBy !== undefined)
    const later = hit ? calls.slice(calls.indexOf(hit) + 1) : []
    const isRetry = (call: SeenCall): boolean => nameKey(call) === nameKey(first!)
    const isMore = later.some((call) => isRetry(call) && !usual.has(callKey(call)))
    const retry = isMore ? later.find(isRetry) : undefined
    const unusual = later.filter((call) => !isRetry(call) && !usual.has(callKey(call)))
    // A new connection is set up as a whole too.
    const setUp = unusual.filter(({ kind }) => kind === 'housekeeping')
    const work = unusual.filter((call) => !setUp.includes(call))
    const chosen = new Set([retry, setUp[0], ...oneForEachTransaction(work, calls)])
    const added = later.filter((call) => chosen.has(call))
    for (const second of faultsOn(added, calls, choosing)) {
      const isChanging = added.some((call) => callKey(call) === callKey(second) && mayChange(call))
      if (!isChanging && second.fault !== 'lost-call') continue
      // What a second fault does depends on the first one only if that has changed something.
      const key = `${isChanging && mayChange(hit!) ? first!.fault : ''} ${faultsKey([second])}`
      if (!pairs.has(key)) pairs.set(key, [first!, second])
    }
  }
  return [...pairs.values()].filter((pair) => !isKillOnly(pair))
}

/** The retry of a call that never arrived leaves what the call itself does, so a kill after it shows nothing new. */
const isKillOnly = ([first, second]: readonly FaultOnCall[]): boolean =>
  first!.fault === 'lost-call' && second!.fault === 'kill-caller' && nameKey(second!) === nameKey(first!)

/** A transaction fails as a whole, so its first write stands for its other statements. A clean-up can have dozens. */
function oneForEachTransaction(some: readonly SeenCall[], among: readonly SeenCall[]): SeenCall[] {
  const transactions = Map.groupBy(some, (call) => commitOf(call, among) ?? call)
  return [...transactions].flatMap(([last, all]) => {
    const statements = all.filter((call) => call !== last)
    const first = statements.find(({ isChanging }) => isChanging) ?? statements[0]
    return all.filter((call) => call === first || call === last)
  })
}
