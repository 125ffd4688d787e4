/** Plans with variants. Mistakes in them are in `bad/variants.yaml`. */
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const PLAN = `# A plan with two configurations.
faultline: 1
title: Elections
cluster:
  raft: { heartbeat: 50ms } # as in production
timeline:
  - { id: cut, at: 1s, for: 6s, fault: partition, mode: drop, target: leader }
expect: [{ metric: elections, is: "<= 1" }]
variants:
  bad:
    cluster.raft.preVote: false
    timeline[0].for: 2s
    timeline[1]: { id: crash, at: 9s, for: 1s, fault: crash, target: n1 }
    phases.recovery: 20s
  good: {}
`

describe('a plan with variants', () => {
  it('is read as it is written, and once with the values of each variant', () => {
    const { plan, variants, problems } = parsePlan(PLAN, noDescriptions)
    expect(problems).toEqual([])
    expect(plan).toMatchObject({
      title: 'Elections',
      cluster: { raft: { preVote: true } },
      timeline: [{ forMs: 6000 }],
    })
    const [bad, good] = variants
    expect(bad).toMatchObject({
      name: 'bad',
      paths: ['cluster.raft.preVote', 'timeline[0].for', 'timeline[1]', 'phases.recovery'],
      plan: {
        title: 'Elections (bad)',
        cluster: { raft: { preVote: false, heartbeatMs: 50 } },
        timeline: [{ forMs: 2000 }, { id: 'crash' }],
        phases: { recoveryMs: 20_000 },
      },
    })
    expect(good).toMatchObject({ name: 'good', paths: [], plan: { ...plan, title: 'Elections (good)' } })
  })

  it('has a complete plan with comments as the text of each variant', () => {
    for (const { plan, text } of parsePlan(PLAN, noDescriptions).variants) {
      expect(parsePlan(text, noDescriptions)).toEqual({ plan, variants: [], problems: [] })
      expect(text).toContain('# as in production')
    }
  })
})

it.each(['99999999999999999999', '1e999'])('variants keep the id %s, which is a large number', (id) => {
  const { variants } = parsePlan(
    `faultline: 1
title: Large id
timeline: [{ id: ${id}, at: 1s, for: 1s, fault: crash, target: n1 }]
variants: { long: { phases.faults: 20s }, own: { "timeline[0]": { id: ${id}, at: 2s, for: 1s, fault: pause, target: n1 } } }
`,
    noDescriptions,
  )
  expect(variants.map(({ text }) => parsePlan(text, noDescriptions).plan?.timeline[0]?.id)).toEqual([id, id])
})
