/** The bundled scenarios are complete, free of problems and short enough. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { has } from '@shared/plan/capabilities'
import { faultKinds } from '@shared/plan/faults'
import { parsePlan } from '@shared/plan/parse'
import { votersOf } from '@shared/plan/targets/outage'
import { planDurationMs } from '@shared/plan/time/phases'
import { averageRoundTripMs } from '@shared/plan/topology/base-network'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { ROUND_TRIPS_MIN } from '@shared/vocabulary/diagnosis'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { configurations, scenarios } from '../../../src-main/studies/scenarios/scenario'
import { recoveryPlans } from '../../../src-main/studies/scenarios/table'
import { mistakesIn } from '../plan/mistakes'

const folder = new URL('../../../resources/scenarios/', import.meta.url).pathname
const { found: all, unreadable } = scenarios(folder)

const DURATION_MS_MAX = 180_000

describe('the bundled scenarios', () => {
  it('are all numbered folders, each with its own number', () => {
    expect(readdirSync(folder).filter((name) => /^\d/.test(name))).toEqual(all.map(({ id }) => id))
    expect(new Set(all.map(({ number }) => number)).size).toBe(all.length)
    expect(unreadable).toEqual([])
  })

  describe.each(all)('$id', (scenario) => {
    it.each(configurations)(
      'its variant %s has no problems, expects the metrics that differ, and is short enough',
      (configuration) => {
        const { plan, text } = scenario.plans[configuration]
        const parsed = parsePlan(text, systemsFrom(folder))
        expect({ ...parsed, problems: mistakesIn(parsed.problems) }).toEqual({ plan, variants: [], problems: [] })
        expect(planDurationMs(plan)).toBeLessThan(DURATION_MS_MAX)
        expect(plan.expect.map(({ metric }) => metric)).toEqual(expect.arrayContaining(scenario.tells.metrics))
      },
    )

    it('its better election timeout lasts ten average round trips, also with the delays of its faults', () => {
      const { timeline, cluster, zones } = scenario.plans.good.plan
      if (!has({ cluster }, 'quorum')) return // nobody is elected
      if (cluster.nodes.some(({ learner }) => learner)) return // the delays are on the way to the learners, which don't vote
      const addedMs = Math.max(
        0,
        ...timeline.flatMap(({ fault, values }) =>
          fault === 'latency' && values['path'] === 'peer' ? Number(values['latency']) : [],
        ),
      )
      const tripMs = 2 * addedMs + averageRoundTripMs({ cluster, zones }, votersOf(cluster.nodes))
      expect(cluster.raft.electionTimeoutMs[0]).toBeGreaterThanOrEqual(ROUND_TRIPS_MIN * tripMs)
    })

    it('its description names the faults of its plans', () => {
      const used = configurations.flatMap((which) => scenario.plans[which].plan.timeline.map(({ fault }) => fault))
      expect(new Set(scenario.faults)).toEqual(new Set(used))
      for (const fault of scenario.faults) expect(faultKinds.map(({ kind }) => kind)).toContain(fault)
    })
  })

  it.each(Object.values(recoveryPlans))(
    'come with %s, which injects each fault several times, to compare recovery times',
    (name) => {
      const { plan, problems } = parsePlan(readFileSync(`${folder}recovery-table/${name}`, 'utf8'), noDescriptions)
      expect(problems).toEqual([])
      expect(planDurationMs(plan!)).toBeLessThan(DURATION_MS_MAX)
      for (const { repeat } of plan!.timeline) expect(repeat?.count).toBeGreaterThanOrEqual(3)
    },
  )
})
