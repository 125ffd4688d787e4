/** Any fault that the planner offers for a system gives a valid plan. */
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { withSurvey } from '@shared/descriptions/compose/survey'
import type { Description } from '@shared/descriptions/description'
import { descriptionFor, type Systems } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { targetsOf } from '@shared/plan/editing/assist'
import { withTarget } from '@shared/plan/editing/fitting'
import { errorsIn, offersFor } from '@shared/plan/editing/offers'
import { changedFault, idsIn, type NewFault, newFault } from '@shared/plan/editing/timeline-edit'
import { catalogue } from '@shared/plan/faults/catalogue'
import { outlineOf, parsePlan } from '@shared/plan/parse'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { applyEdit, type EditResult, valueAt } from '@shared/yaml/edit'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { read, SURVEY } from '../applications/compose/projects'

const described = (services: string): Description =>
  parseDescription(
    `system: 1\nname: Own\nservices:\n${services}\nrequests: { order: { http: POST /orders, to: web } }\n`,
  ).description!
const REQUESTS = 'requests: { home: { http: GET /, to: web } }\n'
const OWN: Record<string, Description> = {
  './single.yaml': described('  web: { run: node web.mjs }'),
  './running.yaml': described('  web: { at: "localhost:4000" }'),
  './third-parties.yaml':
    described(`  web: { run: node web.mjs, env: { BANK: "http://\${bank}", OLD: "\${old}", WAIT_MS: 500 } }
  bank: { answers: { GET /fee: { json: { fee: 1 } } } }
  old: { at: "localhost:4000" }`),
  './compose-unseen.yaml': read(REQUESTS).description!,
  './compose-seen.yaml': withSurvey(read(REQUESTS).description!, SURVEY),
}
const SHIPPED = readdirSync('resources/systems').flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
const shipped = systemsFrom('.')
const found = new Map(SHIPPED.map((name) => [name, shipped(name)]))
const systems: Systems = (reference) => (OWN[reference] ? { description: OWN[reference] } : found.get(reference)!)

const planOn = (cluster: string): string =>
  `faultline: 1\ntitle: T\ncluster: { ${cluster} }\nphases: { faults: 1s, recovery: 0s }\n`
const WITH_SPARE = 'nodes: [{ id: a }, { id: b }, { id: c }, { id: d, spare: true }]'
/** A first plan fills its phase for faults to the end. */
const firstPlanOn = (system: string): string =>
  firstPlan(descriptionFor(outlineOf(planOn(`system: ${system}`), systems)!.plan!, systems)!, system, 'T')
const SYSTEMS = [...SHIPPED, ...Object.keys(OWN)]
const CLUSTERS = [
  'nodes: 1',
  'nodes: 5',
  WITH_SPARE,
  `system: etcd, ${WITH_SPARE}`,
  ...SYSTEMS.map((system) => `system: ${system}`),
]

const FAULTS = catalogue()
const offeredFor = (text: string): string[] => {
  const offers = offersFor(text, systems)
  return FAULTS.flatMap(({ fault }) => (offers.has(fault) ? fault : []))
}
const errorsOf = (text: string): string[] => errorsIn(text, systems).map(({ message }) => String(message))

function edited(text: string, edit: (text: string) => EditResult): string {
  const result = edit(text)
  if ('refused' in result) throw new Error(String(result.refused))
  return applyEdit(text, result.edit)
}
const add = (text: string, fault: string, how: Omit<NewFault, 'fault'> = {}): string =>
  newFault(text, { fault: FAULTS.find((one) => one.fault === fault)!, ...how }, systems).edits.reduce(edited, text)
const lastEntry = (text: string) => parsePlan(text, systems).plan!.timeline.at(-1)!

/** A system that can't be read from needs the load of its first plan. */
const loadFor = (cluster: string): string => {
  const system = SHIPPED.find((name) => cluster === `system: ${name}`)
  return system ? `load: ${valueAt(firstPlanOn(system), 'load')}\n` : ''
}
const expectLastToBe = (text: string, fault: string): void =>
  expect(parsePlan(text, systems).plan?.timeline.at(-1)?.fault, text).toBe(fault)

it.each(CLUSTERS)('each fault that is offered for %s can be added to a plan whose phase is full', (cluster) => {
  const full = add(planOn(cluster) + loadFor(cluster), 'spike')
  const offered = offeredFor(full)
  expect(offered).toEqual(expect.arrayContaining(['latency', 'partition']))
  for (const fault of offered) expectLastToBe(add(full, fault, { target: 'leader' }), fault)
})

it.each([WITH_SPARE, 'system: valkey-sentinel', 'system: ./third-parties.yaml', 'system: ./compose-seen.yaml'])(
  'each fault that is offered for %s can be dropped on a crash, and chosen in its place',
  (cluster) => {
    const busy = add(planOn(cluster), 'crash')
    for (const fault of offeredFor(busy)) {
      expectLastToBe(add(busy, fault, { atMs: 18_000 }), fault)
      expectLastToBe(edited(busy, changedFault('timeline[0]', fault, systems)), fault)
    }
  },
)

it.each(SYSTEMS)('several faults can be added in a row to the first plan of %s', (system) => {
  const text = firstPlanOn(system)
  const offers = offersFor(text, systems)
  const faults = ['crash', 'crash', 'deploy', 'latency'].filter((fault) => offers.has(fault))
  const all = faults.reduce((now, fault) => add(now, fault), text)
  expect(errorsOf(all)).toEqual([])
  expect(idsIn(all)).toHaveLength(idsIn(text).length + faults.length)
})

describe('the offer', () => {
  it('has each fault for some system', () => {
    const missing = CLUSTERS.reduce((faults, cluster) => {
      const offers = offersFor(planOn(cluster), systems)
      return faults.filter(({ fault }) => !offers.has(fault))
    }, FAULTS)
    expect(missing).toEqual([])
  })

  it.each([
    ['nodes: 5', ['crash', 'transfer', 'loss'], ['add-node', 'deploy', 'http-error']],
    [WITH_SPARE, ['add-node', 'replace-node'], []],
    ['system: shop', ['crash', 'deploy', 'scale', 'http-error'], ['transfer', 'unresolvable']],
    ['system: ./single.yaml', ['crash', 'scale'], ['deploy', 'http-error']],
    ['system: ./running.yaml', ['latency'], ['crash', 'pause', 'scale']],
    ['system: ./compose-seen.yaml', ['deploy', 'unresolvable'], ['power-cut']],
  ])('for %s has %j, but not %j', (cluster, present, absent) => {
    expect(
      offeredFor(planOn(cluster))
        .filter((fault) => [...present, ...absent].includes(fault))
        .toSorted(),
    ).toEqual(present.toSorted())
  })

  it('is empty while the system is unknown, or the text is not YAML', () => {
    expect(offeredFor(planOn('nodes: many'))).toEqual([])
    expect(offeredFor('cluster: [')).toEqual([])
  })
})

describe('a new fault', () => {
  it('takes a wanted role where there is one, and a service elsewhere', () => {
    expect(lastEntry(add(planOn('nodes: 5'), 'crash', { target: 'follower' })).target.text).toBe('follower')
    expect(lastEntry(add(firstPlanOn('shop'), 'crash', { target: 'leader' })).target.text).toBe('cache')
  })

  it('comes later if the cluster can’t lose another node where it is dropped', () => {
    const text = add(add(planOn('nodes: 3'), 'crash'), 'pause', { atMs: 18_000 })
    expect([lastEntry(text).atMs, valueAt(text, 'blastRadius')]).toEqual([9_000, null])
  })

  it('widens the blast radius only if nothing else helps, and never one that the plan sets', () => {
    expect(valueAt(add(planOn('nodes: 1'), 'crash'), 'blastRadius')).toContain('allowQuorumLoss')
    expect(() => add(`${planOn('nodes: 1')}blastRadius: { nodes: 0 }\n`, 'crash')).toThrow(
      /^crash doesn’t fit.*crash-1/,
    )
  })

  it('is refused if the system can’t have it, or the plan has used up what it needs', () => {
    expect(() => add(firstPlanOn('shop'), 'transfer')).toThrow(/no valid target/)
    expect(() => add(add(planOn(WITH_SPARE), 'add-node'), 'add-node')).toThrow(/^add-node doesn’t fit/)
  })

  it('can be added while another part of the plan has an error', () => {
    const broken = firstPlanOn('./third-parties.yaml').replace('latency: 1700ms', 'latency: soon')
    const text = add(broken, 'crash')
    expect(errorsOf(text)).toEqual(errorsOf(broken))
    expect(errorsOf(text.replace('soon', '1s'))).toEqual([])
  })
})

describe('the form', () => {
  it('keeps the name, the times and the target of a fault that becomes another one, and mends a wrong one', () => {
    const text = `${planOn('system: shop')}timeline:\n  - { id: x, at: 0s, for: 1s, fault: crash, target: orders->stock }\n`
    const next = edited(text.replace('recovery: 0s', 'recovery: 9s'), changedFault('timeline[0]', 'latency', systems))
    expect(valueAt(next, 'timeline[0]')).toBe(
      '{ id: x, at: 0s, for: 1s, fault: latency, target: orders->stock, latency: 100ms }',
    )
  })

  it.each(['./third-parties.yaml', './compose-seen.yaml'])(
    'gives a valid plan for each offered target on %s',
    (system) => {
      const empty = planOn(`system: ${system}`)
      const offers = offersFor(empty, systems)
      for (const fault of ['crash', 'latency', 'http-error', 'deploy', 'scale']) {
        const text = add(empty, fault)
        const targets = targetsOf(parsePlan(text, systems).plan).filter((target) => offers.has(fault, { target }))
        expect(targets, fault).not.toEqual([])
        for (const target of targets)
          expect(
            parsePlan(withTarget(text, 'timeline[0]', target, systems, null), systems).plan?.timeline[0]!.target.text,
            `${fault} ${target}`,
          ).toBe(target)
      }
    },
  )

  it('keeps parameters that fit the new target', () => {
    const text = add(planOn('system: shop'), 'latency').replace('100ms', '7ms')
    expect(valueAt(withTarget(text, 'timeline[0]', 'gateway', systems, 'client'), 'timeline[0]')).toContain(
      'target: gateway, latency: 7ms, path: client',
    )
  })
})
