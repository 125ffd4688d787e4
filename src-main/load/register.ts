/** The register as a workload: reads and writes of keys, with all that the checks of consistency need. */
import { isOfRegister, type Operation, type OperationKind, type OperationRecord } from '@shared/run/records/operation'
import type { ServiceApi } from './api'
import type { ClientRequest, Settled } from './outcome'
import { REGISTER_KINDS, type ScheduledRequest } from './schedule'
import type { ClientSession, SessionFate } from './sessions'
import { checkValue } from './value'
import type { WorkloadDriver } from './workload'

export class RegisterWorkload implements WorkloadDriver<ClientRequest> {
  readonly kinds = REGISTER_KINDS
  private readonly lastKnown = new LastKnownValues()

  constructor(readonly api: ServiceApi) {}

  begin({ op, key, value }: ScheduledRequest, { id, seq }: ClientSession, trace?: string): ClientRequest {
    const expect = op === 'cas' ? this.lastKnown.value(key) : null
    return { op: op as OperationKind, key, value, expect, client: id, seq, trace }
  }

  end({ op, key, value, expect }: ClientRequest, settled: Settled, record: OperationRecord): SessionFate {
    const { outcome, result, swapped, index, prior, degraded, status, error } = settled
    record.key = key
    if (value !== null) record.value = value
    if (op === 'cas') record.expect = expect
    if (result !== undefined) record.result = result
    if (swapped !== undefined) record.swapped = swapped
    if (index !== undefined) record.index = index
    if (prior !== undefined) record.prior = prior
    if (degraded !== undefined) record.degraded = degraded
    if (status !== undefined && outcome !== 'ok') record.status = status
    record.checked = typeof result !== 'string' || checkValue(key, result)
    this.lastKnown.note(record)

    if (op === 'get') return 'kept'
    if (outcome === 'ok') return 'executed'
    // 409: the node knows another sequence number of this client. 413: an append that was too long may have been
    // applied and remembered.
    return outcome === 'unknown' || error === '409' || error === '413' ? 'lost' : 'kept'
  }
}

/** The newest value of each key that this generator knows: the expected value of a cas. */
export class LastKnownValues {
  private readonly byKey = new Map<string, { index: number; value: string | null }>()

  /** null: the key is absent or unknown */
  value(key: string): string | null {
    return this.byKey.get(key)?.value ?? null
  }

  note(operation: OperationRecord): void {
    if (operation.outcome !== 'ok' || !isOfRegister(operation)) return
    const { key, index = 0 } = operation
    if (index < (this.byKey.get(key)?.index ?? 0)) return // answers may arrive out of order; the log index gives their true order
    this.byKey.set(key, { index, value: valueAfter(operation) })
  }
}

function valueAfter({ op, value = '', result = null, prior = null, swapped }: Operation): string | null {
  switch (op) {
    case 'get':
      return result
    case 'put':
      return value
    case 'delete':
      return null
    case 'cas':
      return swapped ? value : prior
    case 'append':
      return (prior ?? '') + value
  }
}
