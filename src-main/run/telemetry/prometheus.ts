/** Writes `prometheus.yml` and `prometheus-rules.yml`, with which the user's Prometheus can watch a running cluster. */
import { basename } from 'node:path'
import { stringify } from 'yaml'
import { ALERT_EVENTS_MIN as EVENTS_MIN, isReachable, rulesFor } from '@shared/plan/expectations/alert-rules'
import type { AlertRule, Plan, Slo, SystemName } from '@shared/plan/plan'
import { writeFiles } from '../../files/write'
import type { Cluster } from '../../cluster/cluster'

const CONFIG = 'prometheus.yml'
const RULES = 'prometheus-rules.yml'
const NOTE = ` Watches the nodes while they run: prometheus --config.file=${CONFIG} --storage.tsdb.path=…`
/**
 * No line breaks within values, no YAML anchors, and quotes around all that YAML 1.1 reads as something else:
 * Prometheus reads that version.
 */
const READABLE = { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' } as const

/** The cluster must have started, because its ports are needed. A spare node may be down without an alert. */
export function writePrometheus(
  dir: string,
  plan: Plan,
  { nodes, settings }: Pick<Cluster, 'nodes' | 'settings'>,
): void {
  const { system } = plan.cluster
  if (system === 'described') return // the metrics of its nodes are not known
  const rules = stringify({ groups: ruleGroups({ ...plan, cluster: { system } }) }, READABLE)
  const [rulesPath] = writeFiles(dir, 'prometheus', { [RULES]: rules })
  const every = `${SCRAPE_MS}ms`
  const config = {
    global: { scrape_interval: every, scrape_timeout: every, evaluation_interval: every },
    rule_files: [basename(rulesPath!)],
    scrape_configs: [
      {
        job_name: 'faultline',
        static_configs: nodes.map(({ id, http }) => ({
          targets: [`127.0.0.1:${http}`],
          labels: { node: id, ...(settings.nodes.some((node) => node.id === id && node.spare) && { spare: 'yes' }) },
        })),
      },
    ],
  }
  writeFiles(dir, 'prometheus', { [CONFIG]: `#${NOTE}\n${stringify(config, READABLE)}` })
}

const SCRAPE_MS = 500
/** `rate` needs two samples, and is stable with four */
const WINDOW_MS_MIN = 4 * SCRAPE_MS

export interface RuleGroup {
  name: string
  rules: Rule[]
}

/** control characters, halves of characters and their replacement, which Prometheus refuses in files or queries */
const UNREADABLE = /[\p{Cc}\p{Cs}\uFFFD]/gu

/**
 * Returns the recording and alert rules: limits for a healthy cluster of this system, and burn-rate alerts for the
 * plan's objectives.
 */
export function ruleGroups(plan: Pick<Plan, 'slos' | 'alerts'> & { cluster: { system: SystemName } }): RuleGroup[] {
  const system = systemRules[plan.cluster.system]
  const objectives = plan.slos.map((slo, index) => {
    const name = slo.name.replace(UNREADABLE, '?')
    return {
      name: `objective ${index + 1}: ${name}`,
      rules: objectiveRules({ ...slo, name }, rulesFor(slo, plan), system),
    }
  })
  return [{ name: 'cluster', rules: system.cluster }, ...objectives.filter(({ rules }) => rules.length > 0)]
}

/** Returns the rules of an objective, without those that can never fire. */
function objectiveRules(slo: Slo, rules: readonly AlertRule[], system: SystemRules): Rule[] {
  const windows = rules
    .filter((rule) => isReachable(rule, slo.objective))
    .map((window) => ({ ...window, shortMs: Math.max(window.shortMs, WINDOW_MS_MIN) }))
  const lengths = [...new Set(windows.flatMap(({ longMs, shortMs }) => [longMs, shortMs]))]
  const labels = { slo: slo.name }
  return [
    ...lengths.map((ms) => ({ record: badRatio(ms), expr: badShare(slo, ms, system), labels })),
    ...windows.map((window) => burnAlert(slo, window, system)),
  ]
}

function burnAlert(
  { name, objective, good }: Slo,
  { burn, longMs, shortMs, severity }: AlertRule,
  system: SystemRules,
): Alert {
  const limit = Number((burn * (1 - objective)).toPrecision(6))
  const exceeds = (ms: number): string => `${badRatio(ms)}{slo=${JSON.stringify(name)}} > ${limit}`
  const isFull = `count(${system.always} offset ${range(longMs)})`
  const expr = `${exceeds(longMs)} and ${exceeds(shortMs)} and on () ${system.requests('increase', `[${range(shortMs)}]`)} >= ${EVENTS_MIN} and on () ${isFull}`
  const isPartial = good.withinMs !== null && !system.hasDurations
  const summary = `The error budget of ${literal(name)} is used up more than ${burn} times too fast (over ${range(longMs)}).${isPartial ? ' Slow responses are not included, because the nodes do not report them.' : ''}`
  return alert(
    'ErrorBudgetBurns',
    expr,
    null,
    { severity, slo: literal(name), window: range(longMs), burn: String(burn) },
    summary,
  )
}

/** Returns the query for the share of requests that did not meet the objective. */
function badShare({ good }: Slo, ms: number, system: SystemRules): string {
  const over = `[${range(ms)}]`
  return `1 - (sum(rate(${system.good(good.withinMs)}${over})) or vector(0)) / ${system.requests('rate', over)}`
}

const badRatio = (ms: number): string => `faultline:bad_ratio:rate${range(ms)}`
const range = (ms: number): string => (ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`)

/** Prometheus reads labels and annotations of alerts as templates. This makes it show a text as it is. */
const literal = (text: string): string => text.replaceAll('{{', '{{"{{"}}')

/** What each system reports to Prometheus: the limits for a healthy cluster, and the queries that count requests. */
type Rule = { record: string; expr: string; labels?: Record<string, string> } | Alert

interface Alert {
  alert: string
  expr: string
  for?: string
  labels: Record<string, string>
  annotations: { summary: string }
}

interface SystemRules {
  cluster: Rule[]
  /** a metric that every running node has */
  always: string
  /** whether the nodes report how long requests took */
  hasDurations: boolean
  /** Returns the counter of requests that met an objective. @param withinMs longest duration; null = any */
  good(withinMs: number | null): string
  /** Returns the query for the number of requests. @param over a range such as `[10s]` */
  requests(change: 'rate' | 'increase', over: string): string
}

function alert(
  name: string,
  expr: string,
  lasts: string | null,
  labels: Record<string, string>,
  summary: string,
): Alert {
  return { alert: name, expr, ...(lasts !== null && { for: lasts }), labels, annotations: { summary } }
}

const page = { severity: 'page' }
const ticket = { severity: 'ticket' }
const SYNC_P99 = 'faultline:wal_fsync_seconds:p99'

const nodeDown = alert(
  'NodeDown',
  'up{job="faultline",spare=""} == 0',
  '1s',
  ticket,
  '{{ $labels.node }} does not respond: it has ended or hangs.',
)

/** @param isLeader the metric that is 1 on the leader */
const noLeader = (isLeader: string): Alert =>
  alert(
    'NoLeader',
    `sum(${isLeader}) == 0 or absent(${isLeader})`,
    '1s',
    page,
    'There is no leader, so writes are impossible.',
  )

/** Returns the rules for the time to sync the log. @param histogram of that time, without `_bucket` */
const syncRules = (histogram: string): Rule[] => [
  { record: SYNC_P99, expr: `histogram_quantile(0.99, sum by (node, le) (rate(${histogram}_bucket[10s])))` },
  alert(
    'SyncVerySlow',
    `${SYNC_P99} > 0.5`,
    null,
    page,
    'Syncing the log of {{ $labels.node }} takes {{ $value | humanizeDuration }} (p99).',
  ),
  alert(
    'SyncSlow',
    `${SYNC_P99} > 0.01`,
    '10s',
    ticket,
    'Syncing the log of {{ $labels.node }} takes {{ $value | humanizeDuration }} (p99); a healthy disk needs less than 10 ms.',
  ),
]

const WRITE_P99 = 'faultline:write_seconds:p99'

const faultline: SystemRules = {
  cluster: [
    noLeader('raft_is_leader'),
    nodeDown,
    alert(
      'ManyElections',
      'sum(increase(raft_elections_total[15m])) >= 4',
      null,
      ticket,
      'There were four or more elections within 15 minutes.',
    ),
    ...syncRules('wal_fsync_duration_seconds'),
    {
      record: WRITE_P99,
      expr: 'histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket{op!="get",outcome="ok"}[10s])))',
    },
    alert('WritesSlow', `${WRITE_P99} > 0.25`, null, ticket, 'Writes take {{ $value | humanizeDuration }} (p99).'),
    alert(
      'LinkSlow',
      'link_rtt_seconds > 0.15',
      '2s',
      ticket,
      'The round trip between {{ $labels.node }} and {{ $labels.peer }} takes {{ $value | humanizeDuration }}.',
    ),
    alert(
      'QueueLong',
      'queue_size > 1000',
      '2s',
      ticket,
      '{{ $value }} {{ $labels.queue }} are waiting on {{ $labels.node }}; above 10,000 they are refused.',
    ),
  ],
  always: 'raft_term',
  hasDurations: true,
  good: (withinMs) =>
    `http_request_duration_seconds_${withinMs === null ? 'count{outcome="ok"}' : `bucket{outcome="ok",le=~"${bucketLabel(withinMs)}"}`}`,
  /** A redirect to the leader does not count, because the leader counts the request. */
  requests: (change, over) =>
    `(sum(${change}(http_request_duration_seconds_count${over})) - sum(${change}(http_requests_redirected_total${over})))`,
}

/** Matches the labels of Prometheus 2 and 3: version 3 writes whole numbers with a decimal place. */
function bucketLabel(ms: number): string {
  const seconds = String(ms / 1000)
  return seconds.includes('.') ? seconds.replace('.', '\\\\.') : `${seconds}(\\\\.0)?`
}

const COMMIT_P99 = 'faultline:backend_commit_seconds:p99'
const KEY_REQUESTS = 'grpc_server_handled_total{grpc_service="etcdserverpb.KV"'

/**
 * The names are the same from etcd 3.4 to 3.6. Without `--metrics=extensive`, etcd reports no durations of requests.
 */
const etcd: SystemRules = {
  cluster: [
    noLeader('etcd_server_is_leader'),
    nodeDown,
    alert(
      'ManyElections',
      'max(increase(etcd_server_leader_changes_seen_total[15m])) >= 4',
      null,
      ticket,
      'The leader changed four or more times within 15 minutes.',
    ),
    ...syncRules('etcd_disk_wal_fsync_duration_seconds'),
    {
      record: COMMIT_P99,
      expr: 'histogram_quantile(0.99, sum by (node, le) (rate(etcd_disk_backend_commit_duration_seconds_bucket[10s])))',
    },
    alert(
      'CommitsSlow',
      `${COMMIT_P99} > 0.25`,
      null,
      ticket,
      'Writing to the database of {{ $labels.node }} takes {{ $value | humanizeDuration }} (p99).',
    ),
    // A member measures its links every 30 s.
    alert(
      'LinkSlow',
      'histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) > 0.15',
      null,
      ticket,
      'The round trip between {{ $labels.node }} and the member {{ $labels.To }} takes {{ $value | humanizeDuration }} (p99).',
    ),
    alert(
      'QueueLong',
      'etcd_server_proposals_committed_total - etcd_server_proposals_applied_total > 1000',
      '2s',
      ticket,
      '{{ $value }} committed entries wait on {{ $labels.node }}; above 5,000 it refuses requests.',
    ),
    alert(
      'DatabaseFull',
      'etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.95',
      null,
      page,
      'The database of {{ $labels.node }} has {{ $value | humanizePercentage }} of its quota; above it etcd refuses writes.',
    ),
  ],
  always: 'etcd_server_has_leader',
  hasDurations: false,
  good: () => `${KEY_REQUESTS},grpc_code="OK"}`,
  requests: (change, over) => `sum(${change}(${KEY_REQUESTS}}${over}))`,
}

const systemRules: Record<SystemName, SystemRules> = { faultline, etcd }
