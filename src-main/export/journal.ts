/**
 * Reads when each fault began and ended elsewhere, and what shows that it acted, from what the engines report:
 *
 * - the `journal.json` of the Chaos Toolkit;
 * - the output of `kubectl get workflownodes,events -o json`, for a Workflow of Chaos Mesh;
 * - `{"faults": [{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}]}`, for anything
 *   else.
 */
import { FaultlineError } from '@shared/failure'
import { type FaultMoment, isObject, type Json, lastLine, listAt } from './journal-entries'
import { timeOf, timeText } from './journal-times'
import { momentsOfToolkit } from './journal-toolkit'
import { momentsOfWorkflow, type Wanted } from './journal-workflow'

/** @throws FaultlineError for a file in another format, of another experiment, or with times that can't be true */
export function readJournal(text: string, wanted: Wanted): FaultMoment[] {
  const json = parsed(text)
  const moments = Array.isArray(json['run'])
    ? momentsOfToolkit([...json['run'], ...listAt(json, 'rollbacks')])
    : Array.isArray(json['items'])
      ? momentsOfWorkflow(json['items'], wanted)
      : Array.isArray(json['faults'])
        ? json['faults'].map(ofAny)
        : null
  if (moments === null)
    throw new FaultlineError(
      'usage',
      'The journal has neither `run`, `items` nor `faults`.',
      '`faultline handbook beyond` shows what each engine reports.',
    )
  for (const moment of moments) check(moment, moments, wanted.ids)
  return moments
}

function parsed(text: string): Json {
  try {
    const json = JSON.parse(text) as unknown
    if (typeof json === 'object' && json !== null) return json as Json
  } catch (error) {
    throw new FaultlineError(
      'usage',
      `The journal is not JSON: ${error instanceof Error ? error.message : String(error)}`,
    )
  }
  throw new FaultlineError('usage', 'The journal is not a JSON object.')
}

function check(moment: FaultMoment, all: readonly FaultMoment[], ids: readonly string[]): void {
  const { id, requestedMs, effectiveMs, endedMs } = moment
  if (!ids.includes(id))
    throw new FaultlineError(
      'usage',
      `The journal has a fault ${lastLine(id)}, which is not in the plan.`,
      `The plan's faults are ${ids.join(', ')}.`,
    )
  const first = all.find((other) => other.id === id)!
  if (first !== moment)
    throw new FaultlineError(
      'usage',
      `The journal has ${id} twice: at ${timeText(first.requestedMs)} and at ${timeText(requestedMs)}.`,
      'Keep the entry that belongs to this history.',
    )
  const lastMs = Math.min(effectiveMs, endedMs ?? Infinity)
  if (lastMs < requestedMs)
    throw new FaultlineError(
      'usage',
      `In the journal, ${id} ended at ${timeText(lastMs)}, before it began at ${timeText(requestedMs)}.`,
      'Check the order of both times, and their time zones.',
    )
}

/** Whoever writes such a journal states that the fault was injected. */
function ofAny(fault: unknown, index: number): FaultMoment {
  const place = `faults[${index}]`
  if (!isObject(fault) || !['string', 'number'].includes(typeof fault['id']))
    throw new FaultlineError(
      'usage',
      `The journal has no fault with an id in ${place}.`,
      'Write each fault like `{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}`.',
    )
  const { id, began, ended = null } = fault
  // Other keys may be notes. But under another name, the end would be missed without a word.
  const otherEnd = Object.keys(fault).find((key) => key !== 'ended' && /^(?:end|until|stop|finish|to$)/i.test(key))
  if (ended === null && otherEnd !== undefined)
    throw new FaultlineError('usage', `The journal has the unknown key "${otherEnd}" in ${place}.`, 'Call it `ended`.')
  const beganMs = timeOf(began, `${place}.began`)
  return {
    id: String(id),
    requestedMs: beganMs,
    effectiveMs: beganMs,
    endedMs: ended === null ? null : timeOf(ended, `${place}.ended`),
    evidence: { kind: 'applied', text: 'the journal states it' },
  }
}
