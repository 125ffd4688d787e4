/** Lists what a run could not see or judge, so that nobody takes the absence of a finding there for a result. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { calleeOf, callerOf } from '@shared/plan/call-by-call'
import type { Plan } from '@shared/plan/plan'
import type { Attempt } from '@shared/run/records/attempt'
import { briefName, isHttp } from './calls'
import { isMisleading } from './outcome'
import { conditionsOf } from './sentences'
import type { RequestSurvey, Survey } from './survey'
import { isLate } from './trial'

const say = message.footprints.notSeen

const NAMED_MAX = 5

export function notSeenIn(plan: Plan, survey: Survey, attempts: readonly Attempt[], unread: readonly string[]): Text[] {
  const footprints = survey.requests.flatMap(({ footprint }) => footprint ?? [])
  const unreadStores = footprints.flatMap(({ calls, example }) =>
    calls
      .filter((call) => !isHttp(call) && call.isChanging)
      .map(({ link }) => calleeOf(link))
      .filter((store) => !example.stores.includes(store) && !example.unseen.some((one) => one.store === store)),
  )
  const leaves = footprints.flatMap(({ effects }) => effects.filter(({ kind }) => kind === 'calls'))
  const unseen = footprints.flatMap(({ example }) => example.unseen)
  const ignored = footprints.flatMap((footprint) => footprint.ignored)
  const crashed = attempts.flatMap((attempt) => (attempt.kind === 'request' ? attempt.crashed : []))
  const named = (names: readonly string[], sentence: (all: string[]) => Text): Text[] =>
    names.length > 0 ? [sentence([...new Set(names)])] : []
  return [
    ...survey.requests.flatMap((request) => ofRequest(request, plan)),
    ...named(unread, say.unreadLinks),
    ...named(unreadStores, say.unreadStores),
    ...named(
      leaves.map(({ at }) => calleeOf(at)),
      say.onlyCalls,
    ),
    ...new Map(unseen.map((one) => [`${one.store} ${one.table}`, say.unseen(one.store, one.table, one.why)])).values(),
    ...[...Map.groupBy(ignored, ({ why }) => why)].flatMap(([why, same]) =>
      named(
        same.map(({ effect: { kind, at, name } }) => `${name} (${kind === 'calls' ? calleeOf(at) : at})`),
        say.ignored[why],
      ),
    ),
    ...named(crashed, say.crashed),
  ]
}

function ofRequest({ name, isRead, learning, footprint, trials }: RequestSurvey, plan: Plan): Text[] {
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
  const [given, ...similar] = plan.callByCall!.faults ? trials : []
  const gone = similar.length > 0 ? given!.faults[0] : undefined
  return [
    ...(footprint.calls.length === 0 ? [say.noCalls(name)] : []),
    ...(!isRead && footprint.effects.length === 0 ? [say.noEffects(name)] : []),
    ...(gone ? [say.gone(briefName(gone.call), callerOf(gone.link), similar.length)] : []),
    ...unconfirmed
      .slice(0, NAMED_MAX)
      .map(({ suspicion: { kind, faults } }) => say.unconfirmed(name, kind, conditionsOf(faults))),
    ...(late.length > 0 ? [say.late(name, late.length)] : []),
    ...(unknown.length > 0 ? [say.unknown(name, unknown.length)] : []),
    ...(refused.length > 0 ? [say.repeatRefused(name, refused.length, refused[0]!.status!)] : []),
  ]
}
