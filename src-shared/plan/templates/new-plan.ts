/** The texts that new plans begin with. */
import { texts } from '../../languages'
import { addItem, applyEdits, removeValue } from '../../yaml/edit'

/** The text that a new plan begins with on the command line. */
export const NEW_PLAN = texts.planning.newPlan

/** They cover any fault that is added later. */
const FIRST_EXPECTATIONS = [
  '{ metric: availability, phase: faults, is: ">= 95%" }',
  '{ metric: unavailability.longest, is: "<= 2s" }',
  '{ metric: lost_writes, is: "== 0" }',
  '{ metric: linearizable, is: "ok" }',
]

/** The text that a new plan begins with in the window, where faults and a hypothesis are chosen next. */
export const emptyPlan = (): string =>
  applyEdits(NEW_PLAN, [
    ...FIRST_EXPECTATIONS.map((item) => (text: string) => addItem(text, 'expect', item)),
    ...['timeline[0]', 'expect[1]', 'expect[0]', 'hypothesis'].map((path) => (text: string) => removeValue(text, path)),
  ])
