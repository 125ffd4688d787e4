/** The experiment without a fault. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { USUAL_PROMISES } from '@shared/descriptions/sections/promises'
import { dataKept, requestScopes } from './expectations'
import type { Written } from './metrics'
import type { Experiment } from './experiment'
import { shortestFaultMs } from './lengths'

export const CONTROL: Experiment = {
  id: 'no-fault',
  name: message.checkups.experiments.control,
  kind: 'control',
  service: null,
  entries: [],
  demand: { kind: 'steady' },
  lengthMs: () => shortestFaultMs(USUAL_PROMISES),
  expect: (trial) => {
    const scopes = requestScopes(trial)
    return [
      // The plan of this run stays the same once the run is there.
      ...dataKept({ ...trial, control: null }),
      // The baseline is too short for every request to be sent in it.
      { metric: 'availability', phase: 'baseline', ...(!has(trial.plan, 'named-requests') && scopes[0]), is: '>= 95%' },
      ...scopes.map((one): Written => ({ metric: 'availability', phase: 'faults', ...one, is: '>= 95%' })),
    ]
  },
}
