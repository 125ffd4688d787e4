/** Plans as drills: what the trainee may not know is hidden, and an incident lasts. */
import { describe, expect, it } from 'vitest'
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan, drillSectionOf, onsetMsOf, playedPace } from '@shared/plan/templates/drill'
import { actionsFor, drillActions } from '@shared/plan/templates/drill-actions'
import { withFault } from '@shared/plan/templates/playground'
import { noDescriptions } from '@shared/descriptions/in-plan'

const OWN = `faultline: 1
title: The leader crashes twice
hypothesis: Writes come back after a crash.
cluster: { nodes: 5 }
phases: { warmup: 5s, baseline: 10s, faults: 30s, recovery: 10s }
timeline:
  - { id: crash-1, at: 2s, for: 3s, fault: crash, target: leader }
  - { id: flap, at: 8s, for: 2s, fault: crash, target: follower, repeat: 2, every: 5s }
expect: [{ metric: recovery, fault: crash-1, is: "<= 2s" }]
guards: [{ when: "availability < 20% for 20s", then: stop }]
`

describe('a plan as a drill', () => {
  it('does not tell what happens', () => {
    const { text, plan } = drillPlan(OWN, noDescriptions, 7)!
    expect(plan.title).toBe('Drill: Key-value store')
    expect(text).not.toMatch(/crashes|Writes come back|expect|guards/)
  })

  it('waits for its players, and then stays calm for a time that the seed determines', () => {
    const played = (seed: number) => drillPlan(OWN, noDescriptions, seed, playedPace(seed))!.plan
    const onsets = [1, 2, 3, 4, 5].map((seed) => onsetMsOf(played(seed))!)
    expect(played(1).phases.steadyWithinMs).toBe(60_000)
    expect(new Set(onsets).size).toBe(5)
    for (const onset of onsets) expect(onset).toSatisfy((ms: number) => ms >= 11_000 && ms <= 38_000) // 1 s of warm-up, and the fault comes 2 s into its phase
    expect(onsetMsOf(played(3))).toBe(onsets[2])
  })

  it('keeps its faults until somebody acts, even if they cost the majority', () => {
    const { plan } = drillPlan(OWN, noDescriptions, 1)!
    expect(plan.timeline.map(({ id, forMs }) => [id, forMs])).toEqual([
      ['crash-1', null],
      ['flap', 2_000],
    ])
    expect(plan.phases.faultsMs).toBe(240_000)
    expect(plan.blastRadius).toEqual({ nodes: 5, allowQuorumLoss: true })
  })

  it('follows its author if it was written as a drill', () => {
    const written = `${OWN}drill: { service: Orders, brief: Orders are stored here. }\n`
    const { plan } = drillPlan(written, noDescriptions, 1)!
    expect(plan).toMatchObject({ title: 'Drill: Orders', phases: { faultsMs: 30_000 } })
    expect(plan.timeline[0]!.forMs).toBe(3_000)
    expect(drillSectionOf(plan)).toMatchObject({ service: 'Orders', level: 1, hints: [] })
  })

  it('from a recorded drill has none of the trainee’s actions', () => {
    const { text } = drillPlan(OWN, noDescriptions, 1)!
    const played = withFault(
      text,
      drillActions.restart.faults('n2')[0]!,
      'action-restart-1',
      90_000,
      'end',
      noDescriptions,
    )
    expect(played).toHaveProperty('text')
    const again = drillPlan((played as { text: string }).text, noDescriptions, 2)!
    expect(again.plan.timeline.map(({ id }) => id)).toEqual(['crash-1', 'flap'])
  })

  it('is not possible with errors', () => {
    expect(drillPlan('faultline: 1\n', noDescriptions, 1)).toBeNull()
  })
})

it.each(actionsFor(USUAL_CAPABILITIES))('the action %s consists of faults that fit any plan', (action) => {
  const { text } = drillPlan(
    OWN.replace('nodes: 5', 'nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4, spare: true }]'),
    noDescriptions,
    1,
  )!
  const node = drillActions[action].on !== 'node' ? '' : action === 'add' ? 'n4' : 'n2'
  for (const fault of drillActions[action].faults(node)) {
    const added = withFault(text, fault, 'action-1', 70_000, 'end', noDescriptions)
    expect(added).toHaveProperty('entry')
    expect(parsePlan((added as { text: string }).text, noDescriptions).plan).not.toBeNull()
  }
})
