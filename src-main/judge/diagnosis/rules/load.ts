/** Problems of clients and their load: a missed failover, overload, retry storms, and overload that lasts. */
import { message } from '@shared/languages/message'
import type { Rule, RuleContext, Sign } from '../rule'
import { CLIENTS } from '../seconds'

const DUE_TO_ANSWERED = 1.1
const ATTEMPTS = 1.5
const LASTS_S = 30
/** Earlier findings still explain a queue for this time. */
const EXPLAINS_S = 2

const WRITES_MIN = 3

/**
 * Clients send their writes to a former leader, although another node leads a newer term. The former leader still
 * claims to lead, or no node takes their writes. A follower that passes writes on to the leader is no sign.
 */
export const stuckClients: Rule = {
  cause: 'stuck-clients',
  explainsNothingElse: true,
  detect({ second: { nodes, clients }, before }) {
    const [leader] = [...nodes.values()].filter(({ leads }) => leads).toSorted((a, b) => b.term - a.term)
    if (leader === undefined) return []
    const isOnlyAsked = clients.writes.size === 1
    return [...clients.writes].flatMap(([node, { all, ok }]): Sign[] => {
      if (node === leader.node || all < WRITES_MIN) return []
      const own = nodes.get(node)
      const hasLed = before.some((second) => second.nodes.get(node)?.leads)
      if (!(own?.leads ? own.term < leader.term : hasLed && isOnlyAsked && ok === 0)) return []
      const what = message.evidence.writesToFormerLeader(node, leader.node)
      return [{ about: node, isContinuous: true, evidence: [{ what, value: all, usual: null, unit: '/s' }] }]
    })
  },
}

/** Clients send at least 1.5 attempts per request. */
export const retryStorm: Rule = {
  cause: 'retry-storm',
  detect({ second: { clients }, baseline }) {
    if (clients.attempts === null || clients.attempts < ATTEMPTS) return []
    return [
      {
        about: CLIENTS,
        evidence: [
          { what: message.evidence.attempts, value: clients.attempts, usual: baseline.of('attempts'), unit: '' },
        ],
      },
    ]
  },
}

/** The cluster is still overloaded 30 s after the trigger is gone (Bronson et al., HotOS '21). */
export const metastable: Rule = {
  cause: 'metastable',
  needs: ['probes'],
  detect(context) {
    const isTriggerGone = Number.isFinite(context.quietS) && context.quietS > LASTS_S
    return isTriggerGone && isOverloaded(context) ? [{ about: CLIENTS, evidence: evidenceOf(context) }] : []
  },
}

/** The cluster is overloaded, and no node or link has a problem. */
export const overload: Rule = {
  cause: 'overload',
  needs: ['probes'],
  detect: (context) =>
    context.quietS > EXPLAINS_S && isOverloaded(context) && !context.isExplained(CLIENTS)
      ? [{ about: CLIENTS, evidence: evidenceOf(context) }]
      : [],
}

/** Returns whether more requests are due than have good answers, and the queue grows. */
function isOverloaded({ second: { clients }, before }: RuleContext): boolean {
  const { due, good, waiting } = clients
  return due > DUE_TO_ANSWERED * good && waiting > (before.at(-1)?.clients.waiting ?? 0)
}

function evidenceOf({ second: { clients }, baseline }: RuleContext): Sign['evidence'] {
  return [
    { what: message.evidence.due, value: clients.due, usual: baseline.of('due'), unit: '/s' },
    { what: message.evidence.good, value: clients.good, usual: baseline.of('good'), unit: '/s' },
    { what: message.evidence.waiting, value: clients.waiting, usual: baseline.of('waiting'), unit: '' },
  ]
}
