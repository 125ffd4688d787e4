/** What counts as a change between two measurements of timeouts. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { blocksOf } from '@shared/result/document'
import { compareRuns, describeSideBySide } from '@shared/result/studies/side-by-side'
import { findChanges } from '@shared/result/timeouts/changes'
import { comparableTimeouts } from '@shared/timeouts/comparable'
import type { CallTimeouts, IdleConnections, Reaction, TimeoutFlag, Timeouts, Wait } from '@shared/timeouts/timeouts'
import { readEarlierTimeouts } from '../../../src-main/cli/earlier-timeouts'
import { after, flag, link, measured, noneWithin, runWith, tries } from './timeouts'

const changes = (before: Timeouts, now: Timeouts): string[] =>
  findChanges(before, now).map((one) => `${one.link} ${one.what}: ${one.before} → ${one.after}`)
const waiting = (answer: Wait, ...flags: TimeoutFlag[]): Timeouts => measured([link('web->api', answer)], { flags })

describe('a timeout', () => {
  it.each([
    ['a busy computer', 300, 440],
    ['5 %', 30_000, 31_400],
    ['a tick of 500 ms', 1_010, 1_495],
  ])('has not changed if %s explains the difference', (_, before, now) => {
    expect(changes(waiting(after(before)), waiting(after(now)))).toEqual([])
  })

  it.each([
    [300, 600],
    [2_000, 1_000],
    [30_000, 25_000],
  ])('has changed from %i to %i ms', (before, now) => {
    expect(findChanges(waiting(after(before)), waiting(after(now)))).toMatchObject([
      { kind: 'timeout', of: 'answer', call: 'GET /item' },
    ])
  })

  it('for the whole call has no tick, and is one change for all its waits', () => {
    const whole = (ms: number) =>
      measured([link('web->api', after(ms), { waits: { connect: after(ms), stall: after(ms), trickle: after(ms) } })])
    expect(changes(whole(1_000), whole(1_500))).toEqual(['web->api Timeout (answer): 1 s → 1.50 s'])
  })

  it('that only the longer watch could see is no change, and neither are the flags that follow from it', () => {
    const short = waiting(noneWithin(4_000), flag('no-timeout', 'web->api'))
    const long = waiting(after(15_000), flag('inner-timeout', 'web->api'))
    expect([...changes(short, long), ...changes(long, short)]).toEqual([])
  })

  it('further out that has grown ends a flag, although it had canceled the inner call', () => {
    const inner = (silence: Reaction) => link('api->db', after(1_300), { after: { silence } })
    const flags = [flag('inner-timeout', 'api->db', { outer: 'web->api' })]
    const before = measured([link('web->api', after(600)), inner(tries(1, 0, { cut_short: 'canceled' }))], { flags })
    const now = measured([link('web->api', after(2_000)), inner(tries(1))])
    expect(changes(before, now)).toContain('api->db Inner wait too long: flagged → not flagged')
  })

  it('that is gone is a change, with its flag', () => {
    expect(changes(waiting(after(15_000)), waiting(noneWithin(35_000), flag('no-timeout', 'web->api')))).toEqual([
      'web->api Timeout (answer): 15 s → none within 35 s',
      'web->api No timeout seen: not flagged → flagged',
    ])
  })

  it('of a store is compared although another statement stands for it', () => {
    const store = (call: string, ms: number) =>
      measured([link('web->db', after(ms), { call }, { protocol: 'postgresql' })])
    expect(changes(store('SELECT a', 2_000), store('SELECT b', 2_000))).toEqual([])
    expect(changes(store('SELECT a', 2_000), store('SELECT b', 5_000))).toHaveLength(1)
  })
})

it('compares attempts, and a lower bound only with a smaller count', () => {
  const retrying = (reset: Reaction) => measured([link('web->api', after(500), { after: { reset } })])
  const atLeast = (attempts: number) => retrying(tries(attempts, 0, { cut_short: 'still-trying' }))
  expect(changes(retrying(tries(3)), retrying(tries(1)))).toEqual(['web->api Attempts after a reset: 3 → 1'])
  expect(changes(retrying(tries(3)), atLeast(32))).toEqual(['web->api Attempts after a reset: 3 → ≥ 32'])
  expect([...changes(retrying(tries(3)), atLeast(2)), ...changes(atLeast(20), atLeast(32))]).toEqual([])
})

it('compares who closes idle connections, as far as both have watched', () => {
  const idle = (closed_by: IdleConnections['closed_by'], after_ms: number) =>
    measured([link('web->api', after(500), {}, { idle: { closed_by, after_ms } })])
  expect(changes(idle('caller', 4_000), idle('server', 5_000))).toHaveLength(1)
  expect(changes(idle('neither', 35_000), idle('server', 5_000))).toHaveLength(1)
  expect(changes(idle('neither', 3_000), idle('server', 5_000))).toEqual([])
})

it('finds a new idle race, and another idle time of the same side', () => {
  const idle = (closed_by: IdleConnections['closed_by'], after_ms: number, more = {}, ...flags: TimeoutFlag[]) =>
    measured([link('web->api', after(500), {}, { idle: { closed_by, after_ms, ...more } })], { flags })
  const safe = comparableTimeouts.parse(idle('server', 5_000, { is_discarded: true })) as Timeouts
  expect(changes(safe, idle('server', 5_000, {}, flag('idle-race', 'web->api')))).toEqual([
    expect.stringContaining('Idle connections'),
    'web->api Idle race: not flagged → flagged',
  ])
  expect(changes(idle('server', 5_000), idle('server', 6_000))).toEqual([])
  expect(changes(idle('server', 5_000), idle('server', 2_000))).toHaveLength(1)
  expect(changes(idle('caller', 5_000), idle('caller', 9_000))).toEqual([])
  expect(changes(idle('caller', 4_000), idle('caller', 30_000))).toHaveLength(1)
})

it('compares the reads and the writes of a store each with their own kind', () => {
  const [read] = link('web->db', after(500), { call: 'SELECT a' }).calls
  const write = (wait: Wait) => link('web->db', wait, { call: 'INSERT a', kind: 'write' }).calls[0]!
  const store = (calls: CallTimeouts[], ...flags: TimeoutFlag[]) =>
    measured([link('web->db', after(500), {}, { protocol: 'postgresql', calls })], { flags })
  const before = store([read!, write(after(2_000))])
  expect(changes(before, store([write(after(2_000)), read!]))).toEqual([])
  expect(changes(before, store([read!, write(noneWithin(35_000))], flag('no-timeout', 'web->db')))).toEqual([
    'web->db Timeout (answer): 2 s → none within 35 s',
    'web->db No timeout seen: not flagged → flagged',
  ])
})

it('does not take what is no longer measured for fixed', () => {
  const retrying = (reset: Reaction, ...flags: TimeoutFlag[]) =>
    measured([link('web->api', after(500), { after: { reset } })], { flags })
  expect(
    changes(retrying(tries(3), flag('repeated-write', 'web->api')), retrying(tries(1, 0, { attempts: null }))),
  ).toEqual(['web->api Attempts after a reset: 3 → not measured', 'web->api Repeated write: flagged → not measured'])

  const inner = link('api->db', after(1_300))
  const flags = [flag('inner-timeout', 'api->db', { outer: 'web->api' })]
  const withoutOuter = measured([inner], { not_measured: [{ link: 'web->api', sentence: '' }] })
  expect(changes(measured([link('web->api', after(600)), inner], { flags }), withoutOuter)).toContain(
    'api->db Inner wait too long: flagged → not measured',
  )
})

it('names flags, links and routes that are new, gone or no longer measured', () => {
  const [a, b, c] = ['web->a', 'web->b', 'web->c'].map((name) => link(name, after(500)))
  const before = measured([a!, b!, c!], { flags: [flag('repeated-write', 'web->a')] })
  const now = measured([link('web->a', after(500), { call: 'GET /v2' })], {
    not_measured: [{ link: 'web->b', sentence: '' }],
  })
  expect(changes(before, now)).toEqual([
    'web->a Route: absent → measured',
    'web->a Route: measured → absent',
    'web->a Repeated write: flagged → not flagged',
    'web->b Link: measured → not measured',
    'web->c Link: measured → absent',
  ])
})

it('opens two runs side by side with their changes, unless one is invalid', () => {
  const [before, now] = [runWith(waiting(after(300))), runWith(waiting(after(900)))]
  const blocks = blocksOf(describeSideBySide([before, now], noDescriptions))
  expect(blocks[0]).toMatchObject({ headline: '1 change' })
  expect(blocks.find(({ kind }) => kind === 'table')).toMatchObject({
    rows: [['web->api', 'GET /item', 'Timeout (answer)', '300 ms', '900 ms']],
  })
  const invalid = runWith(waiting(after(900)), { valid: false })
  expect(compareRuns([before, invalid], noDescriptions)).not.toHaveProperty('timeout_changes')
})

describe('the file of --against', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-against-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const read = (content: string | Buffer) => {
    writeFileSync(join(folder, 'earlier.json'), content)
    return readEarlierTimeouts(join(folder, 'earlier.json'))
  }
  const timeouts = waiting(after(300))
  const { report } = runWith(timeouts)
  const windows = `\uFEFF${JSON.stringify(report, null, 2).replaceAll('\n', '\r\n')}`

  it.each([
    ['a report with a byte order mark and CRLF', windows],
    ['the same in UTF-16', Buffer.from(windows, 'utf16le')],
    ['the output of --json', JSON.stringify({ end: 'COMPLETED', valid: true, ...timeouts })],
  ])('may be %s', async (_, content) => {
    expect(findChanges(await read(content), timeouts)).toEqual([])
  })

  it.each([
    ['{', /could not read/],
    ['null', /is not a result of/],
    [JSON.stringify({ ...report, timeouts: undefined }), /is not a result of/],
    [
      JSON.stringify(report).replace('"ms":300', '"ms":"300"'),
      /no valid value at links\[0\]\.calls\[0\]\.waits\.answer\.ms/,
    ],
    [JSON.stringify({ ...report, end: 'CANCELED' }), /ended early/],
  ])('is refused with a reason (%#)', (content, reason) => expect(read(content)).rejects.toThrow(reason))
})
