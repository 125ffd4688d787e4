/** The faults on single calls that are in force on one route. They are offered its calls, and choose those that they hit. */
import {
  type CallAction,
  type CallHook,
  type HookSetting,
  namingOf,
  type OfferedCall,
  selectionOf,
} from '@shared/plan/faults/call-hook'
import { routeMatcher } from '@shared/protocols/route'
import { statementMatcher } from '@shared/protocols/statement'
import type { FaultValues } from '@shared/plan/plan'
import { callName, namesFor } from '@shared/protocols/call-name'
import type { ProtocolName, ProtocolTraits } from '@shared/protocols/protocols'
import { seededRandom } from '@shared/stats/random'
import type { HookCounts } from './messages'

/** What the tap needs of a fault's hook. */
export type TapHook = Pick<CallHook, 'before' | 'act'>

/** A request or an answer that a fault could hit. */
export interface Candidate {
  call: OfferedCall
  namedBy: ProtocolTraits['namedBy']
  /** only on a connection that may carry several */
  protocol?: ProtocolName
  isLogin: boolean
  /** no answer is due, so a fault on answers doesn't count the call */
  isOneWay?: boolean
  /** the answer has nothing in it */
  isEmpty: boolean
  /** whether the protocol can do this to the call */
  allows(action: CallAction): boolean
}

export interface HookHit {
  /** of the fault */
  id: string
  before: CallHook['before']
  action: CallAction
  /** Says that the action is done, or that the call has ended. Only the first time counts. */
  carriedOut(this: void): void
  /** Says that the caller has given up the call. */
  givenUp(this: void): void
  /** Calls back when the fault ends. */
  whenOver(this: void, listener: () => void): void
}

/** The faults with `first` or `nth` that have chosen a call by its request, and wait for its answer; null = none. */
export type Turns = object[] | null

/** What the routes of one link share about a fault. */
export interface HookTally {
  /** the calls that `first` and `nth` have counted */
  calls: number
  /** the caller has given up a call that was hit, and has made no such call since */
  isGivenUp?: boolean
}

export interface HookOptions {
  tally: HookTally
  /** is called when the action on a call has been carried out */
  onHit?(): void
}

interface ActiveHook extends HookOptions {
  id: string
  hook: TapHook
  values: FaultValues
  counts: HookCounts
  isPoll: boolean
  fits(candidate: Candidate): boolean
  /** whether the call with this number is hit; null = the fault doesn't count, and draws its calls */
  isTurn: ((count: number) => boolean) | null
  isDrawn(): boolean
  /** are called when it is removed */
  listeners: (() => void)[]
}

/** A fault remembers this many names of calls that did not fit, and this much of each. */
const OTHERS_MAX = 8
const OTHER_CHARS_MAX = 80

const UNTOUCHED = { hit: null, turns: null }

export class ActiveHooks {
  /** in the order in which their faults began */
  private active: ActiveHook[] = []

  constructor(private readonly proxy: string) {}

  /** @returns the counts of this fault, which grow until it is removed */
  add(id: string, hook: TapHook, setting: HookSetting, options: HookOptions): HookCounts {
    const { fault: kind, values, seed, isPoll = false, repeats } = setting
    const { share, first, nth } = selectionOf(values)
    const random = seededRandom(seed, `${kind}/${id}/${this.proxy}`)
    const counts = { offered: 0, matched: 0, hit: 0 }
    const isRepeat = (): boolean => {
      const { isGivenUp = false } = options.tally
      options.tally.isGivenUp = false
      return repeats === 'always' || (repeats === 'after-give-up' && isGivenUp)
    }
    const isNth = (count: number): boolean => count === nth || (count > nth! && isRepeat())
    this.remove(id)
    this.active.push({
      ...options,
      id,
      hook,
      values,
      counts,
      isPoll: isPoll && hook.before !== 'request',
      fits: matcherOf(setting),
      isTurn: nth !== null ? isNth : first !== null ? (count) => count <= first : null,
      isDrawn: () => random() < share,
      listeners: [],
    })
    return counts
  }

  remove(id: string): void {
    const removed = this.active.find((one) => one.id === id)
    this.active = this.active.filter((one) => one !== removed)
    for (const listener of removed?.listeners ?? []) listener()
  }

  clear(): void {
    for (const { id } of this.active) this.remove(id)
  }

  has(before: CallHook['before']): boolean {
    return this.active.some(({ hook }) => hook.before === before)
  }

  tallyOf(id: string): HookTally | undefined {
    return this.active.find((one) => one.id === id)?.tally
  }

  /**
   * Offers a request. Each fault can hit the calls that the earlier ones let pass, but `first` and `nth` count all, so
   * that "the second call" is the same for every fault.
   *
   * @param isHeld the service has got nothing of it, so a fault can still take it
   */
  offerRequest(candidate: Candidate, isHeld: boolean): { hit: HookHit | null; turns: Turns } {
    if (this.active.length === 0) return UNTOUCHED
    let [hit, turns]: [HookHit | null, Turns] = [null, null]
    for (const one of this.active) {
      if (!one.fits(candidate)) noteOther(one.counts, candidate)
      else if (one.hook.before !== 'request') {
        if (!candidate.isLogin && !candidate.isOneWay && !one.isPoll && takesTurn(one)) (turns ??= []).push(one)
      } else if (isHeld) {
        const action = actionOf(one, candidate)
        const isTurn = action !== null && takesTurn(one)
        hit ??= decide(one, candidate, action, isTurn)
      }
    }
    return { hit, turns }
  }

  /** Offers an answer of which the caller has got nothing. @param turns what the offer of its request has returned */
  offerAnswer(candidate: Candidate, turns: Turns): HookHit | null {
    let hit: HookHit | null = null
    for (const one of this.active) {
      if (one.hook.before === 'request' || candidate.isLogin || !one.fits(candidate)) continue
      if (one.isPoll && candidate.isEmpty) continue
      const isTurn = one.isPoll ? takesTurn(one) : turns?.includes(one)
      hit ??= decide(one, candidate, actionOf(one, candidate), isTurn === true)
    }
    return hit
  }
}

/** Returns a test for the calls that a fault names. A route never fits a statement, nor the reverse. */
function matcherOf({ values, call: exact, words }: HookSetting): ActiveHook['fits'] {
  const { route, statement } = selectionOf(values)
  const ids = new Set(words)
  if (exact !== undefined) return ({ call }) => namesFor(callName(call.name, ids)).includes(exact)
  const naming = namingOf(values)
  if (naming === null) return () => true
  const fitsName = statement === null ? routeMatcher(route) : statementMatcher(statement)
  return ({ call, namedBy }) => namedBy === naming && fitsName(call.name)
}

/** Counts a call for `first` or `nth`, and returns whether it is one of those that they choose. */
const takesTurn = ({ isTurn, counts, tally }: ActiveHook): boolean =>
  isTurn !== null && isTurn((counts.lastNumber = ++tally.calls))

function actionOf({ hook, values }: ActiveHook, { call, allows }: Candidate): CallAction | null {
  const action = hook.act(values, call)
  return action && allows(action) ? action : null
}

/** Counts a call that fits a fault, and returns the hit if the fault chooses it. */
function decide(
  one: ActiveHook,
  { isLogin, protocol }: Candidate,
  action: CallAction | null,
  isTurn: boolean,
): HookHit | null {
  const { id, hook, counts } = one
  if (action === null && isLogin) return null
  if (counts.offered++ === 0) delete counts.others
  if (action === null) return null
  counts.matched++
  if (!(one.isTurn ? isTurn : one.isDrawn())) return null
  counts.hit++
  if (protocol) counts.protocol = protocol
  let { onHit } = one
  const carriedOut = (): void => {
    const tell = onHit
    onHit = undefined
    tell?.()
  }
  const givenUp = (): void => void (one.tally.isGivenUp = true)
  return { id, before: hook.before, action, carriedOut, givenUp, whenOver: (listener) => one.listeners.push(listener) }
}

/** Remembers a call that did not fit, as a hint for a fault that hits nothing. */
function noteOther(counts: HookCounts, { call, isLogin }: Candidate): void {
  if (isLogin || counts.offered > 0 || counts.others?.length === OTHERS_MAX) return
  const whole = callName(call.name)
  const name = whole.length > OTHER_CHARS_MAX ? `${whole.slice(0, OTHER_CHARS_MAX)}…` : whole
  if (!counts.others?.includes(name)) (counts.others ??= []).push(name)
}
