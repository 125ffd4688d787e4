/** What the first runs of a check-up show about the services in `services/frail`. */
import type { LinkPeriod, LinkResult } from '@shared/run/figures/impact'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { CallTimeouts, Timeouts } from '@shared/timeouts/timeouts'
import type { EarlierResults } from '../../../src-main/checkup/experiments/experiment'
import { inRoot } from '../../../src-main/setup/places.mjs'

export const FRAIL = inRoot('test', 'services', 'frail', 'system.yaml')
export const NAMES = ['pay', 'save', 'look', 'about']

/** Of 200 requests, 50 have each name. */
const USUAL: Record<string, Partial<LinkResult> & { calls: number }> = {
  'edge->api': { calls: 200, speaks: 'http', used_by: NAMES },
  'api->payments': { calls: 50, speaks: 'http', used_by: ['pay'] },
  'api->backup': { calls: 0, speaks: 'http', used_by: null },
  'api->db': { calls: 150, used_by: ['save'], protocol: 'postgresql' },
  'api->cache': { calls: 50, used_by: ['look'], protocol: 'redis' },
}

/** How the runs differ from those of a sound system with short timeouts. Each key of a record is a link, or an id. */
export interface Shown {
  calls?: Record<string, Partial<CallTimeouts>>
  unmeasured?: string[]
  /** without a fault */
  links?: Record<string, Partial<LinkResult>>
  /** calls in the baseline */
  usual?: Record<string, number>
  runs?: Record<string, { missed: Partial<ExpectationResult>[] }>
}

export function seenWith(shown: Shown): EarlierResults {
  const runs = Object.entries(shown.runs ?? {}).map(([id, { missed }]): [string, Report[]] => [
    id,
    [{ expectations: missed.map((one) => ({ held: false, ...one })) } as Report],
  ])
  return { control: controlWith(shown), timeouts: factsWith(shown), runs: new Map(runs) }
}

/** @param ms null = the caller has no timeout */
export const waiting = (ms: number | null): Pick<CallTimeouts, 'waits'> => ({
  waits: { answer: { ms, watched_ms: ms ?? 8_000, seen: ms === null ? 'still-waiting' : 'closed' } },
})

export function controlWith({ links = {}, usual = {} }: Shown): Report {
  const baseline = { fault: null, from_ms: 0, to_ms: 4_000 }
  const requests = NAMES.map((name) => ({ name, total: 50, good: 50, response_ms: { max: 5 } }))
  return {
    impact: [{ ...baseline, requests }],
    links: Object.entries(USUAL).map(([link, { calls, ...rest }]) => {
      const period: Partial<LinkPeriod> = { calls: usual[link] ?? calls, requests: 50 * (rest.used_by?.length ?? 1) }
      return { link, ...rest, ...links[link], periods: [{ ...baseline, ...period, connections: 0, given_up: 0 }] }
    }),
    unused_links: ['api->backup'],
    goodput: { asked_per_s: 50 },
  } as unknown as Report
}

export function factsWith({ calls = {}, unmeasured = [] }: Shown): Timeouts {
  const used = Object.entries(USUAL).filter(([, { used_by }]) => used_by)
  const common = { call: null, usual_ms: 2 }
  return {
    ...{ flags: [], not_measured: [], uses: [], inconclusive: null },
    ...{ longest_ms: 8_000, longest_wait_ms: 300, took_ms: 5_000 },
    requests: NAMES.map((name) => ({
      ...{ name, to: 'edge', usual_ms: 5 },
      calls: used
        .filter(([, { used_by }]) => used_by!.includes(name))
        .map(([link], depth) => ({ ...common, link, depth, is_awaited: true, at_ms: 0 })),
    })),
    links: used
      .filter(([link]) => !unmeasured.includes(link))
      .map(([link, { used_by, protocol = 'http' }]) => ({
        ...{ link, protocol, attempts: { reset: 1, error: 1, throttled: 1, silence: 1 } },
        calls: [
          {
            ...common,
            link,
            request: used_by![0]!,
            kind: null,
            after: {},
            goes_on: {},
            ...waiting(300),
            ...calls[link],
          },
        ],
      })),
  }
}
