/**
 * Clients of a simulated cluster. Each has one operation in progress, follows leader hints, and retries within its
 * session, so that a write takes effect exactly once. Operations and results form the history that is checked for
 * linearizability.
 */
import type { Operation, OperationKind } from '@shared/run/records/operation'
import { drawIndex } from '@shared/stats/random'
import type { ReadAnswer, WriteAnswer } from '../node/answers'
import { type KeyCommand, encodeCommand } from '../node/state/command'
import type { SimulatedCluster, Member } from './cluster'
import { violated } from './failure'
import type { Phases } from './phases'
import type { ClientPlan } from './plan'

interface PendingOperation {
  operation: Operation
  data: Uint8Array | null
  /** An earlier attempt may have reached a log. */
  isUncertain: boolean
  attempts: number
  deadlineMs: number
}

const ATTEMPTS_MAX = 12
const ROUNDING_MS = 1
/** Timers of a node are that inexact. */
const LATE_MS_MAX = 5

export class SimulatedClient {
  #presumedLeader: number
  readonly #operations: OperationGenerator

  constructor(
    private readonly name: string,
    private readonly plan: ClientPlan,
    private readonly cluster: SimulatedCluster,
    private readonly phases: Phases,
    private readonly random: () => number,
  ) {
    this.#presumedLeader = drawIndex(random, cluster.members.length)
    this.#operations = new OperationGenerator(name, plan, random)
  }

  /** Waits for the think time, then starts the next operation. */
  think(): void {
    const { thinkMs, burst } = this.plan
    const isQuick = this.phases.lacksOperations() || this.random() < burst
    const waitMs = isQuick ? this.random() * 20 : this.random() * 2 * thinkMs
    this.cluster.queue.after(waitMs, () => {
      if (this.phases.mayStartOperation()) this.#start()
      else if (!this.phases.isDrained()) this.think()
    })
  }

  #start(): void {
    const { queue, history } = this.cluster
    const { operation, data } = this.#operations.next(Math.round(queue.nowMs * 1e6))
    history.push(operation)
    this.phases.operationStarted()
    this.#attempt({
      operation,
      data,
      isUncertain: false,
      attempts: 0,
      deadlineMs: queue.nowMs + this.plan.deadlineMs,
    })
  }

  #attempt(pending: PendingOperation): void {
    const { queue, members, coverage } = this.cluster
    const { timeoutMs, leases } = this.plan
    const member = members[this.#presumedLeader]!
    const attempt = ++pending.attempts
    let isAnswered = false
    const answer = (reply: ReadAnswer | WriteAnswer): void => {
      if (isAnswered || pending.attempts !== attempt) return
      isAnswered = true
      this.#answered(pending, reply)
    }
    queue.after(this.#delayMs(), () => {
      const arrivedMs = queue.nowMs
      const settle = (reply: ReadAnswer | WriteAnswer): void => {
        this.#checkPatience(member, arrivedMs, 'reason' in reply && reply.reason.includes(' ms'))
        if (this.random() >= this.plan.lostReplies) queue.after(this.#delayMs(), () => answer(reply))
      }
      const isServed = member.ask(({ driver }) => {
        if (pending.data === null) driver.read(pending.operation.key, leases ? 'lease' : 'linearizable', settle)
        else driver.write(pending.data, settle)
      })
      if (!isServed) queue.after(this.#delayMs(), () => answer({ kind: 'overloaded' }))
    })
    queue.after(timeoutMs, () => {
      if (!isAnswered && pending.attempts === attempt) coverage.hit('write of unknown fate')
      answer({ kind: 'unknown', reason: 'timeout' })
    })
  }

  /** A node gives each request its whole time limit, and no more unless its process was paused. */
  #checkPatience({ id, number }: Member, arrivedMs: number, isExpired: boolean): void {
    const { nodes, queue } = this.cluster
    const waitedMs = queue.nowMs - arrivedMs
    const limitMs = this.cluster.requestTimeoutMs(number)
    if (isExpired && waitedMs < limitMs - ROUNDING_MS)
      violated('each request has its whole time limit', `${this.name} was refused after ${waitedMs} of ${limitMs} ms`)
    if (waitedMs <= limitMs + LATE_MS_MAX || nodes.process(id).thawedMs >= arrivedMs) return
    violated('no request outlasts its time limit', `${this.name} was answered after ${waitedMs} of ${limitMs} ms`)
  }

  #answered(pending: PendingOperation, reply: ReadAnswer | WriteAnswer): void {
    const { operation } = pending
    const { members, coverage } = this.cluster
    switch (reply.kind) {
      case 'read':
        operation.result = reply.value === null ? null : Buffer.from(reply.value).toString()
        this.#operations.read(operation.key, operation.result)
        coverage.hit('read served')
        return this.#end(pending, 'ok')
      case 'done':
        return this.#done(pending, reply)
      case 'session-expired':
        coverage.hit('session expired')
        this.#operations.beginSession()
        return this.#end(pending, pending.isUncertain ? 'unknown' : 'fail')
      case 'too-large':
      case 'old-sequence':
        return this.#end(pending, pending.isUncertain ? 'unknown' : 'fail')
      case 'not-leader': {
        const hinted = members.findIndex(({ id }) => id === reply.leader)
        this.#presumedLeader = hinted >= 0 ? hinted : drawIndex(this.random, members.length)
        return this.#retry(pending)
      }
      case 'overloaded':
      case 'unavailable':
        this.#presumedLeader = drawIndex(this.random, members.length)
        return this.#retry(pending)
      case 'unknown':
        if (operation.op === 'get') coverage.hit('read failed')
        else pending.isUncertain = true
        // A client that stays with a partitioned leader lets its log grow beyond that of its successor.
        if (this.random() < 0.4) this.#presumedLeader = drawIndex(this.random, members.length)
        // Without a session, a retry could take effect twice.
        if (pending.isUncertain && !this.plan.sessions) return this.#end(pending, 'unknown')
        return this.#retry(pending)
    }
  }

  #done(pending: PendingOperation, answer: Extract<WriteAnswer, { kind: 'done' }>): void {
    const { operation } = pending
    const { coverage, invariants } = this.cluster
    invariants.checkAcknowledgement(this.name, answer.index, answer.term, pending.data)
    operation.index = answer.index
    operation.prior = answer.prior === null ? null : Buffer.from(answer.prior).toString()
    if (answer.swapped !== null) operation.swapped = answer.swapped
    this.#operations.wrote(operation)
    coverage.hit('write acknowledged')
    if (pending.isUncertain) coverage.hit('write retried and acknowledged')
    if (operation.op === 'cas') coverage.hit(operation.swapped ? 'cas swapped' : 'cas refused')
    if (operation.op === 'append' || operation.op === 'delete') coverage.hit(operation.op)
    this.#end(pending, 'ok')
  }

  #retry(pending: PendingOperation): void {
    const { queue } = this.cluster
    if (pending.attempts >= ATTEMPTS_MAX || queue.nowMs >= pending.deadlineMs) {
      return this.#end(pending, pending.isUncertain ? 'unknown' : 'fail')
    }
    queue.after(this.random() * this.plan.backoffMs, () => this.#attempt(pending))
  }

  #end({ operation }: PendingOperation, outcome: Operation['outcome']): void {
    const { queue, hash } = this.cluster
    operation.outcome = outcome
    if (outcome !== 'unknown') operation.end_ns = Math.round(queue.nowMs * 1e6)
    hash.number(queue.nowMs)
    hash.text(
      `${operation.client}${operation.op}${operation.key}${outcome}${operation.result ?? operation.prior ?? ''}`,
    )
    this.phases.operationEnded()
    this.think()
  }

  #delayMs(): number {
    return 0.2 + this.random() * this.plan.delayMs
  }
}

/** Draws a client's operations from its seed and from the values that it knows. */
class OperationGenerator {
  #session = 0
  #seq = 0
  #values = 0
  /** Last value of each key that this client knows. A cas that expects it has a chance to succeed. */
  readonly #knownValues = new Map<string, string | null>()

  constructor(
    private readonly name: string,
    private readonly plan: ClientPlan,
    private readonly random: () => number,
  ) {}

  /**
   * Returns the next operation, and the data that it puts into the log. Every attempt uses the same data; null for a
   * read.
   */
  next(startNs: number): { operation: Operation; data: Uint8Array | null } {
    const key = `k${drawIndex(this.random, this.plan.keys)}`
    const op = this.#drawOp()
    const operation: Operation = { client: this.name, key, op, outcome: 'unknown', start_ns: startNs, end_ns: null }
    if (op !== 'get' && op !== 'delete')
      operation.value = `${this.name}.${++this.#values};`.padEnd(op === 'put' ? this.plan.valueBytes : 0, '-')
    if (op === 'cas') operation.expect = this.#knownValues.get(key) ?? null
    return { operation, data: op === 'get' ? null : encodeCommand(this.#command(operation)) }
  }

  /** The old session has expired. */
  beginSession(): void {
    this.#session++
    this.#seq = 0
  }

  read(key: string, value: string | null): void {
    this.#knownValues.set(key, value)
  }

  wrote({ op, key, value, prior, swapped }: Operation): void {
    const before = prior ?? null
    const written = value ?? null
    if (op === 'append') this.#knownValues.set(key, (before ?? '') + (written ?? ''))
    else this.#knownValues.set(key, op === 'cas' && swapped !== true ? before : written)
  }

  #drawOp(): OperationKind {
    const draw = this.random()
    if (draw < 0.3) return 'get'
    if (draw < 0.6) return 'put'
    if (draw < 0.75) return 'cas'
    return draw < 0.92 ? 'append' : 'delete'
  }

  #command({ key, op, value, expect }: Operation): KeyCommand {
    const isExpecting = op === 'cas' && expect !== null && expect !== undefined
    return {
      op: op as KeyCommand['op'],
      key,
      value: Buffer.from(value ?? ''),
      expect: isExpecting ? Buffer.from(expect) : null,
      session: this.plan.sessions ? { client: `${this.name}/${this.#session}`, seq: ++this.#seq } : null,
    }
  }
}
