/** Lists what a run could not see or judge, so that nobody takes the absence of a finding there for a result. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Effect } from '@shared/call-by-call/effects'
import type { Plan } from '@shared/plan/plan'
import { traitsOf } from '@shared/protocols/protocols'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { Attempt } from '@shared/run/records/attempt'
import type { BlindSpotKind } from '@shared/vocabulary/runs'
import { type UnreadLink, unreadSentences } from '@shared/protocols/unread'
import { briefName, handsWorkOn } from './calls'
import { isSimilar } from './candidates'
import { effectKey } from './columns'
import { isRowUpdate, nameOf } from './effects'
import { isShown } from './extent'
import type { Footprint } from './footprint'
import { type Incidental, isNewView } from './incidental'
import { isHarmless, isMisleading } from './outcome'
import { conditionsOf } from './sentences'
import type { RequestSurvey, Survey } from './survey'
import { isLate } from './trial'

const say = message.footprints.notSeen

const NAMED_MAX = 5

export interface Gaps {
  /** the gaps in which a lost or doubled effect would go unnoticed */
  blindSpots: BlindSpot[]
  /** a sentence for each gap, those of the blind spots included */
  notSeen: Text[]
}

/** Whether a request writes, and neither a store, a call nor a reading request shows what. */
export const hasUnseenEffects = ({ isRead, footprint }: RequestSurvey): boolean =>
  !isRead && footprint?.effects.length === 0

export function listGaps(
  plan: Plan,
  { requests }: Survey,
  attempts: readonly Attempt[],
  unreadLinks: readonly UnreadLink[],
): Gaps {
  const footprints = requests.flatMap(({ footprint }) => footprint ?? [])
  const unreadStores = footprints.flatMap(({ calls, example }) =>
    calls
      .filter((call) => call.isChanging && !handsWorkOn(call))
      .map(({ link }) => calleeOf(link))
      .filter((store) => !example.stores.includes(store) && !example.unseen.some((one) => one.store === store)),
  )
  const uncounted = footprints.flatMap(({ effects, columns }) =>
    effects.filter((one) => one.kind !== 'shown' && (isRowUpdate(one) || columns.get(effectKey(one))?.hidesRepeats)),
  )
  // The calls that arrive at a service stand for its data.
  const counted = footprints.flatMap(({ effects }) =>
    effects.flatMap(({ kind, at }) => (kind === 'calls' ? calleeOf(at) : [])),
  )
  // A broker's messages are followed on its links.
  const brokers = [
    ...plan.cluster.services.flatMap(({ name, speaks }) => (traitsOf(speaks).dataIn === 'queues' ? name : [])),
    ...footprints.flatMap(({ calls }) => calls.flatMap((call) => (call.message ? calleeOf(call.link) : []))),
  ]
  const unseen = footprints.flatMap(({ example }) => example.unseen).filter(({ store }) => !brokers.includes(store))
  const isCounted = ({ store }: Unseen): boolean => counted.includes(store)
  const spot = (kind: BlindSpotKind, names: readonly string[], sentenceOf: (all: string[]) => Text): BlindSpot[] =>
    named(names, sentenceOf).map((sentence) => ({ kind, names: [...new Set(names)], sentence }))
  const blindSpots = [
    ...spot(
      'unread-links',
      unreadLinks.map(({ link }) => link),
      (links) => message.grammar.sentences([say.unreadLinks(links), ...unreadSentences(unreadLinks)]),
    ),
    ...spot('unseen-effects', unreadStores, say.unreadStores),
    ...requests.filter(hasUnseenEffects).flatMap((one) => spot('unseen-effects', [one.name], () => whyUnseen(one))),
    ...unseen.flatMap((one) => (isCounted(one) ? [] : spot('unseen-effects', [one.store], () => unseenSentence(one)))),
    ...requests.flatMap((one) =>
      failedViews(one).flatMap((sentence) => spot('unseen-effects', [one.name], () => sentence)),
    ),
    ...spot('unseen-effects', uncounted.map(placeName), say.uncounted),
    ...spot('unseen-effects', footprints.flatMap(addedInSteps).map(placeName), say.addedInSteps),
  ]
  const reasons = new Set(footprints.flatMap(({ ignored }) => ignored.map(({ why }) => why)))
  const crashed = attempts.flatMap((attempt) => (attempt.kind === 'request' ? attempt.crashed : []))
  const away = attempts.flatMap((attempt) => (attempt.kind === 'request' && attempt.first?.notReconnected) || [])
  const all = [
    ...requests.flatMap((request) => ofRequest(request, plan)),
    ...blindSpots.map(({ sentence }) => sentence),
    ...named(counted, say.onlyCalls),
    ...unseen.filter(isCounted).map(unseenSentence),
    ...[...reasons].flatMap((why) => named(ignoredAs(why, footprints), say.ignored[why])),
    ...named(away, say.notReconnected),
    ...named(crashed, say.crashed),
  ]
  // Several requests can have the same gap, such as a table that can't be read.
  return { blindSpots, notSeen: [...new Map(all.map((sentence) => [String(sentence), sentence])).values()] }
}

type Unseen = Footprint['example']['unseen'][number]

const named = (names: readonly string[], sentence: (all: string[]) => Text): Text[] =>
  names.length > 0 ? [sentence([...new Set(names)])] : []

const unseenSentence = ({ store, table, why }: Unseen): Text => message.systems.sentence(say.unseen(store, table, why))

/** A new document is seen only as it is in the end, and so a further write to it has no effect that could be missed. */
function addedInSteps({ effects, writes }: Footprint): Effect[] {
  const ofDocuments = writes.filter(({ protocol }) => traitsOf(protocol).dataIn === 'documents')
  return effects.filter(({ kind, at, name, count }) => {
    const own = ofDocuments.filter(
      ({ link, call }) => calleeOf(link) === at && `.${name}`.endsWith(`.${call.slice(call.indexOf(' ') + 1)}`),
    )
    return kind === 'added' && (own.length > count || new Set(own.map(({ call }) => call)).size > 1)
  })
}

const ignoredAs = (reason: Incidental, footprints: readonly Footprint[]): string[] =>
  footprints
    .flatMap(({ ignored }) => ignored.filter(({ why }) => why === reason))
    .map(({ effect }) => placeName(effect))

function placeName(effect: Effect): string {
  const { kind, at } = effect
  return kind === 'shown'
    ? effect.name
      ? nameOf(effect)
      : at
    : `${nameOf(effect)} (${kind === 'calls' ? calleeOf(at) : at})`
}

/** Names the reading requests that had no answer after a fault which looked harmless. One about a new thing needs its id. */
function failedViews({ name, footprint, trials }: RequestSurvey): Text[] {
  const failed = trials.flatMap(({ state, attempts }) => {
    const { first } = attempts.at(-1)!
    if (!first || !isHarmless(state)) return []
    const isDue = ({ at }: Effect): boolean => first.answer.outcome === 'ok' || !isNewView(at, footprint!.example)
    const lacking = footprint!.effects.filter((one) => !isShown(one, first) && isDue(one)).map(({ at }) => at)
    return lacking.length > 0 ? [lacking] : []
  })
  return failed.length > 0 ? [say.viewFailed(name, failed.length, [...new Set(failed.flat())])] : []
}

/** Says what would help. A write to a store that was read has changed nothing, because the value was there already. */
function whyUnseen({ name, footprint }: RequestSurvey): Text {
  const { writes, example } = footprint!
  const isRewrite = writes.some(({ link, kind }) => kind === 'write' && example.stores.includes(calleeOf(link)))
  return isRewrite ? say.sameValues(name) : say.nothingShown(name)
}

function ofRequest({ name, learning, footprint, trials }: RequestSurvey, plan: Plan): Text[] {
  if (learning.state === 'failing') {
    const { first, unprepared } = learning.attempt
    if (unprepared) return [say.unprepared(name, unprepared.request, unprepared.error)]
    return [say.failing(name, first?.answer.error ?? String(first?.answer.status))]
  }
  if (footprint === null) return []
  const unconfirmed = trials.flatMap((trial) => (trial.state === 'unconfirmed' && !trial.isLate ? trial : []))
  const late = trials.filter(isLate)
  const unknown = trials.filter(({ state }) => state === 'unknown')
  const refused = trials.flatMap(({ state, attempts }) => {
    const answer = attempts.at(-1)!.again?.answer
    return state === 'failed_cleanly' && answer && answer.outcome !== 'ok' && isMisleading(answer) ? answer : []
  })
  const [given, ...others] = plan.callByCall!.faults ? trials : []
  const similar = others.filter(({ faults }) => isSimilar(faults[0]!, given!.faults[0]!))
  const gone = similar.length > 0 && given!.state === 'not_hit' ? given!.faults[0] : undefined
  return [
    ...(footprint.calls.length === 0 && trials.length === 0 ? [say.noCalls(name)] : []),
    ...(gone ? [say.gone(briefName(gone.call), callerOf(gone.link), similar.length)] : []),
    ...unconfirmed
      .slice(0, NAMED_MAX)
      .map(({ suspicion: { kind, faults } }) => say.unconfirmed(name, kind, conditionsOf(faults))),
    ...(late.length > 0 ? [say.late(name, late.length)] : []),
    ...(unknown.length > 0 ? [say.unknown(name, unknown.length)] : []),
    ...(refused.length > 0 ? [say.repeatRefused(name, refused.length, refused[0]!.status!)] : []),
  ]
}
