/**
 * Imitates the `restart` policy of a service. The lab's containers have none, since the engine would otherwise undo a
 * crash. The pauses are Docker's: they double with each exit, until a container has run for a while.
 */

const FIRST_PAUSE_MS = 100
const PAUSE_MS_MAX = 60_000
const STABLE_AFTER_MS = 10_000

export class RestartPolicy {
  private restarts = 0
  private pauseMs = 0
  private isDue = false

  /** @param rule `no`, `always`, `unless-stopped`, `on-failure` or `on-failure:N` */
  constructor(private readonly rule: string) {}

  /** A start that the policy has not asked for begins the count anew, as `docker start` does. */
  started(): void {
    if (!this.isDue) [this.restarts, this.pauseMs] = [0, 0]
    this.isDue = false
  }

  /** Counts an exit that no fault has caused. @returns the pause before the next start; null = there is none */
  afterExit(hasFailed: boolean, ranMs: number): number | null {
    const [condition, limit] = this.rule.split(':')
    const hasAttempts = this.restarts < (Number(limit) || Infinity)
    this.isDue = condition === 'on-failure' ? hasFailed && hasAttempts : /^(?:always|unless-stopped)$/.test(condition!)
    if (!this.isDue) return null
    this.restarts++
    const isFirst = this.pauseMs === 0 || ranMs >= STABLE_AFTER_MS
    this.pauseMs = isFirst ? FIRST_PAUSE_MS : Math.min(2 * this.pauseMs, PAUSE_MS_MAX)
    return this.pauseMs
  }
}
