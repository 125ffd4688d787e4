/** Real drivers of Redis through the tap, with and without faults, and the rarer parts of its protocol. */
import { join } from 'node:path'
import { describe, expect, it, type TestContext, vi } from 'vitest'
import { caller } from '../../unit/tap/tapped'
import { until } from '../../until'
import { programs, server, tapBefore } from './drivers'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

const OF_IOREDIS = {
  language: 'node',
  errors: { 'read-only': 'ReplyError READONLY', 'disk-full': 'ReplyError MISCONF', shutdown: 'ReplyError LOADING' },
} as const
const OF_REDIS_PY = {
  language: 'python',
  errors: { 'read-only': 'ReadOnlyError', 'disk-full': 'ResponseError MISCONF', shutdown: 'BusyLoadingError' },
} as const
const DRIVERS = [
  { name: 'ioredis', ...OF_IOREDIS },
  { name: 'ioredis-resp2', ...OF_IOREDIS },
  { name: 'redis-py', ...OF_REDIS_PY },
  { name: 'redis-py-resp2', ...OF_REDIS_PY },
]

const portOf = server('valkey')
const programOf = programs()

describe.for(DRIVERS)('$name', ({ name, language, errors }) => {
  async function connected(context: TestContext) {
    const [direct, order] = [portOf(context), programOf(language, context)]
    const tap = await tapBefore(direct, 'redis')
    async function begin(port: number): Promise<void> {
      expect([await order('connect', name, port), await order('run', 'FLUSHALL')]).toEqual(['ok', 'ok OK'])
      await tap.taken()
    }
    await begin(tap.port)
    return { tap, direct, order, begin, jobs: () => order('run', 'LRANGE jobs 0 -1') }
  }

  it('gives the same results as directly, and records names without values', async (context) => {
    const { tap, direct, order, begin } = await connected(context)
    const tour = async () => [
      await order('run', `SET order:17 ${'secret'.repeat(30_000)}`),
      await order('run', 'GET order:17'),
      await order('run', 'LPOP order:17'),
      await order('batch', 'RPUSH jobs secret', 'GET order:18', 'DEL order:18', 'BLPOP jobs 1', 'BLPOP jobs 0.01'),
      await order('transaction', 'INCR count', 'INCR count'),
      await order('run', 'EVAL return{KEYS[1],{ARGV[1]}} 1 cart:5 secret'),
      await order('hear', 'news', 'secret'),
    ]
    const results = await tour()
    const calls = await tap.taken()
    await begin(direct)
    expect(results).toEqual(await tour())
    expect(results.filter((result) => !result.startsWith('ok'))).toEqual([expect.stringContaining('WRONGTYPE')])
    // Drivers introduce themselves on each connection, and older servers refuse some of that.
    expect(calls.filter((call) => !/^(?:CLIENT|INFO)/.test(call))).toEqual([
      ...['SET order:*', 'GET order:*', 'LPOP order:*: WRONGTYPE'],
      ...['RPUSH jobs', 'GET order:*: empty', 'DEL order:*: empty', 'BLPOP jobs', 'BLPOP jobs: empty'],
      ...['MULTI', 'INCR count', 'INCR count', 'EXEC', 'EVAL cart:*'],
      ...['SUBSCRIBE news', 'PUBLISH news', 'UNSUBSCRIBE'],
    ])
    expect(tap.unread()).toBe(0)
  })

  it('raises its own error, and can go on', async (context) => {
    const { tap, order, jobs } = await connected(context)
    for (const [error, raised] of Object.entries(errors)) {
      await tap.once('database-error', { error, statement: 'RPUSH jobs' })
      expect(await order('run', `RPUSH jobs ${error}`)).toContain(`error ${raised}`)
      await order('run', `RPUSH jobs ${error}`)
    }
    await tap.once('database-error', { error: 'read-only', statement: 'RPUSH', first: null, nth: 2 })
    expect(await order('batch', 'RPUSH jobs a', 'RPUSH jobs b', 'RPUSH jobs c')).toContain(errors['read-only'])
    expect(await jobs()).toBe('ok read-only,disk-full,shutdown,a,c')

    await tap.once('database-error', { error: 'too-many-connections' })
    expect(await order('connect', name, tap.port)).toMatch(/^error/)
    expect((await tap.taken()).filter((call) => call.endsWith(': MAXCLIENTS'))).not.toEqual([])
    expect(await order('connect', name, tap.port)).toBe('ok')
  })

  it.for(['RPUSH jobs', 'EXEC'])('has done nothing of a transaction if %s fails', async (statement, context) => {
    const { tap, order, jobs } = await connected(context)
    await tap.once('database-error', { error: 'read-only', statement })
    const transaction = () => order('transaction', 'INCR count', 'RPUSH jobs a')
    expect(await transaction()).toMatch(/^error/)
    expect((await tap.taken()).at(-1)).toBe('EXEC: EXECABORT')
    expect([await transaction(), await jobs()]).toEqual(['ok 1,1', 'ok a'])
  })

  it('has pushed the job if the answer is lost or cut, and not if the call is lost', async (context) => {
    const { tap, order, jobs } = await connected(context)
    for (const fault of ['cut-answer', 'lost-answer', 'lost-call'])
      for (const statement of ['RPUSH', 'EXEC']) {
        await tap.once(fault, { as: 'reset', statement })
        expect(await order(statement === 'EXEC' ? 'transaction' : 'run', `RPUSH jobs ${fault}`)).toMatch(/^error/)
        await order('connect', name, tap.port)
      }
    expect(await jobs()).toBe('ok cut-answer,cut-answer,lost-answer,lost-answer')
  })

  it('waits for a stalled answer although the job is pushed, and the tap knows what the server has answered', async (context) => {
    const { tap, order, jobs } = await connected(context)
    for (const command of ['RPUSH jobs a', 'INCR jobs']) {
      await tap.once('stalled-answer', { statement: command.split(' ')[0]! })
      const answered = order('run', command)
      await tap.endSilence()
      expect(await answered).toMatch(/^error/)
      await order('connect', name, tap.port)
    }
    expect([tap.lostAnswers(), await jobs()]).toEqual([[{}, { error: 'WRONGTYPE' }], 'ok a'])
  })
})

describe('with inline commands', () => {
  /** Sends the commands and an ECHO at once. Resolves with what has come back, and with the calls before that ECHO. */
  async function sent(context: TestContext, commands: string[], port?: number) {
    const tap = await tapBefore(portOf(context), 'redis')
    const { socket, seen, reads } = await caller(port ?? tap.port)
    socket.write(['FLUSHALL', ...commands, 'ECHO end', ''].join('\r\n'))
    await reads(/end\r\n$/)
    return { text: seen.text, calls: (await tap.taken()).slice(1, -1) }
  }

  it.for([
    {
      subject: 'commands that get no answer',
      commands: [
        'CLIENT REPLY SKIP',
        'INCR stock',
        'GET price',
        'CLIENT REPLY OFF',
        'INCR stock',
        'CLIENT REPLY ON',
        'GET stock',
      ],
      calls: ['GET price: empty', 'CLIENT REPLY', 'GET stock'],
    },
    {
      subject: 'a confirmation for each channel',
      commands: [
        'SUBSCRIBE x y',
        'PSUBSCRIBE z*',
        'GET stock',
        'PING',
        'UNSUBSCRIBE',
        'UNSUBSCRIBE',
        'PUNSUBSCRIBE',
        'GET stock',
      ],
      calls: [
        'SUBSCRIBE x',
        'PSUBSCRIBE *',
        'GET stock: ERR',
        'PING',
        'UNSUBSCRIBE',
        'UNSUBSCRIBE',
        'PUNSUBSCRIBE',
        'GET stock: empty',
      ],
    },
    {
      subject: 'a list that looks like a message',
      commands: ['RPUSH list message news text', 'LRANGE list 0 -1', 'GET stock'],
      calls: ['RPUSH list', 'LRANGE list', 'GET stock: empty'],
    },
    {
      subject: 'an error among the results of a transaction',
      commands: ['MULTI', 'SET stock "two words"', 'INCR stock', 'EXEC', 'WATCH stock', 'DEL stock', 'MULTI', 'EXEC'],
      calls: ['MULTI', 'SET stock', 'INCR stock', 'EXEC: ERR', 'WATCH stock', 'DEL stock', 'MULTI', 'EXEC: empty'],
    },
  ])('pairs the answers despite $subject', async ({ commands, calls }, context) => {
    const [through, direct] = [await sent(context, commands), await sent(context, commands, portOf(context))]
    expect(through).toEqual({ text: direct.text, calls: calls })
  })

  it('takes no push for an answer', async (context) => {
    const commands = ['HELLO 3', 'CLIENT TRACKING ON', 'SUBSCRIBE news', 'GET page', 'SET page 1', 'PUBLISH news 1']
    const { text, calls } = await sent(context, [...commands, 'HGETALL user:1'])
    expect(text).toMatch(/invalidate[^]*message/)
    expect(calls).toEqual([
      ...['CLIENT TRACKING', 'SUBSCRIBE news', 'GET page: empty'],
      ...['SET page', 'PUBLISH news', 'HGETALL user:*: empty'],
    ])
  })

  it('records a login only if it fails, and never its password', async (context) => {
    const tap = await tapBefore(portOf(context), 'redis')
    const { socket, reads } = await caller(tap.port)
    // The login comes first, because Redis 8.8 omits its error if an earlier answer is yet to be sent.
    socket.write('AUTH app secret\r\nHELLO 2\r\nECHO end\r\n')
    await reads(/end\r\n$/)
    expect(await tap.taken()).toEqual(['LOGIN: WRONGPASS', 'ECHO'])
  })

  it('reads the real errors of a server that is full, or lacks replicas', async (context) => {
    const limited = (setting: string, usual: string) => [
      `CONFIG SET ${setting} 1`,
      'INCR stock',
      `CONFIG SET ${setting} ${usual}`,
    ]
    const { calls } = await sent(context, [...limited('maxmemory', '256mb'), ...limited('min-replicas-to-write', '0')])
    expect(calls.filter((call) => call !== 'CONFIG SET')).toEqual(['INCR stock: OOM', 'INCR stock: NOREPLICAS'])
  })

  it('passes on what MONITOR streams', async (context) => {
    const tap = await tapBefore(portOf(context), 'redis')
    const monitor = await caller(tap.port)
    monitor.socket.write('MONITOR\r\n')
    await monitor.reads(/OK/)
    await sent(context, [], portOf(context))
    await monitor.reads(/"ECHO" "end"/)
    expect([await tap.taken(), tap.unread()]).toEqual([['MONITOR'], 0])
  })

  it('loses a job with the answer to a blocked command', async (context) => {
    const tap = await tapBefore(portOf(context), 'redis')
    const worker = await caller(tap.port)
    await tap.once('lost-answer', { as: 'reset', statement: 'BRPOP' })
    worker.socket.write('BRPOP mails 0\r\n')
    const direct = (...commands: string[]) => sent(context, commands, portOf(context)).then(({ text }) => text)
    await until('it blocks', async () => (await direct('INFO clients')).includes('blocked_clients:1'))
    expect(await direct('LPUSH mails secret', 'LLEN mails')).toContain(':1\r\n:0\r\n')
    expect([await worker.ends(), worker.seen.text]).toEqual(['ECONNRESET', ''])
  })
})
