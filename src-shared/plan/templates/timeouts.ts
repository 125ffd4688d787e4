/** The plan that measures the timeouts of a system, and expects that none is flagged. */
import { texts } from '../../languages'
import { oneAtATimePlan } from './call-by-call'

/** @param system as a plan names it @param name of the system, for the title */
export const timeoutsPlan = (system: string, name: string): string =>
  oneAtATimePlan(system, texts.timeouts.title(name), 'timeouts', '{ metric: timeouts.flags, is: "== 0" }')
