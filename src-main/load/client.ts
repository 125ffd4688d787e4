/**
 * The client of one group. `execute` carries out one operation against the cluster: the plan's policies (`policies/`)
 * decide about retries and limits, `sendToCluster` makes one attempt and follows redirects to the leader, and
 * `sendToNode` makes one exchange. For a service, `sendToReplicas` takes the place of `sendToCluster`.
 */
import type { ClientSettings } from '@shared/plan/load/client'
import { HELD_BACK, type ServiceApi } from './api'
import type { ExchangeResult, AttemptLimits, Exchange } from './attempt'
import type { ClientPrograms } from './client-programs'
import { faultlineApi } from './faultline-api'
import { HttpConnections } from './http-attempt'
import { type AnyRequest, type ClientRequest, isRead, type Settled, type Verdict } from './outcome'
import { Pace } from './pace'
import { withPolicies } from './policies'
import type { AttemptOptions, Send } from './policies/policy'
import { ConnectionPool } from './pool'
import type { GroupConfig } from './protocol'
import { attemptText, TextConnections } from './text-attempt'

export interface Client<Request extends AnyRequest = ClientRequest> {
  /** Never rejects. Each attempt, with its redirects, settles within readTimeout of its first byte. */
  execute(request: Request): Promise<Settled>
  /**
   * over all nodes: requests that wait for a connection, the total that had to wait, and the most connections to one
   * node since the last call
   */
  connections(): { waiting: number; waited: number; inUseMax: number }
  /** Sets the maximum number of connections to each node; null if unlimited. */
  limit(pool: number | null): void
  /** Sets the number of retries; null = as planned. Operations that are waiting for a retry follow it too. */
  retry(times: number | null): void
  /** Names the current leader, for clients that follow it. */
  follow(leader: string): void
  /** how fast the clients send and read */
  readonly pace: Pace
  close(): void
}

export type ClientNode = GroupConfig['nodes'][number]

const REDIRECTS_MAX = 3

/**
 * @param now monotonic time, ns
 * @param random uniform in [0, 1), for the jitter of retries
 * @param programs make the requests, if the api leaves that to a client program
 */
export function createClient<Request extends AnyRequest = ClientRequest>(
  nodes: readonly ClientNode[],
  settings: ClientSettings,
  now: () => number,
  random: () => number,
  api: ServiceApi<Request> = faultlineApi as ServiceApi<AnyRequest>,
  programs?: Pick<ClientPrograms, 'attempt' | 'close'>,
): Client<Request> {
  const { connectTimeoutMs, readTimeoutMs, pool } = settings
  const connections = new TextConnections()
  const pools = nodes.map(() => new ConnectionPool(pool))
  const ids = nodes.map(({ id }) => id)
  const apis = ids.map((id) => api.of?.(id) ?? api)
  const known = settings.followLeader ? createKnownLeader(ids, settings.sticky ?? false) : null
  const beliefs = known ? [known] : api.isServedByAll ? spreadOver(nodes) : [createLeaderBelief(ids)]
  /** by node: when the newest request that it has served began. A node may serve reads and no writes */
  const servedNs = { reads: nodes.map(() => -Infinity), writes: nodes.map(() => -Infinity) }
  let operations = 0
  const pace = new Pace(now)
  const overHttp = nodes.map(({ host = '127.0.0.1', port }) => new HttpConnections({ host, port }, now, pace))
  const redirects = new RedirectQueue()
  let changedRetries: number | null = null

  /** Makes one attempt: asks the presumed leader and follows an answer that names another one. */
  async function sendToCluster(
    request: Request,
    { sender = 0, skip = 0, isLocal = false, deadlineNs: latestNs = Infinity, signal }: AttemptOptions = {},
  ): Promise<Settled> {
    const belief = beliefs[sender]!
    const served = isRead(request) ? servedNs.reads : servedNs.writes
    let target = (belief.current() + skip) % nodes.length
    const exchange = apis[target]!.exchangeOf(request, isLocal, signal) // nodes with their own requests don't redirect
    const first = await sendToNode(target, exchange, latestNs)
    let last = first
    const deadlineNs = Math.min(first.startNs + readTimeoutMs * 1e6, latestNs)
    let node = last.kind === 'answer' ? nodes[target]!.id : null
    let attempts = 1
    for (;;) {
      const followsRedirects = !isLocal && !signal?.aborted
      const next = followsRedirects ? redirectTarget(belief, target, last, served[target]!) : null
      if (next === null || attempts > REDIRECTS_MAX) break
      await redirects.wait()
      if (now() >= deadlineNs) break
      target = next
      last = await sendToNode(target, exchange, deadlineNs)
      attempts++
      if (last.kind === 'answer') node = nodes[target]!.id
    }
    const verdict = apis[target]!.verdictOf(request.op, last, request)
    if (verdict.outcome === 'ok' && !isLocal) served[target] = Math.max(served[target]!, last.begunNs)
    return settledOf(verdict, first, last, node, attempts)
  }

  /** Makes one attempt: asks the replica whose turn it is. As with a load balancer, those that don't listen are skipped. */
  async function sendToReplicas(
    request: Request,
    { deadlineNs = Infinity, signal }: AttemptOptions = {},
  ): Promise<Settled> {
    const replicas = api.replicasFor!(request)
    const leader = known?.current() ?? -1
    const targets = replicas.includes(leader) ? [leader] : replicas
    const exchange = api.exchangeOf(request, false, signal)
    const first = await sendToNode(targets[0]!, exchange, deadlineNs)
    let [last, attempts] = [first, 1]
    while (last.kind === 'lost' && last.error === 'ECONNREFUSED' && attempts < targets.length)
      last = await sendToNode(targets[attempts++]!, exchange, deadlineNs)
    if (last.kind === 'lost') known?.failed(targets[0]!)
    const node = last.kind === 'answer' ? ids[targets[attempts - 1]!]! : null
    return settledOf(api.verdictOf(request.op, last, request), first, last, node, attempts)
  }

  /**
   * Waits for a connection if necessary. The wait counts towards connectTimeout; if it takes longer, nothing is sent.
   */
  async function sendToNode(target: number, exchange: Exchange, deadlineNs: number): Promise<ExchangeResult> {
    const begunNs = now()
    const limits: AttemptLimits = { connectByNs: begunNs + connectTimeoutMs * 1e6, readTimeoutMs, deadlineNs }
    const limitNs = Math.min(limits.connectByNs, deadlineNs)
    const pool = pools[target]!
    const isFree = pool.tryAcquire()
    if (!isFree && !(await pool.acquire(Math.max(0, (limitNs - begunNs) / 1e6)))) {
      return {
        kind: 'lost',
        isSent: false,
        isTimedOut: true,
        error: HELD_BACK.pool,
        begunNs,
        startNs: begunNs,
        endNs: limitNs,
      }
    }
    try {
      const made = await exchangeWith(target, exchange, limits)
      // The wait for a connection is caused by the service, not by the generator, so the request counts as sent before
      // it.
      return isFree ? made : { ...made, begunNs }
    } finally {
      pool.release()
    }
  }

  function exchangeWith(target: number, exchange: Exchange, limits: AttemptLimits): Promise<ExchangeResult> {
    const { id, port, host = '127.0.0.1' } = nodes[target]!
    if (exchange.program)
      return programs!.attempt(
        { ...exchange.program, node: id, address: `${host}:${port}` },
        limits,
        now,
        exchange.signal,
      )
    return exchange.text
      ? attemptText(connections, { host, port }, exchange.text, limits, now)
      : overHttp[target]!.attempt(exchange, limits)
  }

  /**
   * A client stays with a node that has served a newer request than the failed one. After an election, writes from
   * before it still time out on nodes that are healthy again.
   * @returns the node to ask next within this attempt; null if the attempt ends here
   */
  function redirectTarget(
    belief: LeaderBelief,
    asked: number,
    last: ExchangeResult,
    newestServedNs: number,
  ): number | null {
    const redirect = apis[asked]!.redirectOf(last)
    if (redirect === null) return null
    if (redirect !== 'elsewhere') return belief.named(asked, redirect.leader, redirect.term)
    if (newestServedNs <= last.begunNs) belief.failed(asked)
    return null
  }

  const execute = withPolicies(settings, {
    nodes: nodes.length,
    send: (api.replicasFor ? sendToReplicas : sendToCluster) as Send,
    now,
    random,
    hasSessions: api.hasSessions,
    changedRetries: () => changedRetries,
  })
  return {
    execute: (request) => execute(request, { sender: operations++ % beliefs.length }),
    connections: () => ({
      waiting: pools.reduce((sum, { waiting }) => sum + waiting, 0),
      waited: pools.reduce((sum, { waited }) => sum + waited, 0),
      inUseMax: Math.max(...pools.map((one) => one.readInUseMax())),
    }),
    limit: (size) => pools.forEach((one) => one.resize(size)),
    retry: (times) => void (changedRetries = times),
    follow: (leader) => known?.follow(leader),
    pace,
    close() {
      for (const one of overHttp) one.close()
      connections.close()
      programs?.close()
    },
  }
}

/** Completes the verdict in place, since a copy for each request is expensive. */
function settledOf(
  verdict: Verdict,
  first: ExchangeResult,
  last: ExchangeResult,
  node: string | null,
  attempts: number,
): Settled {
  const settled = verdict as Settled
  settled.begunNs = first.begunNs
  settled.startNs = first.startNs
  settled.settledNs = last.endNs
  settled.node = node
  settled.attempts = attempts
  if (last.kind === 'answer' && last.status !== 0) settled.status = last.status
  return settled
}

/**
 * The node that a client asks first. It is the presumed leader, which all operations of a group share. If every node
 * serves, it is the node that this client is connected to. Nodes are given by their index.
 */
export interface LeaderBelief {
  /** @returns the node to ask first */
  current(): number
  /** Records the leader that node `asked` named. @returns the node to ask next, or null */
  named(asked: number, leader: string, term: number): number | null
  /** Node `asked` gave no answer, or named no leader. The next operation tries the next node. */
  failed(asked: number): void
}

/**
 * @param ids node ids in the order in which they are tried
 * @param first index of the first node to ask
 * @param step distance to the next node: 1 or -1
 */
export function createLeaderBelief(ids: readonly string[], first = 0, step: 1 | -1 = 1): LeaderBelief {
  let believed = first
  let newestTerm = 0
  const failed = (asked: number): void => {
    // When a leader dies, many operations fail at once. Only the first of them moves on to the next node.
    if (asked === believed) believed = (believed + step + ids.length) % ids.length
  }
  return {
    current: () => believed,
    named(asked, leader, term) {
      const index = ids.indexOf(leader)
      if (index === -1 || index === asked) {
        failed(asked) // an unknown node, or the one that answered: no better than no name
        return null
      }
      // A late answer from an old term must not replace what a newer term has reported.
      if (term >= newestTerm) {
        newestTerm = term
        believed = index
      }
      return index
    },
    failed,
  }
}

/**
 * Returns the belief of clients that are told the leader, and ask no other node.
 * @param isSticky they turn to a new leader only after the old one has failed
 */
function createKnownLeader(ids: readonly string[], isSticky: boolean): LeaderBelief & { follow(leader: string): void } {
  let leader = 0
  let connected: number | null = null
  return {
    current: () => (isSticky ? (connected ??= leader) : leader),
    named: () => null,
    failed(asked) {
      if (asked === connected) connected = null
    },
    follow: (id) => void (leader = Math.max(0, ids.indexOf(id))),
  }
}

/**
 * Returns two clients for each voter, which take turns with the operations. When their node fails, one of them goes on
 * to the next node and one to the previous, so that the load stays spread.
 */
function spreadOver(nodes: readonly ClientNode[]): LeaderBelief[] {
  const ids = nodes.map(({ id }) => id)
  const firsts = nodes.flatMap(({ hasVote = true }, index) => (hasVote ? [index] : []))
  return ([1, -1] as const).flatMap((step) => firsts.map((first) => createLeaderBelief(ids, first, step)))
}

const REDIRECTS_PER_TURN = 4

/**
 * Spreads redirected requests over several turns of the event loop. When a paused leader resumes, it redirects hundreds
 * of requests at once. Sending them all together would block the loop and delay requests that fall due meanwhile.
 */
export class RedirectQueue {
  private readonly queue: (() => void)[] = []

  /** Resolves when the caller may send its request. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      if (this.queue.push(resolve) === 1) setImmediate(() => this.serve())
    })
  }

  private serve(): void {
    for (const go of this.queue.splice(0, REDIRECTS_PER_TURN)) go()
    if (this.queue.length > 0) setImmediate(() => this.serve())
  }
}
