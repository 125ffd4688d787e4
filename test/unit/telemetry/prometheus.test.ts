import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { Cluster } from '../../../src-main/cluster/cluster'
import { writePrometheus } from '../../../src-main/run/telemetry/prometheus'
import { Metrics } from '../../../src-main/raft/node/metrics'
import { newFolder } from '../../folder'

/** looks like a template of Prometheus */
const ODD_NAME = '{{ $labels.node }} {{{ \\ }}'
const PLAN = `
faultline: 1
title: watched
slos:
  - { name: "quick \\"reads\\"", objective: 99.9%, good: { outcome: ok, within: 750ms } }
  - { name: slow, objective: 90%, good: { within: 2s } }
  - { name: '${ODD_NAME}', objective: 99.9%, good: { outcome: ok } }
  - { name: "on", objective: 99.9%, good: { outcome: ok } }
  - { name: "\\u0007\\ud800", objective: 90%, good: { outcome: ok } }
`
const CLUSTER = {
  nodes: [
    { id: 'n1', http: 20_001 },
    { id: 'n2', http: 20_002 },
  ],
  settings: {
    nodes: [
      { id: 'n1', spare: false },
      { id: 'n2', spare: true },
    ],
  },
} as unknown as Cluster

const dir = newFolder()
writePrometheus(dir, parsePlan(PLAN, noDescriptions).plan!, CLUSTER)
writePrometheus(join(dir, 'etcd'), parsePlan(`${PLAN}cluster: { system: etcd }\n`, noDescriptions).plan!, CLUSTER)

interface Rule {
  record?: string
  alert?: string
  annotations?: Record<string, string>
  expr: string
  labels?: Record<string, string>
}
const read = (file: string): unknown => parse(readFileSync(join(dir, file), 'utf8'))
const rulesIn = (file: string): Rule[] =>
  (read(file) as { groups: { rules: Rule[] }[] }).groups.flatMap((group) => group.rules)
const rules = rulesIn('prometheus-rules.yml')
const etcdRules = rulesIn('etcd/prometheus-rules.yml')
/** Returns the names of metrics in queries, without those that the rules record. */
const metricsUsed = (used: readonly Rule[]): Set<string> => {
  const recorded = new Set(used.flatMap(({ record }) => record ?? []))
  const names = used.flatMap(
    ({ expr }) =>
      expr
        .replaceAll(/"(?:[^"\\]|\\.)*"|\[\w+\]/g, '')
        .match(/\b(?:faultline:[\w:]+|(?:http|raft|wal|link|queue|etcd|grpc_server)_\w+)/g) ?? [],
  )
  return new Set(names.filter((name) => !recorded.has(name)))
}
const burns = rules.filter(({ alert }) => alert === 'ErrorBudgetBurns')

describe('the files for Prometheus', () => {
  it('can be edited by hand, because they have no YAML anchors', () => {
    expect(readFileSync(join(dir, 'prometheus-rules.yml'), 'utf8')).not.toMatch(/[&*]a\d/)
  })

  it('scrape each node under its name, and load the rules next to them', () => {
    expect(read('prometheus.yml')).toMatchObject({
      rule_files: ['prometheus-rules.yml'],
      scrape_configs: [
        {
          static_configs: [
            { targets: ['127.0.0.1:20001'], labels: { node: 'n1' } },
            { targets: ['127.0.0.1:20002'], labels: { node: 'n2', spare: 'yes' } },
          ],
        },
      ],
    })
  })

  it('have no characters that Prometheus refuses', () => {
    expect(rules.map(({ labels }) => labels?.slo)).toContain('??')
  })

  it('leave out burn rates that an objective can never reach', () => {
    const bySlo = (name: string): number[] =>
      burns.filter(({ labels }) => labels!.slo === name).map(({ expr }) => Number(/> ([\d.]+) and/.exec(expr)![1]))
    expect(bySlo('quick "reads"')).toEqual([0.0144, 0.006, 0.003, 0.001])
    expect(bySlo('slow')).toEqual([0.6, 0.3, 0.1]) // 14.4 × 10 % is more than everything
  })

  it('use only metrics of the nodes, with the limits of the objectives as buckets', async () => {
    const gauges = { term: 1, isLeader: true, commit: 1, queues: { writes: 0 }, links: [{ peer: 'n2', rttMs: 1 }] }
    const metrics = new Metrics(() => gauges, [750, 2_000])
    metrics.observeRequest('put', 'ok', 1)
    const text = await metrics.registry.metrics()
    const names = metricsUsed(rules)
    expect(names.size).toBeGreaterThan(8)
    for (const name of names) expect([name, text.includes(`\n${name}`)]).toEqual([name, true])
    const limits = rules
      .flatMap(({ expr }) => /le=~"((?:[^"\\]|\\.)*)"/.exec(expr)?.[1] ?? [])
      .map((label) => new RegExp(`le="${label.replaceAll('\\\\', '\\')}"`))
    expect(new Set(limits.map(String)).size).toBe(2)
    for (const limit of limits) expect(text).toMatch(limit)
  })

  it('use only metrics that real etcd members have', () => {
    const text = readFileSync(join(import.meta.dirname, 'etcd-3.4.metrics'), 'utf8')
    const names = metricsUsed(etcdRules)
    expect(names.size).toBeGreaterThan(8)
    for (const name of names) expect([name, text.includes(`\n${name}`)]).toEqual([name, true])
    expect(etcdRules.find(({ alert }) => alert === 'NoLeader')!.expr).toContain('sum(etcd_server_is_leader) == 0')
  })

  it('say that etcd does not report slow responses, where an objective has a limit', () => {
    const summaryOf = (slo: string): string =>
      etcdRules.find(({ labels, alert }) => alert && labels!.slo === slo)!.annotations!.summary!
    expect(summaryOf('slow')).toContain('Slow responses are not included')
    expect(summaryOf('on')).not.toContain('Slow responses')
  })

  const promtool = (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, 'promtool'))
    .find((path) => existsSync(path))
  it.skipIf(promtool === undefined).each([
    ['', rules],
    ['etcd', etcdRules],
  ] as const)('are accepted by promtool, where there is one: %s', (folder, written) => {
    const said = execFileSync(promtool!, ['check', 'config', join(dir, folder, 'prometheus.yml')], { encoding: 'utf8' })
    expect(said).toContain('is valid prometheus config file syntax')
    expect(said).toContain(`${written.length} rules found`)
    expect(said).not.toContain('duplicate')
  })

  const running = { evaluation_interval: '500ms', rule_files: ['prometheus-rules.yml'] }
  const passes = (folder: string, tests: unknown[]): void => {
    writeFileSync(join(dir, folder, 'test.yml'), stringify({ ...running, tests }))
    expect(execFileSync(promtool!, ['test', 'rules', join(dir, folder, 'test.yml')], { encoding: 'utf8' })).toContain(
      'SUCCESS',
    )
  }

  it.skipIf(promtool === undefined)('page for etcd only when no member leads', () => {
    const input_series = [
      { series: 'etcd_server_is_leader{node="n1"}', values: '1x20 0x20' },
      { series: 'etcd_server_is_leader{node="n2"}', values: '0x40' },
    ]
    const { labels, annotations } = etcdRules.find(({ alert }) => alert === 'NoLeader')!
    passes('etcd', [
      {
        interval: '500ms',
        input_series,
        alert_rule_test: [
          { eval_time: '10s', alertname: 'NoLeader', exp_alerts: [] },
          {
            eval_time: '13s',
            alertname: 'NoLeader',
            exp_alerts: [{ exp_labels: labels, exp_annotations: annotations }],
          },
        ],
      },
    ])
  })

  it.skipIf(promtool === undefined)('fire while everything fails, over windows that are full, and not before', () => {
    const count = (name: string, more: string, values: string) => ({
      series: `${name}{node="n1",op="put",${more}}`,
      values,
    })
    const [good, bad] = ['0+50x60 3000x140', '0x60 0+50x140'] // in steps of half a second: all is well for 30 s
    const series = [
      { series: 'raft_term{node="n1"}', values: '1x200' },
      { series: 'http_requests_redirected_total{node="n1"}', values: '0x200' },
      count('http_request_duration_seconds_count', 'outcome="ok"', good),
      ...['0.75', '2'].map((limit) =>
        count('http_request_duration_seconds_bucket', `outcome="ok",le="${limit}"`, good),
      ),
      count('http_request_duration_seconds_count', 'outcome="fail"', bad),
    ]
    const text = (template: string): string => template.replaceAll('{{"{{"}}', '{{')
    const fires = (slo: string, window: string) => {
      const { labels, annotations } = burns.find(
        (rule) => text(rule.labels!.slo!) === slo && rule.labels!.window === window,
      )!
      return { exp_labels: { ...labels, slo }, exp_annotations: { summary: text(annotations!.summary!) } }
    }
    // a second of it is more than enough for 99.9 %, and nothing for 90 %
    passes('', [
      {
        interval: '500ms',
        input_series: series,
        alert_rule_test: [
          { eval_time: '29s', alertname: 'ErrorBudgetBurns', exp_alerts: [] },
          {
            eval_time: '31s',
            alertname: 'ErrorBudgetBurns',
            exp_alerts: ['quick "reads"', ODD_NAME, 'on'].flatMap((slo) => [fires(slo, '5s'), fires(slo, '30s')]),
          },
        ],
      },
    ])
  })
})
