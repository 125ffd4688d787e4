/** Reads `timeouts`: which requests are sent, which links are measured, and how long callers may wait. */
import { message } from '../../languages/message'
import type { Description } from '../../descriptions/description'
import { ownWaitMs } from '../../descriptions/sections/promises'
import type { TimeoutsSection } from '../../timeouts/settings'
import { choice, duration, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import type { Plan } from '../plan'
import { linkNames } from '../topology/services'
import { checkOneAtATime, readNames, readRequests, withoutLoad } from './one-at-a-time'

const { help, plan: say } = message.timeouts

const SECTION = 'timeouts'
const MINUTE_MS = 60_000

/** a little more than 30 s, the most common default */
export const USUAL_LONGEST_MS = 35_000
export const LONGEST_MS = { min: 500, max: 15 * MINUTE_MS }

const longestField = {
  ...duration({ help: help.longest, ...LONGEST_MS, usual: 's' }),
  initial: USUAL_LONGEST_MS,
}
const askField = {
  ...choice({ help: help.ask, options: ['figures', 'failures'] }),
  initial: 'figures' as const,
}
const budgetField = duration({ help: help.budget, min: 1_000, max: 240 * MINUTE_MS, usual: 's' })
const valuesHelp = message.timeoutValues.help
const waitsField = duration({ help: valuesHelp.waits, min: 100, max: 15 * MINUTE_MS, usual: 's' })
const latencyField = duration({ help: valuesHelp.latency, min: 1, max: MINUTE_MS })
const slowField = text({ help: valuesHelp.slow, maxLength: 2_000 })

/** Returns the plan with its section, and without a load. */
export function withTimeouts(plan: Plan, root: PlanMap, description: Description | null): Plan {
  if (!root.has(SECTION)) return plan
  if (root.has('callByCall')) root.source.error(SECTION, say.notBoth, null, root.keyNode(SECTION))
  const map = root.map(SECTION, {
    known: ['requests', 'links', 'ask', 'longest', 'budget', 'waits', 'latency', 'slow'],
  })
  const system = checkOneAtATime(root, SECTION, plan)
  const known = system && linkNames(system.cluster)
  const links = readNames(map, 'links', known, (link) => message.attempts.plan.unknownLink(link, known!))
  const longestMs = map.readOr('longest', longestField)
  const latency = known ? map.map('latency', { known }) : map.openMap('latency')
  const latencies = (latency?.keys ?? []).flatMap((link) => {
    const ms = latency!.readOptional(link, latencyField)
    return ms === null ? [] : [[link, ms] as const]
  })
  const slow = map.readOptional('slow', slowField)
  if (slow !== null && (links.length !== 1 || !latency?.has(links[0]!)))
    root.source.error(map.at('slow'), message.timeoutValues.errors.slowNeedsLink, null, map.keyNode('slow'))
  const timeouts: TimeoutsSection = {
    requests: readRequests(map, system),
    links: links.length > 0 ? links : null,
    ask: map.readOr('ask', askField),
    longestMs,
    budgetMs: map.readOptional('budget', budgetField) ?? Math.max(10 * MINUTE_MS, 8 * longestMs),
    promisedMs: map.readOptional('waits', waitsField) ?? ownWaitMs(description),
    latenciesMs: Object.fromEntries(latencies),
    slow,
  }
  return { ...withoutLoad(plan, timeouts.requests), timeouts }
}
