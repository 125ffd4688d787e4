/** Reads `traces` (which requests to trace through the cluster) and `observe` (how often nodes report). */
import { message } from '../../languages/message'
import type { Plan } from '../plan'
import { duration, percentage } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'

const fields = {
  sample: {
    ...percentage({ help: message.planFields.traces.sample, min: 0, max: 1 }),
    initial: 0.01,
  },
  slow: {
    ...duration({
      help: message.planFields.traces.slow,
      min: 0.001,
      max: 600_000,
      fractional: true,
    }),
    initial: 100,
  },
}

export const readTraces = (plan: PlanMap): Plan['traces'] => (plan.has('traces') ? plan.group('traces', fields) : null)

export const REPORT_EVERY_MS = 200

const observeFields = {
  every: {
    ...duration({ help: message.planFields.cluster.observeEvery, min: 100, max: 5_000 }),
    initial: REPORT_EVERY_MS,
  },
}

export const readObserve = (plan: PlanMap): Plan['observe'] => plan.group('observe', observeFields)
