/** Gives each timeout of a system its range, and a value in it. */
import type { Plan } from '@shared/plan/plan'
import { inOwnForm, proposedMs } from '@shared/plan/timeout-values'
import type { RangeBasis, TimeoutAdvice, TimeoutChange, TimeoutRange } from '@shared/timeouts/advice'
import { commonRange, findWaiting, rangeOf, sideOf } from '@shared/timeouts/range'
import { type CallTimeouts, figuresOf, inheritsDeadline, isSameSetting, type Timeouts } from '@shared/timeouts/timeouts'
import { USUAL_PROMISES } from '@shared/descriptions/sections/promises'
import { isLonger } from './waits'

type Measured = Pick<Timeouts, 'links' | 'requests'>
/** Calls whose timeouts one edit changes. */
type Group = readonly CallTimeouts[]

interface Choice extends Pick<TimeoutChange, 'timeout_ms' | 'range'> {
  group: Group
  /** the groups with a call that waits for one of these */
  outer: Group[]
  /** null = nothing is proposed */
  ms: number | null
}

/** @param plan has `timeouts` */
export function adviseOn(measured: Measured, { timeouts, cluster }: Plan): TimeoutAdvice {
  const { promisedMs, latenciesMs } = timeouts!
  const basis: RangeBasis = {
    promised_ms: promisedMs ?? USUAL_PROMISES.waitsMs,
    is_default_promise: promisedMs === null,
    latencies_ms: latenciesMs,
  }
  const groups = groupsOf(measured)
  const first = chooseAll(measured, groups, basis, [])
  // The lower end of an outer call may leave no room for the calls inside it.
  const tight = first.filter(isUnsolved).flatMap(({ outer }) => outer)
  const choices = tight.length > 0 ? chooseAll(measured, groups, basis, tight) : first
  const proposed = proposedIn(choices)
  const upperMs = (call: CallTimeouts): number => rangeOf(measured, call, basis, proposed).upper[0]?.ms ?? Infinity
  const changes = measured.links.flatMap(({ calls }) => {
    const sorted = calls.filter(isAdvised).toSorted((a, b) => upperMs(a) - upperMs(b) || 0)
    return sorted.flatMap((call) => {
      const choice = choices.find(({ group }) => group.includes(call))!
      return call === sorted.find((one) => choice.group.includes(one)) ? changeOf(call, choice, basis) : []
    })
  })
  return { system: cluster.described?.reference ?? cluster.system, ...basis, changes }
}

const isAdvised = (call: CallTimeouts): boolean =>
  call.waits.answer !== undefined && call.kind !== 'delivery' && !inheritsDeadline(call)

const isUnsolved = ({ ms, timeout_ms, range }: Choice): boolean =>
  ms === null && (range.is_empty || sideOf(timeout_ms, range) !== null)

function groupsOf({ links }: Measured): Group[] {
  const groups: CallTimeouts[][] = []
  for (const call of links.flatMap(({ calls }) => calls).filter(isAdvised)) {
    const group = groups.find(([first]) => shareTimeout(first!, call))
    if (group) group.push(call)
    else groups.push([call])
  }
  return groups
}

function shareTimeout(a: CallTimeouts, b: CallTimeouts): boolean {
  if (a.setting || b.setting) return isSameSetting(a.setting, b.setting)
  const [aMs, bMs] = [a.waits.answer!.ms ?? Infinity, b.waits.answer!.ms ?? Infinity]
  return a.link === b.link && !isLonger(aMs, bMs) && !isLonger(bMs, aMs)
}

/**
 * Chooses from the outside in: each pass takes the values of the last one as its limits, which settles one more level.
 * @param tight the groups that get their upper end, even if the lower one is known
 */
function chooseAll(measured: Measured, groups: Group[], basis: RangeBasis, tight: Group[]): Choice[] {
  const choose = (group: Group, proposed: Map<CallTimeouts, number>): Choice => {
    const { setting, waits } = group[0]!
    const waiting = group.flatMap((call) => findWaiting(measured, call).outer).map((one) => figuresOf(measured, one))
    const outer = groups.filter((other) => other.some((call) => waiting.includes(call)))
    const ranges = group.map((call) => rangeOf(measured, call, basis, proposed))
    const common = commonRange(ranges)
    const range: TimeoutRange = { ...common, is_empty: common.is_empty || outer.includes(group) }
    const nowMs = setting?.value_ms ?? waits.answer!.ms
    const end = tight.includes(group) || ranges.some(({ lower }) => !lower) ? 'upper' : 'lower'
    return { group, outer, range, timeout_ms: nowMs, ms: proposedMs(nowMs, range, setting, end) }
  }
  let choices: Choice[] = []
  for (let pass = 0; pass <= groups.length; pass++) {
    const [last, proposed] = [choices, proposedIn(choices)]
    choices = groups.map((group) => choose(group, proposed))
    if (choices.every(({ ms }, index) => ms === last[index]?.ms)) break
  }
  return choices
}

const proposedIn = (choices: readonly Choice[]): Map<CallTimeouts, number> =>
  new Map(choices.flatMap(({ group, ms }) => (ms === null ? [] : group.map((call) => [call, ms] as const))))

function changeOf({ link, call, setting }: CallTimeouts, choice: Choice, basis: RangeBasis): TimeoutChange {
  const { group, outer, timeout_ms, range, ms } = choice
  const links = [...new Set(group.map((one) => one.link))]
  const shared = links.length > 1 && {
    links: links.filter((other) => other !== link),
    unstated: links.filter((one) => !Object.hasOwn(basis.latencies_ms, one)),
    is_nested: outer.includes(group),
  }
  const proposed = ms !== null && { ms, ...(setting && { value: inOwnForm(setting, ms)!.value }) }
  return { link, call, timeout_ms, range, ...(shared && { shared }), ...(proposed && { proposed }) }
}
