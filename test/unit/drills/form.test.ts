/** The form in which a trainer writes a drill. */
import { describe, expect, it } from 'vitest'
import { capabilitiesOf, lacking } from '@shared/plan/capabilities'
import {
  type DrillForm,
  drillFormOf,
  drillText,
  newDrillForm,
  newFaultEntry,
  newSteps,
  withDrillSystem,
} from '@shared/plan/editing/drill-form'
import { faultOf } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { parsePlan } from '@shared/plan/parse'
import { drillPlan } from '@shared/plan/templates/drill'
import { actionsFor } from '@shared/plan/templates/drill-actions'
import { bundledDrills } from '../../../src-main/drills/library'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { bundledPlans } from '../../../src-main/plans/plan-files'

const systems = systemsFrom('.')

const errorsOf = (form: DrillForm): string[] =>
  parsePlan(drillText(form, systems), systems).problems.flatMap(({ severity, path, message }) =>
    severity === 'error' ? `${path}: ${message}` : [],
  )
const named = (form: DrillForm): DrillForm => ({ ...form, service: 'Orders', brief: 'The shop stores orders here.' })
const faultNamed = (name: string) => catalogue().find(({ fault }) => fault === name)!

it('needs only a service and a brief', () => {
  expect(errorsOf(newDrillForm()).map((error) => error.split(':')[0])).toEqual(['drill.service', 'drill.brief'])
  expect(errorsOf(named(newDrillForm()))).toEqual([])
})

it.each(bundledDrills().found)('loses nothing of $brief.id', ({ text }) => {
  const written = drillText(drillFormOf(text, systems)!, systems)
  const [original, copy] = [drillPlan(text, systems, 7)!.plan, drillPlan(written, systems, 7)!.plan]
  expect(copy).toEqual(original)
  expect(drillText(drillFormOf(written, systems)!, systems)).toBe(written)
})

it.each(bundledPlans().found)('makes a drill of the plan $id', ({ text }) => {
  expect(errorsOf(named(drillFormOf(text, systems)!))).toEqual([])
})

it.each(['a: b', '# no comment', '"x" {y}, [z]', 'two\nlines', '42', 'null', '- 客服：很慢', '*a &b !c'])(
  'keeps the text %j as it is',
  (text) => {
    const form = { ...newDrillForm(), service: text, brief: text, hints: [text], lesson: text }
    const { plan } = parsePlan(drillText({ ...form, messages: [{ after: '5s', from: text, text }] }, systems), systems)
    expect(plan?.drill).toMatchObject({ service: text, brief: text, hints: [text], messages: [{ from: text, text }] })
  },
)

describe.each(['faultline', 'etcd', 'shop'])('on the system %s', (system) => {
  const form = (): DrillForm => named(withDrillSystem(newDrillForm(), system, systems))
  const capabilities = () => capabilitiesOf(parsePlan(drillText(form(), systems), systems).plan!)

  it('each fault that a trainee can name is valid as it is added', () => {
    const [empty, own] = [form(), capabilities()]
    const offered = catalogue().filter(
      ({ fault }) => (faultOf(fault).cause || fault === 'deploy') && !lacking(own, faultOf(fault).needs),
    )
    const errors = offered.flatMap((fault) =>
      errorsOf({ ...empty, faults: [newFaultEntry(empty, fault, systems)] }).map((error) => `${fault.fault} ${error}`),
    )
    expect(offered.length).toBeGreaterThan(10)
    expect(errors).toEqual([])
  })

  it('each action is valid as a step of the remedy', () => {
    const paused = { ...form(), faults: [newFaultEntry(form(), faultNamed('pause'), systems)] }
    const errors = actionsFor(capabilities()).flatMap((action) =>
      errorsOf({ ...paused, steps: newSteps(paused, action, systems) }).map((error) => `${action} ${error}`),
    )
    expect(errors).toEqual([])
  })
})
