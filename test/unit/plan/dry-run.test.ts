/** Compares the dry run with the run, for every fault, with parameters drawn from their whole range. */
import fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { expand, prepareFault, substitute } from '@shared/plan/expand'
import { type Fault, faultKinds } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { Field } from '@shared/yaml/field'
import type { RoleView } from '@shared/plan/schedule'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemFor } from './system-for'

const IDS = ['n1', 'n2', 'n3', 'n4', 'n5']
const SETS = ['2 of followers', 'leader or 1 of followers', 'leader and not n3', 'not leader']
const TARGETS = [
  ...SETS,
  'leader',
  'follower',
  'any',
  'n2',
  'n6',
  'minority',
  'majority',
  'all',
  'n1->n2',
  'n3<->n4',
  'leader->*',
  '*->leader',
  'client',
  null,
]

function anyValue(field: Field<unknown>): fc.Arbitrary<string | null> {
  const { min = 0, max = 1, options } = field
  const written = (values: fc.Arbitrary<unknown>): fc.Arbitrary<string> => values.map((value) => field.format(value))
  switch (field.kind) {
    case 'choice':
      return fc.constantFrom(...options!)
    case 'flag':
      return written(fc.boolean())
    case 'text':
      return fc.constantFrom(null, ...IDS, 'n6', ...IDS.map((id) => `[${id}]`))
    case 'map':
      return written(fc.constantFrom({ timeout: '1s' }, { mode: 'a, b', retries: '2' }))
    case 'percentage':
      return written(
        fc.integer({ min: Math.ceil(min * 100), max: Math.floor(max * 100) }).map((percent) => percent / 100),
      )
    default:
      return written(
        fc.oneof(
          fc.constantFrom(min, max),
          fc.integer({ min: Math.ceil(min), max: Math.floor(Math.min(max, Math.max(min, 1) * 1000)) }),
        ),
      )
  }
}

function planWith(entry: string, system: string | null = 'faultline'): Plan | null {
  return parsePlan(
    `faultline: 1
title: T
cluster: { system: ${system}, nodes: [{ id: n1 }, { id: n2 }, { id: n3 }, { id: n4 }, { id: n5 }, { id: n6, spare: true }] }
blastRadius: { nodes: 5, allowQuorumLoss: true }
timeline:
  - ${entry}
`,
    noDescriptions,
  ).plan
}

/** Returns the targets that the fault accepts. */
function targetsOf({ kind }: Fault): (string | null)[] {
  const { example } = catalogue().find(({ fault }) => fault === kind)!
  const bare = example.replace(/, target: ("[^"]*"|[^,}]*[^,} ])/, '')
  return TARGETS.filter(
    (target) =>
      planWith(bare.replace(/ }$/, target === null ? ' }' : `, target: "${target}" }`), systemFor(kind)) !== null,
  )
}

/** Returns a plan with this one fault, or null if the plan language rejects its parameters. */
function anyPlan(fault: Fault, targets: readonly (string | null)[]): fc.Arbitrary<Plan | null> {
  const names = Object.keys(fault.parameters)
  return fc
    .tuple(
      fc.constantFrom(...targets),
      ...names.map((name) => fc.option(anyValue(fault.parameters[name]!), { freq: 4 })),
    )
    .map(([target, ...values]) => {
      const written = names.flatMap((name, index) => (values[index] === null ? [] : [`, ${name}: ${values[index]}`]))
      return planWith(
        `{ id: f-1, at: 1s, for: 20s, fault: ${fault.kind}${target === null ? '' : `, target: "${target}"`}${written.join('')} }`,
        systemFor(fault.kind),
      )
    })
}

const anyView: fc.Arbitrary<RoleView> = fc
  .constantFrom(...IDS)
  .map((leader) => ({ ids: IDS, leader, followers: IDS.filter((id) => id !== leader) }))
const anySeed = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER })

/** Faults of services have no roles to fill in: see `faults/http.test.ts`. */
const onClusters = faultKinds.filter(({ kind }) => systemFor(kind) !== null)

describe.each(onClusters.map((fault) => [fault.kind, fault] as const))('the dry run of %s', (_kind, fault) => {
  let targets: (string | null)[]
  beforeAll(() => {
    targets = targetsOf(fault)
  })

  it('makes the same calls as the run once the recorded roles are filled in', () => {
    fc.assert(
      fc.property(anyPlan(fault, targets), anyView, anySeed, (plan, view, seed) => {
        fc.pre(plan !== null)
        const dry = expand(plan, seed).schedule[0]!
        const { drawn, calls, undo } = prepareFault(plan.timeline[0]!, plan, seed, view)
        expect(substitute(dry.calls, drawn.roles)).toEqual(calls)
        expect(substitute(dry.undo, drawn.roles)).toEqual(undo)
        // an operator's request goes to the leader of that moment, which isn't drawn in advance
        const drawnCalls = calls.map((call) =>
          call.method === 'ADMIN' && call.path === 'leader' ? { ...call, path: '' } : call,
        )
        expect(JSON.stringify([drawnCalls, undo])).not.toMatch(
          /"(leader|follower#\d)|\/(leader|follower#\d)|-(leader|follower#\d)/,
        )
        expect(calls.length).toBeGreaterThan(0)
      }),
      { numRuns: 40 },
    )
  })

  it('has the same times and ranks for any leader', () => {
    fc.assert(
      fc.property(anyPlan(fault, targets), anySeed, (plan, seed) => {
        fc.pre(plan !== null)
        const drawnFor = IDS.map((leader) => {
          const { drawn } = prepareFault(plan.timeline[0]!, plan, seed, {
            ids: IDS,
            leader,
            followers: IDS.filter((id) => id !== leader),
          })
          const ranks = new Map(Object.entries(drawn.roles).map(([rank, node]) => [node, rank]))
          const { at_ms, until_ms } = expand(plan, seed).schedule[0]!
          return { at_ms, until_ms, nodes: drawn.nodes.map((node) => ranks.get(node) ?? node) }
        })
        expect(new Set(drawnFor.map((run) => JSON.stringify(run))).size).toBe(1)
      }),
      { numRuns: 30 },
    )
  })
})
