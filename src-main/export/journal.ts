/**
 * Reads when each fault began and ended elsewhere, and what shows that it acted, from what the engines report:
 *
 * - the `journal.json` of the Chaos Toolkit;
 * - the output of `kubectl get workflownodes,events -o json`, for a Workflow of Chaos Mesh;
 * - `{"faults": [{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}]}`, for anything
 *   else.
 */
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type JournalMoment, isObject, type JsonObject, lastLine, listAt } from './journal-entries'
import { timeOf, timeText } from './journal-times'
import { momentsOfToolkit } from './journal-toolkit'
import { momentsOfWorkflow, type WantedExperiment } from './journal-workflow'

const say = message.journals

/** @throws FaultlineError for a file in another format, of another experiment, or with times that can't be true */
export function readJournal(text: string, wanted: WantedExperiment): JournalMoment[] {
  const json = parsed(text)
  const moments = Array.isArray(json['run'])
    ? momentsOfToolkit([...json['run'], ...listAt(json, 'rollbacks')])
    : Array.isArray(json['items'])
      ? momentsOfWorkflow(json['items'], wanted)
      : Array.isArray(json['faults'])
        ? json['faults'].map(ofAny)
        : null
  if (moments === null) throw new FaultlineError('usage', say.unknownFormat, say.seeHandbook)
  for (const moment of moments) check(moment, moments, wanted.ids)
  return moments
}

function parsed(text: string): JsonObject {
  try {
    const json = JSON.parse(text) as unknown
    if (typeof json === 'object' && json !== null) return json as JsonObject
  } catch (error) {
    throw new FaultlineError('usage', say.notJson(messageOf(error)))
  }
  throw new FaultlineError('usage', say.notObject)
}

function check(moment: JournalMoment, all: readonly JournalMoment[], ids: readonly string[]): void {
  const { id, requestedMs, effectiveMs, endedMs } = moment
  if (!ids.includes(id)) throw new FaultlineError('usage', say.unknownFault(lastLine(id)), say.planFaults(ids))
  const first = all.find((other) => other.id === id)!
  if (first !== moment)
    throw new FaultlineError('usage', say.twice(id, timeText(first.requestedMs), timeText(requestedMs)), say.keepOne)
  const lastMs = Math.min(effectiveMs, endedMs ?? Infinity)
  if (lastMs < requestedMs)
    throw new FaultlineError('usage', say.endsBeforeStart(id, timeText(lastMs), timeText(requestedMs)), say.checkOrder)
}

/** Whoever writes such a journal states that the fault was injected. */
function ofAny(fault: unknown, index: number): JournalMoment {
  const place = `faults[${index}]`
  if (!isObject(fault) || !['string', 'number'].includes(typeof fault['id']))
    throw new FaultlineError('usage', say.noId(place), say.writeFault)
  const { id, began, ended = null } = fault
  // Other keys may be notes. But under another name, the end would be missed without a word.
  const otherEnd = Object.keys(fault).find((key) => key !== 'ended' && /^(?:end|until|stop|finish|to$)/i.test(key))
  if (ended === null && otherEnd !== undefined)
    throw new FaultlineError('usage', say.unknownKey(otherEnd, place), say.callItEnded)
  const beganMs = timeOf(began, `${place}.began`)
  return {
    id: String(id),
    requestedMs: beganMs,
    effectiveMs: beganMs,
    endedMs: ended === null ? null : timeOf(ended, `${place}.ended`),
    evidence: { kind: 'applied', text: say.evidence.stated },
    isStated: true,
  }
}
