import { texts } from '../languages'
import { applyEdits, removeValue } from './edit'

/** The text that a new plan begins with on the command line. */
export const NEW_PLAN = texts.planning.newPlan

/** The text that a new plan begins with in the window, where faults and what to expect of them are chosen next. */
export const emptyPlan = (): string =>
  applyEdits(
    NEW_PLAN,
    ['timeline[0]', 'expect[0]', 'hypothesis'].map((path) => (text: string) => removeValue(text, path)),
  )
