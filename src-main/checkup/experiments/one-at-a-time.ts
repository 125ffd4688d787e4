/**
 * The two runs with which a check-up of services begins. They have no load: one measures how each caller reacts to a
 * failing call, as `faultline timeouts` does, and one breaks each call in turn, as `faultline calls` does.
 */
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Retest } from '@shared/checkup/weaknesses'
import { ownWaitMs } from '@shared/descriptions/sections/promises'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { OF_LOAD } from '@shared/plan/sections/one-at-a-time'
import { NO_FINDING } from '@shared/plan/templates/call-by-call'
import { NO_FLAG } from '@shared/plan/templates/timeouts'
import { linkNames } from '@shared/plan/topology/services'
import { type CallTimeouts, figuresOf, type NestedCall, type Timeouts, wholeWaitMs } from '@shared/timeouts/timeouts'
import { requestsSent } from '@shared/workload/workload'
import { addItem, applyEdits, removeValue, setValue } from '@shared/yaml/edit'
import { formatDuration } from '@shared/yaml/units'
import { inLine, MARGIN_MS } from '../base-plan'
import { type Basis, type Experiment, TIMEOUTS_ID } from './experiment'
import { wholeSeconds } from './lengths'

export const SEARCH_ID = 'call-by-call'

/** How long a caller is left waiting. It outlasts the timeouts that teams choose, and no default of a library. */
const LONGEST_MS = 8_000
/** If a description promises longer waits, the budget grows by so many times the difference. */
const LONG_WAITS = 4
/** Each run asks its most telling questions first. `faultline timeouts` and `faultline calls` do the rest. */
const BUDGETS_MS = {
  timeouts: { base: 30_000, each: 9_000, max: 300_000 },
  search: { base: 15_000, each: 15_000, max: 120_000 },
}
/** A strict check-up can't pass with an unfinished search, so it allows the time that the two commands have. */
const STRICT_BUDGET_MS = 600_000
/** Of a check-up's own budget, each run gets this share at most. */
const BUDGET_SHARE = 0.4

/** How long the search waits for an effect in a system that does all its work at once. */
const SHORT_SETTLE_MS = 1_000

/** Sweeps and outboxes that run every few seconds have had their turn by then. */
const REPAIR = { repair: formatDuration(8_000) }

/** Which calls a run asks about; absent = all. */
export type Scope = Partial<Omit<Extract<Retest, { kind: 'timeouts' }>, 'kind'>>

/** Returns both runs, or none for a system without requests that cause calls. */
export const oneAtATime = (plan: Plan): Experiment[] =>
  has(plan, 'services') && has(plan, 'named-requests') && linkNames(plan.cluster).length > 0
    ? [timeoutsRun(), SEARCH]
    : []

export const isOneAtATime = ({ kind }: Experiment): boolean => kind === 'timeouts' || kind === 'call-by-call'

const WITHOUT_LOAD = {
  service: null,
  entries: [],
  demand: { kind: 'steady' },
  expect: () => [],
} as const satisfies Partial<Experiment>

export function timeoutsRun({ links, requests }: Scope = {}): Experiment {
  const lengthMs = (basis: Basis): number => {
    const moreMs = LONG_WAITS * (longestMsOf(basis) - LONGEST_MS)
    return budgetMsOf(BUDGETS_MS.timeouts, (links ?? linkNames(basis.plan.cluster)).length, basis, moreMs)
  }
  return {
    ...WITHOUT_LOAD,
    id: TIMEOUTS_ID,
    name: message.checkupCalls.timeouts,
    kind: 'timeouts',
    lengthMs,
    planText: (basis) =>
      planWith(basis, texts.timeouts.title, NO_FLAG, 'timeouts', {
        requests: requests ?? requestNames(basis),
        ...(links && { links }),
        ask: 'failures',
        longest: formatDuration(longestMsOf(basis)),
        budget: formatDuration(lengthMs(basis)),
      }),
  }
}

const SEARCH: Experiment = {
  ...WITHOUT_LOAD,
  id: SEARCH_ID,
  name: message.checkupCalls.name,
  kind: 'call-by-call',
  after: [TIMEOUTS_ID],
  lengthMs: (basis) => budgetMsOf(BUDGETS_MS.search, requestNames(basis).length, basis),
  planText(basis) {
    const late = basis.timeouts ? linksRetriedWhenLate(basis.timeouts) : []
    return planWith(basis, texts.callReport.title, NO_FINDING, 'callByCall', {
      requests: requestNames(basis),
      ...(late.length > 0 && { late }),
      ...(basis.timeouts && isPrompt(basis.timeouts, basis) && { settle: formatDuration(SHORT_SETTLE_MS) }),
      ...REPAIR,
      budget: { time: formatDuration(SEARCH.lengthMs(basis)) },
    })
  },
}

/** Returns the search that tries only the faults of an earlier finding. @param number of the retest, from 1 */
export const searchAgain = (
  { request, faults, also }: Extract<Retest, { kind: 'call-by-call' }>,
  number: number,
): Experiment => ({
  ...SEARCH,
  id: `${SEARCH_ID}-again-${number}`,
  after: [],
  planText: (basis) =>
    planWith(basis, texts.callReport.title, NO_FINDING, 'callByCall', {
      requests: [request],
      faults,
      ...(also && { also }),
      orSimilar: true,
      ...REPAIR,
    }),
})

/** Whether the budget of the check-up shortens a run. With a larger one, it has to run again. */
export const isShortened = ({ lengthMs }: Experiment, basis: Basis): boolean =>
  lengthMs(basis) < lengthMs({ ...basis, budgetMs: undefined })

/** Returns the links on which a call is sent more often after a timeout than after a reset. Only a late answer shows what that does. */
export function linksRetriedWhenLate({ links }: Pick<Timeouts, 'links'>): string[] {
  const isRetried = (call: CallTimeouts): boolean =>
    (call.after.silence?.total ?? 1) > 1 &&
    (call.after.reset?.total ?? 1) === 1 &&
    (wholeWaitMs(call) ?? 0) < 2 * LONGEST_MS
  return links.filter(({ calls }) => calls.some(isRetried)).map(({ link }) => link)
}

/**
 * Whether all work is over just after the answer. That is not so with a worker, a queue or a poll, or if a call for which
 * nobody waits comes later, or may be repeated.
 */
function isPrompt(timeouts: Timeouts, basis: Basis): boolean {
  const isOverAtOnce = (row: NestedCall): boolean =>
    row.is_awaited ||
    (!row.no_wait && row.at_ms < SHORT_SETTLE_MS / 4 && figuresOf(timeouts, row)?.after.reset?.attempts === 1)
  const callsOf = (request: string) => timeouts.requests.find(({ name }) => name === request)?.calls
  return (
    !timeouts.has_background &&
    !basis.plan.cluster.services.some(({ isWorker }) => isWorker) &&
    timeouts.links.every(({ calls }) => calls.every(({ request, no_wait }) => request !== null && !no_wait)) &&
    requestNames(basis).every((request) => callsOf(request)?.every(isOverAtOnce))
  )
}

const longestMsOf = ({ description }: Basis): number =>
  Math.max(LONGEST_MS, (ownWaitMs(description) ?? 0) + 2 * MARGIN_MS)

function budgetMsOf({ base, each, max }: typeof BUDGETS_MS.search, count: number, basis: Basis, moreMs = 0): number {
  const usualMs = moreMs + (basis.isStrict ? STRICT_BUDGET_MS : Math.min(max, base + each * count))
  return Math.min(usualMs, wholeSeconds(BUDGET_SHARE * (basis.budgetMs ?? Infinity)))
}

const requestNames = ({ plan }: Basis): string[] => requestsSent(plan).map(({ name }) => name)

const planWith = (
  { text, description }: Basis,
  titleOf: (system: string) => string,
  expectation: string,
  key: 'timeouts' | 'callByCall',
  section: object,
): string =>
  applyEdits(text, [
    ...OF_LOAD.map((ofLoad) => (now: string) => removeValue(now, ofLoad)),
    (now) => setValue(now, 'title', inLine(titleOf(description!.name))),
    (now) => setValue(now, key, inLine(section)),
    (now) => addItem(now, 'expect', expectation),
  ])
