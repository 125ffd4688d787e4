/** Finds the links that each request uses, and what its user gets while one of them fails. */
import { callerOf } from '@shared/call-by-call/settings'
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { CallTimeouts, LinkUse, Reaction, UserOutcome } from '@shared/timeouts/timeouts'
import { FAILURE_KINDS, type FailureKind } from '@shared/vocabulary/timeouts'
import { isWhole, readEffects, userOutcome } from './reactions'
import type { AnsweredOfLink, Survey } from './survey'
import { endOf, keyOf, type Trace } from './traces'

/** from the best to the worst */
const OUTCOMES: readonly UserOutcome['got'][] = ['usual', 'other', 'error', 'none']

export function measureUses(survey: Survey, links: readonly string[]): LinkUse[] {
  return usesOf(survey, links).map((use) => {
    const outcomes = FAILURE_KINDS.flatMap((kind) => {
      const outcome = outcomeOf(survey, use, kind)
      return outcome ? [[kind, outcome] as const] : []
    })
    const cache = cacheOf(survey, use)
    return {
      request: use.request!,
      link: use.link,
      after: Object.fromEntries(outcomes),
      ...(use.isCached && { is_cached: true }),
      ...(cache !== undefined && { cached_in: cache }),
      ...(use.isLate && { is_late: true }),
    }
  })
}

/** The write to a cache may come too late to be seen, now and then. */
const FILLING_SHARE_MIN = 0.8

/**
 * Returns the link to the store of keys that saves a request this link; undefined = there is none. The caller reads the
 * store, and then either uses the link and writes to the store, or does neither.
 */
export function cacheOf({ plain }: Pick<Survey, 'plain'>, use: Pick<Target, 'request' | 'link'>): string | undefined {
  const good = plain.filter(
    ({ sending }) => sending.request === use.request && !sending.question && sending.answer?.outcome === 'ok',
  )
  const misses = good.filter(({ calls }) => calls.some(({ link }) => link === use.link))
  const hits = good.filter((trace) => !misses.includes(trace))
  const stores = (hits[0]?.calls ?? []).filter(
    ({ link, protocol }) => callerOf(link) === callerOf(use.link) && traitsOf(protocol).dataIn === 'keys',
  )
  return stores.find(({ link: store }) => {
    const placeOf = ({ calls }: Trace, wanted: 'read' | 'write'): number =>
      calls[wanted === 'read' ? 'findIndex' : 'findLastIndex'](({ link, kind }) => link === store && kind === wanted)
    const fills = misses.filter((trace) => {
      const at = trace.calls.findIndex(({ link }) => link === use.link)
      return placeOf(trace, 'read') >= 0 && placeOf(trace, 'read') < at && at < placeOf(trace, 'write')
    })
    const onlyReads = (trace: Trace): boolean => placeOf(trace, 'read') >= 0 && placeOf(trace, 'write') < 0
    return fills.length > 0 && fills.length >= FILLING_SHARE_MIN * misses.length && hits.every(onlyReads)
  })?.link
}

/** Returns one call for each request and each of these links that it uses. It is cached or late only if all of them are. */
export function usesOf({ seen }: Survey, links: readonly string[]): Target[] {
  const wanted = seen.filter(({ link }) => links.includes(link))
  const rankOf = ({ isLate, isCached, kind }: Target): number =>
    4 * Number(kind === 'housekeeping') + 2 * Number(isLate) + Number(isCached)
  return Array.from(
    Map.groupBy(wanted, ({ link, request }) => `${link} ${request}`).values(),
    (own) => own.toSorted((a, b) => rankOf(a) - rankOf(b))[0]!,
  )
}

/**
 * Returns what the user got while the link of a use failed; null = that was not seen. A question about one call shows
 * it too, if no other call of the request has passed the link. Any call that hangs stands for a link that hangs.
 */
export function outcomeOf(survey: Survey, use: Target, kind: FailureKind): UserOutcome | null {
  const isAbout = ({ sending: { request, question } }: Trace): boolean =>
    request === use.request && question!.kind === kind && question!.target.link === use.link
  const hasFailedWholly = ({ calls, hits }: Trace): boolean =>
    calls.every((call) => call.link !== use.link || hits.includes(call) || call.kind === 'housekeeping')
  const ofCalls = survey.asked
    .filter((trace) => isAbout(trace) && !trace.isVoid && isWhole(trace))
    .filter((trace) => use.isCached || trace.sending.question!.target.behind.length === 0)
    .filter((trace) => kind === 'silence' || hasFailedWholly(trace))
  const latest = new Map(ofCalls.map((trace) => [keyOf(trace.sending.question!.target), trace]))
  const ofLink = survey.askedOfLinks.findLast((trace) => isAbout(trace) && hasMetFault(trace))
  const usual = survey.requests.get(use.request!)!.answer
  const outcomes = (ofLink ? [ofLink] : [...latest.values()]).map((trace) => userOutcome(trace, usual, true))
  return outcomes.toSorted((a, b) => OUTCOMES.indexOf(b.got) - OUTCOMES.indexOf(a.got))[0] ?? null
}

/**
 * Whether the failure of a link has decided what a request got. A good answer may come from a cache, so it counts only
 * if a call was hit meanwhile. So does any answer if that cache has failed too. After an exit, no request among several counts.
 */
function hasMetFault({ sending, root, round }: AnsweredOfLink): boolean {
  if (!root || sending.isWithdrawn || (round.exits.length > 0 && !sending.isAlone)) return false
  const { target } = sending.question!
  if (target.isLate || (sending.answer?.outcome !== 'ok' && target.behind.length === 0)) return true
  return round.calls.some(
    (call) =>
      call.hitFor !== undefined &&
      !call.isBefore &&
      call.atMs >= sending.atMs &&
      call.atMs <= endOf(root) &&
      (!call.isBackground || keyOf(call) === keyOf(target)),
  )
}

/**
 * Returns a further call for each harm that only the failure of the whole link has shown: an exit, or damage that lasts.
 * The request that causes it may not be the one with which the link's calls were measured. A call without a wait, such
 * as a delivery, has no reactions of its own, so the exit of its caller is added here too.
 */
export function damageOnLink(survey: Survey, link: string, measured: readonly CallTimeouts[]): CallTimeouts[] {
  const known = measured.flatMap(({ after }) => Object.values(after))
  const harms = (['exited', 'lasts'] as const).filter((harm) => !known.some((reaction) => reaction[harm]))
  const fatal = survey.asked.filter(
    ({ sending: { question, isBrief }, hits, exits, isVoid }) =>
      isBrief && question!.target.noWait && hits.length > 0 && exits.length > 0 && !isVoid,
  )
  const reactions = [...fatal, ...survey.askedOfLinks.filter(hasMetFault)]
    .filter((trace) => trace.sending.question!.target.link === link)
    .map((trace) => {
      const uncounted: Reaction = { attempts: null, pauses_ms: [], total: null, repeated_on: [], fallbacks: [] }
      const effects = readEffects(trace, survey.requests.get(trace.sending.request!)!.answer)
      return { ...trace.sending.question!, reaction: { ...uncounted, ...effects } }
    })
  return harms
    .flatMap((harm) => reactions.find(({ reaction }) => reaction[harm]) ?? [])
    .map(({ kind, target, reaction }) => ({
      link,
      call: target.call,
      request: target.request,
      kind: target.kind ?? null,
      usual_ms: Math.round(target.usualMs * 10) / 10,
      waits: {},
      after: { [kind]: reaction },
      goes_on: {},
    }))
}
