/** The time that a process has from SIGTERM to its exit, before it is killed. */
import type { Kill } from '@shared/run/figures/interventions'

/** A member of a cluster finishes its open requests first, and then exits even if some are left. */
export const MEMBER_GRACE_MS = 5_000
/** the default of `terminationGracePeriodSeconds` in Kubernetes */
export const SERVICE_GRACE_MS = 30_000

/** Resolves with whether a process exits within this time. */
export type ExitsWithin = (ms: number) => Promise<boolean>

/** Waits for a process that has got SIGTERM. Resolves with why it has to be killed; null = it has exited. */
export type GracePeriod = (exitsWithin: ExitsWithin) => Promise<Kill | null>

export const SUSPENDED: Kill = { reason: 'suspended', afterMs: 0 }

export class GracePeriods {
  private endRun: () => void = () => undefined
  private readonly runEnd = new Promise<void>((resolve) => (this.endRun = resolve))
  private running = 0

  get isAnyRunning(): boolean {
    return this.running > 0
  }

  /** The run is over, so no process gets more time than a member of a cluster. */
  shorten(): void {
    this.endRun()
  }

  /** Waits for what precedes a grace period, but not beyond the end of the run. */
  async after(preparation: Promise<void>): Promise<void> {
    this.running++
    await Promise.race([preparation, this.runEnd]).finally(() => this.running--)
  }

  of(graceMs: number): GracePeriod {
    return async (exitsWithin) => {
      const sinceMs = performance.now()
      const waitedMs = (): number => Math.round(performance.now() - sinceMs)
      const whole = exitsWithin(graceMs).then((hasExited): Kill | null =>
        hasExited ? null : { reason: 'grace', afterMs: graceMs },
      )
      const shortened = async (): Promise<Kill | null> => {
        await this.runEnd
        const hasExited = await exitsWithin(Math.max(0, MEMBER_GRACE_MS - waitedMs()))
        return hasExited ? null : { reason: 'run-end', afterMs: waitedMs() }
      }
      this.running++
      const kill = await (graceMs > MEMBER_GRACE_MS ? Promise.race([whole, shortened()]) : whole)
      this.running--
      return kill
    }
  }
}
