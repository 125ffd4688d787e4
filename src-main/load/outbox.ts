/**
 * The queue of reports to the engine. One message is sent at a time. If the engine is slow, records collect here up to
 * a limit. Beyond it the generator stops sending requests and counts them as not sent; no record is dropped.
 */
import type { LoadInterval } from '@shared/run/records/event'
import type { OperationRecord } from '@shared/run/records/operation'
import type { WorkloadReport } from './protocol'

export type GeneratorHealth = Omit<Extract<WorkloadReport, { type: 'batch' }>, 'type' | 'operations'>

/** Resolves when the channel has accepted the report. */
export type SendReport = (report: WorkloadReport) => Promise<void>

const MESSAGE_OPERATIONS_MAX = 500
const MESSAGE_CHARS_MAX = 4 * 2 ** 20
const QUEUE_OPERATIONS_MAX = 50_000
const QUEUE_CHARS_MAX = 64 * 2 ** 20

export class Outbox {
  private operations: OperationRecord[] = []
  private chars = 0
  private intervals: LoadInterval[] = []
  private flushing: Promise<void> | null = null

  constructor(
    private readonly send: SendReport,
    private readonly health: () => GeneratorHealth,
  ) {}

  isFull(): boolean {
    return this.operations.length >= QUEUE_OPERATIONS_MAX || this.chars >= QUEUE_CHARS_MAX
  }

  add(operation: OperationRecord): void {
    this.operations.push(operation)
    this.chars += charsOf(operation)
  }

  addIntervals(intervals: LoadInterval[]): void {
    this.intervals.push(...intervals)
  }

  /** Sends all waiting reports, and at least one batch as a sign of life. Concurrent calls share one flush. */
  flush(): Promise<void> {
    this.flushing ??= this.sendAll().finally(() => {
      this.flushing = null
    })
    return this.flushing
  }

  /** Resolves when the queue is empty. */
  async drain(): Promise<void> {
    do await this.flush()
    while (this.operations.length > 0 || this.intervals.length > 0)
  }

  private async sendAll(): Promise<void> {
    do await this.send({ type: 'batch', operations: this.takeMessage(), ...this.health() })
    while (this.operations.length >= MESSAGE_OPERATIONS_MAX || this.chars >= MESSAGE_CHARS_MAX)
    for (const interval of this.intervals.splice(0)) await this.send({ type: 'interval', interval })
  }

  /** Takes as many records as one message may hold. Serializing more at once would delay requests. */
  private takeMessage(): OperationRecord[] {
    let count = 0
    const most = Math.min(this.operations.length, MESSAGE_OPERATIONS_MAX)
    for (let chars = 0; count < most && chars < MESSAGE_CHARS_MAX; count++) {
      chars += charsOf(this.operations[count]!)
    }
    const taken = this.operations.splice(0, count)
    for (const operation of taken) this.chars -= charsOf(operation)
    return taken
  }
}

function charsOf({ value, expect, result, prior, remembered }: OperationRecord): number {
  if (remembered) return JSON.stringify(remembered).length
  return (value?.length ?? 0) + (expect?.length ?? 0) + (result?.length ?? 0) + (prior?.length ?? 0)
}
