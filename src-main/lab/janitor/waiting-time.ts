/** Says for whom a place in the queue waits, and for how long. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Ahead } from './measuring'

const say = message.janitor

/** A measurement that has passed its expected end by less than this is probably cleaning up. */
const OVERDUE_MS = 30_000

/** @param ahead at least one */
export function waitingText(ahead: readonly Ahead[]): Text {
  const [{ pid, title }, others] = [ahead[0]!, ahead.length - 1]
  const whom = pid === process.pid ? say.waitingHere(others) : say.waitingFor(title, pid, others)
  return message.grammar.sentences([whom, startText(ahead)])
}

/** The time is in whole minutes, so that a terminal prints it once a minute. */
function startText(ahead: readonly Ahead[]): Text {
  const knownMs = ahead.reduce((sum, { leftMs }) => sum + Math.max(0, leftMs ?? 0), 0)
  const minutes = knownMs < 50_000 ? 0 : Math.round(knownMs / 60_000)
  const open = ahead.find(({ leftMs }) => leftMs === null || leftMs < -OVERDUE_MS)
  if (!open) return say.startsIn(minutes)
  const why = open.leftMs === null ? say.endUnknown(open.title) : say.overdue(open.title)
  return minutes === 0 ? why : message.grammar.sentences([why, say.startsAfter(minutes)])
}
