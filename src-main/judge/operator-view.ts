/**
 * Selects what an on-call operator could observe. This is the diagnosis' only input, so it can't learn of the injected
 * faults: of the events, only the kinds named here are passed on.
 */
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { learnersOf, votersOf } from '@shared/plan/targets/outage'
import { alertMessage } from '@shared/result/words/alert-text'
import type { AlertResult } from '@shared/run/figures/slo'
import { isErrorAnswer } from '@shared/run/records/call-outcomes'
import {
  type ObservedCall,
  type Observed,
  type Probe,
  type ObservedRequest,
  type Signal,
  signals,
} from './diagnosis/observed'
import { subscriptionTest } from './links/seen'
import type { Good } from './requests'
import type { TimedProbe, TimedRun } from './timed-run'

/** A probe times out after this time. */
const PROBE_TIMEOUT_MS = 1_000

export function operatorView(run: TimedRun, plan: Plan, good: Good, alerts: readonly AlertResult[] = []): Observed {
  const { heartbeatMs, electionTimeoutMs } = plan.cluster.raft
  const { nodes, services } = plan.cluster
  // A described system gives its role and its traffic, and answers probes unless only a client program can ask it.
  const outside: Signal[] = run.probes.length > 0 ? ['probes'] : []
  return {
    signals: has(plan, 'node-reports') ? signals : has(plan, 'services') ? [...outside, 'calls'] : outside,
    timers: has(plan, 'raft') ? { heartbeatMs, electionTimeoutMs: electionTimeoutMs[0] } : null,
    voters: has(plan, 'quorum') ? votersOf(nodes) : [],
    learners: learnersOf(nodes),
    ...(has(plan, 'services') && {
      services,
      calls: seenOnLinks(run),
      traffic: run.traffic,
      exits: run.events.flatMap((event) =>
        event.kind === 'node-exited' ? [{ atMs: event.atMs, node: event.node }] : [],
      ),
    }),
    endMs: run.horizonMs,
    reports: run.nodeSamples,
    probes: run.probes.map(probeOf).sort((a, b) => a.atMs - b.atMs),
    lastWords: run.events.flatMap((event) =>
      event.kind === 'last-words' ? [{ ...event, text: String(event.text) }] : [],
    ),
    members: run.events.filter((event) => event.kind === 'membership'),
    requests: seenByClients(run, good),
    alerts: alerts
      .map(({ slo, rule, fired_ms }) => ({
        atMs: fired_ms,
        text: alertMessage({ slo, rule, objective: plan.slos.find(({ name }) => name === slo)?.objective }),
      }))
      .sort((a, b) => a.atMs - b.atMs),
  }
}

function* seenByClients({ requests }: TimedRun, good: Good): Iterable<ObservedRequest> {
  for (const request of requests) {
    const { dueMs, sentMs, settledMs, responseMs, isRead, outcome, attempts, node } = request
    yield {
      dueMs,
      sentMs,
      settledMs,
      isUntimed: responseMs === null,
      isGood: good(request),
      isError: outcome !== 'ok',
      attempts,
      writtenTo: isRead ? null : node,
    }
  }
}

/** An answer that a fault made up looks like any other. */
function* seenOnLinks(run: TimedRun): Iterable<ObservedCall> {
  const isSubscription = subscriptionTest(run)
  for (const call of run.calls) {
    const { link, atMs, tookMs, ending, request } = call
    if (ending === 'sent' || call.isPushed || (call.kind === 'delivery' && ending === 'answered')) continue
    if ((call.isStreaming || isSubscription(call)) && ending !== 'cut' && !isErrorAnswer(call)) continue
    const isAnswer = ending === 'answered' || ending === 'injected'
    const seen = isAnswer ? (isErrorAnswer(call) ? 'error' : 'answer') : ending
    yield { link, atMs, tookMs, isRead: request !== undefined, ending: seen }
  }
}

/** A probe's result is known when it was answered or gave up, not when it was sent. */
function probeOf({ atMs, node, way, answeredMs, failure, cpuMs }: TimedProbe): Probe {
  const tookMs = answeredMs ?? (failure === 'timeout' ? PROBE_TIMEOUT_MS : 0)
  return { atMs: atMs + tookMs, node, way, answeredMs, isSilent: failure === 'timeout', cpuMs }
}
