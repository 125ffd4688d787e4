/** A run as the judge could have found it: five nodes, the leader crashes at 17 s and a link is slow later on. */
import type { ResponseMs } from '@shared/run/figures/response'
import type { ReportModel } from '@shared/run/report'
import type { Timeline } from '@shared/run/timeline'
import { seededRandom } from '@shared/stats/random'

const WIDTH_MS = 100
const END_MS = 60_000
const CRASH_MS = 17_000
const LED_AGAIN_MS = 17_300

function bins(): Timeline['bins'] {
  const random = seededRandom(7, 'report fixture')
  const startMs = Array.from({ length: END_MS / WIDTH_MS }, (_, i) => i * WIDTH_MS)
  const isDown = (at: number) => at >= CRASH_MS && at < LED_AGAIN_MS
  const isEmpty = (at: number) => at >= 5_000 && at < 5_300
  const slow = (at: number) => (at >= 30_000 && at < 38_000 ? 24 : 0)
  const latency = (at: number, ms: number) =>
    isEmpty(at) ? null : Math.round((ms * (0.8 + 0.6 * random()) + slow(at)) * 100) / 100
  const ok = startMs.map((at) => (isEmpty(at) || isDown(at) ? 0 : 17 + Math.round(6 * random())))
  return {
    widthMs: WIDTH_MS,
    startMs,
    ok,
    good: ok,
    fail: startMs.map((at) => (isDown(at) ? 9 : 0)),
    unknown: startMs.map((at) => (isDown(at) ? 11 : 0)),
    availability: startMs.map((at) => (isEmpty(at) ? null : at >= CRASH_MS && at < CRASH_MS + 1_300 ? 0.7 : 1)),
    p50: startMs.map((at) => latency(at, isDown(at) ? 2_400 : 1.4)),
    p99: startMs.map((at) => latency(at, isDown(at) ? 3_900 : 4.1)),
    max: startMs.map((at) => latency(at, isDown(at) ? 4_000 : 6.5)),
    failedP50: startMs.map((at) => (isDown(at) ? 2.6 : null)),
    failedMax: startMs.map((at) => (isDown(at) ? 12 : null)),
  }
}

/** Response times of `requests`, of which `failed` failed fast. */
function responseMs(p50: number, p99: number, max: number, requests: number, failed: number): ResponseMs {
  const all = { p50, p90: null, p95: null, p99, p999: null, max, requests }
  const none = { ...all, p50: null, p99: null, max: null, requests: failed }
  return {
    all,
    ok: { ...all, p99: failed === 0 ? p99 : p99 + 1, requests: requests - failed },
    failed: failed === 0 ? none : { ...none, p50: 2.6, max: 12 },
  }
}

const timeline: Timeline = {
  fromMs: 0,
  toMs: END_MS,
  phases: [
    { phase: 'warmup', fromMs: 0, toMs: 5_000 },
    { phase: 'baseline', fromMs: 5_000, toMs: 15_000 },
    { phase: 'faults', fromMs: 15_000, toMs: 45_000 },
    { phase: 'recovery', fromMs: 45_000, toMs: END_MS },
  ],
  faults: [
    {
      id: 'crash-1',
      fault: 'crash',
      family: 'process',
      targets: ['n2'],
      planned: [17_000, 22_000],
      effective: [CRASH_MS + 20, 22_160],
    },
    {
      id: 'slow-1',
      fault: 'latency',
      family: 'network',
      targets: ['n1->n4', 'n4->n1'],
      planned: [30_000, 38_000],
      effective: [30_010, 38_030],
    },
    { id: 'never-1', fault: 'pause', family: 'process', targets: ['n5'], planned: [40_000, 42_000], effective: null },
  ],
  alerts: [
    { slo: 'writes', rule: '14.4x over 5s', severity: 'page', objective: 0.99, fromMs: 17_100, toMs: 17_800 },
    { slo: 'never bad', rule: '1x over 10s', severity: 'ticket', fromMs: 18_000, toMs: END_MS },
  ],
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => ({
    id,
    spans:
      id === 'n2'
        ? [
            { fromMs: 0, toMs: CRASH_MS, state: 'leader' as const, label: 'term 1' },
            { fromMs: CRASH_MS, toMs: 22_160, state: 'down' as const },
            { fromMs: 22_160, toMs: END_MS, state: 'follower' as const, label: 'term 2' },
          ]
        : id === 'n3'
          ? [
              { fromMs: 0, toMs: 17_200, state: 'follower' as const, label: 'term 1' },
              { fromMs: 17_200, toMs: LED_AGAIN_MS, state: 'candidate' as const, label: 'term 2' },
              { fromMs: LED_AGAIN_MS, toMs: END_MS, state: 'leader' as const, label: 'term 2' },
            ]
          : id === 'n5'
            ? [
                { fromMs: 0, toMs: 40_000, state: 'follower' as const, label: 'term 1' },
                { fromMs: 40_000, toMs: 42_000, state: 'paused' as const },
                { fromMs: 42_000, toMs: 44_000, state: 'stale-leader' as const, label: 'term 1' },
                { fromMs: 44_000, toMs: END_MS, state: 'follower' as const, label: 'term 2' },
              ]
            : [{ fromMs: 0, toMs: END_MS, state: 'follower' as const, label: 'term 1' }],
  })),
  leadership: [
    { fromMs: 0, toMs: CRASH_MS, state: 'led', label: 'n2, term 1' },
    { fromMs: CRASH_MS, toMs: LED_AGAIN_MS, state: 'none' },
    { fromMs: LED_AGAIN_MS, toMs: END_MS, state: 'led', label: 'n3, term 2' },
  ],
  bins: bins(),
  availabilityWindowMs: 1_000,
  log: [
    { atMs: 0, source: 'lab', text: 'load starts: 200/s, poisson' },
    { atMs: CRASH_MS, source: 'crash-1', text: 'SIGKILL sent to n2 (leader)' },
    { atMs: 17_020, source: 'n2', text: 'exited by SIGKILL' },
    { atMs: LED_AGAIN_MS, source: 'n3', text: 'leader in term 2' },
  ],
}

export const model: ReportModel = {
  report: {
    started: '2026-11-23T21:38:05.000Z',
    load_start: '2026-11-23T21:38:07.250Z',
    faultline: 1,
    run: '20261123-213805-k3f9',
    summary:
      'HELD: All 4 expectations were met. The objective never bad was missed: 99.31 % of the requests were good, and 100 % should be.',
    ...{ end: 'COMPLETED', verdict: 'HELD', valid: true, invalid: [], stopped_by: null },
    plan: { title: 'Leader crash under load', sha256: 'c0ffee'.repeat(10) + 'c0ff', seed: 42 },
    host: { os: 'Linux 6.18 x64', cpu: 'AMD EPYC 7571', cores: 2, node: '24.21.0', toxiproxy: '2.12.0', raft: '0.1.0' },
    expectations: [
      { metric: 'availability', expected: '>= 95%', observed: 0.9931, held: true },
      { metric: 'recovery', fault: 'crash-1', expected: '<= 2s', observed: 310, held: true },
      { metric: 'latency.p99', op: 'write', phase: 'faults', expected: '<= 500ms', observed: 48.25, held: true },
      { metric: 'linearizable', expected: 'ok', observed: 'ok', held: true },
    ],
    requests: { total: 11_003, ok: 10_927, fail: 27, unknown: 49 },
    availability: { requests: 0.9931, slices: 0.9818, uptime: null },
    slos: [
      {
        name: 'writes',
        objective: 0.99,
        valid: 11_003,
        good: 10_927,
        achieved: 0.9931,
        budget_used: 0.69,
        met: true,
        worst_window: { from_ms: 16_900, length_ms: 1_000, achieved: 0.64 },
      },
      {
        name: 'never bad',
        objective: 1,
        valid: 11_003,
        good: 10_927,
        achieved: 0.9931,
        budget_used: null,
        met: false,
        worst_window: null,
      },
    ],
    alerts: [
      { slo: 'writes', rule: '14.4x over 5s', severity: 'page', fired_ms: 17_100, resolved_ms: 17_800 },
      { slo: 'never bad', rule: '1x over 10s', severity: 'ticket', fired_ms: 18_000, resolved_ms: null },
    ],
    uptime_windows: [{ length_ms: 1_000, from_ms: 16_900, uptime: 0.7 }],
    ...{
      onsets_ms: [17_000],
      unavailability_ms: { total: 340, longest: 310 },
      stale_leader_ms: { total: 2_000, longest: 2_000 },
      split_brain_ms: { total: 0, longest: 0 },
    },
    response_ms: responseMs(1.42, 31.8, 3_998, 11_003, 76),
    latency_ms: {
      p50: 1.42,
      p90: 2.61,
      p99: 31.8,
      p999: 2_604,
      max: 3_998,
      requests: 11_003,
      unanswered: 76,
      failed: 0,
    },
    groups: [
      {
        ...{
          name: 'web',
          requests: { total: 10_003, ok: 9_977, fail: 7, unknown: 19 },
          availability: { requests: 0.9974, slices: 0.9818 },
        },
        response_ms: responseMs(1.4, 30.9, 3_998, 10_003, 26),
        latency_ms: {
          p50: 1.4,
          p90: 2.6,
          p99: 30.9,
          p999: 2_604,
          max: 3_998,
          requests: 10_003,
          unanswered: 26,
          failed: 0,
        },
      },
      {
        ...{
          name: 'batch',
          requests: { total: 1_000, ok: 950, fail: 20, unknown: 30 },
          availability: { requests: 0.95, slices: 0.9 },
        },
        response_ms: responseMs(1.52, 46.2, 3_990, 1_000, 50),
        latency_ms: {
          p50: 1.52,
          p90: 2.71,
          p99: 46.2,
          p999: null,
          max: 3_990,
          requests: 1_000,
          unanswered: 50,
          failed: 0,
        },
      },
    ],
    faults: [
      {
        ...{
          id: 'crash-1',
          fault: 'crash',
          targets: ['n2'],
          planned_ms: 17_000,
          requested_ms: 17_001,
          effective_ms: 17_020,
        },
        ...{
          undone_ms: 22_160,
          onset_ms: 17_000,
          detected_ms: 17_200,
          elected_ms: 17_300,
          restored_ms: 17_330,
          recovered_ms: 18_100,
        },
        ...{ censored_at_ms: null, suspected_ms: 17_190, committed_ms: 17_310, alert_ms: 17_100 },
      },
      {
        ...{
          id: 'slow-1',
          fault: 'latency',
          targets: ['n1->n4', 'n4->n1'],
          planned_ms: 30_000,
          requested_ms: 30_002,
          effective_ms: 30_010,
        },
        ...{
          undone_ms: 38_030,
          onset_ms: null,
          detected_ms: null,
          elected_ms: null,
          restored_ms: null,
          recovered_ms: null,
        },
        censored_at_ms: null,
      },
      {
        ...{
          id: 'never-1',
          fault: 'pause',
          targets: ['n5'],
          planned_ms: 40_000,
          requested_ms: 40_003,
          effective_ms: null,
        },
        ...{
          undone_ms: 42_010,
          onset_ms: 40_100,
          detected_ms: null,
          elected_ms: null,
          restored_ms: null,
          recovered_ms: null,
        },
        censored_at_ms: 60_000,
      },
    ],
    goodput: {
      ...{ asked_per_s: 200, good_per_s: 198.5, attempts: 11_900, attempts_per_operation: 1.08 },
      stretches: [
        {
          ...{
            part: 'before',
            fault: null,
            from_ms: 5_000,
            to_ms: 15_000,
            asked_per_s: 200,
            good_per_s: 200,
            attempts_per_operation: 1,
          },
          response_ms: responseMs(1.4, 4.8, 12.3, 2_000, 0),
          latency_ms: { p50: 1.4, p90: 2.2, p99: 4.8, p999: 9.7, max: 12.3, requests: 2_000, unanswered: 0, failed: 0 },
        },
        {
          ...{
            part: 'during',
            fault: 'crash-1',
            from_ms: 17_020,
            to_ms: 22_160,
            asked_per_s: 200,
            good_per_s: 187,
            attempts_per_operation: 1.62,
          },
          response_ms: responseMs(1.6, 2_711, 3_998, 1_028, 76),
          latency_ms: {
            p50: 1.6,
            p90: 41.5,
            p99: 2_711,
            p999: null,
            max: 3_998,
            requests: 1_028,
            unanswered: 76,
            failed: 0,
          },
        },
        {
          part: 'after',
          fault: 'crash-1',
          from_ms: 22_160,
          to_ms: 60_000,
          asked_per_s: 200,
          good_per_s: 200,
          attempts_per_operation: 1.01,
        },
      ],
    },
    leaderless_ms: { total: 300, longest: 300 },
    leaderless_nominal_ms: { total: 300, longest: 300 },
    elections: 1,
    lost_writes: 0,
    linearizable: { verdict: 'ok', operations: 11_976, keys: 100, seconds: 0.4 },
    fidelity: {
      send_lag_ms_p99: 0.31,
      not_sent: 0,
      engine_stall_ms_max: 12,
      generator_stall_ms_max: 4,
      gates: [
        { gate: 'send_lag', measured: 0.31, limit: 2, unit: 'ms', passed: true },
        { gate: 'engine_stall', measured: 312, limit: 250, unit: 'ms', passed: false },
      ],
    },
    calibration: {
      hops: [
        {
          path: 'client',
          direct_ms: { n: 200, p10: 0.11, p50: 0.14, p90: 0.2, max: 1.1 },
          proxied_ms: { n: 200, p10: 0.25, p50: 0.31, p90: 0.44, max: 2.1 },
          added_ms: 0.17,
          added_spread_ms: 0.01,
        },
      ],
      fsync_ms: { n: 100, p10: 0.12, p50: 0.15, p90: 0.31, max: 4 },
      timer_lag_ms: null,
      missing: ['what Toxiproxy adds on a peer link: the plan delays every one, all the time'],
    },
    cpu: [
      { process: 'n1', cores_mean: 0.06, rss_bytes_max: 96_468_992 },
      { process: 'toxiproxy', cores_mean: 0.04, rss_bytes_max: 22_020_096 },
    ],
    cleanup: { done: 7, of: 7 },
  },
  faults: [
    {
      id: 'crash-1',
      fault: 'crash',
      family: 'process',
      caution: null,
      target: 'leader',
      when: null,
      parameters: [],
      targets: [{ name: 'n2', role: 'leader' }],
      moments: [
        { name: 'planned', at_ms: 17_000, detail: null },
        { name: 'requested', at_ms: 17_001, detail: null },
        { name: 'acknowledged', at_ms: 17_020, detail: null },
        { name: 'observed', at_ms: 17_024, detail: 'n2 ended by SIGKILL' },
        { name: 'planned-end', at_ms: 22_000, detail: null },
        { name: 'undone', at_ms: 22_160, detail: null },
      ],
      size: null,
      not_shown: null,
      calls: ['SIGNAL n2 "SIGKILL"'],
      undo: ['START n2'],
    },
    {
      id: 'slow-1',
      fault: 'latency',
      family: 'network',
      caution: null,
      target: 'n1<->n4',
      when: null,
      parameters: [{ name: 'latency', value: '24ms', help: 'delay one way, e.g. 100ms' }],
      targets: [
        { name: 'n1->n4', role: null },
        { name: 'n4->n1', role: null },
      ],
      moments: [
        { name: 'requested', at_ms: 30_002, detail: null },
        { name: 'acknowledged', at_ms: 30_010, detail: null },
      ],
      size: { what: 'delay one way', asked: 24, seen: 24.3, spread: 0.2, n: 40, unit: 'ms' },
      not_shown: null,
      calls: ['POST /proxies/n1-n4/toxics {"name":"slow-1"}'],
      undo: ['DELETE /proxies/n1-n4/toxics/slow-1'],
    },
    {
      id: 'never-1',
      fault: 'pause',
      family: 'process',
      caution: null,
      target: 'n5',
      when: null,
      parameters: [],
      targets: [{ name: 'n5', role: null }],
      moments: [],
      size: null,
      not_shown: 'its effect was not observed',
      calls: [],
      undo: [],
    },
  ],
  hypothesis: 'Writes come back within 2 s of a leader crash, and nothing acknowledged is lost.',
  planText: 'faultline: 1\ntitle: Leader crash under load\nseed: 42\ncluster:\n  nodes: 5\n',
  startedAt: '2026-11-23T21:38:05.000Z',
  timeline,
}

/** Returns a copy with changes. */
export function changed(change: (copy: ReportModel) => void): ReportModel {
  const copy = structuredClone(model)
  change(copy)
  return copy
}
