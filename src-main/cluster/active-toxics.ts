/**
 * The toxics that should be on every proxy, and the calls that make Toxiproxy have them.
 *
 * Toxiproxy does not add latency toxics up. What queues in the first one spends the delay of the second at the same
 * time:
 * 80 ms and 40 ms make 81 ms on a busy link. So on each stream of a proxy the first latency toxic carries the sum of
 * all delays, and the others carry 0 ms. Each toxic keeps the name that the schedule gives it.
 *
 * Toxiproxy's own drop discards data, and closes the connections when it ends. Where a tap is in front of a proxy, the
 * tap holds the data instead, so Toxiproxy never gets that toxic.
 */
import { clientToxics } from '@shared/plan/faults/proxy-calls'
import type { Call } from '@shared/plan/schedule'
import type { Toxic } from '../lab/processes/toxiproxy-api'
import type { LinkState } from '../tap/relay/protocol'
import { type Effect, type RouteEffects, stricter } from '../tap/messages'
import { SpentToxics } from './spent-toxics'
import { isStall, StalledStream } from './stalls'

/** The toxics on a proxy from a moment on, until the next record. */
interface Since {
  atNs: number
  toxics: readonly Toxic[]
}

export class ActiveToxics {
  /** by proxy, oldest first; the toxics with their own attributes, in order of their addition */
  private readonly history = new Map<string, Since[]>()
  /** by a fault */
  private readonly disabled = new Set<string>()
  /** by proxy, once its node has been down: whether the node listens */
  private readonly listening = new Map<string, boolean>()
  /** by `streamKey` */
  private readonly stalled = new Map<string, StalledStream>()
  private readonly spent = new Map<string, SpentToxics>()

  constructor(
    private readonly nowNs: () => number,
    private readonly hasTap: (proxy: string) => boolean = () => false,
  ) {}

  /**
   * Records a call of the schedule, even if Toxiproxy does not answer it later: a restarted Toxiproxy has to get it
   * too.
   *
   * @returns the calls to make, in order: the given one, and those that update the sum of the delays on its stream.
   *   Around a stall and for a removal they differ: see `stalls.ts` and `spent-toxics.ts`
   */
  take(call: Call): Call[] {
    const { proxy, toxic: name } = parseToxicPath(call.path)
    const changed = call.method === 'POST' ? (call.body as Toxic) : this.on(proxy).find((one) => one.name === name)
    const calls = this.change(call)
    if (!changed) return [...this.spent.values()].some((spent) => spent.has(call.path)) ? [] : calls
    if (this.isLeftToTap(proxy, changed)) return []
    const { stream } = changed
    const key = streamKey(proxy, stream)
    const stalled = this.stalled.get(key)
    if (!stalled) this.noteStall(proxy, stream)
    if (!this.spent.has(key)) this.spent.set(key, new SpentToxics())
    const toxicAt = (path: string): Toxic =>
      this.history
        .get(proxy)!
        .flatMap(({ toxics }) => toxics)
        .findLast((toxic) => toxic.name === parseToxicPath(path).toxic)!
    return this.spent.get(key)!.defer(stalled?.become(this.onStream(proxy, stream)) ?? calls, toxicAt)
  }

  /** Returns the calls that remove the toxics of a proxy that have ended. */
  tidy(proxy: string): Call[] {
    return STREAMS.flatMap((stream) => {
      const key = streamKey(proxy, stream)
      const stalled = this.stalled.get(key)
      if (stalled?.isStalled) return []
      this.stalled.delete(key)
      return [...(stalled?.removal() ?? []), ...(this.spent.get(key)?.takeRemovals() ?? [])]
    })
  }

  /** Returns what happens to a new connection to a proxy. A drop hides that the node behind it is down. */
  stateOf(proxy: string): LinkState {
    if (this.on(proxy).some(isDrop)) return 'dropping'
    if (this.disabled.has(proxy) || this.listening.get(proxy) === false) return 'refusing'
    return this.on(proxy).length > 0 ? 'affected' : 'clear'
  }

  /** Returns what the faults on a proxy do to each direction. */
  effectsOf(proxy: string): RouteEffects {
    const effectOn = (stream: string): Effect =>
      this.on(proxy)
        .filter((toxic) => toxic.stream === stream)
        .map((toxic): Effect => (isDrop(toxic) ? 'dropping' : toxic.type === 'slow_close' ? 'lingering' : 'toxic'))
        .reduce(stricter, 'none')
    return { up: effectOn('upstream'), down: effectOn('downstream'), isRefusing: this.disabled.has(proxy) }
  }

  private onStream(proxy: string, stream: string): Toxic[] {
    return this.inToxiproxy(proxy).filter((toxic) => toxic.stream === stream)
  }

  private inToxiproxy(proxy: string): Toxic[] {
    return summed(this.on(proxy)).filter((toxic) => !this.isLeftToTap(proxy, toxic))
  }

  private isLeftToTap(proxy: string, toxic: Toxic): boolean {
    return isDrop(toxic) && this.hasTap(proxy)
  }

  private noteStall(proxy: string, stream: string): void {
    const toxics = this.onStream(proxy, stream)
    if (toxics.some(isStall)) this.stalled.set(streamKey(proxy, stream), new StalledStream(proxy, toxics))
  }

  private change(call: Call): Call[] {
    const { proxy, toxic: name } = parseToxicPath(call.path)
    const before = this.on(proxy)
    switch (call.method) {
      case 'POST': {
        const added = call.body as Toxic
        const after = this.record(proxy, [...before.filter((toxic) => toxic.name !== added.name), added])
        return [call, ...changes(proxy, [...summed(before), added], after)]
      }
      case 'DELETE': {
        const after = this.record(
          proxy,
          before.filter((toxic) => toxic.name !== name),
        )
        return [...changes(proxy, summed(before), after), call] // the remaining delays first, so that they are never missing
      }
      case 'PATCH': {
        if (name === '') return this.enable(proxy, call)
        const { attributes } = call.body as Toxic
        const change = (toxic: Toxic): Toxic =>
          toxic.name === name ? { ...toxic, attributes: { ...toxic.attributes, ...attributes } } : toxic
        const after = this.record(proxy, before.map(change))
        return [call, ...changes(proxy, summed(before).map(change), after)]
      }
      default: // GET changes nothing, and the other methods are not for Toxiproxy
        return [call]
    }
  }

  /** Records whether the node behind a proxy listens. A fault that disables the proxy comes first. @returns the calls */
  follow(proxy: string, isListening: boolean): Call[] {
    this.listening.set(proxy, isListening)
    return this.disabled.has(proxy) ? [] : [enabling(proxy, isListening)]
  }

  /** Whether a proxy opens and closes with its node, and no fault has disabled it. */
  followsNode(proxy: string): boolean {
    return this.listening.has(proxy) && !this.disabled.has(proxy)
  }

  /** Returns how long the toxics of a proxy delay an answer at most. */
  answerDelayMsMax(proxy: string): number {
    const delays = this.on(proxy).filter(({ type, stream }) => type === 'latency' && stream === 'downstream')
    return delays.reduce((sum, { attributes: { latency = 0, jitter = 0 } }) => sum + latency + jitter, 0)
  }

  /** Returns the calls that bring a new Toxiproxy to the same state. */
  calls(): Call[] {
    this.stalled.clear()
    this.spent.clear()
    for (const proxy of this.history.keys()) for (const stream of STREAMS) this.noteStall(proxy, stream)
    const closed = [...this.listening].flatMap(([proxy, isListening]) => (isListening ? [] : [proxy]))
    return [
      ...[...this.history.keys()].flatMap((proxy) =>
        this.inToxiproxy(proxy).map((body): Call => ({ method: 'POST', path: `/proxies/${proxy}/toxics`, body })),
      ),
      ...[...new Set([...this.disabled, ...closed])].map((proxy) => enabling(proxy, false)),
    ]
  }

  /**
   * Returns the delay in ms that the standing network and all faults but one add on a proxy. Null where it changed
   * between the two moments.
   *
   * @param way `upstream` for a peer link, whose other direction belongs to another link; `both` for a client path
   */
  delayBesideMs(faultId: string, proxy: string, way: 'upstream' | 'both', fromNs: number, toNs: number): number | null {
    const own = [faultId, ...Object.values(clientToxics(faultId))]
    const besideMs = ({ toxics }: Since): number =>
      latencyOf(toxics.filter(({ name, stream }) => !own.includes(name) && (way === 'both' || stream === way)))
    const all = this.history.get(proxy) ?? []
    const first = all.findLastIndex(({ atNs }) => atNs <= fromNs)
    const delayMs = first < 0 ? 0 : besideMs(all[first]!)
    for (let at = first + 1; at < all.length && all[at]!.atNs <= toNs; at++)
      if (besideMs(all[at]!) !== delayMs) return null
    return delayMs
  }

  private on(proxy: string): readonly Toxic[] {
    return this.history.get(proxy)?.at(-1)?.toxics ?? []
  }

  private record(proxy: string, toxics: readonly Toxic[]): readonly Toxic[] {
    const all = this.history.get(proxy)
    const since = { atNs: this.nowNs(), toxics }
    if (all) all.push(since)
    else this.history.set(proxy, [since])
    return toxics
  }

  private enable(proxy: string, call: Call): Call[] {
    if ((call.body as { enabled: boolean }).enabled) this.disabled.delete(proxy)
    else this.disabled.add(proxy)
    return this.listening.get(proxy) === false ? [enabling(proxy, false)] : [call]
  }
}

const STREAMS = ['upstream', 'downstream']
const streamKey = (proxy: string, stream: string): string => `${proxy} ${stream}`

export const isDrop = ({ type }: Toxic): boolean => type === 'timeout'

const enabling = (proxy: string, enabled: boolean): Call => ({
  method: 'PATCH',
  path: `/proxies/${proxy}`,
  body: { enabled },
})

/** Returns the toxics as Toxiproxy needs them for their delays to add up. */
function summed(toxics: readonly Toxic[]): Toxic[] {
  return toxics.map((toxic) => {
    if (toxic.type !== 'latency') return toxic
    const onStream = toxics.filter(({ type, stream }) => type === 'latency' && stream === toxic.stream)
    if (onStream.length === 1) return toxic
    const sumOf = (attribute: string): number =>
      onStream.reduce((sum, { attributes }) => sum + (attributes[attribute] ?? 0), 0)
    return {
      ...toxic,
      attributes:
        onStream[0] === toxic ? { latency: sumOf('latency'), jitter: sumOf('jitter') } : { latency: 0, jitter: 0 },
    }
  })
}

/**
 * Returns the calls that take Toxiproxy from the toxics that it has to those that it needs. The last toxic comes first:
 * a delay is taken away before it is added in front, or messages between the two would have it twice.
 */
function changes(proxy: string, has: readonly Toxic[], after: readonly Toxic[]): Call[] {
  return summed(after)
    .toReversed()
    .flatMap((toxic): Call[] => {
      const old = has.find(({ name }) => name === toxic.name)
      const isSame = Object.entries(toxic.attributes).every(
        ([attribute, value]) => old?.attributes[attribute] === value,
      )
      return isSame ? [] : [{ method: 'PATCH', path: `/proxies/${proxy}/toxics/${toxic.name}`, body: toxic }]
    })
}

const latencyOf = (toxics: readonly Toxic[]): number =>
  toxics.reduce((sum, { type, attributes }) => sum + (type === 'latency' ? (attributes.latency ?? 0) : 0), 0)

/** `/proxies/<proxy>[/toxics[/<toxic>]]` */
export function parseToxicPath(path: string): { proxy: string; toxic: string } {
  const [, , proxy = '', , toxic = ''] = path.split('/')
  return { proxy, toxic }
}
