/** The steps of `system try` that read each declared check, for the requests that the trial has sent. */
import { message } from '@shared/languages/message'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { DeclaredCheck, Question } from '@shared/descriptions/checks/check'
import type { TrialStep } from '@shared/descriptions/trial'
import { type ReadingContext, takeCheckReadings } from '../../checks/readings'
import type { Subjects } from '../../checks/subjects'
import type { TrialSteps } from './steps'

const say = message.declaredChecks.trial

/**
 * A check that nobody has written gives at most a warning, and no step if it has nothing to read.
 * @returns whether no step failed
 */
export async function tryChecks(
  steps: Pick<TrialSteps, 'report' | 'isAborted' | 'lab'>,
  checks: readonly DeclaredCheck[],
  subjects: Subjects,
  where: Pick<ReadingContext, 'nodes' | 'data'>,
): Promise<boolean> {
  if (checks.length === 0) return true
  const context: ReadingContext = {
    ...where,
    now: () => performance.now() * 1e6,
    isHalted: () => steps.isAborted(),
    onBroken: () => undefined, // its requests have shown that
    onCredential: steps.lab.hide,
  }
  const readings = await takeCheckReadings(subjects, context, checks)
  if (steps.isAborted()) return false
  const all = checks.flatMap((check) => {
    const own = readings.filter(({ name }) => name === check.name)
    const step = outcomeOf(check, own)
    const isImplied = check.kind === 'effect' && check.isImplied
    if (isImplied && step.warning) return []
    const isExcused = !step.ok && isImplied
    const asked = check.kind === 'one-call' ? `${check.call} (${check.link})` : textOf(check.asks)
    return { step: 'check' as const, request: `${check.name}: ${asked}`, ...step, ...(isExcused && WARNING) }
  })
  for (const step of all) steps.report(step)
  return all.every(({ ok }) => ok)
}

const WARNING = { ok: true, warning: true }

function outcomeOf(check: DeclaredCheck, readings: CheckReading[]): Pick<TrialStep, 'ok'> & Partial<TrialStep> {
  if (check.kind === 'one-call') return { ok: true, answer: say.onlyInRuns }
  const bad = readings.find(({ found }) => found === 'fails' || found === 'unreadable')
  if (bad)
    return { ok: false, answer: bad.why!, remedy: bad.found === 'fails' ? say.fails(check.name) : say.unreadable }
  if (!readings.some(({ found }) => found === 'holds')) return { ...WARNING, remedy: say.nothingToRead }
  if (check.kind === 'one-row' && readings.every(({ rows }) => rows === 0))
    return { ok: false, answer: message.declaredChecks.found.noRow, remedy: say.fails(check.name) }
  return { ok: true, answer: message.declaredChecks.verdicts.ok }
}

function textOf(question: Question): string {
  if (question.kind !== 'request') return question.text.replace(/\s+/g, ' ').trim()
  const { http, name } = question.request
  return http ? `${http.method} ${http.path}` : name
}
