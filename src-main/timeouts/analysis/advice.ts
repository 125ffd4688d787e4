/** Gives each timeout of a system its range, and a value in it. */
import type { Plan } from '@shared/plan/plan'
import { inOwnForm, proposedMs } from '@shared/plan/timeout-values'
import type { RangeBasis, TimeoutAdvice, TimeoutChange } from '@shared/timeouts/advice'
import { rangeOf } from '@shared/timeouts/range'
import type { CallTimeouts, Timeouts } from '@shared/timeouts/timeouts'
import { USUAL_PROMISES } from '@shared/descriptions/sections/promises'
import { isLonger } from './waits'

type Measured = Pick<Timeouts, 'links' | 'requests'>

/** @param plan has `timeouts` */
export function adviseOn(measured: Measured, { timeouts, cluster }: Plan): TimeoutAdvice {
  const { promisedMs, latenciesMs } = timeouts!
  const basis: RangeBasis = {
    promised_ms: promisedMs ?? USUAL_PROMISES.waitsMs,
    is_default_promise: promisedMs === null,
    latencies_ms: latenciesMs,
  }
  const changes = measured.links.flatMap(({ calls }) => {
    const all = calls
      .filter(({ waits, kind }) => waits.answer && kind !== 'delivery')
      .map((call) => ({ call, change: changeOf(measured, call, basis) }))
      .toSorted((a, b) => upperMs(a.change) - upperMs(b.change) || 0)
    return all.filter((one) => one === all.find(({ call }) => shareTimeout(call, one.call))).map(({ change }) => change)
  })
  return { system: cluster.described?.reference ?? cluster.system, ...basis, changes }
}

function changeOf(measured: Measured, call: CallTimeouts, basis: RangeBasis): TimeoutChange {
  const { setting } = call
  const range = rangeOf(measured, call, basis)
  const nowMs = setting?.value_ms ?? call.waits.answer!.ms
  const ms = proposedMs(nowMs, range, setting)
  const proposed = ms !== null && { ms, ...(setting && { value: inOwnForm(setting, ms)!.value }) }
  return { link: call.link, call: call.call, timeout_ms: nowMs, range, ...(proposed && { proposed }) }
}

const upperMs = ({ range }: TimeoutChange): number => range.upper[0]?.ms ?? Infinity

function shareTimeout(a: CallTimeouts, b: CallTimeouts): boolean {
  const [aMs, bMs] = [a.waits.answer!.ms ?? Infinity, b.waits.answer!.ms ?? Infinity]
  return a.setting?.name === b.setting?.name && !isLonger(aMs, bMs) && !isLonger(bMs, aMs)
}
