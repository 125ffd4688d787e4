/**
 * Lets a few requests wait beyond the read timeout during a fault, to learn how they really end.
 *
 * Such a request is recorded and counted as the timeout that it is, and only its connection stays open. A user who stays
 * may hold a worker or a pooled connection of the system. So there are few of them, and they leave when their fault
 * ends, before the recovery is measured.
 */
import { setMaxListeners } from 'node:events'
import type { LongWait } from '@shared/run/figures/impact'
import type { ServiceApi } from './api'
import type { ExchangeResult, Lingering } from './attempt'
import type { AnyRequest } from './outcome'

/** for each name of a request during one fault */
const EACH_MAX = 3
const OPEN_MAX = 12

interface Watched {
  fault: string
  /** by name: how many requests were chosen */
  chosen: Map<string, number>
  end: AbortController
}

export class LongWaits {
  /** the faults in force, in the order in which they began */
  private faults: Watched[] = []
  private open = 0

  /** @param onEnd gets the time on the clock of the attempts */
  constructor(private readonly onEnd: (wait: LongWait, endNs: number) => void) {}

  begin(fault: string): void {
    const end = new AbortController()
    setMaxListeners(OPEN_MAX, end.signal)
    this.faults.push({ fault, chosen: new Map(), end })
  }

  /** The requests that still wait under this fault leave. Without a fault, all do. */
  end(fault?: string): void {
    for (const one of this.faults) if (one.fault === (fault ?? one.fault)) one.end.abort()
    this.faults = this.faults.filter(({ end }) => !end.signal.aborted)
  }

  /** Returns an api whose requests may be chosen. They belong to the newest fault at the time of sending. */
  sampling(api: ServiceApi<AnyRequest>): ServiceApi<AnyRequest> {
    return {
      ...api,
      exchangeOf: (request, isLocal, signal) => {
        const exchange = api.exchangeOf(request, isLocal, signal)
        const watched = this.faults.at(-1)
        if (watched) exchange.linger = (timedOut) => this.choose(watched, request, timedOut, api)
        return exchange
      },
    }
  }

  private choose(
    { fault, chosen, end: { signal } }: Watched,
    request: AnyRequest,
    { startNs }: ExchangeResult,
    api: ServiceApi<AnyRequest>,
  ): Lingering | null {
    const { op } = request
    const count = chosen.get(op) ?? 0
    if (signal.aborted || count === EACH_MAX || this.open === OPEN_MAX) return null
    chosen.set(op, count + 1)
    this.open++
    const onEnd = (made: ExchangeResult): void => {
      this.open--
      const wait = { fault, op, tookMs: (made.endNs - startNs) / 1e6 }
      if (signal.aborted) return this.onEnd({ ...wait, ending: 'waiting' }, made.endNs)
      const { outcome, error = outcome } = api.verdictOf(op, made, request)
      this.onEnd(outcome === 'ok' ? { ...wait, ending: 'ok' } : { ...wait, ending: 'failed', error }, made.endNs)
    }
    return { signal, onEnd }
  }
}
