/** The readers of MySQL and Redis on seeded conversations. test/integration/tap has them with real drivers. */
import fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { mysql } from '../../../src-main/tap/protocols/mysql/mysql'
import { frame } from '../../../src-main/tap/protocols/mysql/packets'
import { redis } from '../../../src-main/tap/protocols/redis/redis'
import { itReads, kindsAndTransactions, play, type Script, type Turn } from './reader-properties'

/** a request, the reply to it, and the call that they make */
type Exchange = [request: Buffer, reply: Buffer, call: string]

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1')
const MEGABYTE = Buffer.alloc(2 ** 20, 'x')

/** Returns conversations that send these exchanges in pipelines. */
const scriptsOf = (opening: Turn[], exchanges: Exchange[]): fc.Arbitrary<Script> =>
  fc.array(fc.array(fc.constantFrom(...exchanges), { minLength: 1, maxLength: 4 }), { minLength: 1 }).map((all) => ({
    turns: opening.concat(
      all.flatMap((pipeline): Turn[] => [
        ['caller', Buffer.concat(pipeline.map(([request]) => request))],
        ['service', Buffer.concat(pipeline.map(([, reply]) => reply))],
      ]),
    ),
    calls: all.flat().map(([, , call]) => call),
  }))

function* repeated(opening: Turn[], turn: Turn, times: number): Iterable<Turn> {
  yield* opening
  for (let count = 0; count < times; count++) yield turn
}

describe('Redis', () => {
  const command = (...words: string[]): Buffer =>
    bytes(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`)
  const PUSH = '>3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$1\r\n1\r\n'
  itReads(redis, {
    scripts: scriptsOf(
      [
        ['caller', command('HELLO', '3')],
        ['service', bytes('%0\r\n')],
      ],
      [
        [command('set', 'order:17', '\r\n*1\r\n'), bytes('+OK\r\n'), 'SET order:*'],
        [command('GET', 'order:17'), bytes(`${PUSH}$-1\r\n`), 'GET order:* → empty'],
        [command('HGETALL', 'user:1'), bytes('%1\r\n$0\r\n\r\n*2\r\n:1\r\n_\r\n'), 'HGETALL user:*'],
        [command('XREAD', 'COUNT', '1', 'STREAMS', 'mails', '$'), bytes('*-1\r\n'), 'XREAD mails → empty'],
        [command('AUTH', 'secret'), bytes('-WRONGPASS invalid\r\n'), 'LOGIN → WRONGPASS'],
        [bytes('secret\r\n'), bytes("-ERR unknown command 'secret'\r\n"), '? → ERR'],
        [command('PING'), bytes('-ERR max number of clients reached\r\n'), 'PING → MAXCLIENTS'],
        [bytes('LPUSH jobs "two words"\r\n'), bytes('-READONLY no\r\n'), 'LPUSH jobs → READONLY'],
      ],
    ),
    floods: {
      'a long value': () =>
        repeated([['caller', bytes('*2\r\n$4\r\nECHO\r\n$500000000\r\n')]], ['caller', MEGABYTE], 200),
      'a line without an end': () => repeated([], ['caller', MEGABYTE], 200),
      'commands without answers': () => repeated([], ['caller', command('PING')], 200_000),
    },
  })

  it('says the kind of each command, and which MULTI it follows', () => {
    const expected = [
      ['PING', 'housekeeping'],
      ['WATCH stock', 'housekeeping'],
      ['GET stock', 'read'],
      ['MULTI', 'transaction 1'],
      ['DECR stock', 'write 1'],
      ['EXEC', 'transaction 1'],
      ['PUBLISH news 1', 'write'],
      ['MULTI', 'transaction 2'],
      ['RESET', 'housekeeping 2'],
      ['BRPOP jobs 0', 'delivery'],
    ] as const
    const { records } = play(
      [redis],
      [
        ['caller', Buffer.concat(expected.map(([text]) => command(...text.split(' '))))],
        ['service', bytes('+OK\r\n'.repeat(expected.length))],
      ],
    )
    expect(kindsAndTransactions(records)).toEqual(expected.map(([, facts]) => facts))
  })

  it('has given up its oldest command if it closes a shared connection, even just after a new one', () => {
    const { filter, calls } = play([redis], [['caller', command('GET', 'first')]])
    const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(process.hrtime.bigint() + 10n ** 9n)
    onTestFinished(() => clock.mockRestore())
    filter.fromCaller(command('GET', 'second'))
    filter.callerClosed('end')
    expect(calls).toEqual(['GET first → given-up', 'GET second → given-up behind'])
  })
})

describe('MySQL', () => {
  const packets = (first: number, ...payloads: string[]): Buffer =>
    Buffer.concat(payloads.map((payload, at) => frame(first + at, bytes(payload))))
  const [OK, EOF, COLUMN] = ['\0\x01\0\x02\0\0\0', '\xfe\0\0\x02\0', '\x03def']
  const LOGIN: Turn[] = [
    ['service', packets(0, `\n8.4.0\0${'x'.repeat(13)}\x01\x02${'\0'.repeat(16)}`)],
    ['caller', packets(1, `\x01\x02${'\0'.repeat(30)}app\0\0`)],
    ['service', packets(2, '\x01\x03', OK)],
  ]
  const query = (text: string): Buffer => packets(0, `\x03${text}`)
  itReads(mysql, {
    scripts: scriptsOf(LOGIN, [
      [query("insert into t values ('secret')"), packets(1, OK), 'INSERT INTO t VALUES (?)'],
      [query('select a from t'), packets(1, '\x01', COLUMN, EOF, '\0', '\xfb', EOF), 'SELECT a FROM t'],
      [query('select b from t'), packets(1, '\x01', COLUMN, EOF, EOF), 'SELECT b FROM t → empty'],
      [query('call p()'), packets(1, '\0\0\0\x0a\0\0\0', '\xff\xbd\x04#40001'), 'CALL p() → 1213'],
      [
        Buffer.concat([packets(0, '\x16delete from t'), packets(0, '\x17\xff\xff\xff\xff\0\x01\0\0\0')]),
        Buffer.concat([packets(1, `\0\x07${'\0'.repeat(10)}`), packets(1, OK)]),
        'DELETE FROM t',
      ],
    ]),
    floods: {
      'a statement without an end': () => {
        const full = Buffer.concat([bytes('\xff\xff\xff\0\x03'), Buffer.alloc(0xfffffe, ' ')])
        return repeated(LOGIN, ['caller', full], 10)
      },
      'preparations without answers': () => repeated(LOGIN, ['caller', packets(0, '\x16select 1')], 200_000),
    },
  })

  it('says which transaction a statement is in, also without a BEGIN and after a deadlock', () => {
    const okWith = (status: number): string => `\0\x01\0${String.fromCharCode(status)}\0\0\0`
    const [IN_TRANSACTION, AUTOCOMMIT] = [1, 2]
    const expected = [
      ['begin', okWith(IN_TRANSACTION | AUTOCOMMIT), 'transaction 1'],
      ['delete from a', '\xff\xbd\x04#40001', 'write 1'],
      ['delete from b', okWith(AUTOCOMMIT), 'write'],
      ['begin not atomic delete from b; end', okWith(AUTOCOMMIT), 'write'],
      ['set autocommit = 0', okWith(0), 'housekeeping'],
      ['delete from c', okWith(IN_TRANSACTION), 'write 2'],
      ['commit', okWith(0), 'transaction 2'],
      ['delete from d', okWith(IN_TRANSACTION), 'write 3'],
      ['begin', okWith(IN_TRANSACTION), 'transaction 4'],
    ] as const
    const turns = expected.flatMap(([text, reply]): Turn[] => [
      ['caller', query(text)],
      ['service', packets(1, reply)],
    ])
    const { records } = play([mysql], [...LOGIN, ...turns])
    expect(kindsAndTransactions(records)).toEqual(expected.map(([, , facts]) => facts))
  })

  it.each([1, 7, Infinity])('adds the types that a fault took to the next execution, in pieces of %d bytes', (size) => {
    const execution = (types: string): Buffer => packets(0, `\x17\x07\0\0\0\0\x01\0\0\0\0${types}\x06secret`)
    const [typed, untyped] = [execution('\x01\xfd\0'), execution('\0')]
    const turns: Turn[] = [
      ...LOGIN,
      ['caller', packets(0, '\x16delete from t where a = ?')],
      ['service', packets(1, '\0\x07\0\0\0\0\0\x01\0\0\0\0', COLUMN, EOF)],
      ...[typed, untyped, untyped].flatMap((request): Turn[] => [
        ['caller', request],
        ['service', packets(1, OK)],
      ]),
    ]
    const fault = { fault: 'database-error', values: { error: 'deadlock', first: 1 } }
    const { calls, sent } = play([mysql], turns, { sizes: [size], fault })
    const name = 'DELETE FROM t WHERE a = ?'
    expect(calls).toEqual([`${name} → 1213`, name, name])
    const afterSubstitute = sent().caller.toString('latin1').split('*/')[1]
    expect(afterSubstitute).toBe(Buffer.concat([typed, untyped]).toString('latin1'))
  })
})
