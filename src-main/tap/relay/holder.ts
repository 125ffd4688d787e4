/**
 * Listens on ports without accepting a connection. Node accepts whenever its event loop turns, so this takes a thread
 * whose loop stands still: it sleeps in `Atomics.wait`, and awaits only what needs no turn of the loop.
 */
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import { setImmediate as turn } from 'node:timers/promises'
import { parentPort, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads'

/** Linux queues one connection more than the backlog. */
const BACKLOG = 1
export const QUEUE_LENGTH = BACKLOG + 1

interface Order {
  port: number
  isHeld: boolean
}

export class Holder {
  /** number of orders so far; the thread sleeps on it */
  private readonly orders = new Int32Array(new SharedArrayBuffer(4))
  private readonly waiting: ((code: string | null) => void)[] = []
  private readonly thread: Worker
  /** resolves when the thread takes orders */
  readonly started: Promise<void>

  /** @param entry a script that calls `holdPorts` when it runs as a thread */
  constructor(entry: URL, host = '127.0.0.1') {
    this.thread = new Worker(entry, { workerData: { orders: this.orders, host } })
    this.thread.on('message', (code: string | null) => this.waiting.shift()!(code))
    this.started = this.answer()
  }

  /** Begins or ceases to listen on a port, which other sockets of this user may share. @throws as `listen` fails */
  set(port: number, isHeld: boolean): Promise<void> {
    this.thread.postMessage({ port, isHeld } satisfies Order, [])
    Atomics.add(this.orders, 0, 1)
    Atomics.notify(this.orders, 0)
    return this.answer()
  }

  async close(): Promise<void> {
    await this.thread.terminate()
  }

  private answer(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.waiting.push((code) => (code === null ? resolve() : reject(Object.assign(new Error(code), { code }))))
    })
  }
}

/** The thread of a `Holder`. */
export async function holdPorts(): Promise<never> {
  const { orders, host } = workerData as { orders: Int32Array; host: string }
  const servers = new Map<number, Server>()
  /** of the error with which the last order has failed */
  let code: string | null = null
  for (let done = 0; ; done++) {
    parentPort!.postMessage(code, [])
    code = null
    if (servers.size === 0) await turn() // frees the memory of closed servers
    Atomics.wait(orders, 0, done)
    const { port, isHeld } = receiveMessageOnPort(parentPort!)!.message as Order
    if (isHeld) {
      const server = createServer().listen({ host, port, backlog: BACKLOG, reusePort: true })
      try {
        await once(server, 'listening')
        servers.set(port, server)
      } catch (error) {
        code = String((error as NodeJS.ErrnoException).code)
      }
    } else {
      servers.get(port)?.close()
      servers.delete(port)
    }
  }
}
