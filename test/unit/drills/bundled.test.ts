/**
 * The drills that ship with Faultline: each is complete, and its measured references show that there is something to
 * learn.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { capabilitiesOf, has } from '@shared/plan/capabilities'
import { totalRatePerS } from '@shared/plan/load/loads'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { actionsFor, drillActions, subjectsOf } from '@shared/plan/templates/drill-actions'
import { controlsOf } from '@shared/plan/templates/drill-controls'
import type { DrillReference } from '@shared/run/drills/drill'
import { descriptionFor } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { mistakesIn } from '../plan/mistakes'

const folder = 'resources/drills/'
const references = JSON.parse(readFileSync(`${folder}references.json`, 'utf8')) as Record<string, DrillReference[]>

const drills = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => {
    const { plan, problems } = parsePlan(readFileSync(folder + name, 'utf8'), systemsFrom(folder))
    expect(mistakesIn(problems), name).toEqual([])
    return { id: name.replace('.yaml', ''), plan: plan!, drill: plan!.drill! }
  })
const needAction = drills.filter(({ drill }) => drill.steps.length > 0)

/** Returns the faults that a trainee can use. */
function remediesIn(plan: Plan): string[] {
  const controls = controlsOf(plan, descriptionFor(plan, systemsFrom(folder)), [])
  return actionsFor(capabilitiesOf(plan)).flatMap((action) =>
    (subjectsOf(action, ['n1'], controls) ?? ['']).flatMap((subject) =>
      drillActions[action].faults(subject, undefined, controls).map(({ fault }) => fault),
    ),
  )
}

it('are twelve or more on four levels, on both systems, and a third of them needs no action', () => {
  expect(drills.length).toBeGreaterThanOrEqual(12)
  expect(new Set(drills.map(({ drill }) => drill.level))).toEqual(new Set([1, 2, 3, 4]))
  expect(drills.filter(({ plan }) => plan.cluster.system === 'etcd').length).toBeGreaterThanOrEqual(2)
  expect(drills.filter(({ plan }) => has(plan, 'services')).length).toBeGreaterThanOrEqual(2)
  const calmRatio = 1 - needAction.length / drills.length
  expect(calmRatio).toBeGreaterThanOrEqual(0.25)
  expect(calmRatio).toBeLessThanOrEqual(0.4)
})

describe.each(drills)('$id', ({ plan, drill }) => {
  it('tells the trainee enough before, during and after', () => {
    expect(drill.hints).toHaveLength(3)
    for (const text of [drill.cause, drill.remedy, drill.lesson]) expect(text).toMatch(/\.$/)
    expect(plan.slos).toHaveLength(1)
  })

  it('runs on a laptop, and lasts no longer than five minutes', () => {
    expect(totalRatePerS(plan)).toBeLessThanOrEqual(100)
    expect(plan.phases.faultsMs).toBeGreaterThanOrEqual(has(plan, 'services') ? 120_000 : 240_000)
    expect(plan.phases.faultsMs).toBeLessThanOrEqual(300_000)
  })

  it('has a remedy that the trainee could apply, and leaves time to find it', () => {
    const onsetMs = Math.min(...plan.timeline.map(({ atMs }) => atMs))
    for (const { fault, atMs } of drill.steps) {
      expect(remediesIn(plan)).toContain(fault)
      expect(atMs - onsetMs).toBeGreaterThanOrEqual(25_000)
    }
  })
})

/** Only the checks of the data show their damage. */
const BEHIND_GREEN_GRAPHS = ['25-bookshop-7', '32-bookshop-14']

describe('the references', () => {
  const measured = drills.flatMap((one) =>
    (references[one.id] ?? []).map((reference) => ({
      ...one,
      reference,
      outageS: reference.unattended / totalRatePerS(one.plan),
    })),
  )

  it('exist for at least twelve drills, and for no others', () => {
    expect(new Set(measured.map(({ id }) => id)).size).toBeGreaterThanOrEqual(12)
    expect(drills.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(references)))
  })

  it('exist for every drill on services', () => {
    expect(drills.filter(({ id, plan }) => has(plan, 'services') && !references[id]).map(({ id }) => id)).toEqual([])
  })

  it.each(measured.filter(({ drill }) => drill.steps.length > 0))(
    '$id: clients feel it soon, and the remedy avoids most of the damage',
    ({ id, reference, outageS }) => {
      expect(outageS).toBeGreaterThan(30)
      expect(reference.byTheBook).toBeLessThan(reference.unattended / 4)
      expect(reference.visibleMs).toBeLessThan(10_000)
      if (BEHIND_GREEN_GRAPHS.includes(id)) expect(reference.pageMs).toBeNull()
      else expect(reference.pageMs).toBeLessThan(20_000)
    },
  )

  it.each(measured.filter(({ drill }) => drill.steps.length === 0))(
    '$id: clients are well without help',
    ({ outageS }) => {
      expect(outageS).toBeLessThan(5)
    },
  )
})
