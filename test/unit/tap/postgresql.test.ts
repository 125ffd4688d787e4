/** The reader of PostgreSQL's protocol, on written conversations. `integration/faults/postgresql` has real ones. */
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { protocols } from '../../../src-main/tap/protocols'
import { packet } from '../../../src-main/tap/protocols/postgresql/packets'
import { postgresql } from '../../../src-main/tap/protocols/postgresql/postgresql'
import { itReads, kindsAndTransactions, play, type Script, type Turn } from './reader-properties'

const up = (...packets: Buffer[]): Turn => ['caller', Buffer.concat(packets)]
const down = (...packets: Buffer[]): Turn => ['service', Buffer.concat(packets)]
const hex = (text: string): Buffer => Buffer.from(text, 'hex')

const [ASK_TLS, ASK_GSSAPI] = [hex('0000000804d2162f'), hex('0000000804d21630')]
const STARTUP = packet('-', '\0\x03\0\0user\0app\0\0').subarray(1)
const [SYNC, FLUSH, PARSED, BOUND, READY] = [packet('S'), packet('H'), packet('1'), packet('2'), packet('Z', 'I')]
const [COLUMNS, ROW] = [packet('T', '\0\0'), packet('D', '\0\x01\0\0\0\x06secret')]
const query = (text: string): Buffer => packet('Q', `${text}\0`)
const parse = (text: string, name = ''): Buffer => packet('P', `${name}\0${text}\0\0\0`)
const bind = (name = '', portal = ''): Buffer => packet('B', `${portal}\0${name}\0\0\0\0\x01\0\0\0\x06secret\0\0`)
const execute = (portal = ''): Buffer => packet('E', `${portal}\0\0\0\0\0`)
const extended = (text: string): Buffer => Buffer.concat([parse(text), bind(), packet('D', 'P\0'), execute()])
const done = (tag: string): Buffer => packet('C', `${tag}\0`)
const error = (code: string, severity = 'ERROR'): Buffer => packet('E', `S${severity}\0C${code}\0Msecret\0\0`)
const [NOTICE, NOTIFICATION] = [packet('N', 'SNOTICE\0\0'), packet('A', '\0\0\0\x01jobs\0secret\0')]
const [COPY_IN, DATA, COPIED] = [packet('G', '\0\0\0'), packet('d', 'secret\n'), packet('c')]

const LOGIN = [up(STARTUP), down(packet('R', '\0\0\0\0'), READY)]
const OPENINGS: Turn[][] = [
  LOGIN,
  [up(ASK_GSSAPI), down(Buffer.from('N')), up(ASK_TLS), down(Buffer.from('N')), ...LOGIN],
  [up(STARTUP), down(packet('R', '\0\0\0\x03')), up(packet('p', 'secret\0')), LOGIN[1]!],
]

const EXCHANGES: Record<string, Script> = {
  'a simple query': {
    turns: [up(query("select 'secret'")), down(COLUMNS, ROW, NOTICE, ROW, done('SELECT 2'), READY)],
    calls: ['SELECT ?'],
  },
  'several statements in one query': {
    turns: [up(query('BEGIN; DELETE FROM t; COMMIT')), down(done('BEGIN'), done('DELETE 0'), done('COMMIT'), READY)],
    calls: ['BEGIN; DELETE FROM t; COMMIT → empty'],
  },
  'an error after the first rows': {
    turns: [up(query('SELECT 1 / a FROM t')), down(COLUMNS, ROW, error('22012'), READY)],
    calls: ['SELECT ? / a FROM t → 22012'],
  },
  'an error of the commit that follows a statement': {
    turns: [up(extended('DELETE FROM t'), SYNC), down(PARSED, BOUND, done('DELETE 1'), error('40001'), READY)],
    calls: ['DELETE FROM t → 40001'],
  },
  'a statement that is prepared once': {
    turns: [
      ...[up(parse('SELECT $1', 's1'), FLUSH), down(PARSED)],
      ...[up(bind('s1'), execute(), SYNC), down(BOUND, ROW, done('SELECT 1'), READY)],
      ...[up(bind('s1'), execute(), packet('C', 'Ss1\0'), SYNC), down(BOUND, done('SELECT 0'), packet('3'), READY)],
      ...[up(bind('s1'), execute(), SYNC), down(error('26000'), READY)],
    ],
    calls: ['SELECT ?', 'SELECT ? → empty', 'EXECUTE ? → 26000'],
  },
  'a pipeline that skips to its Sync after an error': {
    turns: [
      up(...['BEGIN', 'DELETE FROM a', 'DELETE FROM b', 'COMMIT'].map(extended), SYNC, extended('ROLLBACK'), SYNC),
      down(PARSED, BOUND, done('BEGIN'), PARSED, BOUND, error('40P01'), READY, PARSED, BOUND, done('ROLLBACK'), READY),
    ],
    calls: ['BEGIN', 'DELETE FROM a → 40P01', 'DELETE FROM b → SKIPPED', 'COMMIT → SKIPPED', 'ROLLBACK'],
  },
  'an error of Parse that overtakes its Execute': {
    turns: [up(parse('SELECT x')), down(error('42703')), up(bind(), execute(), SYNC), down(READY)],
    calls: ['SELECT x → 42703'],
  },
  'a Parse that fails alone': { turns: [up(parse('SELECT x'), SYNC), down(error('42703'), READY)], calls: [] },
  'a portal that is read in parts': {
    turns: [
      ...[up(parse('TABLE t'), bind('', 'c'), execute('c'), FLUSH), down(PARSED, BOUND, ROW, packet('s'))],
      ...[up(execute('c'), FLUSH), down(ROW, done('SELECT 1')), up(SYNC), down(READY)],
    ],
    calls: ['TABLE t', 'TABLE t'],
  },
  'COPY in a simple query': {
    turns: [up(query('COPY t FROM STDIN')), down(COPY_IN), up(DATA, COPIED), down(done('COPY 1'), READY)],
    calls: ['COPY t FROM STDIN'],
  },
  'COPY with a Sync that the server ignores': {
    turns: [
      ...[up(extended('COPY t FROM STDIN'), SYNC), down(PARSED, BOUND, COPY_IN)],
      ...[up(DATA, COPIED, SYNC), down(done('COPY 1'), READY)],
    ],
    calls: ['COPY t FROM STDIN'],
  },
  'COPY that fails on its way': {
    turns: [
      ...[up(extended('COPY t FROM STDIN'), SYNC), down(PARSED, BOUND, COPY_IN), up(DATA), down(error('22P02'))],
      ...[up(DATA, COPIED, SYNC), down(READY)],
    ],
    calls: ['COPY t FROM STDIN → 22P02'],
  },
  'COPY to the caller': {
    turns: [up(query('COPY t TO STDOUT')), down(packet('H', '\0\0\0'), DATA, COPIED, done('COPY 1'), READY)],
    calls: ['COPY t TO STDOUT'],
  },
  'a COMMIT that rolls back': {
    turns: [up(query('COMMIT')), down(done('ROLLBACK'), READY)],
    calls: ['COMMIT → empty'],
  },
  'an empty query': { turns: [up(query('')), down(packet('I'), READY)], calls: [';'] },
  'a notification': { turns: [down(NOTIFICATION, NOTICE)], calls: [] },
}

describe('PostgreSQL', () => {
  it.each(Object.entries(EXCHANGES))('reads %s', (_name, { turns, calls }) => {
    expect(play(protocols, [...LOGIN, ...turns, ...turns]).calls).toEqual([...calls, ...calls])
  })

  function* flood(times: number, first: Turn[], turnsOf: (index: number) => Turn[]): Iterable<Turn> {
    yield* [...LOGIN, ...first]
    for (let index = 0; index < times; index++) yield* turnsOf(index)
  }
  const megabyte = (): Buffer => Buffer.alloc(2 ** 20, 'a')

  itReads(postgresql, {
    scripts: fc
      .tuple(fc.constantFrom(...OPENINGS), fc.array(fc.constantFrom(...Object.values(EXCHANGES))))
      .map(([opening, all]) => ({
        turns: [...opening, ...all.flatMap(({ turns }) => turns), up(packet('X'))],
        calls: all.flatMap(({ calls }) => calls),
      })),
    floods: {
      'a huge statement': () => flood(100, [up(hex('5130000000'))], () => [['caller', megabyte()]]),
      'a huge row': () => flood(100, [up(query('TABLE t')), down(hex('4430000000'))], () => [['service', megabyte()]]),
      'statements that are never closed': () =>
        flood(200_000, [], (index) => [up(parse('TABLE t', `statement ${index}`))]),
      'long statements that are never closed': () =>
        flood(600, [], (index) => [up(parse(`TABLE ${`${'a'.repeat(60)} `.repeat(1_000)}`, `statement ${index}`))]),
      'statements that all differ': () =>
        flood(20_000, [], (index) => [up(parse(`SELECT '${'a'.repeat(2_000)}${index}'`))]),
      'Syncs that are never answered': () => flood(1_000, [], () => [['caller', Buffer.alloc(5_000, SYNC)]]),
    },
  })

  it('passes on in one write what has arrived together', () => {
    const turns = [...LOGIN, up(extended('TABLE t'), SYNC), down(PARSED, BOUND, COLUMNS, ROW, done('SELECT 1'), READY)]
    for (const isHolding of [false, true]) {
      const { passed } = play(protocols, turns, { isHolding })
      expect([passed.caller.length, passed.service.length]).toEqual([2, 2])
    }
  })

  it('records a login only if it fails', () => {
    expect(play(protocols, [up(STARTUP), down(error('53300', 'FATAL'))]).calls).toEqual(['LOGIN → 53300'])
    const waiting = play(protocols, [up(STARTUP)])
    const asked = play(protocols, OPENINGS[2]!.slice(0, 2))
    for (const { filter } of [waiting, asked]) filter.callerClosed('reset')
    expect([waiting.calls, asked.calls]).toEqual([['LOGIN → given-up'], []])
  })

  it('follows the setting that changes what a backslash means', () => {
    const setting = down(packet('S', 'standard_conforming_strings\0off\0'))
    const turns = [up(query("SELECT 'a\\' secret \\''")), down(done('SELECT 1'), READY)]
    expect(play(protocols, [...LOGIN, setting, ...turns]).calls).toEqual(['SELECT ?'])
  })
})

describe('a connection of unknown protocol', () => {
  const text = (value: string): Buffer => Buffer.from(value, 'latin1')
  const hello = hex('160301020001')

  it.each<[string, Turn[], string[]]>([
    ['a request to cancel', [up(hex('0000001004d2162e0000000100000002'))], []],
    ['TLS', [up(hello), down(hello)], ['tls']],
    ['TLS that PostgreSQL has agreed to', [up(ASK_TLS), down(text('S')), up(hello), down(hello)], ['tls']],
    ['HTTP/2', [up(text('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'))], ['other']],
    ['TLS within AMQP 1.0', [up(text('AMQP\x02\x01\0\0'))], ['other']],
    ['Kafka', [up(hex('000000230012000300000001'))], ['other']],
    ['Kafka without a request for versions', [up(hex('000000230003000100000001'))], ['other']],
    ['lines that look like commands of Redis', [up(text('GET key\n')), down(text('value\n'))], ['other']],
    ['a mail server', [down(text('220 ready\r\n')), up(text('EHLO a\r\n'))], ['other']],
  ])('passes each byte at once, and has no calls, with %s', (_name, turns, unread) => {
    for (const size of [1, Infinity]) {
      const played = play(protocols, turns, { sizes: [size], isHolding: true })
      expect(played).toMatchObject({ calls: [], unread })
      expect(played.sent().caller).toEqual(
        Buffer.concat(turns.flatMap(([from, bytes]) => (from === 'caller' ? [bytes] : []))),
      )
    }
  })

  it.each<[string, Turn[]]>([
    ['an upgrade to WebSocket', [up(text('GET / HTTP/1.1\r\n\r\n')), down(text('HTTP/1.1 101 Switching\r\n\r\n'))]],
    ['an answer that is not HTTP', [up(text('GET / HTTP/1.1\r\n\r\n')), down(text('value\n'))]],
    ['an answer that is not of PostgreSQL', [up(STARTUP), down(text('value\n'))]],
  ])('counts as unread after %s, and shows a wait that is given up', (_name, turns) => {
    const { filter, unread, waits } = play(protocols, [...turns, up(text('question'))])
    const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(process.hrtime.bigint() + 10n ** 9n)
    onTestFinished(() => clock.mockRestore())
    filter.callerClosed('end')
    expect({ unread, waits }).toMatchObject({ unread: ['other'], waits: [{ ending: 'given-up' }] })
  })

  it('is recognized as HTTP, however its first line is split', () => {
    const turns = [up(text('POST /charges HTTP/1.1\r\n\r\n')), down(text('HTTP/1.1 204 No Content\r\n\r\n'))]
    for (const size of [1, 3, Infinity])
      expect(play(protocols, turns, { sizes: [size] }).calls).toEqual(['POST /charges → 204'])
  })
})

it('says which transaction a statement is in, by its text and by what the server reports', () => {
  const expected = [
    ['BEGIN', 'T', 'transaction 1'],
    ['TABLE t', 'T', 'read 1'],
    ['COMMIT AND CHAIN', 'T', 'transaction 1'],
    ['DELETE FROM t; COMMIT', 'I', 'write 2'],
    ['DELETE FROM t', 'I', 'write'],
    ['SET jit = off; BEGIN', 'T', 'housekeeping'],
    ['ROLLBACK WORK TO SAVEPOINT a', 'T', 'housekeeping 3'],
    ['ROLLBACK TRANSACTION TO a', 'T', 'housekeeping 3'],
    ['ROLLBACK', 'I', 'transaction 3'],
    ['DISCARD ALL', 'I', 'housekeeping'],
  ] as const
  const turns = expected.flatMap(([text, status]) => [up(query(text)), down(done('DONE'), packet('Z', status))])
  const { records } = play([postgresql], [...LOGIN, ...turns])
  expect(kindsAndTransactions(records)).toEqual(expected.map(([, , facts]) => facts))
})

it('keeps a transaction open if an earlier statement is answered after its BEGIN was sent', () => {
  const inTransaction = [done('DONE'), packet('Z', 'T')]
  const { records } = play(
    [postgresql],
    [
      ...[...LOGIN, up(query('TABLE t'), query('BEGIN')), down(done('DONE'), READY)],
      ...[up(query('DELETE FROM t')), down(...inTransaction, ...inTransaction)],
    ],
  )
  expect(kindsAndTransactions(records)).toEqual(['read', 'transaction 1', 'write 1'])
})
