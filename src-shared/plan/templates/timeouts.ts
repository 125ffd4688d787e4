/** The plan that measures the timeouts of a system, and expects that none is flagged. */
import { texts } from '../../languages'
import { formatDuration } from '../../yaml/units'
import { oneAtATimePlan } from './call-by-call'

export const NO_FLAG = '{ metric: timeouts.flags, is: "== 0" }'

/**
 * @param system as a plan names it
 * @param name of the system, for the title
 * @param waitsMs its promise, which the plan repeats so that a stored run can be judged without the description
 */
export const timeoutsPlan = (system: string, name: string, waitsMs: number | null = null): string =>
  oneAtATimePlan(
    system,
    texts.timeouts.title(name),
    'timeouts',
    NO_FLAG,
    waitsMs === null ? {} : { waits: formatDuration(waitsMs) },
  )
