/**
 * Real clients of RabbitMQ through the tap, with and without faults. Each order of a peer begins with `amqp`, and its
 * result is `closed`, with the broker's code if there is one, when the channel is gone.
 *
 * - `connect PORT plain|confirms|transactions [PASSWORD HEARTBEAT]` drops the connection, and opens one with a channel.
 * - `declare QUEUE`; `publish EXCHANGE KEY BODY` may result in `nack` or `returned`; `commit`, `rollback`, `close`.
 * - `consume QUEUE ack|auto`; `next` and `get QUEUE` result in a body, with `again` if it is redelivered.
 * - `ack [multiple]` and `nack [requeue]` are for the latest message. `notices` lists `blocked` and `unblocked`.
 *
 * The orders for AMQP 1.0 begin with `amqp1`. It has `connect`, `consume`, `next` and `close` too.
 * `publish ADDRESS BODY` results in its outcome, and `settle accept|release|reject` is for the latest message.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import amqplib from 'amqplib'
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest'
import { addressOf, waited } from '../../unit/tap/tapped'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { driversFolder } from '../../runner/drivers.mjs'
import { until } from '../../until'
import { libsOf, programs, server, sourceOf, tapBefore } from './drivers'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

/** longer than `readyWithin` of RabbitMQ */
vi.setConfig({ hookTimeout: 190_000 })

const portOf = server('rabbitmq')
const programOf = programs({
  node: [process.execPath, sourceOf('amqp_peer.mjs')],
  python: ['env', `PYTHONPATH=${libsOf('python')}`, 'python3', sourceOf('amqp_peer.py')],
  go: [join(driversFolder('go'), 'bin', 'drivers')],
})
const amqp1ProgramOf = programs({
  node: [process.execPath, sourceOf('amqp1_peer.mjs'), libsOf('node')],
  go: [join(driversFolder('go'), 'bin', 'drivers')],
})
const HOUSEKEEPING = /^[a-z]+\.[a-z]+(?: \S+)?$/

async function connection(port: number) {
  const opened = await amqplib.connect(`amqp://127.0.0.1:${port}`, { noDelay: true })
  onTestFinished(() => opened.close().catch(() => undefined))
  return opened.on('error', () => undefined)
}

/** Empties the queue `jobs`, and starts a tap. */
async function prepared(context: TestContext) {
  const direct = portOf(context)
  const beside = await (await connection(direct)).createConfirmChannel()
  await beside.deleteQueue('jobs')
  await beside.assertQueue('jobs', { durable: true })
  const tap = await tapBefore(direct, 'amqp')
  const bodies: string[] = []
  return {
    tap,
    direct,
    /** Resolves with the calls since the last time, without the housekeeping that has succeeded. */
    work: async () => (await tap.taken()).filter((call) => !HOUSEKEEPING.test(call) || call.startsWith('tx.')),
    async fill(...texts: string[]): Promise<void> {
      for (const text of texts) beside.sendToQueue('jobs', Buffer.from(text))
      await beside.waitForConfirms()
    },
    /** Takes the messages out of the queue beside the tap, until they are at least this many. */
    async queued(count: number): Promise<string[]> {
      await until(`${count} messages`, async () => {
        for (let one; (one = await beside.get('jobs', { noAck: true }));)
          bodies.push(`${one.content}${one.fields.redelivered ? ' again' : ''}`)
        return bodies.length >= count
      })
      return bodies.splice(0)
    },
    end: () => tap.order({ type: 'hook', proxy: 'web-pay1', id: 'f', hook: null }),
    hits: (count = 1) =>
      until('the hit', async () => {
        await tap.order({ type: 'waiting' })
        return tap.counts['web-pay1']!.hooks['f']!.hit >= count
      }),
  }
}

describe.for([
  { name: 'amqplib', language: 'node' },
  { name: 'pika', language: 'python' },
  { name: 'amqp091-go', language: 'go' },
] as const)('$name', ({ language }) => {
  async function connected(context: TestContext, mode: string, heartbeat = 0) {
    const program = programOf(language, context)
    const all = await prepared(context)
    const order = async (...fields: (string | number)[]) => (await program('amqp', ...fields)).replace(/^ok ?/, '')
    const connect = async (port = all.tap.port) =>
      expect(await order('connect', port, mode, 'guest', heartbeat)).toBe('')
    await connect()
    return { ...all, order, connect, publish: (body: string) => order('publish', '', 'jobs', body) }
  }

  it('gives the same results as directly, and records names without values', async (context) => {
    const { tap, direct, order, connect, publish } = await connected(context, 'confirms')
    const large = 'secret'.repeat(50_000)
    const tour = async () => [
      ...[await order('declare', 'jobs'), await order('get', 'jobs'), await publish(large), await order('get', 'jobs')],
      ...[await order('nack', 'requeue'), await order('consume', 'jobs', 'ack'), await order('next')],
      ...[await order('nack', 'drop'), await publish(''), await order('next'), await publish('b'), await order('next')],
      ...[await order('ack', 'multiple'), await order('publish', 'amq.topic', 'order.17.paid', 'secret')],
      await order('publish', 'missing', '', 'secret'),
    ]
    const results = await tour()
    const recorded = JSON.stringify((await tap.order({ type: 'waiting' }), tap.calls))
    expect(await tap.taken()).toEqual([
      ...['channel.open', 'confirm.select', 'queue.declare jobs', 'GET jobs: empty', 'PUBLISH jobs', 'GET jobs'],
      ...['DELIVER jobs: REQUEUED', 'basic.qos', 'basic.consume jobs', 'DELIVER jobs: REJECTED'],
      ...['PUBLISH jobs', 'PUBLISH jobs', 'DELIVER jobs', 'DELIVER jobs'],
      ...['PUBLISH amq.topic order.*.paid: NO_ROUTE', 'PUBLISH missing: NOT_FOUND'],
    ])
    expect(recorded).not.toContain('secret')
    expect(tap.unread()).toBe(0)
    await order('close')
    await connect(direct)
    expect(await tour()).toEqual(results)
    expect(results.filter(Boolean)).toEqual(['empty', large, `${large} again`, 'b', 'returned', 'closed 404'])
    await order('close')
  })

  it('a failed login is recorded', async (context) => {
    const { tap, order, work } = await connected(context, 'plain')
    expect(await order('connect', tap.port, 'plain', 'wrong')).toBe('closed 403')
    // amqp091-go doesn't ask for the reason, so the broker only closes the connection.
    expect(await work()).toEqual([language === 'go' ? 'LOGIN: cut' : 'LOGIN: ACCESS_REFUSED'])
  })

  it('a refused publish gets a nack, and later ones get their own confirms', async (context) => {
    const { tap, publish, queued, work } = await connected(context, 'confirms')
    await tap.once('broker-error', { error: 'nack', statement: 'PUBLISH jobs', first: null, nth: 2 })
    expect([await publish('a'), await publish('b'.repeat(300_000)), await publish('c')]).toEqual(['', 'nack', ''])
    expect(await queued(2)).toEqual(['a', 'c'])
    expect(await work()).toEqual(['PUBLISH jobs', 'PUBLISH jobs: NACK', 'PUBLISH jobs'])
  })

  it('without confirms, a refused publish is lost without a word', async (context) => {
    const { tap, publish, queued } = await connected(context, 'plain')
    await tap.once('broker-error', { error: 'nack' })
    expect([await publish('a'), await publish('b')]).toEqual(['', ''])
    expect(await queued(1)).toEqual(['b'])
    await tap.order({ type: 'waiting' })
    expect(tap.calls.slice(-2)).toMatchObject([
      { ending: 'sent', fault: 'f', isWithheld: true, message: { risks: ['no-confirms'] } },
      { ending: 'sent' },
    ])
  })

  it('a blocked publish waits until the fault ends, and a shutdown has the code 320', async (context) => {
    const { tap, order, publish, queued, hits, end, work } = await connected(context, 'confirms')
    await tap.once('broker-error', { error: 'blocked' })
    const result = publish('a')
    await hits()
    expect(await queued(0)).toEqual([])
    await end()
    expect([await result, await order('notices')]).toEqual(['', 'blocked,unblocked'])
    await tap.once('broker-error', { error: 'shutdown' })
    expect(await publish('b')).toBe('closed 320')
    expect(await queued(1)).toEqual(['a'])
    expect(await work()).toEqual(['PUBLISH jobs', 'PUBLISH jobs: CONNECTION_FORCED'])
  })

  it('a publish whose confirm is lost is in the queue, and a lost one is not', async (context) => {
    const { tap, publish, connect, queued } = await connected(context, 'confirms')
    for (const [fault, as] of [
      ...['lost-call', 'lost-answer'].flatMap((one) => [
        [one, 'reset'],
        [one, 'silence'],
      ]),
      ['cut-answer', ''],
    ] as const) {
      await tap.once(fault, { as, statement: 'PUBLISH' })
      const result = publish(fault)
      if (as === 'silence') {
        if (fault === 'lost-answer') expect(await queued(2)).toEqual([fault, fault])
        await tap.endSilence()
      }
      expect(await result).toBe('closed')
      await connect()
    }
    expect(await queued(1)).toEqual(['cut-answer'])
    await tap.order({ type: 'waiting' })
    expect(tap.lostAnswers()).toEqual([undefined, undefined, {}, {}, {}])
  })

  it.for(['lost-call', 'lost-answer'])(
    'after %s on a delivery, the broker delivers it again',
    async (fault, context) => {
      const { tap, order, connect, fill, queued } = await connected(context, 'plain')
      for (const as of ['reset', 'silence']) {
        await order('consume', 'jobs', 'ack')
        await tap.once(fault, { as, statement: 'DELIVER jobs', first: null, nth: 2 })
        await fill('a')
        expect([await order('next'), await order('ack')]).toEqual(['a', ''])
        await fill('b')
        if (fault === 'lost-answer') expect(await order('next')).toBe('b')
        if (fault === 'lost-answer') await order('ack')
        const result = order('next')
        if (as === 'silence') await tap.endSilence()
        expect(await result).toBe('closed')
        expect(await queued(1)).toEqual(['b again'])
        await connect()
      }
    },
  )

  it('with automatic acknowledgement, a lost delivery is gone', async (context) => {
    const { tap, order, fill, queued } = await connected(context, 'plain')
    await order('consume', 'jobs', 'auto')
    await tap.once('lost-call', { as: 'reset' })
    await fill('a')
    expect(await order('next')).toBe('closed')
    expect(await queued(0)).toEqual([])
    await tap.order({ type: 'waiting' })
    expect(tap.calls.at(-1)).toMatchObject({
      request: 'DELIVER jobs',
      ending: 'sent',
      isPushed: true,
      isWithheld: true,
    })
    expect(tap.calls.at(-1)!.message!.risks).toEqual(['auto-ack'])
  })

  it('under redelivery, the broker delivers one message of an acknowledged range once more', async (context) => {
    const { tap, order, fill, queued } = await connected(context, 'plain')
    await order('consume', 'jobs', 'ack')
    await tap.once('redelivery', { first: null, nth: 3 })
    await fill('a', 'b', 'c')
    expect([await order('next'), await order('next'), await order('next')]).toEqual(['a', 'b', 'c'])
    await order('ack', 'multiple')
    expect(await order('next')).toBe('c again')
    await tap.once('redelivery', { first: null })
    expect([await order('ack'), await order('close')]).toEqual(['', ''])
    expect(await queued(0)).toEqual([])
  })

  it('the messages of a consumer that dies are given up, and return to the queue', async (context) => {
    const { order, connect, fill, queued, work } = await connected(context, 'plain')
    await fill('a')
    await order('consume', 'jobs', 'ack')
    await order('next')
    await connect()
    expect(await queued(1)).toEqual(['a again'])
    expect(await work()).toEqual(['DELIVER jobs: given-up'])
  })

  // amqplib has no transactions.
  if (language !== 'node')
    it('publishes are numbered by their transactions', async (context) => {
      const { tap, order, publish, queued } = await connected(context, 'transactions')
      for (const end of ['rollback', 'commit']) expect([await publish(end), await order(end)]).toEqual(['', ''])
      expect(await queued(1)).toEqual(['commit'])
      await tap.order({ type: 'waiting' })
      const calls = tap.calls.slice(-4)
      expect(calls.map(({ transaction }) => transaction! - calls[0]!.transaction!)).toEqual([0, 0, 1, 1])
      expect(calls.map(({ transactionStep }) => transactionStep)).toEqual([undefined, 'rollback', undefined, 'commit'])
      expect(calls[0]!.message!.risks).toBeUndefined()
    })
})

it('of 600 publishes at once on two channels, exactly those are in the queue that were confirmed', async (context) => {
  const { tap, queued } = await prepared(context)
  const client = await connection(tap.port)
  const channels = [await client.createConfirmChannel(), await client.createConfirmChannel()]
  await tap.once('broker-error', { error: 'nack', first: null, share: 0.3 })
  const outcomes = Array.from(
    { length: 600 },
    (_, at) =>
      new Promise<string[]>((resolve) =>
        channels[at % 2]!.sendToQueue('jobs', Buffer.from(`${at}`), { persistent: true }, (error) =>
          resolve(error ? [] : [`${at}`]),
        ),
      ),
  )
  const confirmed = (await Promise.all(outcomes)).flat()
  expect(confirmed.length).toBeLessThan(500)
  expect((await queued(confirmed.length)).toSorted()).toEqual(confirmed.toSorted())
})

it('a publish and its deliveries have one hash across links and exchanges, and only the risks that were seen', async (context) => {
  const { tap, direct } = await prepared(context)
  const [other] = (await freePorts(1)) as [number]
  const second = { ...addressOf(other, [direct], 'tcp'), link: 'worker->pay' }
  second.routes[0]!.proxy = 'worker-pay1'
  await tap.tap.configure({ originNs: '0', addresses: [addressOf(tap.port, [direct], 'amqp'), second] })
  const consumer = await (await connection(other)).createChannel()
  const publisher = await (await connection(tap.port)).createConfirmChannel()
  const queues = {
    classic: { durable: true },
    quorum: { arguments: { 'x-queue-type': 'quorum' } },
    '': { exclusive: true },
  }
  await consumer.assertExchange('shop', 'topic')
  for (const [name, options] of Object.entries(queues)) {
    const { queue } = await consumer.assertQueue(name, options)
    await consumer.bindQueue(queue, 'shop', `${name || 'reply'}.#`)
    await consumer.consume(queue, (message) => consumer.ack(message!))
    publisher.publish('shop', `${name || 'reply'}.4711`, Buffer.from('same'), { messageId: queue, persistent: !name })
  }
  publisher.sendToQueue('jobs', Buffer.from('its queue was declared beside the tap'))
  await publisher.waitForConfirms()
  const messages = () => tap.calls.filter(({ message }) => message)
  await until('the deliveries', () => tap.order({ type: 'waiting' }).then(() => messages().length === 7))
  const pairs = [...Map.groupBy(messages(), ({ message, keyHash }) => `${message!.hash} ${keyHash}`).values()]
  expect(
    pairs.map((pair) => pair.map(({ request, message }) => `${request}: ${message!.risks ?? 'safe'}`).sort()).sort(),
  ).toEqual([
    ['DELIVER amq.gen-*: transient-queue', 'PUBLISH shop reply.*: transient-queue'],
    ['DELIVER classic: transient-message', 'PUBLISH shop classic.*: transient-message'],
    ['DELIVER quorum: safe', 'PUBLISH shop quorum.*: safe'],
    ['PUBLISH jobs: safe'],
  ])
})

it('a queue that is really full gives the same nack, and a blocked publisher can send only so much', async (context) => {
  const { tap, work, queued, hits, end } = await prepared(context)
  const channel = await (await connection(tap.port)).createConfirmChannel()
  const limited = { exclusive: true, maxLength: 0, overflow: 'reject-publish' }
  const { queue } = await channel.assertQueue('', limited)
  channel.sendToQueue(queue, Buffer.from('a'))
  await expect(channel.waitForConfirms()).rejects.toThrow('nacked')
  expect(await work()).toEqual(['PUBLISH amq.gen-*: NACK'])

  await tap.once('broker-error', { error: 'blocked' })
  for (let count = 0; count < 20; count++) channel.sendToQueue('jobs', Buffer.alloc(200_000))
  await hits()
  const sentBytes = () => tap.traffic.reduce((sum, reading) => sum + reading.sentBytes, 0)
  await until('a megabyte', () => sentBytes() > 2 ** 20)
  expect(sentBytes()).toBeLessThan(2 ** 21)
  await end()
  await channel.waitForConfirms()
  expect(await queued(20)).toHaveLength(20)
})

it('a slow answer delays a confirm, and changes nothing else', async (context) => {
  const { tap, work } = await prepared(context)
  const channel = await (await connection(tap.port)).createConfirmChannel()
  await tap.once('slow-answer', { ms: 100 })
  channel.sendToQueue('jobs', Buffer.from('a'))
  await channel.waitForConfirms()
  await tap.order({ type: 'waiting' })
  expect(tap.calls.at(-1)!.tookMs).toBeGreaterThan(90)
  expect(await work()).toEqual(['PUBLISH jobs'])
})

it('heartbeats end a silent connection, but not a blocked one', async (context) => {
  const { tap, queued, hits, end } = await prepared(context)
  const publish = async (body: string) => {
    const client = await amqplib.connect(`amqp://127.0.0.1:${tap.port}?heartbeat=1`)
    const errors: string[] = []
    client.on('error', ({ message }) => errors.push(message))
    const channel = await client.createConfirmChannel()
    const confirm = new Promise((resolve) => channel.sendToQueue('jobs', Buffer.from(body), {}, resolve))
    return { errors, confirm }
  }
  await tap.once('broker-error', { error: 'blocked' })
  const blocked = await publish('blocked')
  await hits()
  await tap.order({
    type: 'hook',
    proxy: 'web-pay1',
    id: 'g',
    hook: { fault: 'lost-call', values: { as: 'silence', statement: 'PUBLISH' }, seed: 1 },
  })
  const lost = await publish('lost')
  await lost.confirm
  expect(lost.errors).toEqual(['Heartbeat timeout'])
  await waited(1_500) // a broker waits for three intervals
  await end()
  expect([await blocked.confirm, blocked.errors]).toEqual([null, []])
  expect(await queued(1)).toEqual(['blocked'])
})

it('an armed fault reports its hit while it holds a delivery or an acknowledgement back', async (context) => {
  const { tap, fill } = await prepared(context)
  const hits: string[] = []
  tap.listen((report) => hits.push(...(report.hits ?? []).map(({ id }) => id)))
  await fill('a')
  for (const fault of ['lost-call', 'lost-answer']) {
    const hook = { fault, values: { as: 'silence', nth: 1 }, seed: 0, call: 'DELIVER jobs' }
    await tap.order({ type: 'arm', hooks: [{ id: fault, link: 'web->pay', hook }] })
    const channel = await (await connection(tap.port)).createChannel()
    await channel.consume('jobs', (message) => channel.ack(message!))
    await until(`the hit of ${fault}`, () => hits.includes(fault))
    await tap.order({ type: 'disarm', ids: [fault] })
  }
  expect(tap.calls.filter(({ isPushed }) => isPushed)).toMatchObject([
    { fault: 'lost-call', isWithheld: true, ending: 'cut' },
    { fault: 'lost-answer', lostAnswer: {}, ending: 'cut', message: { isRedelivered: true } },
  ])
})

describe.for([
  { name: 'rhea', language: 'node' },
  { name: 'go-amqp', language: 'go' },
] as const)('AMQP 1.0 with $name', ({ language }) => {
  const JOBS = '/queues/jobs'

  async function connected(context: TestContext, mode = 'confirms') {
    context.skip(!existsSync(driversFolder(language)), `the set-up has no drivers for ${language}`)
    const program = amqp1ProgramOf(language, context)
    const all = await prepared(context)
    const order = async (...fields: (string | number)[]) => (await program('amqp1', ...fields)).replace(/^ok ?/, '')
    const connect = async (port = all.tap.port) => expect(await order('connect', port, mode)).toBe('')
    await connect()
    const messages = async () => (await all.tap.order({ type: 'waiting' }), all.tap.calls.filter((one) => one.message))
    return { ...all, order, connect, messages, publish: (body: string) => order('publish', JOBS, body) }
  }

  it('gives the same results as directly, and a message keeps its hash', async (context) => {
    const { tap, direct, order, connect, publish, messages } = await connected(context)
    const large = 'secret'.repeat(50_000)
    const tour = async () => [
      ...[await publish(large), await order('consume', 'jobs', 'ack'), await order('next')],
      ...[await order('settle', 'release'), await order('next'), await order('settle', 'reject')],
      ...[await publish('b'), await order('next'), await order('settle', 'accept')],
      ...[await order('publish', '/exchanges/amq.topic/order.17.paid', 'secret'), await order('close')],
    ]
    const results = await tour()
    expect(results.filter(Boolean)).toEqual(['accepted', large, `${large} again`, 'accepted', 'b', 'released'])
    await until('the goodbye', async () => (await messages(), tap.calls.at(-1)!.request === 'connection.close'))
    const facts = (await messages()).map(({ message }) => message!)
    const [a, b] = new Set(facts.map(({ hash }) => hash))
    expect(facts.slice(0, 5)).toEqual([
      { hash: a, isUnrefusable: true },
      { hash: a },
      { hash: a, isRedelivered: true },
      { hash: b, isUnrefusable: true },
      { hash: b },
    ])
    expect(JSON.stringify(tap.calls)).not.toContain('secret')
    expect((await tap.taken()).filter((call) => !call.startsWith('link.attach'))).toEqual([
      ...['session.begin', 'PUBLISH jobs', 'DELIVER jobs: REQUEUED', 'DELIVER jobs: REJECTED'],
      ...['PUBLISH jobs', 'DELIVER jobs', 'PUBLISH amq.topic order.*.paid: NO_ROUTE', 'connection.close: sent'],
    ])
    expect(tap.unread()).toBe(0)
    await connect(direct)
    expect(await tour()).toEqual(results)
  })

  it('a failed login and a refused link are recorded', async (context) => {
    const { tap, order } = await connected(context)
    expect(await order('publish', '/queues/missing', 'a')).toMatch(/^closed/)
    expect(await order('connect', tap.port, 'plain', 'wrong')).toMatch(/^closed/)
    expect(await tap.taken()).toEqual(
      expect.arrayContaining(['link.attach missing: NOT_FOUND', 'LOGIN: ACCESS_REFUSED']),
    )
  })

  it('a pre-settled message has its risks, and the same hash for a consumer of 0-9-1', async (context) => {
    const { tap, order, publish, messages } = await connected(context, 'plain')
    const other = await (await connection(tap.port)).createChannel()
    await publish('a')
    await until('the message', () => other.get('jobs', { noAck: true }))
    other.sendToQueue('jobs', Buffer.from('a'))
    expect([await order('consume', JOBS, 'auto'), await order('next')]).toEqual(['', 'a'])
    const calls = await messages()
    expect(calls.map(({ request, ending, message }) => `${request} ${ending} ${message!.risks}`)).toEqual(
      [0, 1].flatMap(() => ['PUBLISH jobs sent no-confirms', 'DELIVER jobs sent auto-ack']),
    )
    expect(new Set(calls.map(({ message }) => message!.hash)).size).toBe(1)
  })

  it('a publish whose outcome is lost is in the queue, and one that is lost or meets a shutdown is not', async (context) => {
    const { tap, publish, connect, queued } = await connected(context)
    for (const fault of ['lost-call', 'lost-answer'])
      for (const as of ['reset', 'silence']) {
        await tap.once(fault, { as, statement: 'PUBLISH jobs' })
        const result = publish(fault)
        if (as === 'silence') {
          if (fault === 'lost-answer') expect(await queued(2)).toEqual([fault, fault])
          await tap.endSilence()
        }
        expect(await result).toBe('closed')
        await connect()
      }
    await tap.once('broker-error', { error: 'shutdown' })
    expect(await publish('b'.repeat(300_000))).toBe('closed amqp:connection:forced')
    await connect()
    await tap.once('broker-error', { error: 'nack' })
    expect([await publish('c'), await queued(1)]).toEqual(['accepted', ['c']])
    expect(tap.calls.filter(({ fault }) => fault).at(-1)).toMatchObject({ error: 'CONNECTION_FORCED' })
  })

  it('after a lost delivery or a lost acceptance, and under redelivery, the message comes again', async (context) => {
    const { tap, order, connect, fill, queued } = await connected(context)
    for (const fault of ['lost-call', 'lost-answer', 'redelivery']) {
      await order('consume', JOBS, 'ack')
      await tap.once(fault, { statement: 'DELIVER jobs', ...(fault !== 'redelivery' && { as: 'reset' }) })
      await fill('a')
      if (fault !== 'lost-call') expect([await order('next'), await order('settle', 'accept')][0]).toBe('a')
      expect(await order('next')).toBe(fault === 'redelivery' ? 'a again' : 'closed')
      await connect()
      expect(await queued(1)).toEqual(['a again'])
    }
  })
})
