/**
 * Keeps Toxiproxy from hanging on a stalled stream.
 *
 * The toxics of a stream form a chain of goroutines, and Toxiproxy interrupts them to change the chain (link.go). One
 * that waits to pass data on can't be interrupted. A toxic in front of a stall waits for as long as the stall lasts, so
 * nothing changes on a stream while it is stalled. No data would meet the change anyway.
 *
 * A stall ends with a toxicity of 0, as in `spent-toxics.ts`. The next stall on the stream uses the same toxic again.
 */
import type { Call } from '@shared/plan/schedule'
import type { Toxic } from '../lab/processes/toxiproxy-api'

export const isStall = ({ type, attributes }: Toxic): boolean => type === 'bandwidth' && attributes['rate'] === 0
const isOn = (toxic: Toxic): boolean => isStall(toxic) && toxic.toxicity > 0

/** One stream of a proxy, from the start of a stall until its toxic has been removed. */
export class StalledStream {
  /** @param has the toxics that Toxiproxy has on the stream */
  constructor(
    private readonly proxy: string,
    private has: readonly Toxic[],
  ) {}

  get isStalled(): boolean {
    return this.has.some(isOn)
  }

  /** Returns the calls after which the stream behaves as with these toxics. */
  become(wanted: readonly Toxic[]): Call[] {
    const staysStalled = wanted.some(isStall)
    if (staysStalled && this.isStalled) return []
    const stalls = this.has.filter(isStall).toReversed() // the last one first, or it would block the flush of another
    const switched = (staysStalled ? stalls.slice(0, 1) : stalls.filter(isOn)).map((stall) => ({
      ...stall,
      toxicity: staysStalled ? 1 : 0,
    }))
    const others = wanted.filter((toxic) => !isStall(toxic))
    const changes = this.changesTo(others)
    const now = (stall: Toxic): Toxic => switched.find(({ name }) => name === stall.name) ?? stall
    this.has = [...others, ...stalls.toReversed().map(now)]
    const switches = switched.map((stall) => this.call('PATCH', stall))
    return staysStalled ? [...changes, ...switches] : [...switches, ...changes]
  }

  /** Returns the calls that remove the toxics of stalls that have ended. */
  removal(): Call[] {
    return this.has.filter(isStall).map((stall) => this.call('DELETE', stall))
  }

  private changesTo(wanted: readonly Toxic[]): Call[] {
    const has = this.has.filter((toxic) => !isStall(toxic))
    const set = wanted.flatMap((toxic) => {
      const old = has.find(({ name }) => name === toxic.name)
      if (!old) return [this.call('POST', toxic)]
      return JSON.stringify(old.attributes) === JSON.stringify(toxic.attributes) ? [] : [this.call('PATCH', toxic)]
    })
    const gone = has.filter((old) => !wanted.some(({ name }) => name === old.name))
    return [...set, ...gone.toReversed().map((toxic) => this.call('DELETE', toxic))]
  }

  private call(method: 'POST' | 'PATCH' | 'DELETE', toxic: Toxic): Call {
    const path = `/proxies/${this.proxy}/toxics${method === 'POST' ? '' : `/${toxic.name}`}`
    return { method, path, body: method === 'DELETE' ? null : toxic }
  }
}
