/** Reads truth.yaml, and holds measured timeouts against it, figure by figure. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type {
  CallTimeouts,
  LinkTimeouts,
  OuterDeadline,
  Reaction,
  Timeouts,
  Wait,
} from '../../../src-shared/timeouts/timeouts.ts'
import {
  FAILURE_KINDS,
  type FailureKind,
  type TimeoutFlagKind,
  WAIT_KINDS,
  type WaitKind,
} from '../../../src-shared/vocabulary/timeouts.ts'

/** A time, or the range of one that is random. */
type Ms = number | [least: number, most: number]
type TrueWait = Ms | 'none' | 'canceled'
/** The pause before each retry, or before every retry of a loop without an end. */
type Retries = Ms[] | { endless: Ms }

export interface TrueCall {
  /** the start of its name; absent = the only call of its link */
  call?: string
  /** the request that causes it; absent = the one that is named like the caller or the callee */
  request?: string
  /** a single value stands for all kinds but `dead` and `refused` */
  waits?: number | 'none' | Partial<Record<WaitKind, TrueWait>>
  /** a kind that is absent has one attempt */
  retries?: Partial<Record<FailureKind, Retries>>
  /** the attempts for one request after an error, with those that outer retries cause */
  total?: number
  /** who closes an idle connection; absent = nobody. Only the first call of a link has this, and the flags */
  idle?: { caller: number } | { server: number } | 'not-kept' | 'never-idle' | 'unknown'
  /** all flags except `no-timeout` and `partial-timeout`, which follow from the waits */
  flags?: TimeoutFlagKind[]
  /** flags that are neither demanded nor wrong. Retries that all lack a pause allow `no-pause` too */
  may_flag?: TimeoutFlagKind[]
  /** a poll makes this call too, so its attempts need not be counted */
  is_polled?: true
  /** the result need not have this link */
  is_optional?: true
  /** the deadline that it states, and how that compares with the rest of the outer one */
  deadline?: number | 'none'
  outer_deadline?: OuterDeadline['inner']
  no_wait?: CallTimeouts['no_wait']
  reconnects?: boolean
  is_late?: true
  fallback_of?: string
  setting?: string
  goes_on?: CallTimeouts['goes_on']
  is_cached?: true
  blocks_others?: true
  opens_breaker?: true
}

export interface Figure {
  /** the link, and the call if the link has several */
  of: string
  name: string
  truth: string
  /** `missing` if the result lacks it */
  measured: string
  /** how far a time is from the truth, as a share of it */
  error?: number
  isRight: boolean
}

export interface Tolerance {
  longestMs: number
  /** how much later than the truth a time may be; 5 % are always allowed, in both directions */
  lateMs: number
  /** how much earlier a wait for a connection may be. It is not tapped, but looked up from time to time, or inferred */
  earlyConnectMs?: number
}

type Verdict = Omit<Figure, 'of' | 'name'>

const TRUTH: Record<string, Record<string, TrueCall | TrueCall[]>> = parse(
  readFileSync(join(import.meta.dirname, 'truth.yaml'), 'utf8'),
  { merge: true, maxAliasCount: -1 },
)
const SHARE = 0.05
/** Timers and clocks round, so a short time may seem this much too early. */
const EARLY_MS = 5
const MISSING = 'missing'

export const SYSTEMS = Object.keys(TRUTH)
export const descriptionOf = (system: string): string => join(import.meta.dirname, `${system}.yaml`)
export const trueLinks = (system: string): [string, TrueCall[]][] =>
  Object.entries(TRUTH[system]!).map(([link, calls]) => [link, [calls].flat()])

/** Returns the part of `FAULTLINE_PORTS` that a system has to itself when these run side by side. */
export function portsOf(system: string, systems: readonly string[]): string {
  const [first, last] = (process.env['FAULTLINE_PORTS'] ?? '25000-29999').split('-').map(Number) as [number, number]
  const count = Math.floor((last - first + 1) / systems.length)
  const start = first + systems.indexOf(system) * count
  return `${start}-${start + count - 1}`
}

export function compareFigures(system: string, links: LinkTimeouts[], tolerance: Tolerance): Figure[] {
  return trueLinks(system).flatMap(([name, calls]) => {
    if (calls[0]!.is_optional) return []
    const link = links.find((measured) => measured.link === name)
    const ofCalls = calls.flatMap((truth, index) => {
      const call = link?.calls.find((measured) => !truth.call || measured.call?.startsWith(truth.call))
      const verdicts = {
        ...compareWaits(truth, call, tolerance),
        ...compareDeadline(truth, call, tolerance),
        ...(!truth.no_wait && compareReactions(truth, call, link, tolerance)),
      }
      // Only one call of a link has the wait for a connection.
      if (calls.length > 1 && !call?.waits.connect && (index > 0 || link?.calls.some(({ waits }) => waits.connect)))
        delete verdicts['connect']
      return named(calls.length > 1 ? `${name} ${truth.call}` : name, { ...verdicts, ...compareFacts(truth, call) })
    })
    return [...ofCalls, ...named(name, compareIdle(calls[0]!, link, tolerance))]
  })
}

/** Returns a figure for each link of the truth, and for any other link that has a flag. */
export function compareFlags(system: string, { links, flags, longest_ms: longestMs }: Timeouts): Figure[] {
  const truths = new Map(trueLinks(system))
  return [...new Set([...truths.keys(), ...flags.map(({ link }) => link)])].map((link) => {
    const calls = truths.get(link) ?? []
    const lacks = (kind: WaitKind) => calls.some((call) => outlasts(waitOf(call, kind), longestMs))
    // A timeout just beyond `--longest` may have been seen all the same.
    const isSeen = typeof links.find((measured) => measured.link === link)?.timeout_ms === 'number'
    const derived = lacks('answer') ? (isSeen ? [] : ['no-timeout']) : lacks('stall') ? ['partial-timeout'] : []
    const due = [...(calls[0]?.flags ?? []), ...derived].sort()
    const lacksPause = calls.some(({ retries = {} }) =>
      Object.values(retries).some((pauses) => Array.isArray(pauses) && pauses.every((pause) => pause === 0)),
    )
    const allowed = [...due, ...(calls[0]?.may_flag ?? []), ...(lacksPause ? ['no-pause'] : [])]
    const found: string[] = [...new Set(flags.filter((flag) => flag.link === link).map(({ kind }) => kind))].sort()
    const isRight = due.every((kind) => found.includes(kind)) && found.every((kind) => allowed.includes(kind))
    return { of: link, name: 'flags', truth: due.join(', ') || '-', measured: found.join(', ') || '-', isRight }
  })
}

/** Returns a table in Markdown. */
export function tabulate(figures: Figure[]): string {
  const rows = figures.map(({ of, name, truth, measured, error, isRight }) => {
    const percent = error === undefined ? '' : `${(error * 100).toFixed(1)} %`
    return `| ${[of, name, truth, measured, percent, isRight ? '' : 'WRONG'].join(' | ')} |`
  })
  return ['| link | figure | truth | measured | error | |', '|---|---|---|---|---|---|', ...rows].join('\n')
}

function compareWaits(truth: TrueCall, call: CallTimeouts | undefined, tolerance: Tolerance): Record<string, Verdict> {
  // A caller that outlasts a stall outlasts a trickle too, so the latter need not be tried.
  const isImplied = !call?.waits.trickle && outlasts(waitOf(truth, 'stall'), tolerance.longestMs)
  const kinds = WAIT_KINDS.filter((kind) => waitOf(truth, kind) !== undefined && !(kind === 'trickle' && isImplied))
  return Object.fromEntries(
    kinds.map((kind) => [
      kind,
      compareWait(
        waitOf(truth, kind)!,
        call?.waits[kind],
        tolerance,
        kind === 'connect' || kind === 'refused' ? tolerance.earlyConnectMs : 0,
      ),
    ]),
  )
}

function compareWait(truth: TrueWait, wait: Wait | undefined, tolerance: Tolerance, earlyMs = 0): Verdict {
  if (!wait) return missing(show(truth))
  if (wait.ms !== null && typeof truth !== 'string') return compareTime(truth, wait.ms, tolerance, earlyMs)
  if (wait.ms !== null) return { truth, measured: show(wait.ms), isRight: false } as Verdict
  if (wait.seen === 'canceled' || truth === 'canceled') return same(show(truth), wait.seen)
  const measured = `none within ${show(wait.watched_ms)}`
  return { truth: show(truth), measured, isRight: outlasts(truth, tolerance.longestMs) }
}

/** A call states what is left of its deadline when it is sent, so a busy computer makes that shorter. */
function compareDeadline(
  { deadline }: TrueCall,
  call: CallTimeouts | undefined,
  tolerance: Tolerance,
): Record<string, Verdict> {
  if (deadline === undefined) return {}
  const ms = call?.deadline?.ms
  if (typeof deadline === 'number' && typeof ms === 'number') return { deadline: compareTime(deadline, ms, tolerance) }
  return { deadline: same(String(deadline), ms === undefined ? MISSING : String(ms ?? 'none')) }
}

function compareReactions(
  truth: TrueCall,
  call: CallTimeouts | undefined,
  link: LinkTimeouts | undefined,
  tolerance: Tolerance,
): Record<string, Verdict> {
  const verdicts: Record<string, Verdict> = {}
  const absent =
    !link || link.protocol === 'http' || link.protocol === 'grpc'
      ? []
      : link.protocol
        ? ['throttled']
        : ['throttled', 'error']
  for (const kind of FAILURE_KINDS.filter((kind) => !absent.includes(kind))) {
    const [retries, reaction] = [truth.retries?.[kind] ?? [], call?.after[kind]]
    if (truth.is_polled && (reaction?.attempts ?? null) === null) continue
    const attemptMs = kind === 'silence' ? mostOf(waitOf(truth, 'answer')!) : 0
    verdicts[`attempts, ${kind}`] = compareAttempts(retries, attemptMs, reaction, tolerance)
    const pausesMs = reaction?.pauses_ms ?? []
    const pauses = Array.isArray(retries) ? retries : [retries.endless]
    for (const [index, pause] of pauses.slice(0, pausesMs.length).entries())
      verdicts[`pause ${index + 1}, ${kind}`] = compareTime(pause, pausesMs[index]!, tolerance)
  }
  return verdicts
}

function compareAttempts(
  retries: Retries,
  attemptMs: number,
  reaction: Reaction | undefined,
  { longestMs }: Tolerance,
) {
  const truth = Array.isArray(retries) ? String(retries.length + 1) : 'endless'
  if (!reaction || reaction.attempts === null) return missing(truth)
  const { attempts, cut_short: cutShort } = reaction
  const measured = cutShort ? `${attempts}, ${cutShort}` : String(attempts)
  if (!Array.isArray(retries)) return { truth, measured, isRight: attempts > 2 && cutShort !== undefined }
  if (cutShort === 'canceled') return { truth, measured, isRight: attempts <= Number(truth) }
  const allMs = retries.reduce((sum: number, pause) => sum + mostOf(pause) + attemptMs, attemptMs)
  const isRight = cutShort ? allMs > longestMs && attempts <= Number(truth) : attempts === Number(truth)
  return { truth, measured, isRight }
}

function compareIdle(
  { idle }: TrueCall,
  link: LinkTimeouts | undefined,
  tolerance: Tolerance,
): Record<string, Verdict> {
  if (idle === 'unknown') return {}
  const [side, ms] = typeof idle === 'object' ? Object.entries(idle)[0]! : [idle ?? 'neither', undefined]
  const truth = ms ? `${side} ${ms}` : side
  if (!link?.idle) return { idle: missing(truth) }
  const { closed_by: closedBy, after_ms: afterMs } = link.idle
  const measured = afterMs === null ? closedBy : `${closedBy} ${show(afterMs)}`
  if (ms && closedBy === side) return { idle: { ...compareTime(ms, afterMs!, tolerance), truth, measured } }
  // A poll keeps one connection busy, and a second one may stay idle beside it.
  if (idle === 'never-idle' && closedBy === 'neither') return { idle: { truth, measured, isRight: true } }
  const isTooLong = ms !== undefined && ms >= tolerance.longestMs * (1 - SHARE)
  return { idle: { truth, measured, isRight: closedBy === (isTooLong ? 'neither' : side) } }
}

/** Compares the facts that the truth states, and those that must not be claimed where it states none. */
function compareFacts(truth: TrueCall, call: CallTimeouts | undefined): Record<string, Verdict> {
  const opensBreaker = Object.values(call?.after ?? {}).some((reaction) => reaction.opens_breaker) || undefined
  const facts: [name: string, truth: unknown, measured: unknown, isExclusive?: true][] = [
    ['total, error', truth.total, call?.after.error?.total],
    ['goes on after the user', truth.goes_on?.after_user, call?.goes_on.after_user],
    ['goes on after the caller', truth.goes_on?.after_caller, call?.goes_on.after_caller],
    ['outer deadline', truth.outer_deadline, call?.deadline?.outer?.inner],
    ['no wait', truth.no_wait, call?.no_wait, true],
    ['reconnects', truth.reconnects, call?.reconnect?.is_seen, true],
    ['is late', truth.is_late, call?.is_late],
    ['blocks others', truth.blocks_others, call?.blocks_others],
    // The origin behind a cache in Redis can also be reached as the fallback of that cache.
    ['is cached', truth.is_cached, call?.is_cached ?? (call?.fallback_of && truth.is_cached), true],
    ['fallback of', truth.fallback_of, truth.is_cached ? undefined : call?.fallback_of?.link, true],
    ['opens a breaker', truth.opens_breaker, opensBreaker, true],
    ['setting', truth.setting, call?.setting?.name, true],
  ]
  return Object.fromEntries(
    facts
      .filter(([, due, measured, isExclusive]) => due !== undefined || (isExclusive && measured !== undefined))
      .map(([name, due, measured]) => [name, same(String(due ?? '-'), String(measured ?? MISSING))]),
  )
}

function compareTime(truth: Ms, ms: number, { lateMs }: Tolerance, earlyMs = 0): Verdict {
  const [least, most] = typeof truth === 'number' ? [truth, truth] : truth
  const nearest = Math.min(Math.max(ms, least), most)
  const isRight =
    ms >= least - Math.max(least * SHARE, EARLY_MS, earlyMs) && ms <= most + Math.max(most * SHARE, lateMs)
  return { truth: show(truth), measured: show(ms), ...(nearest > 0 && { error: ms / nearest - 1 }), isRight }
}

const waitOf = ({ waits }: TrueCall, kind: WaitKind) =>
  typeof waits === 'object' ? waits[kind] : kind === 'dead' || kind === 'refused' ? undefined : waits
const mostOf = (wait: TrueWait): number => (typeof wait === 'string' ? Infinity : Math.max(...[wait].flat()))
const outlasts = (wait: TrueWait | undefined, longestMs: number): boolean =>
  wait !== undefined && wait !== 'canceled' && mostOf(wait) >= longestMs
const show = (wait: TrueWait): string => (typeof wait === 'string' ? wait : [wait].flat().map(Math.round).join(' to '))
const same = (truth: string, measured: string): Verdict => ({ truth, measured, isRight: truth === measured })
const missing = (truth: string): Verdict => same(truth, MISSING)
const named = (of: string, verdicts: Record<string, Verdict>): Figure[] =>
  Object.entries(verdicts).map(([name, verdict]) => ({ of, name, ...verdict }))
