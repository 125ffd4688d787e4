/** Computes every figure of `report.json` from the records of a run, in the structure of the report. */
import { alertsOf } from './alerts.mjs'
import { expectationsOf, verdictOf } from './expectations.mjs'
import { faultsOf } from './faults.mjs'
import { cpu, fidelity, isValid } from './fidelity.mjs'
import { degradedReads, goodput, poolAdvice } from './goodput.mjs'
import { electionsOf, leaderless, leaderlessNominal, splitBrain, staleLeader } from './leadership.mjs'
import { linearizable } from './linearizable.mjs'
import { lostWrites } from './lost-writes.mjs'
import { holdOf } from './plan.mjs'
import { onsets, yardstick } from './recovery.mjs'
import { counted, goodRatio, goodSlices, latency, ofGroup, response, unavailability } from './requests.mjs'
import { sloResults } from './slos.mjs'
import { userUptime, uptimeWindows } from './uptime.mjs'
import { intendedWithin, windowOf } from './window.mjs'

/** @param run the result of `readRun` */
export function recompute(run) {
  const window = windowOf(run)
  const asked = intendedWithin(run.operations, window)
  const [slo] = run.plan.slos
  const { recovery } = run.plan.phases
  const alerts = alertsOf(run, window)
  const facts = { faults: faultsOf(run, window, alerts), linearizable: linearizable(run.operations) }
  const expectations = expectationsOf(run, window, facts)
  const faithful = fidelity(run, window)
  const cleanups = run.events.filter(({ kind }) => kind === 'cleanup')
  const drops = run.events.filter(({ kind, closesAtEnd }) => kind === 'fault' && closesAtEnd).map(({ id }) => id)
  return {
    end: run.end,
    stopped_by: run.stoppedBy,
    plan: { title: run.plan.title, sha256: run.planSha256, seed: run.seed },
    verdict: verdictOf(run, expectations, facts.faults),
    valid: isValid(run, faithful),
    expectations,
    ...service(run, asked),
    uptime_windows: uptimeWindows(run, asked, window),
    unavailability_ms: unavailability(asked, slo, window),
    onsets_ms: onsets(yardstick(run, window), window),
    slos: sloResults(run, asked, window),
    alerts,
    goodput: goodput(run, asked, window, facts.faults),
    degraded: degradedReads(asked),
    pool: poolAdvice(run),
    calibration: run.events.find(({ kind }) => kind === 'calibration')?.calibration, // copied from the records
    groups: run.plan.groups.map((name) => ({ name, ...service(run, ofGroup(asked, name, run.plan)) })),
    faults: facts.faults.map(({ earliestMs, scope: _scope, ...moments }) => ({
      ...moments,
      ...(moments.onset_ms !== null && moments.restored_ms === null && { restored_not_before_ms: earliestMs }),
    })),
    warm_up: run.plan.warmUp, // the engine's decision, copied from the records; only its limit is from the plan
    ended_early: run.events.some(({ kind }) => kind === 'recovered')
      ? { recovery_ms: Math.max(0, window.toMs - recovery.fromMs), limit_ms: recovery.toMs - recovery.fromMs }
      : undefined,
    hold_ms: run.plan.holdMs === null ? undefined : holdOf(run.plan),
    closing_drops: drops.length > 0 ? drops : undefined, // the engine knows which links have no tap
    leaderless_ms: leaderless(run, window),
    leaderless_nominal_ms: leaderlessNominal(run, window),
    stale_leader_ms: staleLeader(run, window),
    split_brain_ms: splitBrain(run, window),
    elections: electionsOf(run).filter(({ atMs }) => atMs >= window.fromMs && atMs < window.toMs).length,
    lost_writes: lostWrites(run.operations),
    linearizable: facts.linearizable,
    fidelity: faithful,
    cpu: cpu(run, window),
    cleanup: { done: cleanups.filter(({ ok }) => ok).length, of: cleanups.length },
  }
}

/** Returns the results of all clients, or of one group. */
function service(run, asked) {
  const [slo] = run.plan.slos
  return {
    requests: counted(asked),
    availability: {
      requests: goodRatio(asked, slo),
      slices: goodSlices(asked, slo, windowOf(run).fromMs),
      uptime: userUptime(run, asked),
    },
    latency_ms: latency(asked),
    response_ms: response(asked),
  }
}
