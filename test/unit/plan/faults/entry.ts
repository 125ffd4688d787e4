/** Parses and expands a plan of three nodes with the given timeline entries. Returns the faults of the dry run. */
import { expand } from '@shared/plan/expand'
import { type ParsedPlan, parsePlan } from '@shared/plan/parse'
import type { ScheduledFault } from '@shared/plan/schedule'
import { noDescriptions } from '@shared/descriptions/in-plan'

/** Gives the entries the ids `f-1`, `f-2` …, a start 2 s into the faults phase, and the duration `lasts`. */
export function readLasting(lasts: string, ...entries: string[]): ParsedPlan {
  return parsePlan(
    `faultline: 1
title: T
cluster: { nodes: 3 }
blastRadius: { nodes: 3, allowQuorumLoss: true }
timeline:
${entries.map((entry, index) => `  - { id: f-${index + 1}, at: 2s, for: ${lasts}, ${entry} }`).join('\n')}
expect: [{ metric: lost_writes, is: "== 0" }]
`,
    noDescriptions,
  )
}

/** @throws with the problems if the plan is not valid */
export function onlyOf({ plan, problems }: ParsedPlan): ScheduledFault {
  if (!plan) throw new Error(JSON.stringify(problems))
  return expand(plan, 42).schedule[0]!
}
