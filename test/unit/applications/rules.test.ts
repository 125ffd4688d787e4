/** Rules of a description for its settings and nodes, and an empty disk, as `plan check` applies them. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { parseDescription } from '@shared/descriptions/parse'
import { inRoot } from '../../../src-main/setup/places.mjs'

const withRules = (rules: string): string => `system: 1
name: Orders
support: [lb]
ports: [http]
settings: { ttl: 30s, wait: 10s, cache: 16MiB, replicas: 2, durable: true }
rules: ${rules}
run: { server: ./serve }
client: { write: { http: "PUT /\${key}/\${value}", ok: "^200" }, read: { http: "GET /\${key}", ok: "^200 (.*)$" } }
`
const shipped = (name: string): string => readFileSync(inRoot('resources', 'systems', `${name}.yaml`), 'utf8')

function check(description: string, cluster: string, rest = '') {
  const found = { description: parseDescription(description).description! }
  const plan = `faultline: 1\ntitle: t\ncluster: { system: ./ours.yaml, ${cluster} }\n${rest}`
  const { plan: parsed, problems } = parsePlan(plan, () => found)
  return { plan: parsed, errors: problems.filter(({ severity }) => severity === 'error').map(({ message }) => message) }
}

it.each([
  ['wait + 2 * wait <= ttl', 'settings: { ttl: 30000ms }', 'settings: { ttl: 29999ms }'],
  ['ttl > 1m + 0.5 × wait', 'settings: { ttl: 66s }', 'settings: { ttl: 65s }'],
  ['cache >= 1MiB', 'settings: { cache: 1024KiB }', 'settings: { cache: 1MB }'],
  ['replicas + 1 <= nodes', 'nodes: 3', 'nodes: 2'],
])('%s holds with %s, and not with %s', (rule, good, bad) => {
  const description = withRules(`["${rule}"]`)
  expect(check(description, good).errors).toEqual([])
  expect(check(description, bad).errors).toEqual([`Orders requires ${rule}`])
})

const SUMS = 'Each side is a sum (+) of these, which a number can multiply (2 * ttl)'

it.each([
  ['[ttl]', '"ttl" is not one comparison with <=, >=, ==, !=, <, >', 'nodes >= 3'],
  ['[1 < nodes < 5]', '"1 < nodes < 5" is not one comparison with <=, >=, ==, !=, <, >', 'nodes >= 3'],
  ['[tll >= 20s]', `"tll" is neither an amount nor a setting with numbers. ${SUMS}`, 'ttl'],
  ['[durable == 1]', `"durable" is neither an amount nor a setting with numbers. ${SUMS}`, null],
  ['[{ is: ttl >= 20 }]', 'the rule mixes durations, sizes and plain numbers', null],
])('refuses the rules %s', (rules, message, suggestion) => {
  expect(parseDescription(withRules(rules)).problems).toMatchObject([{ line: 6, message, suggestion }])
})

it('the systems that ship refuse what they cannot do, and say why', () => {
  expect(check(shipped('valkey-sentinel'), 'nodes: 2').errors).toEqual([
    expect.stringMatching(/nodes == 3: its quorum/),
  ])
  expect(check(shipped('postgresql-patroni'), 'settings: { ttl: 5s }').errors).toEqual([
    expect.stringMatching(/<= ttl: otherwise a healthy primary can lose its lock$/),
  ])
})

it('a node of a described system returns with an empty disk, without a change of members', () => {
  const timeline = 'timeline: [{ id: c, at: 1s, for: 4s, fault: crash, target: n2, disk: empty }]'
  const { plan, errors } = check(shipped('valkey-sentinel'), 'nodes: 3', timeline)
  expect(errors).toEqual([])
  expect(expand(plan!, 1).schedule[0]!.calls).toEqual([
    { method: 'SIGNAL', path: 'n2', body: 'SIGKILL' },
    { method: 'START', path: 'n2', body: { disk: 'empty' }, after_ms: 2000 },
  ])
})
