/** Evaluates the plan's alerts during the run, from the results that the load generator reports. */
import type { LiveFrame } from '@shared/run/live'
import type { Plan } from '@shared/plan/plan'
import type { RunEvent } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import { AlertWatch } from '../judge/alerts'
import { requestReader } from '../judge/requests'

/** The generator reports settled requests every 200 ms; those that don't fit into one message follow in the next. */
const REPORTED_WITHIN_MS = 250
const RESOLVED_MAX = 20

export class Alerts {
  /** the alerts that fire and the last resolved ones, oldest first */
  readonly recent: LiveFrame['alerts'] = []
  private readonly watch: AlertWatch
  private readonly read: ReturnType<typeof requestReader>

  constructor(
    plan: Plan,
    /** end of the load; later results are ignored */
    private readonly endMs: number,
    private readonly onEvent: (event: RunEvent) => void,
    isDrill = false,
  ) {
    this.watch = new AlertWatch(plan, isDrill)
    this.read = requestReader(plan)
  }

  /** @param batch its `atNs` counts from load start, while `loadStartNs` counts from the run's origin */
  add({ operations, atNs }: { operations: readonly OperationRecord[]; atNs: number }, loadStartNs: number): void {
    this.watch.add(operations.map(this.read))
    for (const { atMs, ...change } of this.watch.judgeUntil(Math.min(this.endMs, atNs / 1e6 - REPORTED_WITHIN_MS))) {
      const { slo, rule, severity, objective } = change
      if (change.state === 'fired')
        this.recent.push({ slo, rule, severity, objective, firedMs: atMs, resolvedMs: null })
      else this.recent.findLast((one) => one.slo === slo && one.rule === rule)!.resolvedMs = atMs
      const resolved = this.recent.filter(({ resolvedMs }) => resolvedMs !== null)
      if (resolved.length > RESOLVED_MAX) this.recent.splice(this.recent.indexOf(resolved[0]!), 1)
      this.onEvent({ kind: 'alert', atNs: loadStartNs + atMs * 1e6, ...change })
    }
  }
}
