/** Which line of a stack trace is quoted. The files in `stack-traces/` are the output of real programs, with shorter paths. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Effects } from '@shared/call-by-call/effects'
import type { Plan } from '@shared/plan/plan'
import type { Attempt } from '@shared/run/records/attempt'
import type { ProcessLine } from '@shared/run/records/logs'
import type { Round } from '@shared/run/records/round'
import type { Timeouts } from '@shared/timeouts/timeouts'
import {
  lastOf,
  newTraces,
  withTracesOfAttempts,
  withTracesOfRounds,
} from '../../../src-main/judge/services/logged-traces'

const plan = { cluster: { services: ['web', 'api'].map((name) => ({ name, nodes: [name] })) } } as Plan

/** The records have two spaces for each tab. */
const linesOf = (text: string, atMs = 0, process = 'api'): ProcessLine[] =>
  text.split('\n').map((line) => ({ atMs, process, text: line.replaceAll('\t', '  ').slice(0, 500) }))
const printed = (name: string): string => readFileSync(join(import.meta.dirname, 'stack-traces', `${name}.txt`), 'utf8')
const quoted = (text: string) => lastOf(newTraces(plan, linesOf(`listening\n${text}\nGET / 200`), []))

it.each([
  ['python', /^json.decoder.JSONDecodeError: Expecting/, 'shop/orders.py:3', 'return json.loads(answer)["price"]'],
  ['flask', /^requests.exceptions.ReadTimeout: /, 'shop/app.py:7', 'return requests.get(PRICES, timeout=0.2).text'],
  ['node', /^TypeError: Cannot read properties of undefined/, 'shop/orders.mjs:2', 'return answer.item.price'],
  ['node-json', /^SyntaxError: Unexpected token/, 'shop/json.cjs:4', undefined],
  ['node-event', /^Error: read ECONNRESET$/, undefined, undefined],
  ['go', /^panic: runtime error: invalid memory address/, 'shop/main.go:12', undefined],
  ['go-http', /^panic serving .*nil pointer dereference$/, 'shop/main.go:12', undefined],
  ['java', /^java.lang.NumberFormatException: For input/, 'Orders.java:4', undefined],
  ['ruby', /unexpected token .*\(JSON::ParserError\)$/, 'shop/orders.rb:3', undefined],
  ['php', /^JsonException: Syntax error$/, 'shop/orders.php:4', undefined],
  ['dotnet', /^System.FormatException: The input string/, 'shop/Orders.cs:5', undefined],
])('%s: the error, and the innermost line of the application', (name, error, place, code) =>
  expect(quoted(printed(name))).toEqual({ service: 'api', error: expect.stringMatching(error), place, code }),
)

it('a handler that has recovered from a panic is not its place', () => {
  const text = printed('go-http').replace('/usr/local/go/src/net/http/server.go', '/srv/shop/recover.go')
  expect(quoted(text)!.place).toBe('shop/main.go:12')
})

it('the frames of frameworks are skipped, and so is a cause that has no others', () => {
  const text = `org.springframework.jdbc.CannotGetJdbcConnectionException: no connection
\tat org.springframework.jdbc.core.JdbcTemplate.query(JdbcTemplate.java:465) ~[spring-jdbc-6.1.2.jar!/:6.1.2]
\tat net.rare.Pool.take(Pool.java:9) ~[rare-pool-1.2.jar!/:1.2]
\tat com.example.Orders$$SpringCGLIB$$0.find(<generated>) ~[classes!/:1.0]
\tat com.example.Orders.find(Orders.java:31) ~[classes!/:1.0]
Caused by: java.net.ConnectException: Connection refused
\tat java.base/sun.nio.ch.Net.connect0(Native Method) ~[na:na]
\t... 9 common frames omitted`
  expect(quoted(text)).toMatchObject({ place: 'Orders.java:31', error: expect.stringMatching(/no connection$/) })
})

it.each([
  'error: connection lost\nretrying at 10:15:00',
  '2026/01/05 10:15:00 main.go:31: request failed',
  'Error: no file at /app/x.js:3',
  `Error: ${' at (('.repeat(80)}\n    at ${'( '.repeat(240)}`,
])('a line that only reports trouble is no trace (%#)', (text) => expect(quoted(text)).toBeUndefined())

describe('with one request at a time', () => {
  const trace = (atMs: number, error: string, process?: string) =>
    linesOf(`Error: ${error}\n    at f (/app/${error}.js:1:1)`, atMs, process)
  const at = (fromMs: number, tookMs: number) => ({ atNs: 1e9 + fromMs * 1e6, tookMs })
  const logsOf = (...lines: ProcessLine[][]) => ({ plan, lines: lines.flat(), loadStartNs: 1e9 })

  it('a finding gets the trace of its caller in its own attempts, if no control has logged it', () => {
    const attempts = [[], ['f'], [], ['f'], ['other']].map((faults, index) => ({
      ...{ kind: 'request', number: index + 1, faults, ...at(100 * index, 100) },
    })) as unknown as Attempt[]
    const effects = { findings: [{ attempts: [2, 4], faults: [{ link: 'api->db' }] }] } as unknown as Effects
    const lines = [trace(150, 'own'), trace(250, 'usual'), trace(350, 'usual'), trace(360, 'outer', 'web')]
    const { findings } = withTracesOfAttempts(effects, attempts, logsOf(...lines, trace(450, 'later')))
    expect(findings[0]!.logged).toEqual({ service: 'api', error: 'Error: own', place: 'app/own.js:1' })
  })

  it('a reaction gets the trace of its period, unless it may belong to another one', () => {
    const during = (from_ms: number, to_ms: number) => ({ period: { from_ms, to_ms } })
    const calls = [
      { link: 'api->db', after: { reset: during(100, 200), silence: during(100, 5_000) } },
      { link: 'api->pay', after: { error: during(300, 400), silence: during(150, 4_000) } },
    ]
    const rounds = [{ purpose: 'questions', ...at(100, 5_000) }] as Round[]
    const lines = [trace(50, 'usual'), trace(160, 'reset'), trace(350, 'usual'), trace(3_000, 'unclear')]
    const { links } = withTracesOfRounds({ links: [{ calls }] } as Timeouts, rounds, logsOf(...lines))
    const logged = links[0]!.calls.flatMap(({ after }) => Object.values(after).map((one) => one.logged?.error))
    expect(logged).toEqual(['Error: reset', undefined, undefined, undefined])
  })
})
