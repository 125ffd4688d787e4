/** The sequence diagram of a request. */
import { expect, it } from 'vitest'
import { sequenceOf } from '@shared/result/charts/sequence'
import { sequenceLines, sequenceSvg } from '@shared/result/charts/sequence-drawing'
import type { ShownCall, ShownSending } from '@shared/run/figures/effects'

const call = (at_ms: number, link: string, name: string, more: Partial<ShownCall> = {}): ShownCall => ({
  ...{ link, call: name, nth: 1, at_ms, took_ms: 0.5, arrived: true, answered: true },
  ...more,
})
const sending = (calls: ShownCall[], more: Partial<ShownSending> = {}): ShownSending => ({
  ...{ calls, outcome: 'ok', status: 201, took_ms: 500, effects: [] },
  ...more,
})
const textsOf = (calls: ShownCall[]): string[] => sequenceOf('', 'order', sending(calls)).rows.map(({ text }) => text)

it('shows a lost answer after the calls that it has caused, and a worker’s call when it is answered', () => {
  const calls = [
    call(-900, 'mailer->queue', 'BRPOP jobs', { took_ms: 1_500 }),
    call(10, 'web->pay', 'POST /charges', { took_ms: 20, answered: false, fault: 'lost-answer' }),
    call(20, 'pay->db', 'INSERT'),
    call(40, 'web->pay', 'POST /charges', { status: 201 }),
  ]
  expect(sequenceLines(sequenceOf('Calls', 'order', sending(calls)))).toEqual([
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
  expect(sequenceLines(sequenceOf('', 'order', first, sending([], { took_ms: 10 }))).slice(3)).toEqual([
    '10 ms  │    ├───>│  COMMIT',
    '20 ms  │    ✕╌╌╌╌┤  web is killed before it gets the answer',
    '30 ms  │ ✕╌╌┤    │  no good answer',
    '       ═══════════  The user tries again',
    ' 0 ms  ├───>│    │  order',
    '10 ms  │<╌╌╌┤    │  success (201)',
  ])
})

it('folds long runs of statements, but neither the broken call, its repetition, nor an error', () => {
  const reads = (from: number): ShownCall[] => [0, 1, 2, 3, 4, 5].map((i) => call(from + i, 'web->db', `S${from + i}`))
  const broken = call(20, 'web->db', 'UPDATE', { arrived: false, answered: false, fault: 'lost-call' })
  const others = [call(32.5, 'web->db', 'UPDATE'), call(42.5, 'web->db', 'COMMIT', { status: '40001' })]
  expect(textsOf([...reads(10), broken, ...reads(30), ...reads(40), ...others])).toEqual([
    ...['order', 'S10', '… 4 more calls', 'S15', 'UPDATE never arrives', 'S30', 'S31', 'S32', 'UPDATE'],
    ...['S33', '… 4 more calls', 'S42', 'COMMIT → 40001', 'S43', 'S44', 'S45', 'success (201)'],
  ])
})

it('folds hundreds of calls that alternate between links', () => {
  const calls = Array.from({ length: 300 }, (_, i) => call(i, i % 2 ? 'web->db' : 'web->cache', `C${i}`))
  expect(textsOf(calls)).toEqual(['order', 'C0', '… 298 more calls', 'C299', 'success (201)'])
})

it('keeps the name of a call as text, and within the line', () => {
  const name = `SELECT <script>" ${'column, '.repeat(200)}FROM t`
  const sequence = sequenceOf('', 'order', sending([call(1, 'web->db', name)]))
  expect(sequenceSvg(sequence).text).not.toContain('<script>')
  const [, , , line] = sequenceLines(sequence, 80)
  expect(line).toMatch(/SELECT.*….*FROM t$/)
  expect(line!.length).toBeLessThanOrEqual(80)
})
