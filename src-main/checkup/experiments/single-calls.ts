/** The experiment that breaks each call of each request in turn, as `faultline calls` does. It has no load. */
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { addItem, applyEdits, removeValue, setValue } from '@shared/yaml/edit'
import { requestsSent } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { OF_LOAD } from '@shared/plan/sections/one-at-a-time'
import { NO_FINDING } from '@shared/plan/templates/call-by-call'
import { linkNames } from '@shared/plan/topology/services'
import { hasCalls } from '@shared/run/figures/impact'
import { inLine } from '../base-plan'
import { areOnlyFeeds } from './earlier'
import type { Basis, Experiment, EarlierResults } from './experiment'

/** The search may take this long. It tries the cheapest faults first, and `faultline calls` does the rest. */
const BUDGET_MS = { base: 15_000, eachRequest: 15_000, max: 120_000 }

const SEARCH: Experiment = {
  id: 'call-by-call',
  name: message.checkupCalls.name,
  kind: 'call-by-call',
  service: null,
  entries: [],
  demand: { kind: 'steady' },
  lengthMs: ({ plan }) => Math.min(BUDGET_MS.max, BUDGET_MS.base + BUDGET_MS.eachRequest * requestsSent(plan).length),
  expect: () => [],
  planText,
}

/** Returns the experiment, unless the system makes no call that the lab can read. */
export function onSingleCalls(plan: Plan, seen: EarlierResults): Experiment[] {
  const { control } = seen
  if (!has(plan, 'services') || !has(plan, 'named-requests') || linkNames(plan.cluster).length === 0) return []
  const isUsed = (link: string): boolean => !control?.unused_links?.includes(link) && !areOnlyFeeds([link], seen)
  return control === null || control.links?.some((one) => hasCalls(one) && isUsed(one.link)) ? [SEARCH] : []
}

function planText(basis: Basis): string {
  const requests = requestsSent(basis.plan).map(({ name }) => name)
  // A strict check-up can't pass with an unfinished search, so it allows the time that `faultline calls` has.
  const section = { requests, ...(!basis.isStrict && { budget: { time: formatDuration(SEARCH.lengthMs(basis)) } }) }
  return applyEdits(basis.text, [
    ...OF_LOAD.map((key) => (now: string) => removeValue(now, key)),
    (now) => setValue(now, 'title', inLine(texts.callReport.title(basis.description!.name))),
    (now) => setValue(now, 'callByCall', inLine(section)),
    (now) => addItem(now, 'expect', NO_FINDING),
  ])
}
