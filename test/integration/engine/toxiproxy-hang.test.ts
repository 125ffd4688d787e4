/**
 * The end of a toxic doesn't make Toxiproxy hang. One that hangs or dies is replaced, and the new process gets all proxies and
 * toxics of the old one.
 */
import { createServer, connect, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { Call } from '@shared/plan/schedule'
import { Proxies } from '../../../src-main/cluster/proxies'
import { freePorts, listening } from '../../../src-main/lab/processes/ports'
import { kill } from './command-line'
import { until } from '../../until'
import { newFolder } from '../../folder'

const add = (name: string, type: string, attributes: Record<string, number>): Call => ({
  method: 'POST',
  path: '/proxies/n1-n2/toxics',
  body: { name, type, stream: 'upstream', toxicity: 1, attributes },
})
const remove = (name: string): Call => ({ method: 'DELETE', path: `/proxies/n1-n2/toxics/${name}`, body: null })
const open = (proxy: string, enabled: boolean): Call => ({
  method: 'PATCH',
  path: `/proxies/${proxy}`,
  body: { enabled },
})

/** Accepts connections and reads nothing, like a stopped process. */
class DeafReceiver {
  private readonly sockets: Socket[] = []
  private constructor(private readonly server: Server) {}

  static async listen(port: number): Promise<DeafReceiver> {
    const server = createServer({ pauseOnConnect: true })
    const receiver = new DeafReceiver(server)
    server.on('connection', (socket) => receiver.sockets.push(socket.on('error', () => undefined)))
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    return receiver
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy()
    this.server.close()
  }
}

const ZEROS = Buffer.alloc(2 * 1024 * 1024)

/** Sends zeros until all buffers on the way are full. Resolves with the number of bytes. */
async function fill(socket: Socket): Promise<number> {
  let bytes = 0
  let blockedSinceMs = 0
  await until('every buffer on the way is full', () => {
    if (socket.writableLength === 0) {
      socket.write(ZEROS)
      bytes += ZEROS.length
      blockedSinceMs = performance.now()
    }
    return performance.now() - blockedSinceMs > 500
  })
  return bytes
}

let dir: string
let proxies: Proxies
let replaced: string[]
let broken: string[]
let ports: number[]

beforeEach(async () => {
  dir = newFolder()
  replaced = []
  broken = []
  ports = await freePorts(5)
  const lab = {
    token: 'a-token-of-this-test',
    logFile: (name: string) => join(dir, `${name}.log`),
    processStarted: () => undefined,
    processEnded: () => undefined,
  }
  proxies = new Proxies(
    lab,
    { replaced: (what) => replaced.push(what), broken: (what) => broken.push(what) },
    () => performance.now() * 1e6,
  )
  const [api, link, linkEnd, other, otherEnd] = ports as [number, number, number, number, number]
  await proxies.start(
    api,
    [
      { name: 'n1-n2', listen: `127.0.0.1:${link}`, upstream: `127.0.0.1:${linkEnd}` },
      { name: 'n2-n1', listen: `127.0.0.1:${other}`, upstream: `127.0.0.1:${otherEnd}` },
    ],
    [add('base', 'latency', { latency: 1, jitter: 0 })],
  )
})
afterEach(async () => {
  expect(await proxies.stop()).toBe(true)
})

const stateOf = async (proxy: string) => (await proxies.running!.api.proxies()).find(({ name }) => name === proxy)!
const toxicsOf = async (proxy: string) => (await stateOf(proxy)).toxics.map(({ name }) => name)

const STALL = add('cut', 'bandwidth', { rate: 0 })

/**
 * Counts the bytes that arrive behind the proxy `n1-n2`, and keeps their text without the zeros. A stall holds back some
 * 70 MB. A receiver that kept those would read so slowly that Toxiproxy hangs when the toxics are removed.
 */
async function receiving() {
  const got = { text: '', bytes: 0, sockets: [] as Socket[] }
  const server = createServer((socket) => {
    got.sockets.push(socket.on('error', () => undefined))
    socket.on('data', (chunk: Buffer) => {
      got.bytes += chunk.length
      if (!chunk.equals(ZEROS.subarray(0, chunk.length))) got.text += String(chunk).replaceAll('\0', '')
    })
  })
  await listening(server, ports[2])
  const sender = connect({ port: ports[1]!, host: '127.0.0.1' }).on('error', () => undefined)
  sender.write('before ')
  await until('the connection carries data', () => got.text === 'before ')
  onTestFinished(() => {
    for (const socket of [sender, ...got.sockets]) socket.destroy()
    server.close()
  })
  return { got, sender }
}

describe('a stall', () => {
  it('ends without a hang although its receiver has closed the connection meanwhile', async () => {
    const { got, sender } = await receiving()
    await proxies.perform(STALL)
    await fill(sender)
    got.sockets[0]!.resetAndDestroy()
    await proxies.undo(remove('cut'))
    await until('its toxic is removed', async () => (await toxicsOf('n1-n2')).length === 1)
    expect(replaced).toEqual([])
  })

  it('lets a toxic in front of it end, and delivers all that it held back, in order', async () => {
    const { got, sender } = await receiving()
    await proxies.perform(add('slow', 'latency', { latency: 2, jitter: 0 }))
    await proxies.perform(STALL)
    sender.write('during ')
    const sent = await fill(sender)
    await proxies.undo(remove('slow'))
    expect(got.bytes).toBe('before '.length)
    await proxies.undo(remove('cut'))
    sender.write('after')
    await until('all has arrived', () => got.text.endsWith('after'))
    expect(got.bytes).toBe('before during after'.length + sent)
    expect(got.text).toBe('before during after')
    await until('both toxics are removed', async () => (await toxicsOf('n1-n2')).length === 1)
    expect(replaced).toEqual([])
  })

  it('can begin again at once, and lasts until the last of two has ended', async () => {
    const { got, sender } = await receiving()
    await proxies.perform(STALL)
    await proxies.undo(remove('cut'))
    await proxies.perform(STALL)
    await proxies.perform(add('other', 'bandwidth', { rate: 0 }))
    await proxies.undo(remove('cut'))
    await fill(sender)
    expect(got.bytes).toBe('before '.length)
    await proxies.undo(remove('other'))
    sender.write('after')
    await until('all has arrived', () => got.text.endsWith('after'))
    expect(replaced).toEqual([])
  })
})

it.each([
  ['slicer', { average_size: 10, size_variation: 0, delay: 1_000_000 }],
  ['bandwidth', { rate: 1 }],
  ['latency', { latency: 60_000, jitter: 0 }],
])('the toxic %s ends without a hang although its receiver has closed the connection', async (type, attributes) => {
  const { got, sender } = await receiving()
  await proxies.undo(remove('base'))
  await proxies.perform(add('holds', type, attributes))
  await fill(sender)
  got.sockets[0]!.resetAndDestroy()
  await proxies.undo(remove('holds'))
  await until('it is removed', async () => (await toxicsOf('n1-n2')).length === 0)
  expect(replaced).toEqual([])
})

describe('Toxiproxy', () => {
  it('is replaced when it hangs on a link whose receiver reads nothing, and the toxic is removed', async () => {
    const receiver = await DeafReceiver.listen(ports[2]!)
    await proxies.perform(add('slow', 'latency', { latency: 2, jitter: 0 }))
    await proxies.perform(add('stays', 'bandwidth', { rate: 1_000_000 }))
    await proxies.perform(open('n2-n1', false))
    const before = proxies.running!.child.pid
    const sender = connect({ port: ports[1]!, host: '127.0.0.1' }).on('error', () => undefined)
    await fill(sender)
    await proxies.undo(remove('slow'))
    await until('it is replaced', () => replaced.length > 0) // the end of the toxic hangs, or its removal a second later
    sender.destroy()
    receiver.close()
    expect(replaced).toHaveLength(1)
    expect(replaced[0]).toMatch(
      /^Toxiproxy hung \(toxiproxy: (PATCH|DELETE|GET) .* took longer than 2 s\): restarted within \d+ ms/,
    )
    expect(broken).toEqual([])
    expect(proxies.running!.child.pid).not.toBe(before)
    expect(await toxicsOf('n1-n2')).toEqual(['base', 'stays'])
    expect((await stateOf('n2-n1')).enabled).toBe(false)
  })

  it('is replaced when it is stopped, and the next process completes the pending calls in order', async () => {
    const before = proxies.running!.child.pid!
    kill(before, 'SIGSTOP')
    await Promise.all([
      proxies.perform(add('a', 'latency', { latency: 5, jitter: 0 })),
      proxies.perform(open('n2-n1', false)),
      proxies.undo(open('n2-n1', true)),
    ])
    expect(replaced).toHaveLength(1)
    expect(await toxicsOf('n1-n2')).toEqual(['base', 'a'])
    expect((await stateOf('n2-n1')).enabled).toBe(true)
  })

  it('is replaced when it is killed, on the same ports and with the same toxics', async () => {
    await proxies.perform(add('a', 'timeout', { timeout: 0 }))
    const port = proxies.running!.port
    kill(proxies.running!.child.pid!, 'SIGKILL')
    await until('it is replaced', () => replaced.length > 0)
    expect(replaced[0]).toContain('Toxiproxy exited unexpectedly (SIGKILL)')
    expect(proxies.running!.port).toBe(port)
    expect(await toxicsOf('n1-n2')).toEqual(['base', 'a'])
    await proxies.undo(remove('a'))
    expect(await toxicsOf('n1-n2')).toEqual(['base'])
  })

  it('need not remove what is gone, and says so of anything else', async () => {
    await proxies.undo(remove('never-there'))
    await expect(proxies.perform(remove('never-there'))).rejects.toThrow('404')
    expect(replaced).toEqual([])
  })
})
