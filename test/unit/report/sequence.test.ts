/** The sequence diagram of a request. */
import { expect, it } from 'vitest'
import { type Sequence, sequenceOf } from '@shared/result/charts/sequence'
import { sequenceHtml, sequenceLines } from '@shared/result/charts/sequence-drawing'
import type { ShownCall, ShownSending } from '@shared/call-by-call/effects'

const call = (at_ms: number, link: string, name: string, more: Partial<ShownCall> = {}): ShownCall => ({
  ...{ link, call: name, nth: 1, at_ms, took_ms: 0.5, arrived: true, answered: true },
  ...more,
})
const sending = (calls: ShownCall[], more: Partial<ShownSending> = {}): ShownSending => ({
  ...{ calls, outcome: 'ok', status: 201, took_ms: 500, effects: [] },
  ...more,
})
const diagramOf = (first: ShownSending, repeat?: ShownSending): Sequence =>
  sequenceOf('Calls', { request: 'order', to: 'web', first, repeat }, 20)
const textsOf = (calls: ShownCall[]): string[] =>
  diagramOf(sending(calls)).rows.map(({ name, remark }) => `${name} ${remark}`.trim())

it('shows a lost answer after the calls that it has caused, and a worker’s call when it is answered', () => {
  const calls = [
    call(-900, 'mailer->queue', 'BRPOP jobs', { took_ms: 1_500 }),
    call(10, 'web->pay', 'POST /charges', { took_ms: 20, answered: false, fault: 'lost-answer' }),
    call(20, 'pay->db', 'INSERT'),
    call(40, 'web->pay', 'POST /charges', { status: 201 }),
  ]
  expect(sequenceLines(diagramOf(sending(calls)))).toEqual([
    'Calls',
    '        user web  pay  db   mailer queue',
    '  0 ms  ├───>│    │    │    │      │  order',
    ' 10 ms  │    ├───>│    │    │      │  POST /charges',
    ' 20 ms  │    │    ├───>│    │      │  INSERT',
    ' 30 ms  │    │ ✕╌╌┤    │    │      │  the answer is lost',
    ' 40 ms  │    ├───>│    │    │      │  POST /charges → 201',
    '500 ms  │<╌╌╌┤    │    │    │      │  success (201)',
    '600 ms  │    │    │    │    ├─────>│  BRPOP jobs',
  ])
})

it('shows a kill, the missing answer, and the user’s repeat', () => {
  const killed = [call(10, 'web->db', 'COMMIT', { took_ms: 10, answered: false, fault: 'kill-caller' })]
  const first = sending(killed, { outcome: 'unknown', status: null, took_ms: 30 })
  expect(sequenceLines(diagramOf(first, sending([], { took_ms: 10 }))).slice(3)).toEqual([
    '10 ms  │    ├───>│  COMMIT',
    '20 ms  │    ✕╌╌╌╌┤  web is killed before it gets the answer',
    '30 ms  │ ✕╌╌┤    │  no answer',
    '       ═══════════  The user tries again',
    ' 0 ms  ├───>│    │  order',
    '10 ms  │<╌╌╌┤    │  success (201)',
  ])
})

it('shows a restart after the user’s answer, and before the calls of the new process', () => {
  const calls = [call(10, 'web->pay', 'POST /charges', { fault: 'restart-callee' }), call(900, 'pay->db', 'SELECT')]
  const diagram = sequenceOf('Calls', { request: 'order', to: 'web', first: sending(calls), restarted: ['pay'] }, 20)
  expect(sequenceLines(diagram).slice(3)).toEqual([
    ' 10 ms  │    ├───>│    │  POST /charges',
    '500 ms  │<╌╌╌┤    │    │  success (201)',
    '500 ms  │    │    ✕    │  pay is killed and restarted',
    '900 ms  │    │    ├───>│  SELECT',
  ])
})

it('shows the error of a service after the call that has caused it', () => {
  const calls = [
    call(1, 'web->pay', 'POST /charges', { took_ms: 5, status: 500 }),
    call(2, 'pay->db', 'COMMIT', { status: '40001' }),
  ]
  expect(textsOf(calls)).toEqual(['order', 'POST /charges', 'COMMIT → 40001', 'error (500)', 'success (201)'])
})

it('sends the request to its service, even if another one makes the first call that can be read', () => {
  expect(diagramOf(sending([call(1, 'pay->db', 'COMMIT')])).lanes).toEqual(['user', 'web', 'pay', 'db'])
})

it('folds long runs of reads, but no change, broken call, repetition of it, or error', () => {
  const reads = (from: number): ShownCall[] => [0, 1, 2, 3, 4, 5].map((i) => call(from + i, 'web->db', `S${from + i}`))
  const others = [
    call(5, 'web->db', 'BEGIN', { transaction: true }),
    call(13.5, 'web->db', 'INSERT', { changing: true }),
    call(20, 'web->db', 'SELECT', { arrived: false, answered: false, fault: 'lost-call' }),
    call(32.5, 'web->db', 'SELECT'),
    call(42.5, 'web->db', 'COMMIT', { status: '40001' }),
  ]
  expect(textsOf([...reads(10), ...reads(30), ...reads(40), ...others])).toEqual([
    ...[
      'order',
      'BEGIN',
      '… 4 other calls',
      'INSERT',
      'S14',
      'S15',
      'SELECT never arrives',
      '… 3 other calls',
      'SELECT',
    ],
    ...['… 6 other calls', 'COMMIT → 40001', '… 3 other calls', 'success (201)'],
  ])
  expect(textsOf(reads(10))).toHaveLength(8)
})

it('folds housekeeping, also if it fails, unless a fault has hit it', () => {
  const housekeeping = (at: number, name: string, more: Partial<ShownCall> = {}): ShownCall =>
    call(at, 'web->cache', name, { housekeeping: true, ...more })
  const calls = [
    housekeeping(1, 'CLIENT SETINFO', { status: 'ERR' }),
    housekeeping(2, 'SELECT'),
    call(3, 'web->cache', 'GET cart:*'),
    housekeeping(4, 'PING', { arrived: false, answered: false, fault: 'lost-call' }),
    housekeeping(5, 'QUIT'),
  ]
  expect(textsOf(calls).slice(1, -1)).toEqual([
    '… 2 housekeeping calls',
    'GET cart:*',
    'PING never arrives',
    '… 1 housekeeping call',
  ])
  const alternating = Array.from({ length: 30 }, (_, i) => (i % 2 ? housekeeping(i, 'PING') : call(i, 'web->db', 'S')))
  expect(textsOf(alternating)).toEqual(['order', '… 30 other calls', 'success (201)'])
})

it('folds hundreds of calls that alternate between links, and counts their changes', () => {
  const calls = Array.from({ length: 300 }, (_, i) =>
    i % 2 ? call(i, 'web->db', `C${i}`, { changing: true }) : call(i, 'web->cache', `C${i}`),
  )
  expect(textsOf(calls)).toEqual(['order', '… 300 other calls, 150 of them with a change', 'success (201)'])
})

const COLUMNS = `${'name, '.repeat(200)}id`

it.each([
  [`SELECT ${COLUMNS} FROM users WHERE id = ?`, 'SELECT … FROM users WHERE id = ?'],
  [`INSERT INTO users (${COLUMNS}) VALUES (${'?, '.repeat(200)}?)`, 'INSERT INTO users (…) VALUES (…)'],
  [`UPDATE users SET ${'name = ?, '.repeat(99)}age = ? WHERE id = ?`, 'UPDATE users SET … WHERE id = ?'],
  [`GET /${'a'.repeat(200)}`, `GET /${'a'.repeat(41)}…`],
])('keeps the table and the fault of a long call within the line (%#)', (name, short) => {
  const lost = call(1, 'web->db', name, { arrived: false, answered: false, fault: 'lost-call' })
  const [, , , line] = sequenceLines(diagramOf(sending([lost])), 82)
  expect(line).toBe(`  1 ms  │    ├──✕ │  ${short} never arrives`)
})

it('keeps the names of calls and services as text', () => {
  const { text } = sequenceHtml(diagramOf(sending([call(1, 'web-><b>"', `SELECT <script>" ${'x'.repeat(200)}`)])))
  expect(text).not.toMatch(/<script>|<b>/)
  expect(text).toContain('title="SELECT &lt;script&gt;&quot; x')
})
