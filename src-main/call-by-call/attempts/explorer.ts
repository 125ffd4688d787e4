/** Makes the attempts that the search asks for, one after the other, and keeps the system healthy between them. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { type CallByCall, calleeOf, type FaultOnCall, restartedBy, victimOf } from '@shared/call-by-call/settings'
import type { NamedWorkload } from '@shared/descriptions/named/request'
import type { Plan } from '@shared/plan/plan'
import { linkNames } from '@shared/plan/topology/services'
import type { Attempt, AttemptOrder, IdleAttempt, RequestAttempt, RequestOrder, Try } from '@shared/run/records/attempt'
import type { Footprint } from '../search/footprint'
import { describeUnrest } from '../search/rest'
import { nextAttempt } from '../search/search'
import { faultClause } from '../search/sentences'
import { surveyOf } from '../search/survey'
import type { HeldRequest, NamedSender } from '../../load/named/sender'
import type { Cluster } from '../../cluster/cluster'
import { Nodes, type Waiting } from './nodes'
import { Observer, type TryOrder } from './observer'
import { usualLinks } from './pace'
import { createSender, prepareRequest, type Unprepared } from './requests'
import { rounded } from './seen-calls'
import { Views } from './views'

const say = message.attempts.run

/** A system gets this long to recover by itself. Then the callers are restarted, and it gets the longer time. */
const [BY_ITSELF_MS, AFTER_RESTART_MS] = [3_000, 30_000]
const [PROBE_AFTER_MS, PROBE_AFTER_MS_MAX] = [50, 1_000]
/** While a write is learned, at most so many reading requests are sent beside it. */
const VIEWS_MAX = 24

export interface ExplorerListener {
  /** says what the next attempt does */
  step(what: Text): void
  attempt(attempt: Attempt, all: readonly Attempt[]): Promise<void>
  note(text: Text): void
}

type Unnumbered<One extends Attempt> = Omit<One, 'number' | 'atNs' | 'tookMs'>
type Tries = Pick<RequestAttempt, 'faults' | 'first' | 'again' | 'unprepared' | 'variable'>

export class Explorer {
  private readonly attempts: Attempt[] = []
  private readonly section: CallByCall
  private readonly nodes: Nodes
  private readonly observer: Observer
  private readonly sender: NamedSender
  /** the results of `describeUnrest` that have lasted for the whole time to settle */
  private readonly lasting = new Set<string>()
  /** see `Views` */
  private readonly restless = new Map<string, Set<string>>()
  /** by request: the `startCount` of the nodes when it was last known to work */
  private readonly workedAt = new Map<string, number>()

  /** @param cluster is ready */
  constructor(
    private readonly plan: Plan,
    private readonly cluster: Cluster,
    private readonly halt: Waiting,
    private readonly listener: ExplorerListener,
  ) {
    this.section = plan.callByCall!
    this.nodes = new Nodes(cluster, halt)
    this.observer = new Observer(cluster, this.nodes, this.section, halt)
    this.sender = createSender(plan, cluster)
  }

  /**
   * Resolves when the search is done, the budget is used up, or the run is halted. An attempt that a halt interrupts is
   * dropped.
   *
   * @throws FaultlineError `missing` if the system doesn't work again after an attempt
   */
  async explore(): Promise<void> {
    const { attempts, halt, listener } = this
    const { clock } = this.cluster
    const { budget } = this.section
    const endNs = clock.nowNs() + budget.timeMs * 1e6
    for (let order; !halt.reason && (order = nextAttempt(this.plan, attempts));) {
      const atNs = clock.nowNs()
      if (atNs > endNs || attempts.length >= budget.attempts) return listener.note(say.budgetUsed(attempts.length))
      listener.step(stepOf(order))
      const made = await this.carryOut(order)
      if (halt.reason) return
      const attempt: Attempt = { ...made, number: attempts.length + 1, atNs, tookMs: rounded(clock.nowNs() - atNs) }
      attempts.push(attempt)
      if (attempt.kind === 'idle') this.observer.learnIdle(attempts.filter((one) => one.kind === 'idle'))
      await listener.attempt(attempt, attempts)
      if (attempt.kind === 'request' && attempt.recovery?.isHealthy === false)
        throw new FaultlineError('missing', say.notHealthy(attempt.request, attempt.faults.map(faultClause)))
    }
  }

  get armedFaults(): readonly FaultOnCall[] {
    return this.observer.window?.armed ?? []
  }

  /** Ends a request that still waits for its answer. */
  close(): void {
    this.sender.close()
  }

  private async carryOut(order: AttemptOrder): Promise<Unnumbered<IdleAttempt> | Unnumbered<RequestAttempt>> {
    if (order.kind === 'idle') return { ...order, seen: await this.observer.idle(order.forMs) }
    try {
      return await this.make(order)
    } catch (error) {
      // Such an attempt has no record, so only the error can name its faults.
      if (!(error instanceof FaultlineError) || order.faults.length === 0) throw error
      throw new FaultlineError(error.code, say.during(stepOf(order), error.text), error.remedy)
    }
  }

  private async make(order: RequestOrder): Promise<Unnumbered<RequestAttempt>> {
    const { nodes, workedAt } = this
    if ((workedAt.get(order.request) ?? Infinity) < nodes.startCount) await this.catchUp(order.request)
    workedAt.set(order.request, nodes.startCount)
    const tries = await this.send(order)
    const crashed = nodes.takeCrashed()
    const broken = [...new Set(tries.faults.flatMap((fault) => (fault.isHit ? this.linksBrokenBy(fault) : [])))]
    const last = tries.again ?? tries.first
    const wasKilled = tries.faults.some(({ killed }) => killed)
    // Only a request that was sent after a restart shows that its session has survived.
    const isRecent = crashed.length === 0 && (!wasKilled || tries.again !== null)
    if (broken.length === 0) return { ...order, ...tries, crashed }
    const isHealthy = isRecent && this.showsHealth(order.request, last!, broken)
    const checked = !isHealthy && { recovery: await this.recover(order.request, broken) }
    workedAt.set(order.request, nodes.startCount)
    return { ...order, ...tries, ...checked, crashed: [...new Set([...crashed, ...nodes.takeCrashed()])] }
  }

  /** A restart during another request may have ended the session of this one, or the connection of its consumer. */
  private async catchUp(request: string): Promise<void> {
    const faults = this.attempts.flatMap((attempt) => (attempt.kind === 'request' ? attempt.faults : []))
    const cut = new Set(
      faults.flatMap((fault) => (fault.killed && restartedBy(fault) ? this.linksBrokenBy(fault) : [])),
    )
    const own = [...usualLinks(this.observer.paceOf(request))].filter((link) => cut.has(link))
    if (own.length > 0) await this.recover(request, own)
    else await this.probe(request, [], BY_ITSELF_MS)
  }

  /** A restart ends the connections of all callers. */
  private linksBrokenBy(fault: FaultOnCall): string[] {
    return [fault.link, ...linkNames(this.plan.cluster).filter((link) => calleeOf(link) === restartedBy(fault))]
  }

  private async send({ request: name, faults, repeat, until, varied }: RequestOrder): Promise<Tries> {
    const { observer, halt } = this
    let request = await this.prepare(name, varied)
    if ('error' in request) request = await this.prepare(name, varied) // its login may have expired
    if ('error' in request) {
      const missed = faults.map((fault) => ({ ...fault, isHit: false }))
      return { faults: missed, first: null, again: null, unprepared: request }
    }
    const footprint = surveyOf(this.plan, this.attempts).requests.find((one) => one.name === name)!.footprint
    const views = varied === undefined ? await this.beginViews(request, footprint) : undefined
    // A service that polls a store may find what a fault has left undone.
    const mayRepair =
      faults.length > 0 && [...(footprint?.background.calls.values() ?? [])].some(({ isPoll }) => isPoll)
    const restMs = Math.max(this.section.settleMs, mayRepair ? this.section.repairMs : 0)
    const watch = async (order: Pick<TryOrder, 'faults' | 'role'>, earlier: readonly Try[]) => {
      const unrestOf = (sent: Try): string | null => footprint && describeUnrest([...earlier, sent], footprint)
      const keyOf = (unrest: string | null): string => JSON.stringify([name, faults.map(victimOf), unrest])
      const isAtRest = (sent: Try): boolean => {
        const unrest = unrestOf(sent)
        return unrest === null || (until === 'quiet' && this.lasting.has(keyOf(unrest)))
      }
      const tried = await observer.try(request, {
        ...order,
        until,
        views,
        ...(footprint && { isAtRest, restMs, usual: footprint.calls }),
      })
      const { watchedMs, isQuiet, views: asked = [] } = tried.sent
      if (faults.length === 0 || watchedMs < restMs || !isQuiet) return tried
      // The stores are waited for first, and then each reading request in turn.
      for (let count = 0; count <= asked.length; count++)
        this.lasting.add(keyOf(unrestOf({ ...tried.sent, views: asked.slice(0, count) })))
      return tried
    }
    const { sent: first, faults: tried } = await watch({ faults, role: varied === undefined ? 'first' : 'varied' }, [])
    const isRepeated = repeat === 'always' || (repeat === 'after-error' && first.answer.outcome !== 'ok')
    const again = isRepeated && !halt.reason ? (await watch({ role: 'repeat' }, [first])).sent : null
    // A service that already runs has the user's data, so it gets only the requests as they are written.
    const isOurs = this.plan.cluster.services.every(({ control }) => control === 'signals')
    return { faults: tried, first, again, ...(isOurs && !footprint && { variable: request.variable }) }
  }

  /** Asks the reading requests that show a write, or all of them while it is being learned. */
  private async beginViews(request: HeldRequest, footprint: Footprint | null): Promise<Views | undefined> {
    const { requests } = this.cluster.system.clients.described as NamedWorkload
    const reads = requests.filter((one) => one.isRead && !one.isSetup && one.forget.length === 0)
    const { isRead } = requests.find(({ name }) => name === request.name)!
    const names = footprint?.views ?? (isRead ? [] : reads.slice(0, VIEWS_MAX).map(({ name }) => name))
    if (names.length === 0) return undefined
    const views = new Views(request, names, this.observer, this.restless)
    await views.begin(footprint === null)
    return views
  }

  private prepare(name: string, varied?: number): Promise<HeldRequest | Unprepared> {
    const send = async (needed: HeldRequest) => {
      const { answer } = (await this.observer.try(needed, { until: 'quiet', role: 'aside' })).sent
      return this.halt.reason ? ({ outcome: 'unknown' } as const) : answer
    }
    return prepareRequest(this.sender, name, send, varied)
  }

  /**
   * Whether a try has succeeded, and has used each broken link again as the request always does. A good answer is not
   * enough: behind an open breaker, a fallback may give it.
   */
  private showsHealth(request: string, { answer, calls, isQuiet }: Try, broken: readonly string[]): boolean {
    const usual = usualLinks(this.observer.paceOf(request))
    const works = (link: string): boolean => {
      const last = calls.findLast((call) => call.link === link && call.nth !== undefined && call.ending !== 'open')
      return (last?.ending === 'answered' || last?.ending === 'sent') && last.hitBy === undefined
    }
    return answer.outcome === 'ok' && isQuiet && broken.every((link) => !usual.has(link) || works(link))
  }

  /** Sends the request without faults until it works as before, and restarts the callers if it doesn't. */
  private async recover(request: string, broken: readonly string[]): Promise<NonNullable<RequestAttempt['recovery']>> {
    const beganMs = performance.now()
    let isHealthy = await this.probe(request, broken, BY_ITSELF_MS)
    const restarted = isHealthy || this.halt.reason ? [] : this.nodes.callersOf(broken)
    for (const node of restarted) await this.nodes.kill(node)
    if (restarted.length > 0) this.listener.note(say.restarting(restarted, request))
    // A process that has just started has no open breaker, so then a good answer is enough.
    isHealthy ||= await this.probe(request, restarted.length > 0 ? [] : broken, AFTER_RESTART_MS)
    return { isHealthy, tookMs: Math.round(performance.now() - beganMs), restarted }
  }

  private async probe(name: string, broken: readonly string[], withinMs: number): Promise<boolean> {
    await this.nodes.bringBack()
    const endMs = performance.now() + withinMs
    for (let waitMs = PROBE_AFTER_MS; !this.halt.reason; waitMs = Math.min(2 * waitMs, PROBE_AFTER_MS_MAX)) {
      const request = await this.prepare(name)
      if (!('error' in request)) {
        const { sent } = await this.observer.try(request, { until: 'quiet', role: 'aside', isProbe: true })
        if (this.showsHealth(name, sent, broken)) return true
        if (sent.answer.outcome !== 'ok') this.sender.forget({ keepsSetup: false }) // a restart may have ended the session
      }
      if (performance.now() + waitMs > endMs) break
      await this.halt.orAfter(waitMs)
    }
    return false
  }
}

function stepOf(order: AttemptOrder): Text {
  if (order.kind === 'idle') return say.idle
  return order.faults.length === 0 ? say.plain(order.request) : say.broken(order.request, order.faults.map(faultClause))
}
