/**
 * Selects what an on-call operator could observe. This is the diagnosis' only input, so it can't learn of the injected
 * faults: of the events, only the kinds named here are passed on.
 */
import { learnersOf, votersOf } from '@shared/plan/outage'
import type { Plan } from '@shared/plan/plan'
import { alertMessage } from '@shared/result/alert-text'
import type { AlertResult } from '@shared/run/slo'
import { type Observed, type Probe, type Request, signals } from '../diagnosis/observed'
import type { Good } from './requests'
import type { TimedProbe, TimedRun } from './timed-run'

/** A probe times out after this time. */
const PROBE_TIMEOUT_MS = 1_000

export function operatorView(run: TimedRun, plan: Plan, good: Good, alerts: readonly AlertResult[] = []): Observed {
  const { heartbeatMs, electionTimeoutMs } = plan.cluster.raft
  const isDescribed = plan.cluster.system === 'described'
  return {
    // A described system gives its role and its traffic, and answers probes unless only a client program can ask it.
    signals: isDescribed ? (run.probes.length > 0 ? ['probes'] : []) : signals,
    timers: isDescribed ? null : { heartbeatMs, electionTimeoutMs: electionTimeoutMs[0] },
    voters: votersOf(plan.cluster.nodes),
    learners: learnersOf(plan.cluster.nodes),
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

function* seenByClients({ requests }: TimedRun, good: Good): Iterable<Request> {
  for (const request of requests) {
    const { dueMs, sentMs, settledMs, responseMs, op, outcome, attempts, node } = request
    yield {
      dueMs,
      sentMs,
      settledMs,
      isUntimed: responseMs === null,
      isGood: good(request),
      isError: outcome !== 'ok',
      attempts,
      writtenTo: op === 'get' ? null : node,
    }
  }
}

/** A probe's result is known when it was answered or gave up, not when it was sent. */
function probeOf({ atMs, node, way, answeredMs, failure, cpuMs }: TimedProbe): Probe {
  const tookMs = answeredMs ?? (failure === 'timeout' ? PROBE_TIMEOUT_MS : 0)
  return { atMs: atMs + tookMs, node, way, answeredMs, isSilent: failure === 'timeout', cpuMs }
}
