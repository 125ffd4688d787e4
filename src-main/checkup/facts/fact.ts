/** What a rule finds, what it is given, and the look-ups and words that the rules share. */
import { calleeOf } from '@shared/call-by-call/settings'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { traitsOf } from '@shared/protocols/protocols'
import { roughMs } from '@shared/result/words/waits'
import { figuresOf, outerCalls, type Reaction, type Timeouts, type UserOutcome } from '@shared/timeouts/timeouts'
import type { FindingKind, WeaknessKind } from '@shared/vocabulary/checkup'
import type { BadAnswerKind, FailureKind } from '@shared/vocabulary/timeouts'
import { type Subject, subjectOf } from '../../timeouts/analysis/flags'
import type { Basis } from '../experiments/experiment'

const say = message.checkupFacts

/** What the lab has done to each attempt of a call. */
export type FaultKind = FailureKind | BadAnswerKind

/** The faults that every dependency has at some time. The first is quoted, because a load can repeat it exactly. */
export const PLAIN_KINDS = ['error', 'silence', 'reset'] as const satisfies FaultKind[]
const FAULT_KINDS: readonly FaultKind[] = [...PLAIN_KINDS, 'cut', 'garbled', 'throttled']

/** A weakness, as one call shows it. Those with the same kind and place are one. */
export interface Fact {
  kind: WeaknessKind
  /** the second half of the id */
  place: string
  /** the ids that an experiment under load gives to the same flaw, or has given in earlier versions */
  otherIds?: string[]
  finding: FindingKind
  title: Text
  /** in whole sentences */
  seen: Text[]
  /** absent = the usual one for its kind */
  advice?: Text
  requests: string[]
  /** the request that `seen` tells of; absent = it names none */
  told?: string | undefined
  /** the link whose caller has to change */
  link: string
  /** the link whose calls were broken, and how */
  fault: { link: string; kind: FaultKind | 'stall' | 'connect' }
  /** further links and requests without which it doesn't show */
  evidence?: { links?: string[]; requests?: string[] }
  /** the id of the experiment that shows it under load; absent = the one with its fault */
  underLoad?: string
  isExpected?: boolean
  /** of a wait: users got their answer within the promised time */
  isAnsweredInTime?: boolean
  /** of a wait: the request that fails because of it, although it gets by after an error */
  undoesFallback?: string | undefined
  /** a flag of the timeouts shows it */
  isFlagged?: boolean
}

export interface Facts {
  timeouts: Timeouts
  basis: Basis
  /** the measured calls of all links */
  subjects: Subject[]
}

export const factsIn = (timeouts: Timeouts, basis: Basis): Facts => ({
  timeouts,
  basis,
  subjects: timeouts.links.flatMap((link) => link.calls.map((call) => subjectOf(call, link, timeouts))),
})

export type KindOfReaction = Reaction & { kind: FaultKind }

/** Returns what has followed each fault on a call. */
export function reactionsOf({ call }: Subject): KindOfReaction[] {
  const all: Partial<Record<FaultKind, Reaction>> = { ...call.after, ...call.after_bad_answer }
  return FAULT_KINDS.flatMap((kind) => (all[kind] ? { ...all[kind], kind } : []))
}

export const subjectsOn = ({ subjects }: Facts, link: string): Subject[] =>
  subjects.filter(({ call }) => call.link === link)

/** What the user of a request has got after one fault. */
export interface Outcome {
  request: string
  link: string
  kind: FaultKind
  user: UserOutcome
  /** absent = every call on the link has failed */
  subject?: Subject
}

/** Returns the outcomes of the faults on a link, without those of a fallback, and without failures that an exit explains. */
export function outcomesOn(facts: Facts, link: string): Outcome[] {
  const subjects = subjectsOn(facts, link)
  const fatal = subjects.flatMap(reactionsOf).flatMap(({ kind, exited }) => (exited ? kind : []))
  const ofCalls = subjects
    .filter(({ call }) => !call.fallback_of)
    .flatMap((subject) =>
      reactionsOf(subject).flatMap(({ kind, user }) =>
        user ? { request: subject.call.request!, link, kind, user, subject } : [],
      ),
    )
  const ofUses = (facts.timeouts.uses ?? [])
    .filter((use) => use.link === link)
    .flatMap(({ request, after }) =>
      Object.entries(after).map(([kind, user]) => ({ request, link, kind: kind as FaultKind, user })),
    )
  return [...ofCalls, ...ofUses]
    .filter(({ kind, user }) => hasGotBy(user) || !fatal.includes(kind))
    .sort((a, b) => FAULT_KINDS.indexOf(a.kind) - FAULT_KINDS.indexOf(b.kind))
}

export const hasGotBy = ({ got, is_wrong }: UserOutcome): boolean => (got === 'usual' || got === 'other') && !is_wrong

/** Returns the requests that make a call, the one with which it was measured first. */
export function requestsOf({ timeouts }: Facts, { call }: Subject): string[] {
  const making = timeouts.requests.filter(({ calls }) => calls.some((row) => figuresOf(timeouts, row) === call))
  return unique([call.request ?? [], making.map(({ name }) => name)].flat())
}

/** Returns the links whose calls wait for a call of a request on this link, the innermost first. */
export function outerLinks({ timeouts }: Facts, request: string | null, link: string): string[] {
  const { calls = [] } = timeouts.requests.find(({ name }) => name === request) ?? {}
  return unique(calls.flatMap((row, at) => (row.link === link ? outerCalls(calls, at).map((one) => one.link) : [])))
}

export const traitsOn = ({ timeouts }: Facts, link: string) =>
  traitsOf(timeouts.links.find((one) => one.link === link)?.protocol)

/** Returns the service that a request is sent to. */
export const entryOf = ({ timeouts, basis }: Facts, request: string): string | null =>
  [...timeouts.requests, ...basis.plan.workload.requests].find(({ name }) => name === request)?.to ?? null

export const isRead = ({ basis }: Facts, request: string): boolean =>
  basis.plan.workload.requests.some((one) => one.name === request && one.isRead)

/** Returns the ids of the experiments that put a load through a fault, the closest first. */
export function experimentsFor(facts: Facts, { link, kind }: Fact['fault']): string[] {
  const { hasStatuses } = traitsOn(facts, link)
  const endings = {
    reset: hasStatuses ? ['down'] : ['failing', 'down'],
    error: hasStatuses ? ['failing', 'prolonged'] : ['errors'],
    throttled: ['throttled'],
    silence: ['silent', 'stalled'],
    cut: ['cut-short'],
    garbled: ['garbled'],
    stall: ['stalled'],
    connect: ['silent'],
  }[kind]
  return endings.map((ending) => `${calleeOf(link)}-${ending}`)
}

/** A quicker answer is not worth its time in a sentence. */
const NOTABLE_MS = 200

/** Returns a clause about what the user of a request has got. */
export function userClause(request: string, { got, status, after_ms, is_wrong }: UserOutcome): Message {
  const afterMs = got === 'none' || after_ms >= NOTABLE_MS ? roughMs(after_ms) : null
  return say.user(request, is_wrong ? 'wrong' : got, status ?? null, afterMs)
}

/** Returns a clause about a fault. A statement is named only if the fault has hit it alone. */
export const faultClause = (kind: FaultKind | 'stall', link: string, subject?: Subject): Message =>
  say.fault[kind](subject?.call.call ? subject.sent : calleeOf(link))

export const tellOutcome = ({ request, link, kind, user, subject }: Outcome): Message =>
  say.when(faultClause(kind, link, subject), userClause(request, user))

export const unique = <T>(all: readonly T[]): T[] => [...new Set(all)]
