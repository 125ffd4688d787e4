/** Which seeds a repeat uses, and when it continues another one. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { type Conditions, differencesOf, seedsFor } from '../../../src-main/studies/conditions'

const planText = 'faultline: 1\ntitle: T\nload: { rate: 50/s }\n'
const stopped: Conditions = { planText, seeds: [42, 43, 44], conditions: { system: 'etcd 3.6.17', cores: 2 } }

it.each<[string, Partial<Conditions>, string[]]>([
  ['nothing', {}, []],
  ['a plan value', { planText: planText.replace('50/s', '60/s') }, ['plan (load.rate)']],
  ['a comment', { planText: `# note\n${planText}` }, ['text of the plan']],
  ['the first seed', { seeds: [1, 2, 3] }, ['seed']],
  ['the number of runs', { seeds: [42, 43] }, ['number of runs']],
  [
    'another system, whose version the name contains',
    { conditions: { system: 'etcd 3.7.0', cores: 2 } },
    ['version of the system'],
  ],
  [
    'a description that is new',
    { conditions: { ...stopped.conditions, description: 'ab' } },
    ['description of the system'],
  ],
])('a stopped repeat continues only if it is the same one: %s differs', (_, change, differences) => {
  expect(differencesOf(stopped, { ...stopped, ...change })).toEqual(differences)
})

it('uses one seed after another, without those whose faults would clash', () => {
  const { plan } = parsePlan('faultline: 1\ntitle: T\n', noDescriptions)
  expect(seedsFor([plan!], 42, 3)).toEqual({ seeds: [42, 43, 44], leftOut: [] })
})

it('the sources of containers count as programs, if the stopped study has recorded them', () => {
  const of = (conditions: Conditions['conditions']): Conditions => ({ planText: '', seeds: [1], conditions })
  const now = of({ programs: 'b', sources: 'd' })
  for (const programs of ['a', 'b'])
    expect(differencesOf(of({ programs, sources: 'c' }), now).map(String)).toEqual(['programs of the system'])
  expect(differencesOf(of({ programs: 'b' }), now)).toEqual([])
})
