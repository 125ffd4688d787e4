/** The faults that are in force at one moment of a run, whether it has a load or sends single requests. */
import type { FaultOnCall } from '../call-by-call/settings'
import type { QuestionKind } from '../vocabulary/timeouts'
import type { LiveFrame } from './live'

export interface BrokenLink {
  link: string
  kind: QuestionKind
}

export type FaultInForce =
  | ({ origin: 'round' } & BrokenLink)
  | ({ origin: 'attempt' } & FaultOnCall)
  /** `nodes` are its targets, also if it acts only on their links */
  | { origin: 'timeline'; id: string; nodes: readonly string[]; at: LiveFrame['faults'][number]['at'] }
