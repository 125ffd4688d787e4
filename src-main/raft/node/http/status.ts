/** GET /status: the node's identity, its view of the cluster, and the progress of its log and its peers. */
import type { NodeParts } from '../assemble'
import { type NodeApi, type HttpRoute, respond, sendError, sendJson, sendMethodNotAllowed } from './route'

export const status: HttpRoute = {
  prefix: '/status',
  handle({ method, response, node }) {
    if (method !== 'GET') return sendMethodNotAllowed(response, ['GET'])
    if (node.parts === null) sendError(response, 503, 'the node is starting')
    else sendJson(response, 200, statusOf(node, node.parts))
  },
}

function statusOf({ config: { id }, boot }: NodeApi, { driver, transport, startState }: NodeParts): object {
  const { role, term, leader, first, last, commit, applied, durable, electionTimeoutMs, progress, membership } =
    driver.status()
  const { voters, outgoing, learners } = membership
  const peers: Record<string, object> = {}
  for (const { peer, connected, rttMs } of transport.state()) {
    const match = progress[peer]?.match ?? null // null unless this node is the leader
    peers[peer] = {
      match,
      lag: match === null ? null : last - match,
      rtt_ms: rttMs === null ? null : Number(rttMs.toFixed(3)),
      connected,
    }
  }
  const hasVote = voters.includes(id) || outgoing.includes(id) || role === 'leader'
  /** last index in the newest snapshot; 0 if there is none */
  const snapshot = startState.store.manifest?.index ?? 0
  const place = { first, last, commit, applied, durable, snapshot }
  return {
    id,
    pid: process.pid,
    boot,
    role: hasVote ? role : 'learner',
    term,
    leader,
    voters,
    learners,
    ...place,
    election_timeout_ms: electionTimeoutMs,
    peers,
  }
}

/** GET /healthz: 200 once the log is replayed and the node takes part in the cluster. */
export const healthz: HttpRoute = {
  prefix: '/healthz',
  handle({ method, response, node }) {
    if (method !== 'GET') return sendMethodNotAllowed(response, ['GET'])
    if (node.phase === 'serving') sendJson(response, 200, { ok: true })
    else sendJson(response, 503, { ok: false, error: `the node is ${node.phase}` })
  },
}

/** GET /metrics in the Prometheus text format. */
export const prometheus: HttpRoute = {
  prefix: '/metrics',
  handle({ method, response, node }) {
    if (method !== 'GET') return sendMethodNotAllowed(response, ['GET'])
    const { registry } = node.metrics
    registry.metrics().then(
      (text) => respond(response, 200, registry.contentType, text),
      (error: unknown) => sendError(response, 500, `metrics: ${String(error)}`),
    )
  },
}
