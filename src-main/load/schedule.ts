/**
 * Decides what is requested, and when. The n-th request of a seed is always the same, however fast or slow the run is.
 */
import { REGISTER } from '@shared/workload/workload'
import type { LoadSettings } from '@shared/plan/plan'
import type { LoadChange } from '@shared/plan/load/load-change'
import { drawIndex, seededRandom } from '@shared/stats/random'
import { Arrivals, type RateCurve } from './arrivals'
import { makeValue, shortestValueBytes } from './value'

/** A planned request. The `expect` of a cas is added later, since it depends on the values read during the run. */
export interface ScheduledRequest {
  /** counts from 0 */
  sequence: number
  intendedNs: number
  op: string
  key: string
  /** for put, cas and append; otherwise null */
  value: string | null
}

/** The requests of a workload, in the order in which they are drawn, and those of them that write a value. */
export interface RequestKinds {
  names: readonly string[]
  withValue: readonly string[]
}

export const REGISTER_KINDS: RequestKinds = {
  names: REGISTER.requests.map(({ name }) => name),
  withValue: ['put', 'cas', 'append'],
}

/** Produces the requests of one client group on demand. A change of the load applies from the next request on. */
export class RequestSchedule {
  readonly firstKey: string
  private readonly arrivals: Arrivals
  private readonly nextKey: () => number
  private readonly nextHot: () => number
  private readonly nextOp: () => string
  private readonly changes = new Map<string, { change: LoadChange; sinceNs: number }>()
  private sequence = 0

  constructor(
    seed: number,
    private readonly load: LoadSettings,
    durationMs: number,
    private readonly kinds = REGISTER_KINDS,
  ) {
    const { name, ratePerS, arrivals } = load
    this.firstKey = keyOf(load, 0)
    this.arrivals = new Arrivals({ seed, name, ratePerS, arrivals, durationMs })
    // Each aspect has its own random stream, so that changing the mix affects neither arrivals nor keys.
    this.nextKey = seededRandom(seed, `keys/${name}`)
    this.nextHot = seededRandom(seed, `hot/${name}`)
    this.nextOp = opDrawer(kinds.names, load.mix, seededRandom(seed, `mix/${name}`))
  }

  /** @returns when the next request is due, ns since the start of the load; null if there are no more */
  nextNs(): number | null {
    return this.arrivals.next()
  }

  /** @returns when the request after the next one will probably be due */
  followingNs(): number | null {
    return this.arrivals.following()
  }

  take(intendedNs: number): ScheduledRequest {
    const { name, keys, valueSizeBytes } = this.load
    const op = this.nextOp()
    const drawn = drawIndex(this.nextKey, keys)
    const hot = this.activeChange('hot-key')
    const isHot = hot !== null && this.nextHot() < redirectedShare(hot.share, keys)
    const key = isHot ? this.firstKey : keyOf(this.load, drawn)
    const sequence = this.sequence++
    const sizeBytes = this.activeChange('value-size')?.sizeBytes ?? valueSizeBytes
    const value = this.kinds.withValue.includes(op) ? makeValue(key, name, sequence, sizeBytes) : null
    this.arrivals.advance()
    return { sequence, intendedNs, op, key, value }
  }

  /** @param change null ends the change `id`. If several changes of one kind are active, the newest applies. */
  change(id: string, change: LoadChange | null, nowNs: number): void {
    this.changes.delete(id)
    if (change) this.changes.set(id, { change, sinceNs: nowNs })
    this.arrivals.changeRate(this.curve(), nowNs)
  }

  /** @returns the newest active change of a kind, or null */
  activeChange<K extends LoadChange['kind']>(kind: K): Extract<LoadChange, { kind: K }> | null {
    if (this.changes.size === 0) return null
    const found = [...this.changes.values()].findLast(({ change }) => change.kind === kind)
    return found ? (found.change as Extract<LoadChange, { kind: K }>) : null
  }

  private curve(): RateCurve {
    const { ratePerS } = this.activeChange('base') ?? this.load
    const { change, sinceNs } =
      [...this.changes.values()].findLast(({ change: { kind } }) => ['rate', 'times', 'ramp'].includes(kind)) ?? {}
    const steady =
      change?.kind === 'rate' ? change.ratePerS : change?.kind === 'times' ? change.factor * ratePerS : null
    if (steady !== null) return { startNs: sinceNs!, fromPerS: steady, toPerS: steady, overNs: 0 }
    if (change?.kind === 'ramp')
      return { startNs: sinceNs!, fromPerS: ratePerS, toPerS: change.toPerS, overNs: change.overMs * 1e6 }
    return { startNs: 0, fromPerS: ratePerS, toPerS: ratePerS, overNs: 0 }
  }
}

const keyOf = ({ keyPrefix }: Pick<LoadSettings, 'keyPrefix'>, index: number): string => `${keyPrefix}k${index}`

/** Returns the share of requests to redirect to the hot key. Some requests hit it anyway by chance. */
const redirectedShare = (share: number, keys: number): number => (share - 1 / keys) / (1 - 1 / keys)

/** Faults may raise the rate during a run. Values leave room for this many times the planned number of requests. */
const RATE_CHANGE_FACTOR = 1_000

/** @returns the smallest valid `valueSizeBytes` of a load */
export function shortestValueBytesOf(load: LoadSettings, durationMs: number): number {
  return (
    load.keyPrefix.length +
    shortestValueBytes(load.keys, load.name, Math.ceil((RATE_CHANGE_FACTOR * load.ratePerS * durationMs) / 1000) + 100)
  )
}

function opDrawer(names: readonly string[], mix: LoadSettings['mix'], random: () => number): () => string {
  const weights = names.map((name) => [name, mix[name] ?? 0] as const)
  const possible = weights.filter(([, weight]) => weight > 0)
  const total = possible.reduce((sum, [, weight]) => sum + weight, 0)
  return () => {
    let left = random() * total
    for (const [op, weight] of possible) {
      if (left < weight) return op
      left -= weight
    }
    return possible[possible.length - 1]![0] // rounding may leave a small remainder
  }
}
