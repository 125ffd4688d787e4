/** What clients experienced: availability, requests, objectives, alerts, response times and throughput. */
import { grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import type { EffortInterval } from '../../run/figures/goodput'
import { failedShareOf, type ResponseMs, type Times } from '../../run/figures/response'
import { alertsByRule, type SloResult } from '../../run/figures/slo'
import { had, hadLoad, type LoadReport, type Report, type ReportModel } from '../../run/report'
import type { Timeline } from '../../run/timeline'
import {
  type Block,
  type Cell,
  type Column,
  columnsOf,
  list,
  note,
  paragraph,
  type Section,
  section,
  table,
  type Table,
  toned,
} from '../document'
import { objectivesOf } from '../outcome'
import { alertText } from '../words/alert-text'
import { count, duration, factor, moment, NONE, share } from '../words/numbers'
import { failuresText, responseFiguresOf } from '../words/times'
import { endOfWarmUp } from '../words/warm-up'

export function service({ report, timeline }: ReportModel): Section | null {
  if (!hadLoad(report)) return null
  const say = words.service
  const { requests, ended_early: early } = report
  return section(
    'service',
    say.title,
    [
      availability(report, timeline),
      report.warm_up !== undefined && note(translated(endOfWarmUp(report.warm_up))),
      early !== undefined && note(texts.recovering.result.endedEarly(early.recovery_ms, early.limit_ms)),
      outages(report),
      outcomes(report),
      report.groups.length > 1 && groups(report),
    ],
    {
      summary: say.summary(share(report.availability.requests), count(requests.total)),
    },
  )
}

function availability(report: LoadReport, timeline: Timeline): Table {
  const say = words.service
  const rows: Cell[][] = [
    [say.ofRequests, report.availability.requests, say.requests(count(report.requests.total))],
    [say.ofSeconds, report.availability.slices, say.ofSecondsMeans],
    [say.ofTime, report.availability.uptime ?? null, say.ofTimeMeans],
    [say.worst, worstWindow(timeline), say.over(duration(timeline.availabilityWindowMs))],
    ...(report.uptime_windows ?? []).map(({ length_ms, from_ms, uptime }): Cell[] => [
      say.worstOfTime(duration(length_ms)),
      uptime,
      say.from(moment(from_ms)),
    ]),
  ]
  return table(
    'availability',
    columnsOf(say.availabilityColumns, { measure: null, achieved: 'share', covers: null }),
    rows,
  )
}

/** Returns the lowest availability after the warm-up; null = no requests. */
function worstWindow({ bins, phases }: Timeline): number | null {
  const warmedUpMs = phases.find(({ phase }) => phase === 'warmup')?.toMs ?? 0
  const known = bins.availability.filter(
    (value, i): value is number => value !== null && (bins.startMs[i] ?? 0) >= warmedUpMs,
  )
  return known.length === 0 ? null : known.reduce((worst, value) => Math.min(worst, value), 1)
}

const ONSETS_MAX = 10

function outages({ unavailability_ms: gaps, onsets_ms: onsets }: Report): Block | null {
  if (!gaps || !onsets) return null
  const say = words.service
  const began = say.onsets(onsets.slice(0, ONSETS_MAX).map(moment), Math.max(0, onsets.length - ONSETS_MAX))
  return paragraph(
    onsets.length === 0 ? began : grammar.sentences([began, say.gaps(duration(gaps.longest), duration(gaps.total))]),
  )
}

function outcomes(report: LoadReport): Table {
  const say = words.service
  const { requests } = report
  const meanings = had(report, 'register') ? say.outcomes : texts.impact.outcomes
  const ratioOf = (n: number): number | null => (requests.total > 0 ? n / requests.total : null)
  const rows = (['ok', 'fail', 'unknown'] as const).map((name): Cell[] => [
    words.timeline.outcomes[name],
    requests[name],
    ratioOf(requests[name]),
    meanings[name],
  ])
  const all = [say.all, requests.total, ratioOf(requests.total), say.outcomes.all]
  return table(
    'outcomes',
    columnsOf(say.outcomeColumns, { outcome: null, requests: 'count', ratio: 'share', means: null }),
    [...rows, all],
  )
}

function groups(report: LoadReport): Table {
  const say = words.service
  const { group, requests, ok, fail, unknown, availability: available } = say.groupColumns
  const times = [
    ['ok', 'p50'],
    ['ok', 'p99'],
    ['ok', 'max'],
    ['failed', 'p50'],
    ['failed', 'max'],
  ] as const
  const columns: (Column | string)[] = [
    group,
    ...[requests, ok, fail, unknown].map((name): Column => ({ name, quantity: 'count' })),
    { name: available, quantity: 'share' },
    { name: words.times.failed, quantity: 'roughShare' },
    ...times.map(([of, quantile]): Column => ({
      name: words.times.series[of](words.latencies[quantile]),
      quantity: 'duration',
    })),
  ]
  const rows = report.groups.map(({ name, requests: own, availability: achieved, response_ms: response }) => [
    name,
    ...[own.total, own.ok, own.fail, own.unknown, achieved.requests, failedShareOf(own)],
    ...times.map(([of, quantile]) => response?.[of][quantile] ?? null),
  ])
  return table('groups', columns, rows, say.groups)
}

export function objectives({ report, timeline }: ReportModel): Section | null {
  const { alerts = [], no_alert = [] } = report
  const slos = objectivesOf(report)
  if (slos.length === 0) return null
  const say = words.objectives
  const fired = alertsByRule(alerts, timeline.toMs)
  const columns = columnsOf(say.columns, {
    objective: null,
    target: 'share',
    achieved: 'share',
    worst: null,
    budget: 'share',
    requests: 'count',
    met: null,
  })
  return section(
    'objectives',
    say.title,
    [
      table(
        'slos',
        columns,
        slos.map((slo) => [
          slo.name,
          slo.objective,
          slo.achieved,
          worstOf(slo),
          slo.budget_used ?? (slo.valid > slo.good ? say.noBudget : null),
          slo.valid,
          toned(slo.met, say.yes, say.no, say.noRequest),
        ]),
      ),
      fired.length > 0 && alertTable(fired, slos),
      fired.length === 0 && no_alert.length === 0 && paragraph(say.noAlert),
      ...no_alert.flatMap(({ slo, reasons }) => [paragraph(say.missing(slo)), list(reasons.map(translated))]),
      note(say.note),
    ],
    { summary: say.summary(slos.filter((slo) => slo.met).length, slos.length, alerts.length) },
  )
}

function alertTable(fired: ReturnType<typeof alertsByRule>, slos: readonly SloResult[]): Table {
  const say = words.objectives
  const rows = fired.map(({ severity, slo, rule, times, first_ms, total_ms }) => [
    words.timeline.severity[severity],
    slo,
    alertText({ rule, objective: slos.find(({ name }) => name === slo)?.objective }),
    times,
    first_ms,
    total_ms,
  ])
  return table(
    'alerts',
    columnsOf(say.alertColumns, {
      alert: null,
      objective: null,
      rule: null,
      times: 'count',
      first: 'moment',
      total: 'duration',
    }),
    rows,
    say.alerts,
  )
}

function worstOf({ worst_window: worst }: SloResult): Cell {
  if (worst === null) return null
  return [
    share(worst.achieved),
    { kind: 'note', text: words.objectives.worst(duration(worst.length_ms), moment(worst.from_ms)) },
  ]
}

const QUANTILES = {
  p50: words.latencies.p50,
  p90: 'p90',
  p95: 'p95',
  p99: words.latencies.p99,
  p999: 'p99.9',
  max: words.latencies.max,
} as const

/** Response times and throughput before, during and after each fault. */
export function intervals({ report }: ReportModel): Section {
  const say = words.intervals
  const { goodput, response_ms: response, degraded, pool } = report
  const parts = goodput?.stretches ?? []
  return section(
    'intervals',
    say.title,
    [
      responseTable(parts, response),
      note(say.latencyNote),
      goodput &&
        table(
          'goodput',
          columnsOf(say.goodputColumns, { interval: null, due: 'rate', good: 'rate', attempts: 'factor' }),
          [...parts.map((part) => ({ ...part, name: intervalName(part) })), { ...goodput, name: say.total }].map(
            (row) => [row.name, row.asked_per_s, row.good_per_s, row.attempts_per_operation],
          ),
          say.goodput,
        ),
      goodput && note(had(report, 'services') ? texts.impact.goodputNote : say.goodputNote),
      degraded &&
        paragraph(
          say.degraded(
            count(degraded.reads),
            share(degraded.share),
            duration(degraded.staleness_ms.p50),
            duration(degraded.staleness_ms.max),
          ),
        ),
      pool &&
        paragraph(
          say.pool(
            count(pool.connections),
            pool.cores,
            duration(pool.wait_ms),
            duration(pool.service_ms),
            count(pool.requests),
            factor(pool.busy_mean),
          ),
        ),
    ],
    {
      summary: say.summary(
        duration(response?.all.p50),
        duration(response?.all.p99),
        failuresText(responseFiguresOf(report)) ?? NONE,
      ),
    },
  )
}

/** An interval in which some requests failed has three rows: all requests, those that were ok, and the others. */
function responseTable(parts: readonly EffortInterval[], whole: ResponseMs | undefined): Table {
  const say = words.intervals
  const { interval, from, to, outcome, requests, ratio } = say.latencyColumns
  const quantiles = Object.keys(QUANTILES) as (keyof typeof QUANTILES)[]
  const rowsOf = (name: string, fromMs: number | null, toMs: number | null, response?: ResponseMs): Cell[][] => {
    if (response === undefined) return []
    const { all, ok, failed } = response
    const shown: (keyof ResponseMs)[] =
      failed.requests === 0 ? ['ok'] : ok.requests === 0 ? ['failed'] : ['all', 'ok', 'failed']
    const cells = (times: Times): Cell[] => [
      times.requests,
      all.requests === 0 ? null : times.requests / all.requests,
      ...quantiles.map((quantile) => times[quantile]),
    ]
    return shown.map((of) => [name, fromMs, toMs, words.times.outcomes[of], ...cells(response[of])])
  }
  const columns: (Column | string)[] = [
    interval,
    ...[from, to].map((name): Column => ({ name, quantity: 'moment' })),
    outcome,
    { name: requests, quantity: 'count' },
    { name: ratio, quantity: 'share' },
    ...quantiles.map((quantile): Column => ({ name: QUANTILES[quantile], quantity: 'duration' })),
  ]
  const rows = parts.flatMap((part) => rowsOf(intervalName(part), part.from_ms, part.to_ms, part.response_ms))
  return table('latency', columns, [...rows, ...rowsOf(say.total, null, null, whole)], say.latency)
}

function intervalName({ part, fault }: EffortInterval): string {
  const say = words.intervals
  if (fault === null) return say.before
  return part === 'during' ? say.during(fault) : say.after(fault)
}
