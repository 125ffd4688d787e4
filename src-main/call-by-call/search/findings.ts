/** Makes the findings of a run from its confirmed trials: one for each bug. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { EffectFinding, ShownSending } from '@shared/call-by-call/effects'
import type { Try } from '@shared/run/records/attempt'
import { FINDING_KINDS } from '@shared/vocabulary/call-by-call'
import { type Background, ownCalls } from './background'
import { nameKey } from './calls'
import { byBug } from './causes'
import { doubtsAbout } from './doubts'
import { type Footprint, otherEffects } from './footprint'
import { effectKey, effectsOf } from './effects'
import { sentencesOf } from './sentences'
import type { RequestSurvey, Survey } from './survey'
import type { Confirmed } from './trial'

interface Bug {
  request: RequestSurvey
  /** the first one is shown in full */
  results: Confirmed[]
}

/** Returns the findings, also intended ones, with the gravest kind first. */
export function findingsOf({ requests, background }: Survey): EffectFinding[] {
  const bugs = requests.flatMap((request) =>
    byBug(request.trials.filter((trial) => trial.state === 'confirmed')).map((results) => ({ request, results })),
  )
  const counts = new Map<string, number>()
  const findings = [...Map.groupBy(bugs, (bug, index) => sharedKey(bug) ?? index).values()].map(([bug, ...others]) => {
    const name = `${bug!.request.name}-${bug!.results[0]!.suspicion.kind}`
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    const alsoIn = others.map(({ request }) => request.name)
    return findingOf(count > 1 ? `${name}-${count}` : name, bug!, alsoIn, background)
  })
  return findings.sort((a, b) => FINDING_KINDS.indexOf(a.kind) - FINDING_KINDS.indexOf(b.kind))
}

/** Requests that get the same wrong answer for the same fault share its code, such as the check of a login. */
function sharedKey({ results }: Bug): string | null {
  const { suspicion, key } = results[0]!
  return suspicion.kind === 'wrong-answer' ? JSON.stringify([key, suspicion.faults]) : null
}

function findingOf(id: string, { request, results }: Bug, alsoIn: string[], background: Background): EffectFinding {
  const footprint = request.footprint!
  const shown = results[0]!
  const { suspicion, shownBy, control } = shown
  const { kind, faults, differences, intended } = suspicion
  const attempt = shownBy.at(-1)!
  const doubts = doubtsAbout(suspicion, attempt.first!, footprint, background)
  const keys = new Set(results.map(({ key }) => key))
  const alsoKinds = [...new Set(results.map((one) => one.suspicion.kind))].filter((other) => other !== kind)
  return {
    id,
    kind,
    request: request.name,
    certainty: doubts.length > 0 ? 'risk' : 'fact',
    ...sentencesOf({ results, doubts, alsoIn }, footprint),
    faults,
    also: request.trials.flatMap((one) =>
      one !== shown && 'key' in one && keys.has(one.key) ? [one.suspicion.faults] : [],
    ),
    ...(alsoKinds.length > 0 && { also_kinds: alsoKinds }),
    ...(alsoIn.length > 0 && { also_in: alsoIn }),
    differences,
    attempts: shownBy.map(({ number }) => number),
    control: control.number,
    sending: shownSending(attempt.first!, attempt.faults, footprint, background),
    ...(attempt.again && { repeat: shownSending(attempt.again, [], footprint, background) }),
    ...(intended !== undefined && { intended }),
  }
}

/** Of the calls that a service makes while it starts, only those are shown that resume the request. */
export function shownSending(
  sent: Try,
  faults: readonly FaultOnCall[],
  footprint: Footprint,
  background: Background,
): ShownSending {
  const usual = new Set(footprint.calls.map(nameKey))
  const own = new Set(ownCalls(sent, background).filter((call) => !call.isOfStart || usual.has(nameKey(call))))
  const judged = new Set(footprint.effects.map(effectKey))
  return {
    calls: sent.calls
      .filter((call) => own.has(call) || call.hitBy !== undefined)
      .map(({ link, call, nth = 1, atMs, tookMs, isWithheld, ending, status, error = status, hitBy, ...facts }) => ({
        link,
        call,
        nth,
        at_ms: rounded(atMs),
        took_ms: rounded(tookMs),
        arrived: !isWithheld,
        answered: ending === 'answered',
        ...(facts.isChanging && { changing: true }),
        ...(facts.kind === 'housekeeping' && { housekeeping: true }),
        ...(error !== undefined && { status: error }),
        ...(hitBy !== undefined && faults[hitBy] && { fault: faults[hitBy].fault }),
      })),
    outcome: sent.answer.outcome,
    status: sent.answer.status ?? null,
    took_ms: rounded(sent.answer.tookMs),
    effects: [
      ...effectsOf([sent], footprint.inTransactions).filter((effect) => judged.has(effectKey(effect))),
      ...otherEffects(sent, footprint, background),
    ],
  }
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100
