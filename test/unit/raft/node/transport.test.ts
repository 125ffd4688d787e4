import { createServer, connect, type Server, type Socket } from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { freePorts } from '../../../../src-main/lab/processes/ports'
import { monotonicClock } from '../../../../src-main/raft/node/clocks'
import { Failpoints } from '../../../../src-main/raft/node/failpoints'
import { FRAME_HEADER_BYTES, FrameType, FrameWriter } from '../../../../src-main/raft/node/peers/frame'
import { FrameFailpoints } from '../../../../src-main/raft/node/peers/frame-delivery'
import { clusterHash, encodeHello } from '../../../../src-main/raft/node/peers/hello'
import { PROBE, ProbeAnswers, type ProbeAnswer } from '../../../../src-main/raft/node/peers/probe'
import { RoundTrip, STAMP_BYTES } from '../../../../src-main/raft/node/peers/round-trip'
import { Transport } from '../../../../src-main/raft/node/peers/transport'
import type { Message } from '../../../../src-main/raft/core/types'
import { until } from '../../../until'

const clock = monotonicClock(process.hrtime.bigint())
const closing: { close(): unknown }[] = []
afterEach(() => {
  for (const item of closing.splice(0)) item.close()
})

const vote = (term: number, from = 'n1', to = 'n2'): Message => ({
  type: 'vote',
  from,
  to,
  term,
  pre: false,
  transfer: false,
  lastIndex: 3,
  lastTerm: 2,
})

describe('a connection between peers', () => {
  it('delivers messages in one direction, and both ends measure the round trip', async () => {
    const [one, two] = await pair()
    await until('n1 is connected', () => one.node.state()[0]!.connected)
    one.node.send(vote(4))
    await until('the message arrives', () => two.got.length === 1)
    expect(two.got[0]).toEqual(vote(4))
    await until(
      'both ends have a round trip',
      () => one.node.state()[0]!.rttMs !== null && two.node.state()[0]!.rttMs !== null,
    )
    expect(one.got).toEqual([])
    expect(two.node.state()[0]).toMatchObject({ peer: 'n1', connected: true })
    expect(two.node.state()[0]!.received).toBeGreaterThan(0)
  })

  it('is restored when the peer is back', async () => {
    const [port1, port2] = [await freePort(), await freePort()]
    const one = await started('n1', 'n2', port1, port2)
    const before = await started('n2', 'n1', port2, port1)
    await until('n1 is connected', () => one.node.state()[0]!.connected)
    before.node.close()
    await until('n1 is disconnected', () => !one.node.state()[0]!.connected)
    const after = await started('n2', 'n1', port2, port1)
    await until('a message arrives', () => {
      one.node.send(vote(9))
      return after.got.length > 0
    })
  })

  it('that stalls has a limited backlog', async () => {
    const sockets: Socket[] = []
    const server = createServer((socket) => void sockets.push(socket.pause()))
    closing.push({ close: () => (server.close(), sockets.forEach((socket) => socket.destroy())) })
    const port = await listening(server)
    const one = await started('n1', 'n2', await freePort(), port)
    await until('n1 is connected', () => one.node.state()[0]!.connected)
    const data = Buffer.alloc(1024 * 1024)
    const append = (index: number): Message => ({
      type: 'append',
      from: 'n1',
      to: 'n2',
      term: 1,
      prevIndex: index - 1,
      prevTerm: 1,
      commit: 0,
      round: index,
      entries: [{ index, term: 1, type: 'command', data }],
    })
    const before = process.memoryUsage().arrayBuffers
    for (let index = 1; index <= 2_000; index++) {
      one.node.send(append(index))
      if (index % 10 === 0) await new Promise((resolve) => setImmediate(resolve))
    }
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(200 * 1024 * 1024) // of 2,000 MiB offered
    expect(one.node.state()[0]!.sent).toBeLessThan(100)
  })
})

describe('frame faults', () => {
  const frames = { kind: 'frames' as const, to: ['n2'], loss: 0, duplicate: 0, reorder: 0, seed: 7 }

  it.each([
    ['lost', { loss: 0.3 }, 'gaps'],
    ['sent twice', { duplicate: 0.3 }, 'duplicates'],
    ['overtaken', { reorder: 0.3 }, 'overtaken'],
  ] as const)('frames that are %s are counted by the receiver', async (_name, shares, counter) => {
    const failpoints = new Failpoints({ 'f-1': { ...frames, ...shares } })
    const [one, two] = await pair(failpoints)
    await until('n1 is connected', () => one.node.state()[0]!.connected)
    for (let term = 1; term <= 1_000; term++) one.node.send(vote(term))
    failpoints.set('f-1', null)
    one.node.send(vote(1_001)) // without the fault, so that no frame is held back and every gap is visible
    await until('the last message arrives', () => two.got.some((message) => message.term === 1_001))
    const { gaps, duplicates, overtaken } = two.node.state()[0]!
    const counted = { gaps, duplicates, overtaken }
    expect(counted).toEqual({ gaps: 0, duplicates: 0, overtaken: 0, [counter]: counted[counter] })
    expect(counted[counter]).toBeGreaterThan(230) // five standard deviations
    expect(counted[counter]).toBeLessThan(375)
    const terms = two.got.map(({ term }) => term)
    const distinct = new Set(terms).size
    // the fault may also affect a few pings
    expect(1_001 - distinct).toBeGreaterThanOrEqual(gaps - 3)
    expect(1_001 - distinct).toBeLessThanOrEqual(gaps)
    expect(terms.length - distinct).toBeGreaterThanOrEqual(duplicates - 3)
    expect(terms.length - distinct).toBeLessThanOrEqual(duplicates)
    expect(terms.every((term, at) => at === 0 || term >= terms[at - 1]!)).toBe(overtaken === 0)
  })

  it('depend on the seed and the link', () => {
    const drawn = (self: string, peer: string, seed = 7): string => {
      const fate = new FrameFailpoints(self, peer).drawFrom([
        { ...frames, to: ['n1', 'n2', 'n3'], loss: 0.2, duplicate: 0.2, reorder: 0.2, seed },
      ])!
      return JSON.stringify(Array.from({ length: 50 }, fate))
    }
    expect(drawn('n1', 'n2')).toBe(drawn('n1', 'n2'))
    expect(new Set([drawn('n1', 'n2'), drawn('n1', 'n3'), drawn('n2', 'n1'), drawn('n1', 'n2', 8)]).size).toBe(4)
    expect(new FrameFailpoints('n1', 'n3').drawFrom([frames])).toBeNull()
  })

  it.each([
    ['loss', 'duplicate', 'reorder'],
    ['reorder', 'duplicate', 'loss'],
  ])('on the same link each affect their own share: %s, %s, %s', (...kinds) => {
    const drawFate = new FrameFailpoints('n1', 'n2').drawFrom(
      kinds.map((kind, seed) => ({ ...frames, [kind]: 0.5, seed })),
    )!
    const fates = Array.from({ length: 10_000 }, drawFate)
    const arrived = fates.filter(({ isLost }) => !isLost)
    expect(arrived.length / fates.length).toBeCloseTo(0.5, 1)
    expect(arrived.filter(({ isTwice }) => isTwice).length / arrived.length).toBeCloseTo(0.5, 1)
    expect(arrived.filter(({ isLate }) => isLate).length / arrived.length).toBeCloseTo(0.5, 1)
  })

  it('do not change when other faults begin or end', () => {
    const mixed = { ...frames, loss: 0.3, duplicate: 0.3, reorder: 0.3 }
    const sequence = (change: (failpoints: Failpoints) => void): string => {
      const [failpoints, fates] = [new Failpoints({ 'f-1': mixed }), new FrameFailpoints('n1', 'n2')]
      let fate = fates.drawFrom(failpoints.of('frames'))!
      failpoints.onChange(() => (fate = fates.drawFrom(failpoints.of('frames'))!))
      return Array.from({ length: 60 }, (_, i) => {
        if (i % 10 === 5) change(failpoints)
        return JSON.stringify(fate())
      }).join(' ')
    }
    const undisturbed = sequence(() => undefined)
    expect(
      sequence((failpoints) =>
        failpoints.set('f-2', failpoints.has('clock-step') ? null : { kind: 'clock-step', stepMs: 5 }),
      ),
    ).toBe(undisturbed)
    expect(sequence((failpoints) => failpoints.set('f-3', frames))).toBe(undisturbed)
  })

  it('a held-back frame is sent after the next ping if there is no other frame', async () => {
    const failpoints = new Failpoints({ 'f-1': { ...frames, reorder: 1 } })
    const [one, two] = await pair(failpoints)
    await until('n1 is connected', () => one.node.state()[0]!.connected)
    one.node.send(vote(4))
    await until('the message arrives', () => two.got.length === 1)
    expect(two.node.state()[0]!.overtaken).toBeGreaterThan(0)
  })

  it('affect that ping too, except that it is not held back', async () => {
    const failpoints = new Failpoints({ 'f-1': { ...frames, reorder: 1 }, 'f-2': { ...frames, duplicate: 1 } })
    const [, two] = await pair(failpoints)
    await until('every frame came twice', () => {
      const { received, duplicates, overtaken } = two.node.state()[0]!
      return overtaken > 2 && duplicates === received / 2
    })
  })
})

describe('a probe connection', () => {
  it('learns when and how many of its bytes arrived, and is not counted as a peer', async () => {
    const port = await freePort()
    const one = await started('n1', 'n2', port, await freePort())
    const socket = connect(port, '127.0.0.1')
    closing.push({ close: () => socket.destroy() })
    const got: ProbeAnswer[] = []
    const answers = new ProbeAnswers()
    socket.on('data', (chunk) => got.push(...answers.push(chunk)))
    const first = hello('token', PROBE, 'n1')
    socket.write(first)
    await until('the first answer arrives', () => got.length === 1)
    expect(got[0]!.bytes).toBe(first.length)
    socket.write(Buffer.alloc(500))
    await until('the answer counts all bytes', () => got.at(-1)!.bytes === first.length + 500)
    expect(got.at(-1)!.arrivedMs).toBeGreaterThan(got[0]!.arrivedMs)
    expect(got.at(-1)!.arrivedMs).toBeLessThanOrEqual(clock.nowMs())
    expect(one.got).toEqual([])
    expect(one.bad).toEqual([])
    expect(one.node.state()[0]!.received).toBe(0)
  })
})

describe('the listener', () => {
  it.each([
    ['garbage', Buffer.alloc(64, 'x'), 'not a frame'],
    ['a hello of another cluster', hello('other token', 'n2', 'n1'), 'its first frame is not a hello of this cluster'],
    ['a hello for another node', hello('token', 'n2', 'n9'), 'its hello is for n9'],
    ['a hello from an unknown node', hello('token', 'n7', 'n1'), 'its hello is from n7, which is not a peer'],
    [
      'a message before the hello',
      sealed(FrameType.message, Buffer.alloc(40)),
      'its first frame is not a hello of this cluster',
    ],
  ])('closes a connection that sends %s, and counts it', async (_name, bytes, reason) => {
    const port = await freePort()
    const one = await started('n1', 'n2', port, await freePort())
    const socket = connect(port, '127.0.0.1')
    const closed = new Promise((resolve) => socket.on('close', resolve).on('error', () => undefined))
    socket.write(bytes)
    await closed
    expect(one.bad).toEqual([reason])
    expect(one.node.badFrames).toBe(1)
  })
})

describe('the round trip', () => {
  it('excludes the time that the peer held the timestamp, and returns each timestamp once', () => {
    const [near, far] = [new RoundTrip(), new RoundTrip()]
    const stamp = Buffer.alloc(STAMP_BYTES)
    near.writeStamp(stamp, 0, 100)
    far.readStamp(stamp, 0, 110)
    far.writeStamp(stamp, 0, 500)
    near.readStamp(stamp, 0, 515)
    expect(near.rttMs).toBe(25)
    expect(near.takeReadings()).toEqual({ n: 1, medianMs: 25, minMs: 25, maxMs: 25 })
    expect(near.takeReadings()).toBeNull()
    far.writeStamp(stamp, 0, 600)
    near.readStamp(stamp, 0, 900)
    expect(near.rttMs).toBe(25)
  })

  it('follows an added delay', () => {
    const [near, far] = [new RoundTrip(), new RoundTrip()]
    const stamp = Buffer.alloc(STAMP_BYTES)
    for (let i = 0, now = 0; i < 20; i++, now += 1000) {
      const oneWayMs = i < 10 ? 1 : 51
      near.writeStamp(stamp, 0, now)
      far.readStamp(stamp, 0, now + oneWayMs)
      far.writeStamp(stamp, 0, now + 100)
      near.readStamp(stamp, 0, now + 101)
    }
    expect(near.rttMs!).toBeGreaterThan(45)
    expect(near.rttMs!).toBeLessThan(52)
  })
})

async function started(id: string, peer: string, port: number, peerPort: number, failpoints = new Failpoints()) {
  const got: Message[] = []
  const bad: string[] = []
  const node = new Transport({
    id,
    boot: 'boot',
    token: 'token',
    peers: [{ id: peer, port: peerPort }],
    clock,
    failpoints,
    onSnapshot: () => false,
    onMessage: (message) => got.push(message),
    onBad: (_from, reason) => bad.push(reason),
  })
  closing.push(node)
  await node.start(port)
  return { node, got, bad }
}

async function pair(failpoints?: Failpoints) {
  const [port1, port2] = [await freePort(), await freePort()]
  return [await started('n1', 'n2', port1, port2, failpoints), await started('n2', 'n1', port2, port1)] as const
}

function sealed(type: FrameType, payload: Buffer): Buffer {
  return Buffer.concat(new FrameWriter().seal(type, Buffer.concat([Buffer.alloc(FRAME_HEADER_BYTES), payload])))
}

function hello(token: string, from: string, to: string): Buffer {
  return Buffer.concat(
    new FrameWriter().seal(
      FrameType.hello,
      encodeHello(clusterHash(token), { from, to, boot: 'b' }, FRAME_HEADER_BYTES),
    ),
  )
}

/** Returns a free port below the ephemeral range, so that no outgoing connection takes it before it is used. */
async function freePort(): Promise<number> {
  return (await freePorts(1))[0]!
}

function listening(server: Server, port = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject).listen(port, '127.0.0.1', () => resolve((server.address() as { port: number }).port))
  })
}
