/** Defaults of the sections `alerts` and `traces`. */
import { describe, expect, it } from 'vitest'
import { sightOf } from '@shared/plan/expectations/alert-rules'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const HEAD = 'faultline: 1\ntitle: T\nexpect: [{ metric: elections, is: "== 0" }]\n'
const read = (text: string) => parsePlan(HEAD + text, noDescriptions)
const sight = (text: string) => sightOf(read(text).plan!)

describe('alerts of a plan', () => {
  it('have defaults, each with the shortest full outage that it detects', () => {
    const text = 'slos: [{ name: a, objective: 99.9% }]\nphases: { faults: 6m }'
    expect(sight(text)).toMatchObject([
      { slo: 'a', rule: '14.4x over 5s', severity: 'page', sees_outage_ms: 72, blind: null },
      { slo: 'a', rule: '6x over 30s', severity: 'page', sees_outage_ms: 180 },
      { slo: 'a', rule: '3x over 2m', severity: 'ticket', sees_outage_ms: 360 },
      { slo: 'a', rule: '1x over 6m', severity: 'ticket', sees_outage_ms: 360 },
    ])
    expect(sight(text.replace('99.9%', '99%'))[0]).toMatchObject({ sees_outage_ms: 720 })
  })

  it('of an objective replace those of the plan; an empty list means no alerts', () => {
    const found = sight(`alerts: [{ burn: 2x, long: 10s, short: 1s }]
slos:
  - { name: a, objective: 99% }
  - { name: b, objective: 99%, alerts: [{ burn: 5x, long: 2s, short: 400ms, severity: ticket }] }
  - { name: c, objective: 99%, alerts: [] }`)
    expect(found.map(({ slo, rule, severity }) => `${slo} ${rule} ${severity}`)).toEqual([
      'a 2x over 10s page',
      'b 5x over 2s ticket',
    ])
  })

  it('with a window longer than the run detect nothing', () => {
    expect(sight('slos: [{ name: a, objective: 99% }]').at(-1)).toMatchObject({
      sees_outage_ms: null,
      blind: expect.stringContaining('window of 6m is longer'),
    })
  })
})

describe('traces', () => {
  it.each([
    ['', null],
    ['traces: {}', { sample: 0.01, slowMs: 100 }],
    ['traces: { sample: 5%, slow: 1.5ms }', { sample: 0.05, slowMs: 1.5 }],
  ])('%j is read with defaults', (lines, traces) => {
    expect(read(lines).plan?.traces).toEqual(traces)
  })
})
