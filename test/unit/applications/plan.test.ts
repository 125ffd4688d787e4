/** Plans on described systems: what is read without the description's file, and what such a system can't do. */
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { judgeChecks } from '../../../src-main/judge/checks'
import { findUnreadWrites } from '../../../src-main/judge/checks/lost-writes'
import { inRoot } from '../../../src-main/setup/places.mjs'
import type { ExchangeResult } from '../../../src-main/load/attempt'
import { describedApi } from '../../../src-main/load/described-api'
import { parsePlan } from '../../../src-shared/plan/parse'
import { type OperationRecord, READ_BACK } from '../../../src-shared/run/records/operation'
import { SHIPPED_SYSTEMS } from '../../../src-shared/descriptions/shipped'

const planWith = (cluster: string, rest = ''): string => `faultline: 1
title: ours
cluster: ${cluster}
timeline:
  - { id: f, at: 1s, for: 4s, fault: crash, target: leader }
expect: [{ metric: lost_writes, is: "== 0" }]
${rest}`

const errorsOf = (text: string): string[] =>
  parsePlan(text, noDescriptions)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ path, message, suggestion }) => `${path}: ${message} (${suggestion})`)

it('the names of the systems that ship are those of their files', () => {
  const files = readdirSync(inRoot('resources', 'systems')).filter((name) => name.endsWith('.yaml'))
  expect(files.map((name) => name.replace('.yaml', '')).toSorted()).toEqual([...SHIPPED_SYSTEMS].toSorted())
})

it.each(['./ours.yaml', 'http-service'])('keeps the reference %s and the settings as written', (reference) => {
  const { plan, problems } = parsePlan(
    planWith(`{ system: ${reference}, nodes: 3, settings: { timeout: 500ms, size: 3 } }`, 'load: { keys: 10000 }'),
    noDescriptions,
  )
  expect(problems).toEqual([])
  expect(plan!.cluster).toMatchObject({
    system: 'described',
    described: { reference, settings: { timeout: '500ms', size: '3' } },
  })
})

it('warns if later writes of the same keys would hide lost ones', () => {
  const { problems } = parsePlan(
    planWith('{ system: http-service, nodes: 3 }', 'load: { rate: 100/s, keys: 50 }'),
    noDescriptions,
  )
  expect(problems.map(({ severity, path, suggestion }) => [severity, path, suggestion])).toEqual([
    ['warning', 'load.keys', '3000'],
  ])
})

it.each([
  [
    'a misspelt name',
    planWith('{ system: http-servise }'),
    'cluster.system: "http-servise" is not one of faultline, etcd, api-behind-haproxy, bookshop, http-service, nats-jetstream, postgresql-patroni, shop, shop-valkey-postgresql, ticket-shop, valkey-sentinel (http-service)',
  ],
  [
    'settings of another system',
    planWith('{ settings: { timeout: 1s } }'),
    'cluster.settings: these are settings of a system that a file describes (raft)',
  ],
  [
    'Raft settings',
    planWith('{ system: ./a.yaml, raft: { heartbeat: 50ms } }'),
    "cluster.raft: these settings are for Faultline's own nodes and etcd (settings)",
  ],
  [
    'a fault inside nodes',
    planWith('{ system: ./a.yaml }').replace('fault: crash', 'fault: fsync-slow, delay: 50ms'),
    "timeline[0].fault: fsync-slow needs Faultline's own nodes, and the cluster runs a described system (crash | pause | partition | latency)",
  ],
  [
    'a metric that it does not report',
    planWith('{ system: ./a.yaml }').replace('lost_writes, is: "== 0"', 'leaderless.longest, is: "<= 2s"'),
    'expect[0].metric: leaderless.longest is not reported by this system (unavailability.longest)',
  ],
  [
    'clients that follow the leader of other systems',
    planWith('{ system: etcd }', 'load: { client: { followLeader: true } }'),
    'load.client.followLeader: every member of etcd serves clients (null)',
  ],
  [
    'other operations',
    planWith('{ system: ./a.yaml }', 'load: { mix: { append: 100 } }'),
    'load.mix: clients of a described system only put and get ({ put: 50, get: 50 })',
  ],
])('explains %s', (_what, text, error) => {
  expect(errorsOf(text)).toEqual([error])
})

const http = { kind: 'http', port: 'http', method: 'PUT', path: '/kv/${key}', headers: {}, body: '${value}' } as const
const api = describedApi({
  write: { ask: http, ok: '^200' },
  read: { ask: { ...http, method: 'GET', body: '' }, ok: '^200 (.*)$', absent: '^404' },
  elsewhere: '^421',
})
const answered = (status: number, body = ''): ExchangeResult => ({
  kind: 'answer',
  status,
  body,
  begunNs: 0,
  startNs: 0,
  endNs: 1,
})

it('makes requests from the description, and reads answers by its patterns', () => {
  const request = { op: 'put', key: 'a/b', value: '$& ${key}', expect: null, client: 'c', seq: 1 } as const
  expect(api.exchangeOf(request, false)).toMatchObject({ method: 'PUT', path: '/kv/a%2Fb', body: '$& ${key}' })
  expect(api.verdictOf('get', answered(200, 'v1'))).toMatchObject({ outcome: 'ok', result: 'v1' })
  expect(api.verdictOf('get', answered(404))).toMatchObject({ outcome: 'ok', result: null })
  expect(api.verdictOf('put', answered(421))).toMatchObject({ outcome: 'fail' })
  expect(api.verdictOf('put', answered(500))).toMatchObject({ outcome: 'unknown' })
  expect(api.redirectOf(answered(421))).toBe('elsewhere')
  expect(api.redirectOf(answered(500))).toBeNull()
})

it('fills in key and value in headers and patterns, where they match only themselves', () => {
  const named = describedApi({
    write: { ask: { ...http, headers: { 'x-key': 'k=${key}' } }, ok: '^200 stored ${key}=${value}$' },
    read: null,
    elsewhere: null,
  })
  const request = { op: 'put', key: 'a.b', value: '(1', expect: null, client: 'c', seq: 1 } as const
  expect(named.exchangeOf(request, false).headers).toMatchObject({ 'x-key': 'k=a.b' })
  expect(named.verdictOf('put', answered(200, 'stored a.b=(1'), request).outcome).toBe('ok')
  expect(named.verdictOf('put', answered(200, 'stored axb=(1'), request).outcome).toBe('unknown')
})

it('finishes a pattern that would backtrack for years', () => {
  const nested = describedApi({ write: { ask: http, ok: '^200 (\\w+\\s?)*$' }, read: null, elsewhere: null })
  expect(nested.verdictOf('put', answered(200, `${'a'.repeat(200)}!`)).outcome).toBe('unknown')
})

const operation = (
  op: 'put' | 'get',
  key: string,
  value: string | null,
  startNs: number,
  more: Partial<OperationRecord> = {},
): OperationRecord => ({
  client: 'c',
  key,
  op,
  outcome: 'ok',
  ...(op === 'put' ? { value: value! } : { result: value }),
  intended_ns: startNs,
  start_ns: startNs,
  end_ns: startNs + 1,
  settled_ns: startNs + 1,
  censored: false,
  checked: true,
  node: 'n1',
  attempts: 1,
  ...more,
})
const readBack = (key: string, value: string | null): OperationRecord =>
  operation('get', key, value, 100, { client: READ_BACK })
const lost = (...operations: OperationRecord[]): (string | undefined)[] | null =>
  findUnreadWrites(operations)?.map(({ value }) => value) ?? null

it('finds the acknowledged writes that should have replaced the last value', () => {
  expect(
    lost(
      operation('put', 'a', '1', 0),
      operation('put', 'a', '2', 10),
      operation('put', 'a', '3', 20),
      readBack('a', '1'),
    ),
  ).toEqual(['2', '3'])
  expect(lost(operation('put', 'a', '1', 0), readBack('a', null))).toEqual(['1'])
  expect(lost(operation('put', 'a', '1', 0), operation('put', 'a', '2', 10), readBack('a', '2'))).toEqual([])
})

it('counts no write that the last value may have replaced', () => {
  const unanswered = operation('put', 'a', '1', 0, { outcome: 'unknown', end_ns: null })
  expect(lost(unanswered, operation('put', 'a', '2', 10), readBack('a', '1'))).toEqual([])
  expect(lost(operation('put', 'a', '1', 10), operation('put', 'a', '2', 10), readBack('a', '1'))).toEqual([])
})

it('knows nothing about lost writes if no key was read back', () => {
  expect(lost(operation('put', 'a', '1', 0))).toBeNull()
})

it('does not say that no write was lost while a written key could not be read back', () => {
  const { plan } = parsePlan(planWith('{ system: ./ours.yaml }'), noDescriptions)
  const lostWrites = (...ofB: OperationRecord[]) => {
    const operations = new Map([
      ['a', [operation('put', 'a', '1', 0), readBack('a', '1')]],
      ['b', [operation('put', 'b', '2', 0), ...ofB]],
    ])
    return judgeChecks(plan!, { operations, events: [], closing: { end: 'COMPLETED' } } as never, {
      budgetMs: 1_000,
      now: () => 0,
    }).results.lost_writes
  }
  expect([lostWrites(readBack('b', '2')), lostWrites(readBack('b', null)), lostWrites()]).toEqual([0, 1, undefined])
})
