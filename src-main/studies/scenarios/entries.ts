/** Lists the scenarios for the window: the incident, both configurations, and how the last run of each ended. */
import type { ScenarioEntry } from '@shared/api/contract'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { planDurationMs } from '@shared/plan/time/phases'
import type { RunSummary } from '@shared/run/run-summary'
import type { Archive } from '../../run/archive/archive'
import { systemsFrom } from '../../applications/loading/read-system'
import { sha256Of } from '../../files/text-files'
import { configurations, differingPaths, type Scenario, wantedVerdict } from './scenario'

export function scenarioEntries(runsOf: RecordedRuns, all: readonly Scenario[]): ScenarioEntry[] {
  return all.map(({ id, number, title, incident, unlike, watch, operator, faults, tells, plans }) => ({
    id,
    number,
    title,
    incident,
    unlike,
    watch,
    operator,
    faults,
    metrics: tells.metrics,
    differs: differingPaths({ plans }),
    configurations: configurations.map((which) => {
      const { plan, text } = plans[which]
      return {
        which,
        plan: planId(id, which),
        what: tells[which],
        hypothesis: plan.hypothesis,
        durationMs: planDurationMs(plan),
        text,
        wanted: wantedVerdict[which],
        last: runsOf({ plan, text })[0] ?? null,
      }
    }),
  }))
}

/** Returns the plan text for an id from `scenarioEntries`, or null if there is none. */
export function scenarioPlanText(id: string, all: readonly Scenario[]): string | null {
  const found = all.flatMap((scenario) =>
    configurations.map((which) => ({ id: planId(scenario.id, which), text: scenario.plans[which].text })),
  )
  return found.find((plan) => plan.id === id)?.text ?? null
}

const planId = (scenario: string, which: string): string => `${scenario}/${which}`

/**
 * Returns the runs of a plan, newest first, also those from before its title, its texts or the names in its timeline
 * were changed.
 */
type RecordedRuns = (plan: { plan: Plan; text: string }) => RunSummary[]

/** By the hash of a recorded plan's text. null: this version does not accept it. */
const meanings = new Map<string, string | null>()

/** @param runs newest first */
export function recordedRuns(runs: readonly RunSummary[], archive: Pick<Archive, 'planText'>): RecordedRuns {
  return ({ plan, text }) => {
    const sha256 = sha256Of(text)
    const meaning = meaningOf(plan)
    return runs.filter((run) => {
      if (run.sha256 === sha256) return true
      const { figures } = run
      if (figures && !plan.timeline.every(({ fault }) => figures.faults.includes(fault))) return false // saves reading most of the plans
      if (!meanings.has(run.sha256)) {
        const recorded = parsePlan(archive.planText(run.run), systemsFrom('.')).plan
        meanings.set(run.sha256, recorded && meaningOf(recorded))
      }
      return meanings.get(run.sha256) === meaning
    })
  }
}

/** Returns equal texts for plans that do the same. */
function meaningOf({ title: _title, hypothesis: _hypothesis, timeline, ...rest }: Plan): string {
  const faults = timeline.map(({ id: _id, entry: _entry, ...fault }) => JSON.stringify(fault))
  return JSON.stringify({ ...rest, faults: faults.toSorted() })
}
