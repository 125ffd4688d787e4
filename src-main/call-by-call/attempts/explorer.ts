/** Makes the attempts that the search asks for, one after the other, and keeps the system healthy between them. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { CallByCall } from '@shared/call-by-call/settings'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, AttemptOrder, IdleAttempt, RequestAttempt, RequestOrder, Try } from '@shared/run/records/attempt'
import { isAtRest } from '../search/rest'
import { nextAttempt } from '../search/search'
import { faultClause } from '../search/sentences'
import { type Survey, surveyOf } from '../search/survey'
import type { HeldRequest, NamedSender } from '../../load/named/sender'
import type { Cluster } from '../../cluster/cluster'
import { Nodes, type Waiting } from './nodes'
import { Observer, type TryOrder } from './observer'
import { usualLinks } from './pace'
import { createSender, prepareRequest, type Unprepared } from './requests'
import { rounded } from './seen-calls'

const say = message.attempts.run

/** A system gets this long to recover by itself. Then the callers are restarted, and it gets the longer time. */
const [BY_ITSELF_MS, AFTER_RESTART_MS] = [3_000, 30_000]
const [PROBE_AFTER_MS, PROBE_AFTER_MS_MAX] = [50, 1_000]

export interface ExplorerListener {
  /** says what the next attempt does */
  step(what: Text): void
  attempt(attempt: Attempt, all: readonly Attempt[]): Promise<void>
  note(text: Text): void
}

type Unnumbered<One extends Attempt> = Omit<One, 'number' | 'atNs' | 'tookMs'>
type Tries = Pick<RequestAttempt, 'faults' | 'first' | 'again' | 'unprepared'>

export class Explorer {
  private readonly attempts: Attempt[] = []
  private readonly section: CallByCall
  private readonly nodes: Nodes
  private readonly observer: Observer
  private readonly sender: NamedSender
  /** has the footprints, which don't change after the first fault */
  private learned: Survey | undefined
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
    // A restart during another request may have ended the session of this one.
    if ((workedAt.get(order.request) ?? Infinity) < nodes.startCount) await this.probe(order.request, [], BY_ITSELF_MS)
    workedAt.set(order.request, nodes.startCount)
    const tries = await this.send(order)
    const crashed = nodes.takeCrashed()
    const broken = tries.faults.flatMap(({ isHit, link }) => (isHit ? link : []))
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

  private async send({ request: name, faults, repeat, until }: RequestOrder): Promise<Tries> {
    const { observer, halt } = this
    let request = await this.prepare(name)
    if ('error' in request) request = await this.prepare(name) // its login may have expired
    if ('error' in request) {
      const missed = faults.map((fault) => ({ ...fault, isHit: false }))
      return { faults: missed, first: null, again: null, unprepared: request }
    }
    if (faults.length > 0) this.learned ??= surveyOf(this.plan, this.attempts)
    const { sent: first, faults: tried } = await observer.try(request, {
      faults,
      until,
      role: 'first',
      isAtRest: this.restTest(name, []),
    })
    const isRepeated = repeat === 'always' || (repeat === 'after-error' && first.answer.outcome !== 'ok')
    const again =
      isRepeated && !halt.reason
        ? await observer.try(request, { until, role: 'repeat', isAtRest: this.restTest(name, [first]) })
        : null
    return { faults: tried, first, again: again?.sent ?? null }
  }

  /** Returns nothing while the footprints are being learned. @param earlier the tries of the attempt so far */
  private restTest(request: string, earlier: readonly Try[]): TryOrder['isAtRest'] {
    const { learned } = this
    const footprint = learned?.requests.find(({ name }) => name === request)?.footprint
    return footprint ? (sent) => isAtRest([...earlier, sent], footprint, learned.background) : undefined
  }

  private prepare(name: string): Promise<HeldRequest | Unprepared> {
    return prepareRequest(this.sender, name, async (needed) => {
      const { answer } = (await this.observer.try(needed, { until: 'quiet', role: 'aside' })).sent
      return this.halt.reason ? { outcome: 'unknown' } : answer
    })
  }

  /**
   * Whether a try has succeeded, and has used each broken link again as the request always does. A good answer is not
   * enough: behind an open breaker, a fallback may give it.
   */
  private showsHealth(request: string, { answer, calls, isQuiet }: Try, broken: readonly string[]): boolean {
    const usual = usualLinks(this.observer.paceOf(request))
    const works = (link: string): boolean => {
      const last = calls.findLast((call) => call.link === link && call.nth !== undefined && call.ending !== 'open')
      return last?.ending === 'answered' && last.hitBy === undefined
    }
    return answer.outcome === 'ok' && isQuiet && broken.every((link) => !usual.has(link) || works(link))
  }

  /** Sends the request without faults until it works as before, and restarts the callers if it doesn't. */
  private async recover(request: string, broken: readonly string[]): Promise<NonNullable<RequestAttempt['recovery']>> {
    const beganMs = performance.now()
    let isHealthy = await this.probe(request, broken, BY_ITSELF_MS)
    const restarted = isHealthy || this.halt.reason ? [] : this.nodes.callersOf(broken)
    for (const node of restarted) this.nodes.kill(node)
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
        const { sent } = await this.observer.try(request, { until: 'quiet', role: 'aside' })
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
