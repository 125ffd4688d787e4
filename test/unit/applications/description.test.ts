/** Descriptions of systems: what is read, how placeholders are filled in, and what the errors say. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { inRoot } from '../../../src-main/setup/places.mjs'
import type { Description } from '../../../src-shared/descriptions/description'
import { parseDescription } from '../../../src-shared/descriptions/parse'
import { fieldOf } from '../../../src-shared/descriptions/sections/settings'
import { parseCommand } from '../../../src-shared/descriptions/texts/command'
import { fill, patternFor, type PlaceholderContext } from '../../../src-shared/descriptions/texts/placeholders'

const valid = `
system: 1
name: Orders
nodes: [n1, n2, lb]
ports: [http, raft]
settings: { timeout: 1500ms, cache: 16MiB, replicas: 2, durable: true, mode: [async, sync] }
values:
  peers: { others: "\${id}=\${raft.public}" }
  leads: { n1: "", else: "--join \${n1.raft.public}" }
env: { PORT: "\${http.port}" }
run:
  api: { lb: haproxy -f lb.cfg, else: './server --name "a b" \${leads} --peers \${peers} --t \${timeout.s} \${cache.bytes}' }
client:
  write: { http: "PUT /kv/\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /kv/\${key}", ok: "^200 (.*)$" }
`

function described(text: string): Description {
  const { description, problems } = parseDescription(text)
  expect(problems).toEqual([])
  return description!
}

const contextOf = (description: Description): PlaceholderContext => ({
  description,
  home: '/home/orders',
  settings: Object.fromEntries(Object.entries(description.settings).map(([name, { text }]) => [name, text])),
  places: description.nodes.map((id, index) => ({
    id,
    dir: `/lab/${id}`,
    ports: { http: { own: 8001 + index, public: 8101 + index }, raft: { own: 9001 + index, public: 9101 + index } },
  })),
})

it.each(readdirSync(inRoot('resources', 'systems')).filter((name) => name.endsWith('.yaml')))(
  '%s ships without problems',
  (name) => {
    expect(parseSystem(readFileSync(inRoot('resources', 'systems', name), 'utf8')).problems).toEqual([])
  },
)

it('fills in ports, settings with their units, and values for each node', () => {
  const description = described(valid)
  const context = contextOf(description)
  expect(parseCommand(description.run['api']!.others!, context, 'n2')).toEqual([
    './server',
    '--name',
    'a b',
    '--join 127.0.0.1:9101',
    '--peers',
    'n1=127.0.0.1:9101,lb=127.0.0.1:9103',
    '--t',
    '1.5',
    '16777216',
  ])
  expect(parseCommand(description.run['api']!.others!, context, 'n1').slice(0, 4)).toEqual([
    './server',
    '--name',
    'a b',
    '--peers',
  ])
  expect(fill('${id} ${number} ${dir} ${home} ${timeout} ${cache} ${mode} ${durable} ${n1.http}', context, 'n2')).toBe(
    'n2 2 /lab/n2 /home/orders 1500ms 16MiB async true 127.0.0.1:8001',
  )
})

it('matches filled-in values of a pattern literally', () => {
  const pattern = patternFor('^200 ${value}$', contextOf(described(valid)), 'n1', { value: 'a.b(c' })
  expect(pattern.test('200 a.b(c')).toBe(true)
  expect(pattern.test('200 axb(c')).toBe(false)
})

it('takes the type of a setting from its default', () => {
  const { settings } = described(valid)
  expect(Object.values(settings).map(({ kind }) => kind)).toEqual(['duration', 'size', 'integer', 'flag', 'choice'])
  expect(fieldOf('timeout', settings['timeout']!).initial).toBe(1500)
})

/** Replaces a text of the valid description, and returns the first error. */
function errorWith(from: string, to: string): string {
  expect(valid).toContain(from)
  const {
    description,
    problems: [first],
  } = parseDescription(valid.replace(from, to))
  expect(description).toBeNull()
  return `${first!.line}:${first!.column} ${first!.path}: ${first!.message} (${first!.suggestion})`
}

it.each([
  [
    'an unknown version',
    'system: 1',
    'system: 2',
    '2:9 system: "2" is not a known version of a system description: only 1 is (1)',
  ],
  [
    'a plan',
    'system: 1',
    'faultline: 1',
    '1:1 : this is a plan, not a system description: a plan names its description in `cluster.system` (see `faultline handbook systems`) (null)',
  ],
  ['a misspelt key', 'ports:', 'port:', '5:1 port: unknown key "port" (ports)'],
  [
    'a misspelt placeholder',
    '${http.port}',
    '${htp.port}',
    '10:14 env.PORT: ${htp.port} has no value: there is no such port, setting or value (${http.port})',
  ],
  [
    'a placeholder of a later value',
    '"${id}=${raft.public}"',
    '"${leads}"',
    '8:20 values.peers.others: ${leads} has no value: there is no such port, setting or value (null)',
  ],
  [
    'a placeholder without quotes',
    'body: "${value}"',
    'body: ${value}',
    '14:42 : ${value} is not quoted, and YAML would read the braces as syntax ("${value}")',
  ],
  [
    'free text as a setting',
    'mode: [async, sync]',
    'mode: async',
    '6:78 settings.mode: "async" is neither a duration, a size, a whole number, true nor false. For a word, list the words to choose from ([async, OTHER])',
  ],
  [
    'a path without a method',
    '"GET /kv/${key}"',
    '"/kv/${key}"',
    '15:17 client.read.http: "/kv/${key}" is not a method and a path (GET /kv/${key})',
  ],
  [
    'a pattern without a value',
    '"^200 (.*)$"',
    '"^200"',
    '15:39 client.read.ok: the pattern has no group in parentheses for the value that was read ("^200 (.*)$")',
  ],
  [
    'a broken pattern',
    '"^200 (.*)$"',
    '"^200 (.*$"',
    '15:39 client.read.ok: this is not a valid regular expression: /^200 (.*$/s: Unterminated group (null)',
  ],
  [
    'a line end in single quotes',
    'http: "GET /kv/${key}"',
    "send: 'GET ${key}\\r\\n'",
    '15:17 client.read.send: outside double quotes, a line end such as \\r is sent as a backslash and a letter ("GET ${key}\\r\\n")',
  ],
  ['a node that does not exist', '{ lb: haproxy', '{ lbb: haproxy', '12:10 run.api.lbb: unknown key "lbb" (lb)'],
])('explains %s', (_what, from, to, message) => {
  expect(errorWith(from, to)).toBe(message)
})
