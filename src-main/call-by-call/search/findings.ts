/** Makes the findings of a run from its confirmed trials: one for each bug. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { Effect, EffectFinding, EffectQuestion, ShownSending } from '@shared/call-by-call/effects'
import { traitsOf } from '@shared/protocols/protocols'
import type { Try } from '@shared/run/records/attempt'
import { slugOf } from '@shared/descriptions/texts/words'
import { FINDING_KINDS } from '@shared/vocabulary/call-by-call'
import { ownCalls } from './background'
import { nameKey } from './calls'
import { byBug } from './causes'
import { doubtsAbout } from './doubts'
import { type Footprint, otherEffects } from './footprint'
import { effectKey } from './columns'
import { effectsOf } from './effects'
import { askingOf, sentencesOf } from './sentences'
import type { RequestSurvey, Survey } from './survey'
import type { Confirmed } from './trial'

/** A reading request may show dozens of values of a new thing. */
const PLACES_LISTED = 3
const SLUG_CHARS_MAX = 40

interface Bug {
  request: RequestSurvey
  /** the first one is shown in full */
  results: Confirmed[]
}

/** Returns the findings, also intended ones and questions, the gravest first. */
export function findingsOf({ requests }: Survey): (EffectFinding | EffectQuestion)[] {
  const bugs = requests.flatMap((request) =>
    byBug(
      request.trials.filter((trial) => trial.state === 'confirmed'),
      request.isIdempotent,
    ).map((results) => ({ request, results })),
  )
  const counts = new Map<string, number>()
  const findings = [...Map.groupBy(bugs, (bug, index) => sharedKey(bug) ?? index).values()].map(([bug, ...others]) => {
    const { kind, question } = bug!.results[0]!.suspicion
    const name = [bug!.request.name, ...(question ? [slugOf(question.about).slice(0, SLUG_CHARS_MAX)] : []), kind].join(
      '-',
    )
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    const alsoIn = others.map(({ request }) => request.name)
    const finding = findingOf(count > 1 ? `${name}-${count}` : name, bug!, alsoIn)
    const asked = question && { question: askingOf(finding.request, question), entry: question.entry }
    return { finding: { ...finding, ...asked }, rank: rankOf(bug!) }
  })
  return findings.sort((a, b) => a.rank - b.rank).map(({ finding }) => finding)
}

/** Most requests without a key are done twice if the user sends them twice, so that comes after all other findings. */
const rankOf = (bug: Bug): number =>
  isByRepeatOnly(bug) ? FINDING_KINDS.length : FINDING_KINDS.indexOf(bug.results[0]!.suspicion.kind)

function isByRepeatOnly({ request, results }: Bug): boolean {
  const { kind, isByRepeat } = results[0]!.suspicion
  return kind === 'done-twice' && isByRepeat && !request.isIdempotent
}

/** Requests that get the same wrong answer for the same fault share its code, such as the check of a login. */
function sharedKey({ results }: Bug): string | null {
  const { suspicion, key } = results[0]!
  return suspicion.kind === 'wrong-answer' && !suspicion.question ? JSON.stringify([key, suspicion.faults]) : null
}

function findingOf(id: string, { request, results }: Bug, alsoIn: string[]): EffectFinding {
  const footprint = request.footprint!
  const shown = results[0]!
  const { suspicion, shownBy, control } = shown
  const { kind, faults, differences, intended } = suspicion
  const attempt = shownBy.at(-1)!
  const doubts = doubtsAbout(suspicion, attempt.first!, footprint)
  const isRisk = doubts.length > 0 || suspicion.question !== undefined || shown.cause.lostMessage[0]?.why === 'rejected'
  const keys = new Set(results.map(({ key }) => key))
  const alsoKinds = [...new Set(results.map((one) => one.suspicion.kind))].filter((other) => other !== kind)
  return {
    id,
    kind,
    request: request.name,
    certainty: isRisk ? 'risk' : 'fact',
    ...(isByRepeatOnly({ request, results }) && { by_repeat: true }),
    ...sentencesOf({ results, doubts, isRisk, alsoIn }, footprint),
    faults,
    also: request.trials.flatMap((one) =>
      one !== shown && 'key' in one && keys.has(one.key) ? [one.suspicion.faults] : [],
    ),
    ...(alsoKinds.length > 0 && { also_kinds: alsoKinds }),
    ...(alsoIn.length > 0 && { also_in: alsoIn }),
    differences,
    attempts: shownBy.map(({ number }) => number),
    control: control.number,
    sending: shownSending(attempt.first!, attempt.faults, footprint),
    ...(attempt.again && { repeat: shownSending(attempt.again, [], footprint) }),
    ...(intended !== undefined && { intended }),
  }
}

/** Of the calls that a service makes while it starts, only those are shown that resume the request. */
export function shownSending(sent: Try, faults: readonly FaultOnCall[], footprint: Footprint): ShownSending {
  const usual = new Set(footprint.calls.map(nameKey))
  const own = new Set(
    ownCalls(sent, footprint.background).filter((call) => !call.isOfStart || usual.has(nameKey(call))),
  )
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
        ...(facts.kind === 'transaction' && { transaction: true }),
        ...(facts.isPushed && { pushed: true }),
        ...(ending === 'sent' && { one_way: true }),
        ...(facts.message?.isRedelivered && { redelivered: true }),
        ...(error !== undefined && (error !== status || !traitsOf(facts.protocol).namesStatuses) && { status: error }),
        ...(hitBy !== undefined && faults[hitBy] && { fault: faults[hitBy].fault }),
      })),
    outcome: sent.answer.outcome,
    status: sent.answer.status ?? null,
    took_ms: rounded(sent.answer.tookMs),
    effects: [
      ...listedEffects(effectsOf([sent], footprint).filter((effect) => judged.has(effectKey(effect)))),
      ...otherEffects(sent, footprint),
    ],
  }
}

/** Returns the effects with only the first places of each reading request. */
export function listedEffects(effects: readonly Effect[]): Effect[] {
  const byPlace = Map.groupBy(effects, (effect) => (effect.kind === 'shown' ? effect.at : effect))
  return [...byPlace.values()].flatMap((same) => same.slice(0, PLACES_LISTED))
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100
