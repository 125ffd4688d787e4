/**
 * Reads when each fault began and ended elsewhere, from what the engines report:
 *
 * - the `journal.json` of the Chaos Toolkit;
 * - the output of `kubectl get workflownodes -o json`, for a Workflow of Chaos Mesh;
 * - `{"faults": [{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}]}`, for anything
 *   else.
 */
import { FaultlineError } from '@shared/failure'
import { faultTemplate } from './chaos-mesh'

export interface FaultMoment {
  /** id of the fault in the plan */
  id: string
  /** when the engine began to inject it, and when it had; ms since 1970 */
  requestedMs: number
  effectiveMs: number
  /** null = it never ended, or nobody knows */
  endedMs: number | null
  /** why it could not be injected; absent = it was */
  failure?: string
  /** symbolic name in the plan's calls → node */
  roles?: Record<string, string>
}

/** @param ids of the plan's faults. @throws FaultlineError for a file in another format */
export function readJournal(text: string, ids: readonly string[]): FaultMoment[] {
  const json = parsed(text)
  const moments = Array.isArray(json['run'])
    ? ofToolkit([...json['run'], ...listIn(json['rollbacks'])])
    : Array.isArray(json['items'])
      ? ofWorkflow(json['items'], ids)
      : Array.isArray(json['faults'])
        ? json['faults'].map(ofAny)
        : null
  if (moments === null)
    throw new FaultlineError(
      'usage',
      'The journal has neither `run`, `items` nor `faults`.',
      '`faultline handbook beyond` shows what each engine reports.',
    )
  const unknown = moments.find(({ id }) => !ids.includes(id))
  if (unknown)
    throw new FaultlineError(
      'usage',
      `The journal has a fault ${unknown.id}, and the plan has none.`,
      `The plan's faults are ${ids.join(', ')}.`,
    )
  return moments
}

type Json = Record<string, unknown>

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

const listIn = (value: unknown): Json[] => (Array.isArray(value) ? (value as Json[]) : [])
const partOf = (value: unknown, key: string): Json => ((value as Json | null)?.[key] ?? {}) as Json

/** Each action that calls `faults.py` is named by its arguments. */
function ofToolkit(activities: readonly Json[]): FaultMoment[] {
  const moments = new Map<string, FaultMoment>()
  for (const activity of activities) {
    const [script, action, id, step] = listIn(partOf(partOf(activity, 'activity'), 'provider')['arguments']).map(String)
    if (script !== 'faults.py') continue
    const { stdout, stderr, status } = partOf(activity, 'output') as {
      stdout?: string
      stderr?: string
      status?: number
    }
    const endMs = timeOf(activity['end'])
    if (action === 'begin' && step === '0' && id !== undefined) {
      const failure =
        activity['status'] === 'succeeded' && status === 0 ? {} : { failure: lastLine(stderr) ?? 'the action failed' }
      moments.set(id, {
        id,
        requestedMs: timeOf(activity['start']),
        effectiveMs: endMs,
        endedMs: null,
        ...failure,
        ...rolesIn(stdout),
      })
    } else if (action === 'end' && status === 0) {
      for (const moment of id === undefined ? moments.values() : [moments.get(id)]) if (moment) moment.endedMs ??= endMs
    }
  }
  return [...moments.values()]
}

const lastLine = (text: string | undefined): string | null => text?.trim().split('\n').at(-1) || null

function rolesIn(text: string | undefined): Pick<FaultMoment, 'roles'> {
  try {
    return { roles: JSON.parse(text ?? '') as Record<string, string> }
  } catch {
    return {}
  }
}

/** The node of a fault ends at its deadline. Times are in whole seconds. */
function ofWorkflow(items: readonly Json[], ids: readonly string[]): FaultMoment[] {
  return ids.flatMap((id) => {
    const spec = items
      .map((item) => partOf(item, 'spec'))
      .find(({ templateName }) => templateName === faultTemplate(id))
    if (!spec) return []
    const beganMs = timeOf(spec['startTime'])
    return [
      { id, requestedMs: beganMs, effectiveMs: beganMs, endedMs: spec['deadline'] ? timeOf(spec['deadline']) : null },
    ]
  })
}

function ofAny(fault: unknown): FaultMoment {
  const { id, began, ended } = fault as Json
  if (typeof id !== 'string') throw new FaultlineError('usage', 'A fault in the journal has no id.')
  const beganMs = timeOf(began)
  return {
    id,
    requestedMs: beganMs,
    effectiveMs: beganMs,
    endedMs: ended === undefined || ended === null ? null : timeOf(ended),
  }
}

/** Times without a zone are UTC, as older versions of the Chaos Toolkit write them. */
function timeOf(value: unknown): number {
  const text = String(value)
  const ms = Date.parse(/[zZ]|[+-]\d\d:?\d\d$/.test(text) ? text : `${text}Z`)
  if (Number.isNaN(ms))
    throw new FaultlineError(
      'usage',
      `The journal has no valid time where ${JSON.stringify(value) ?? 'nothing'} stands.`,
      'Write times like 2026-12-24T10:00:05Z.',
    )
  return ms
}
