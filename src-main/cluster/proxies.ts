/**
 * The cluster's Toxiproxy process. It starts with all proxies and the toxics of the standing network, and ends after
 * the nodes.
 *
 * Toxiproxy can hang when a toxic is added to or removed from a link whose receiver reads nothing
 * (github.com/Shopify/toxiproxy/issues/558). If it hangs or exits, a new process replaces it on the same ports, with
 * the same proxies and toxics. All links are down in between, so the replacement is reported: it affects the
 * measurements.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Call } from '@shared/plan/schedule'
import { errorText } from '@shared/failure'
import { ended, exited } from '../lab/processes/processes'
import { type RunningToxiproxy, startToxiproxy } from '../lab/processes/toxiproxy'
import { type Toxic, ToxiproxySilent } from '../lab/processes/toxiproxy-api'
import type { Lab } from '../lab/lab'
import { LINK_STATES, type LinkState } from '../tap/relay/protocol'
import { type RouteEffects, together } from '../tap/messages'
import { ActiveToxics, parseToxicPath } from './active-toxics'
import type { Proxy } from './mesh'
import { isRelease } from './spent-toxics'
import { isStall } from './stalls'

const say = message.lab.toxiproxy

/** A hang delays the calls of the plan. It is detected within this interval plus the deadline of a call. */
const CHECK_EVERY_MS = 1_000
const STOP_GRACE_MS = 2_000
const MISSES_MAX = 2
/** With more restarts than this, measurements can't be trusted. */
const RESTARTS_MAX = 5
/** After a release, Toxiproxy needs a moment to notice the connections that have died. Changes on that stream wait for that. */
const DRAIN_MS = 50
/** A toxic that has ended does nothing, so there is no hurry to remove it. */
const TIDY_AFTER_MS = 1_000

export interface ProxiesListener {
  /** Toxiproxy was replaced: measurements of that time don't show the cluster's own behavior */
  replaced(what: Message): void
  /** Toxiproxy can't be replaced: links and client paths are unreliable from now on */
  broken(what: Message): void
  /** Is told each new state of a proxy: a stricter one before Toxiproxy gets it, a milder one afterwards. */
  setLink?(proxy: string, state: LinkState): Promise<void>
  /** The same for each direction. It may be told effects that it knows already. */
  setEffects?(proxy: string, effects: RouteEffects): Promise<void>
  /** whether the node behind a proxy is suspended, so that it reads nothing */
  isPaused?(proxy: string): boolean
}

export class Proxies {
  running: RunningToxiproxy | null = null
  private apiPort = 0
  private proxies: readonly Proxy[] = []
  readonly toxics: ActiveToxics
  /** the last call on each proxy: the next one waits for it */
  private readonly turns = new Map<string, Promise<void>>()
  /** by proxy: when the last toxic on each stream was released */
  private readonly released = new Map<string, Record<string, number>>()
  /** by proxy: the timer that removes the toxics that have ended */
  private readonly tidying = new Map<string, NodeJS.Timeout>()
  private replaced: RunningToxiproxy | null = null
  private healing: Promise<void> = Promise.resolve()
  private restarts = 0
  private stopping = false
  private watch: NodeJS.Timeout | null = null

  constructor(
    private readonly lab: Pick<Lab, 'token' | 'logFile' | 'processStarted' | 'processEnded'>,
    private readonly listener: ProxiesListener,
    nowNs: () => number,
  ) {
    this.toxics = new ActiveToxics(nowNs, (name) => this.proxies.some((proxy) => proxy.name === name && proxy.hasTap))
  }

  async start(apiPort: number, proxies: readonly Proxy[], standing: readonly Call[]): Promise<void> {
    this.apiPort = apiPort
    this.proxies = proxies
    for (const call of standing) this.toxics.take(call)
    await this.startOne()
  }

  /** Tells the listener of the proxies that have toxics from the start. */
  async announceStanding(): Promise<void> {
    for (const { name } of this.proxies.filter((proxy) => this.toxics.stateOf(proxy.name) !== 'clear')) {
      await this.listener.setLink?.(name, this.toxics.stateOf(name))
      await this.listener.setEffects?.(name, this.toxics.effectsOf(name))
    }
  }

  /**
   * Performs a call after the earlier ones on the same proxy. Resolves when it was acknowledged and read back.
   * @throws FaultlineError
   */
  perform(call: Call): Promise<void> {
    return this.inTurn(parseToxicPath(call.path).proxy, () => this.toxics.take(call), 'perform')
  }

  /** The same for an undo call: a toxic that is gone already counts as removed. */
  undo(call: Call): Promise<void> {
    return this.inTurn(parseToxicPath(call.path).proxy, () => this.toxics.take(call), 'undo')
  }

  /** Makes a proxy refuse connections while the node behind it doesn't listen. */
  follow(proxy: string, isListening: boolean): Promise<void> {
    return this.inTurn(proxy, () => this.toxics.follow(proxy, isListening), 'perform')
  }

  /** Resolves with whether the process has exited. */
  async stop(): Promise<boolean> {
    this.stopping = true
    if (this.watch) clearTimeout(this.watch)
    for (const timer of this.tidying.values()) clearTimeout(timer)
    await this.healing
    const child = this.running?.child
    if (!child) return true
    child.kill('SIGTERM')
    return ended(child, STOP_GRACE_MS)
  }

  /** @param take records the change when its turn has come, and returns its calls */
  private inTurn(proxy: string, take: () => Call[], act: 'perform' | 'undo'): Promise<void> {
    const before = this.turns.get(proxy) ?? Promise.resolve()
    const turn = before.then(() => this.act(proxy, take, act))
    this.turns.set(
      proxy,
      turn.catch(() => undefined),
    ) // the caller gets the error; it doesn't affect the next call
    return turn
  }

  /** @throws the first error, after everything was attempted */
  private async act(proxy: string, take: () => Call[], act: 'perform' | 'undo'): Promise<void> {
    await this.healing
    const toxiproxy = this.running!
    const had = this.toxics.effectsOf(proxy)
    const [before, calls, after] = [this.toxics.stateOf(proxy), take(), this.toxics.stateOf(proxy)]
    const announce = async (): Promise<unknown> => after !== before && this.listener.setLink?.(proxy, after)
    const has = this.toxics.effectsOf(proxy)
    const tell = async (effects: RouteEffects): Promise<void> => this.listener.setEffects?.(proxy, effects)
    const send = (): Promise<void> =>
      tell(together(had, has))
        .finally(() => this.send(toxiproxy, proxy, calls, act))
        .finally(() => tell(has))
    const isStricter = LINK_STATES.indexOf(after) > LINK_STATES.indexOf(before)
    await (isStricter ? announce().finally(send) : send().finally(announce))
  }

  private async send(
    toxiproxy: RunningToxiproxy,
    proxy: string,
    calls: Call[],
    act: 'perform' | 'undo',
  ): Promise<void> {
    const failures: unknown[] = []
    for (const one of calls) {
      const drainMs = this.drainMs(proxy, one)
      if (drainMs > 0) await delay(drainMs)
      try {
        await toxiproxy.api[act](one)
        if (!isRelease(one)) continue
        this.released.set(proxy, { ...this.released.get(proxy), [(one.body as Toxic).stream]: performance.now() })
        this.tidyLater(proxy)
      } catch (error) {
        if (error instanceof ToxiproxySilent && !this.stopping) {
          await this.replace(toxiproxy, say.hung(error.text))
          await this.running!.api.version() // its start has set and read back all toxics, unless it failed
          return
        }
        failures.push(error)
      }
    }
    if (failures.length > 0) throw failures[0]
  }

  /** Returns how long a call has to wait for data that was released. The end of a stall never waits. */
  private drainMs(proxy: string, call: Call): number {
    const toxic = call.body as Partial<Toxic> | null
    if (isRelease(call) && isStall(toxic as Toxic)) return 0
    const released = Object.entries(this.released.get(proxy) ?? {})
    const timesMs = released.flatMap(([stream, atMs]) => (stream === (toxic?.stream ?? stream) ? [atMs] : []))
    return Math.max(...timesMs) + DRAIN_MS - performance.now()
  }

  /** Removes the toxics that have ended when their data has drained, which takes a receiver that reads. */
  private tidyLater(proxy: string): void {
    clearTimeout(this.tidying.get(proxy))
    const tidy = (): void => {
      if (this.listener.isPaused?.(proxy)) return this.tidyLater(proxy)
      this.inTurn(proxy, () => this.toxics.tidy(proxy), 'undo').catch(() => undefined) // a toxic that stays has no effect
    }
    if (!this.stopping) this.tidying.set(proxy, setTimeout(tidy, TIDY_AFTER_MS))
  }

  private async startOne(): Promise<void> {
    const toxiproxy = await startToxiproxy(this.apiPort, {
      token: this.lab.token,
      logFile: this.lab.logFile('toxiproxy'),
    })
    this.running = toxiproxy
    const pid = toxiproxy.child.pid!
    this.lab.processStarted('toxiproxy', pid)
    toxiproxy.child.once('exit', (code, signal) => {
      this.lab.processEnded(pid)
      void this.replace(toxiproxy, message.lab.process.exited('Toxiproxy', code, signal))
    })
    await toxiproxy.api.populate(this.proxies)
    for (const call of this.toxics.calls()) await toxiproxy.api.perform(call)
    this.monitor(toxiproxy)
  }

  /**
   * Replaces a Toxiproxy process once, even if several callers detect the problem. Resolves when the new one serves or
   * the attempt has failed.
   */
  private replace(old: RunningToxiproxy, why: Message): Promise<void> {
    if (this.stopping || this.running !== old || this.replaced === old) return this.healing
    this.replaced = old
    this.healing = this.startAnother(old, why)
    return this.healing
  }

  private async startAnother(old: RunningToxiproxy, why: Message): Promise<void> {
    if (this.watch) clearTimeout(this.watch)
    if (++this.restarts > RESTARTS_MAX) return this.listener.broken(say.tooOften(why, RESTARTS_MAX))
    const sinceMs = performance.now()
    old.child.kill('SIGKILL')
    if (!(await exited(old.child, STOP_GRACE_MS))) return this.listener.broken(say.survived(why))
    try {
      await this.startOne()
    } catch (error) {
      return this.listener.broken(say.notRestarted(why, errorText(error)))
    }
    this.listener.replaced(say.restarted(why, Math.ceil(performance.now() - sinceMs)))
  }

  /**
   * Checks at intervals whether Toxiproxy hangs. It requests the list of proxies, which needs the locks of all proxies:
   * `/version` answers even if one lock is never released. Another call can hold a lock for some seconds, so one missed
   * answer is not enough.
   */
  private monitor(toxiproxy: RunningToxiproxy, misses = 0): void {
    this.watch = setTimeout(async () => {
      const hung = await failureOf(toxiproxy.api.proxies())
      if (this.stopping || this.running !== toxiproxy) return
      const isHung = hung !== null && (misses + 1 >= MISSES_MAX || (await failureOf(toxiproxy.api.version())) !== null)
      if (isHung) await this.replace(toxiproxy, say.hung(hung))
      else this.monitor(toxiproxy, hung === null ? 0 : misses + 1)
    }, CHECK_EVERY_MS)
  }
}

/** Resolves with the error message, or null if there was an answer. */
function failureOf(answer: Promise<unknown>): Promise<Text | null> {
  return answer.then(() => null, errorText)
}
