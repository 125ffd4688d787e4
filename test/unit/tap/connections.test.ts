/** A connection through the tap behaves as one without it. */
import { createHash, randomBytes } from 'node:crypto'
import { createServer, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { GOODBYE_WITHIN_MS } from '../../../src-main/tap/filter'
import { type RouteEffects, NO_EFFECTS, type Way } from '../../../src-main/tap/messages'
import { until } from '../../until'
import { attempt, caller, served, tapped, waited } from './tapped'

const echo = () => createServer((socket) => socket.pipe(socket))
const greeter = (name: string) => createServer((socket) => socket.write(name))
const refuses = (port: number) => until('a refusal', async () => (await attempt(port)) === 'ECONNREFUSED')

describe.each(['tcp', 'http'] as const)('a connection on a link that speaks %s', (speaks) => {
  it('carries megabytes of any data unchanged, and counts them', async () => {
    const { port, traffic, order } = await tapped([(await served(echo())).port], speaks)
    const data = Buffer.concat([Buffer.of(0x16), randomBytes(8e6)])
    const { socket, seen, ends } = await caller(port)
    socket.end(data)
    await ends()
    const hash = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex')
    expect(hash(Buffer.from(seen.text, 'latin1'))).toBe(hash(data))
    await order({ type: 'finish' })
    const sum = (what: 'connections' | 'sentBytes' | 'receivedBytes') =>
      traffic.reduce((all, one) => all + one[what], 0)
    expect([sum('connections'), sum('sentBytes'), sum('receivedBytes')]).toEqual([1, data.length, data.length])
  })

  it('stays open for the answer after the caller has closed its side', async () => {
    const server = createServer({ allowHalfOpen: true }, (socket) => socket.resume().on('end', () => socket.end('bye')))
    const { socket, seen, ends } = await caller((await tapped([(await served(server)).port], speaks)).port)
    socket.end('hello')
    expect([await ends(), seen.text]).toEqual(['end', 'bye'])
  })

  it('passes on a reset of either side as a reset', async () => {
    const errors: string[] = []
    const server = createServer((socket) => {
      socket.on('data', () => socket.resetAndDestroy()).write('ready')
      socket.on('error', ({ code }: NodeJS.ErrnoException) => errors.push(code!))
    })
    const { port } = await tapped([(await served(server)).port], speaks)
    const [first, second] = [await caller(port), await caller(port)]
    await Promise.all([first.reads(/ready/), second.reads(/ready/)])
    errors.length = 0
    first.socket.write('x')
    expect(await first.ends()).toBe('ECONNRESET')
    second.socket.resetAndDestroy()
    await until('a reset at the service', () => errors.includes('ECONNRESET'))
  })
})

describe('the address of a link', () => {
  it.each(['127.0.0.1', 'localhost'])('refuses connections while nothing listens at %s', async (host) => {
    const [own] = (await freePorts(1)) as [number]
    const { port } = await tapped([own], 'tcp', host)
    expect(await attempt(port)).toBe('ECONNREFUSED')
    const service = await served(greeter('a'), own)
    await until('an open port', async () => (await attempt(port)) === 'open')
    service.kill()
    await refuses(port)
  })

  it('refuses as soon as the engine reports the exit of the service', async () => {
    const service = await served(echo())
    const { port, order } = await tapped([service.port], 'tcp')
    service.kill()
    await order({ type: 'node', node: 'pay1', isStarted: false })
    expect(await attempt(port)).toBe('ECONNREFUSED')
  })

  it('opens no connection of its own to a service that listens, after the first', async () => {
    let connections = 0
    const service = await served(echo().on('connection', () => connections++))
    const { port } = await tapped([service.port], 'tcp')
    for (let call = 0; call < 5; call++) {
      const { socket, ends } = await caller(port)
      socket.end('x')
      await ends()
    }
    expect(connections).toBe(1 + 5)
  })

  // Only Linux tells cheaply whether a port has a listener. Elsewhere, a connection has to find that out.
  it.runIf(process.platform === 'linux')('opens none after the service has closed an idle connection', async () => {
    let connections = 0
    const service = await served(createServer((socket) => socket.end()).on('connection', () => connections++))
    await (await caller((await tapped([service.port], 'tcp')).port)).ends()
    await waited(1_200)
    expect(connections).toBe(1 + 1)
  })

  it('is not chosen by another lab while it refuses connections', async () => {
    const { port } = await tapped(await freePorts(1), 'tcp')
    vi.stubEnv('FAULTLINE_PORTS', `${port}-${port}`)
    onTestFinished(() => void vi.unstubAllEnvs())
    await expect(freePorts(1)).rejects.toThrow(String(port))
  })

  it('reports that another program has taken it, and opens as soon as that has ended', async () => {
    const [own] = (await freePorts(1)) as [number]
    const { port, lostPorts } = await tapped([own], 'tcp')
    const other = await served(greeter('other'), port)
    await served(greeter('ours'), own)
    await until('the report', () => lostPorts.length > 0)
    other.kill()
    await until('an open port', async () => (await attempt(port)) === 'open')
    await (await caller(port)).reads(/ours/)
    expect(lostPorts).toEqual([port])
  })

  it('gives its connections in turn to the replicas that listen and are not cut off', async () => {
    const replicas = [await served(greeter('a')), await served(greeter('b')), await served(greeter('c'))]
    const { port, order, counts } = await tapped(
      replicas.map((replica) => replica.port),
      'tcp',
    )
    const names = async (count: number): Promise<string> => {
      let all = ''
      while (all.length < count) {
        const { seen, reads } = await caller(port)
        await reads(/./)
        all += seen.text
      }
      return all
    }
    expect(await names(6)).toBe('abcabc')
    replicas[1]!.kill()
    await order({ type: 'node', node: 'pay2', isStarted: false })
    expect(await names(4)).toBe('acac')
    await order({ type: 'effects', proxy: 'web-pay1', effects: { ...NO_EFFECTS, isRefusing: true } })
    expect(await names(2)).toBe('cc')
    await order({ type: 'finish' })
    expect(counts['web-pay1']!.up).toBe(2)
  })
})

describe('a drop', () => {
  /** Starts a drop on an open connection to a service that echoes, and keeps what arrives there. */
  async function dropped(effects: Partial<RouteEffects>) {
    const arrived = { text: '', hasEnded: false }
    const server = createServer({ allowHalfOpen: true }, (socket) => {
      socket.on('data', (data) => (arrived.text += data.toString('latin1'))).pipe(socket)
      socket.on('close', () => (arrived.hasEnded ||= socket.bytesRead > 0))
    })
    const tap = await tapped([(await served(server)).port], 'tcp')
    const busy = await caller(tap.port)
    busy.socket.write('a')
    await busy.reads(/a/)
    const become = (now: Partial<RouteEffects>) =>
      tap.order({ type: 'effects', proxy: 'web-pay1', effects: { ...NO_EFFECTS, ...now } })
    await become(effects)
    const met = (way: Way) => until('data in the drop', () => tap.counts['web-pay1']?.[way] > 0)
    return { ...tap, ...busy, arrived, become, met }
  }

  it('of the answers lets calls arrive, and the answers when it ends', async () => {
    const { socket, seen, reads, arrived, become, met, counts } = await dropped({ down: 'dropping' })
    socket.write('b')
    await met('down')
    expect([arrived.text, seen.text]).toEqual(['ab', 'a'])
    await become({})
    socket.write('c')
    await reads(/abc/)
    expect([seen.ending, counts['web-pay1']!.closedFor]).toEqual([null, {}])
  })

  it('makes a fast sender wait, and then passes on all its data and its close in order', async () => {
    const { socket, seen, ends, arrived, become, met } = await dropped({ up: 'dropping', down: 'dropping' })
    const data = randomBytes(24e6).toString('latin1')
    socket.end(data, 'latin1')
    await met('up')
    expect([arrived.text, socket.writableFinished]).toEqual(['a', false])
    await become({ down: 'dropping' })
    await met('down')
    expect(seen).toEqual({ text: 'a', ending: null })
    await become({})
    expect([await ends(), seen.text === `a${data}`]).toEqual(['end', true])
  })

  it.each([
    ['delivers a call whose caller has closed the connection', 'closes', 'ab'],
    ['loses a call whose caller has reset the connection', 'resets', 'a'],
    ['loses a call whose caller has died', 'dies', 'a'],
  ])('%s', async (_, how, expected) => {
    const { socket, arrived, become, met, order, recorded } = await dropped({ up: 'dropping' })
    socket.write('b')
    await met('up')
    await waited(GOODBYE_WITHIN_MS)
    if (how === 'resets') socket.resetAndDestroy()
    else socket.destroy()
    if (how === 'dies') await order({ type: 'node', node: 'web', isStarted: false })
    expect([await recorded(1), arrived.hasEnded]).toEqual([['given-up'], false])
    await become({})
    await until('its end', () => arrived.hasEnded)
    expect(arrived.text).toBe(expected)
  })

  it('hides a new connection from the service until it ends', async () => {
    let connections = 0
    const { port, order } = await tapped(
      [(await served(greeter('a').on('connection', () => connections++))).port],
      'tcp',
    )
    await order({ type: 'effects', proxy: 'web-pay1', effects: { ...NO_EFFECTS, up: 'dropping' } })
    const { reads } = await caller(port)
    await waited(50)
    expect(connections).toBe(1)
    await order({ type: 'effects', proxy: 'web-pay1', effects: NO_EFFECTS })
    await reads(/a/)
  })
})

describe('a dead connection', () => {
  async function dead() {
    const sockets: Socket[] = []
    const service = await served(echo().on('connection', (socket) => sockets.push(socket)))
    const tap = await tapped([service.port], 'tcp')
    const old = await caller(tap.port)
    old.socket.write('alive')
    await old.reads(/alive/)
    await tap.order({ type: 'dead', proxy: 'web-pay1', fault: 'f' })
    return { ...tap, service, old, atService: sockets.at(-1)! }
  }

  it('passes neither data nor its end, while a new one works', async () => {
    const { port, old, atService, counts } = await dead()
    atService.write('pushed')
    old.socket.end('lost')
    const fresh = await caller(port)
    fresh.socket.write('new')
    await fresh.reads(/new/)
    const expected = { connections: 1, met: 2, closed: 1 }
    await until('the counts', () => JSON.stringify(counts['web-pay1']!.dead['f']) === JSON.stringify(expected))
    expect([old.seen, atService.bytesRead, atService.readable]).toEqual([{ text: 'alive', ending: null }, 5, true])
  })

  it('is reported at the end of a run, after which the tap records nothing until the next one', async () => {
    const { port, order, listen, traffic } = await dead()
    const reports: (boolean | undefined)[] = []
    listen(({ hasSilent }) => reports.push(hasSilent))
    await order({ type: 'finish' })
    expect(reports.at(-1)).toBe(true)
    traffic.length = 0
    const fresh = await caller(port)
    fresh.socket.write('between')
    await fresh.reads(/between/)
    await order({ type: 'resume', originNs: '1' })
    fresh.socket.write('next')
    await fresh.reads(/next/)
    await order({ type: 'finish' })
    expect(traffic.reduce((sum, { sentBytes }) => sum + sentBytes, 0)).toBe('next'.length)
  })

  it('outlasts a refusal and the exit of its service, and is closed when the run ends', async () => {
    const { tap, old, service, order, counts } = await dead()
    await order({ type: 'effects', proxy: 'web-pay1', effects: { ...NO_EFFECTS, isRefusing: true } })
    await order({ type: 'effects', proxy: 'web-pay1', effects: NO_EFFECTS })
    service.kill()
    await order({ type: 'node', node: 'pay1', isStarted: false })
    await waited(50)
    expect([old.seen.ending, counts['web-pay1']!.closedFor]).toEqual([null, {}])
    await tap.close()
    expect(await old.ends()).toBe('end')
  })
})

describe.each(['tcp', 'http'] as const)('a half-closed %s connection dies too', (speaks) => {
  const ANSWER = 'HTTP/1.1 204 No Content\r\n\r\n'

  /** Lets a caller send a request and close its side. Then the connection dies, and the service sends more and closes. */
  async function halfClosed(isAnswered: boolean) {
    let atService: Socket | undefined
    const server = createServer({ allowHalfOpen: true }, (socket) =>
      socket.on('end', () => socket.bytesRead > 0 && (atService = socket)).resume(),
    )
    const { port, order, counts } = await tapped([(await served(server)).port], speaks)
    const { socket, seen, reads } = await caller(port)
    // Its close has to count as prompt, however busy the machine is.
    const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(process.hrtime.bigint())
    onTestFinished(() => clock.mockRestore())
    socket.end(speaks === 'http' ? 'GET / HTTP/1.1\r\n\r\n' : 'query')
    await until('the end of the request', () => atService !== undefined)
    clock.mockRestore()
    if (isAnswered) {
      atService!.write(ANSWER)
      await reads(/204/)
    }
    await order({ type: 'dead', proxy: 'web-pay1', fault: 'f' })
    const counted = counts['web-pay1']!.dead['f']
    atService!.end(ANSWER)
    await waited(50)
    return { seen, counted }
  }

  // In a protocol that the tap can't read, the last data may be a goodbye, such as PostgreSQL's Terminate.
  it('and counts only if its caller is known to wait for an answer', async () =>
    expect(await halfClosed(false)).toEqual({
      seen: { text: '', ending: null },
      counted: speaks === 'http' ? { connections: 1, met: 1, closed: 1 } : { connections: 0, met: 0, closed: 0 },
    }))

  it('but does not count if its caller has its answer', async () =>
    expect(await halfClosed(true)).toEqual({
      seen: { text: ANSWER, ending: null },
      counted: { connections: 0, met: 0, closed: 0 },
    }))
})

describe('a caller that speaks another protocol than HTTP', () => {
  async function silentService() {
    const sockets: Socket[] = []
    const server = createServer((socket) => socket.on('data', () => sockets.push(socket)))
    const tap = await tapped([(await served(server)).port], 'tcp')
    return { ...tap, sockets, ...(await caller(tap.port)) }
  }

  it('has given up if it closes the connection while it waits, counted from its first unanswered data', async () => {
    const { socket, sockets, calls, recorded } = await silentService()
    socket.write('query')
    await until('the query', () => sockets.length === 1)
    await waited(80)
    socket.end('goodbye')
    expect(await recorded(1)).toEqual(['given-up'])
    expect(calls[0]!.tookMs).toBeGreaterThanOrEqual(50)
  })

  it('has not if it closes an idle connection, or the service closes it', async () => {
    const { socket, sockets, port, calls, order, reads, ends } = await silentService()
    socket.write('query')
    await until('the query', () => sockets.length === 1)
    sockets[0]!.write('rows')
    await reads(/rows/)
    const other = await caller(port)
    other.socket.write('query')
    await until('the query', () => sockets.length === 2)
    await waited(50)
    socket.end()
    sockets[1]!.end()
    await Promise.all([ends(), other.ends()])
    other.socket.end()
    await order({ type: 'finish' })
    expect(calls).toEqual([])
  })
})
