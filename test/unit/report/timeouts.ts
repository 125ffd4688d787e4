/** Measured timeouts as the judge could have found them, built call by call. */
import { summaryOf } from '@shared/result/outcome'
import type { Report, ReportModel } from '@shared/run/report'
import type {
  CallTimeouts,
  LinkTimeouts,
  NestedCall,
  Reaction,
  TimeoutFlag,
  Timeouts,
  Wait,
} from '@shared/timeouts/timeouts'
import { model } from './model'

export const after = (ms: number): Wait => ({ ms, watched_ms: ms, seen: 'closed' })
export const noneWithin = (ms: number): Wait => ({ ms: null, watched_ms: ms, seen: 'still-waiting' })

export const tries = (attempts: number, pauseMs = 200, more: Partial<Reaction> = {}): Reaction => ({
  ...{
    attempts,
    pauses_ms: Array<number>(attempts - 1).fill(pauseMs),
    total: attempts,
    repeated_on: [],
    fallbacks: [],
  },
  ...more,
})

/** Returns an HTTP link with one route. */
export function link(
  name: string,
  answer: Wait,
  call: Partial<CallTimeouts> = {},
  more: Partial<LinkTimeouts> = {},
): LinkTimeouts {
  const own: CallTimeouts = {
    ...{ link: name, call: 'GET /item', request: 'show', kind: 'read', usual_ms: 2, after: {}, goes_on: {} },
    ...call,
    waits: { answer, ...call.waits },
  }
  const attempts = { reset: null, error: null, throttled: null, silence: null }
  return { link: name, protocol: 'http', timeout_ms: answer.ms, attempts, calls: [own], ...more }
}

export const nested = (name: string, depth: number, more: Partial<NestedCall> = {}): NestedCall => ({
  ...{ link: name, call: 'GET /item', depth, is_awaited: true, at_ms: 0, usual_ms: 2 },
  ...more,
})

export const flag = (kind: TimeoutFlag['kind'], name: string, more: Partial<TimeoutFlag> = {}): TimeoutFlag => ({
  ...{ kind, link: name, sentence: `Something is wrong on ${name}.`, remedy: 'Mend it.' },
  ...more,
})

/** @param calls of the request `show` */
export const measured = (
  links: LinkTimeouts[],
  more: Partial<Timeouts> = {},
  calls = links.map((one) => nested(one.link, 0)),
): Timeouts => ({
  ...{ links, flags: [], requests: [{ name: 'show', to: 'web', usual_ms: 5, calls }], not_measured: [] },
  ...{ inconclusive: null, longest_ms: 35_000, longest_wait_ms: 35_000, took_ms: 48_000 },
  ...more,
})

/** Returns a run of `faultline timeouts` with this result. */
export function runWith(timeouts: Timeouts, more: Partial<Report> = {}): ReportModel {
  const { run, started, plan, host, cleanup } = model.report
  const { flags, not_measured: gaps } = timeouts
  const report: Report = {
    ...{ faultline: 1, run, started, plan, host, cleanup, summary: '', end: 'COMPLETED', stopped_by: null },
    ...{ verdict: flags.length > 0 ? 'NOT_HELD' : 'HELD', valid: true, invalid: [], faults: [], cpu: [], timeouts },
    expectations: [{ metric: 'timeouts.flags', expected: '== 0', observed: flags.length, held: flags.length === 0 }],
    ...(gaps.length > 0 && {
      blind_spots: [{ kind: 'unmeasured-timeouts', names: [], sentence: 'Some were not measured.' }],
    }),
    ...more,
  }
  const timeline = { ...model.timeline, faults: [], alerts: [], nodes: [] }
  const planText = 'faultline: 1\ntimeouts: {}\n'
  return {
    report: { ...report, summary: summaryOf(report) },
    faults: [],
    hypothesis: null,
    planText,
    startedAt: started,
    timeline,
  }
}
