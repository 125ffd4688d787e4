/** A Toxiproxy that hangs or dies is replaced, and the new process gets all proxies and toxics of the old one. */
import { createServer, connect, type Server, type Socket } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Call } from '@shared/plan/schedule'
import { Proxies } from '../../../src-main/engine/cluster/proxies'
import { freePorts } from '../../../src-main/engine/processes/ports'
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

/** Sends until all buffers on the way are full. */
async function fill(port: number): Promise<Socket> {
  const socket = connect({ port, host: '127.0.0.1' }).on('error', () => undefined)
  const chunk = Buffer.alloc(256 * 1024)
  let blockedSinceMs = 0
  await until('every buffer on the way is full', () => {
    if (socket.writableLength === 0) {
      socket.write(chunk)
      blockedSinceMs = performance.now()
    }
    return performance.now() - blockedSinceMs > 500
  })
  return socket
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

describe('Toxiproxy', () => {
  it('is replaced when it hangs on a link whose receiver reads nothing, and the toxic is removed', async () => {
    const receiver = await DeafReceiver.listen(ports[2]!)
    await proxies.perform(add('slow', 'latency', { latency: 2, jitter: 0 }))
    await proxies.perform(add('stays', 'bandwidth', { rate: 1_000_000 }))
    await proxies.perform(open('n2-n1', false))
    const before = proxies.running!.child.pid
    const sender = await fill(ports[1]!)
    await proxies.undo(remove('slow'))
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
    expect(replaced[0]).toContain('Toxiproxy exited unexpectedly (code null, signal SIGKILL)')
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
