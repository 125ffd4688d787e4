/** The plan that measures the timeouts of a system, and expects that none is flagged. */
import { texts } from '../../languages'
import { oneAtATimePlan } from './call-by-call'

export const NO_FLAG = '{ metric: timeouts.flags, is: "== 0" }'

/** @param system as a plan names it @param name of the system, for the title */
export const timeoutsPlan = (system: string, name: string): string =>
  oneAtATimePlan(system, texts.timeouts.title(name), 'timeouts', NO_FLAG)
