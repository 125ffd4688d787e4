/** Finds the reasons for which a confirmed difference may be harmless. With any of them, a finding is only a risk. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { traitsOf } from '@shared/protocols/protocols'
import { ownCalls } from './background'
import { briefName, isDelivery, nameKey, wasAccepted } from './calls'
import { type Footprint, leftOver } from './footprint'
import type { Suspicion } from './suspicion'

const say = message.footprints.doubts

const NAMED_MAX = 3

/** Returns a sentence for each reason. */
export function doubtsAbout({ kind, subjects }: Suspicion, sent: Try, footprint: Footprint): Text[] {
  if (kind === 'wrong-answer') return []
  const unusual = unusualChanges(sent, footprint)
  const starting = changesIn(sent, footprint).find((call) => call.isOfStart && isUsual(call, footprint))
  const waiting = leftOver(sent, footprint)
  const isUnread = kind !== 'lost' && subjects.every((one) => one.kind === 'calls')
  const doubts: Text[] = []
  if (isUnread) doubts.push(say.onlyCalls(few(subjects.map(({ at }) => calleeOf(at)))))
  if (kind === 'done-twice' && starting) doubts.push(say.atStart(callerOf(starting.link), briefName(starting.call)))
  if (unusual.length > 0) doubts.push(say.otherCalls(few(unusual.map(({ call }) => briefName(call)))))
  if (kind !== 'done-twice' && waiting.length > 0) doubts.push(say.waiting(few(waiting.map(({ name }) => name))))
  return doubts
}

/**
 * Returns the calls that only the fault has led to, and that may undo or replace a step. A lock or a cache doesn't, and
 * neither do the messages with which a worker announces that it has lost its broker and is back.
 */
export function unusualChanges(sent: Try, footprint: Footprint): SeenCall[] {
  const hits = sent.calls.filter(({ hitBy }) => hitBy !== undefined)
  const isAnnouncement = (call: SeenCall): boolean =>
    hits.some((hit) => isDelivery(hit) && hit.link === call.link && hit.message!.hash !== call.message?.hash)
  return changesIn(sent, footprint).filter(
    (call) =>
      call.kind === 'write' &&
      !call.isOfStart &&
      !isUsual(call, footprint) &&
      !isAnnouncement(call) &&
      traitsOf(call.protocol).dataIn !== 'keys',
  )
}

const changesIn = (sent: Try, { background }: Footprint): SeenCall[] =>
  ownCalls(sent, background).filter((call) => call.isChanging && !call.isEmpty && wasAccepted(call))

const isUsual = (call: SeenCall, { example }: Footprint): boolean =>
  example.calls.some((one) => nameKey(one) === nameKey(call))

const few = (names: readonly string[]): string[] => [...new Set(names)].slice(0, NAMED_MAX)
