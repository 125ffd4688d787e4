/** The faults that are in force at one moment of a run, whether it has a load or sends single requests. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import type { LiveFrame } from '@shared/run/live'
import type { BrokenLink } from '../timeouts/rounds/live-round'

export type FaultInForce =
  | ({ origin: 'round' } & BrokenLink)
  | ({ origin: 'attempt' } & FaultOnCall)
  /** `nodes` are its targets, also if it acts only on their links */
  | { origin: 'timeline'; id: string; nodes: readonly string[]; at: LiveFrame['faults'][number]['at'] }
