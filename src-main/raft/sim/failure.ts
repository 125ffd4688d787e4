/** How a simulation fails. */
import { BrokenInvariant } from '../core/invariant'

export interface SimulationFailure {
  kind: 'safety' | 'liveness'
  invariant: string
  detail: string
  /** Number of steps that the cluster had made. */
  step: number
  atMs: number
}

/** Returns the failure for an error that ended a simulation. An unexpected exception is a failure, too. */
export function toSimulationFailure(
  error: unknown,
  where: Pick<SimulationFailure, 'step' | 'atMs'>,
): SimulationFailure {
  if (error instanceof InvariantViolation)
    return { kind: error.kind, invariant: error.invariant, detail: error.message, ...where }
  if (error instanceof BrokenInvariant) return { kind: 'safety', invariant: 'core', detail: error.message, ...where }
  const detail = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return { kind: 'safety', invariant: 'no exception', detail, ...where }
}

/** An invariant that does not hold. It ends the simulation. */
export class InvariantViolation extends Error {
  override name = 'Violation'
  constructor(
    readonly kind: 'safety' | 'liveness',
    readonly invariant: string,
    detail: string,
  ) {
    super(`${invariant}: ${detail}`)
  }
}

export function violated(invariant: string, detail: string): never {
  throw new InvariantViolation('safety', invariant, detail)
}
