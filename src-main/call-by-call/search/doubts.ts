/** Finds the reasons for which a confirmed difference may be harmless. With any of them, a finding is only a risk. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { SeenCall, Try } from '@shared/run/records/attempt'
import { type Background, ownCalls } from './background'
import { briefName, callsApplication, nameKey, wasAccepted, writtenTable } from './calls'
import { type Footprint, otherEffects } from './footprint'
import { isNamedInPassing } from './incidental'
import type { Suspicion } from './outcome'

const say = message.footprints.doubts

const NAMED_MAX = 3

/** Returns a sentence for each reason. */
export function doubtsAbout(suspicion: Suspicion, sent: Try, footprint: Footprint, background: Background): Text[] {
  const { kind, subjects } = suspicion
  if (kind === 'wrong-answer') return []
  const usual = new Set(footprint.example.calls.map(nameKey))
  const changes = ownCalls(sent, background).filter((call) => call.isChanging && !call.isEmpty && wasAccepted(call))
  const unusual = changes.filter((call) => !usual.has(nameKey(call)) && !call.isOfStart && isWork(call))
  const starting = changes.filter((call) => usual.has(nameKey(call)) && call.isOfStart)
  const waiting = otherEffects(sent, footprint, background).filter(
    (one) => one.kind === 'added' && !isNamedInPassing(one, sent),
  )
  const isUnread = kind !== 'lost' && subjects.every((one) => one.kind === 'calls' || one.kind === 'increments')
  const doubts: Text[] = []
  if (isUnread) doubts.push(say.onlyCalls(few(subjects.map(({ at }) => calleeOf(at)))))
  if (kind === 'done-twice' && starting[0])
    doubts.push(say.atStart(callerOf(starting[0].link), briefName(starting[0].call)))
  if (unusual.length > 0) doubts.push(say.otherCalls(few(unusual.map(({ call }) => briefName(call)))))
  if (kind !== 'done-twice' && waiting.length > 0) doubts.push(say.waiting(few(waiting.map(({ name }) => name))))
  return doubts
}

/** Whether a changing call may undo or replace a step, unlike a `COMMIT` or a line in a log. */
function isWork(call: SeenCall): boolean {
  const table = writtenTable(call.call)
  return (
    callsApplication(call) ||
    (table !== '' && !isNamedInPassing({ at: calleeOf(call.link), name: table }, { calls: [] }))
  )
}

const few = (names: readonly string[]): string[] => [...new Set(names)].slice(0, NAMED_MAX)
