/** A plain TCP relay that fails each attempt of one call in one way, and notes the times. It uses no code of the lab. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

const TRICKLE_MS = 100
/** PostgreSQL's `Terminate`, which belongs to the closing of a connection */
const GOODBYE = Buffer.from('X\0\0\0\x04')
const refusal = (status) => `HTTP/1.1 ${status}\r\nContent-Length: 0\r\n\r\n`

/** For each protocol: its errors, and the head of an answer that is never completed. */
const ANSWERS = {
  http: {
    error: refusal('503 Service Unavailable'),
    throttled: refusal('429 Too Many Requests\r\nRetry-After: 1'),
    head: 'HTTP/1.1 200 OK\r\nContent-Length: 100000\r\n\r\n',
  },
  postgresql: { error: 'E\0\0\0\x1DSERROR\0C40P01\0Mdeadlock\0\0Z\0\0\0\x05I', head: 'D\0\x01\0\0' },
  redis: { error: '-LOADING Redis is loading the dataset in memory\r\n', head: '$100000\r\n' },
  mongodb: { head: '\0\0\x01\0' },
  tcp: { head: '~' },
}
/** Their calls share a connection, and this relay reads no frames. So it can only reset or silence the whole connection. */
const MULTIPLEXED = ['grpc', 'amqp']

/** Listens, and accepts nothing. Once its backlog is full, the kernel drops each SYN. */
const DEAF = `require('node:net').createServer().listen({ port: process.argv[1], host: '127.0.0.1', backlog: 1 }, () => {
  require('node:fs').writeSync(1, 'listening'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600000); process.exit() })`

export class Link {
  /** `{ kind, marker, attempts }`: data that contains the marker is an attempt; null = all data passes */
  fault = null
  /** `{ dataAt, closedAt, closedBy }` of the connection that last had data */
  latest = null
  #sockets = new Set()
  #server = createServer((caller) => this.#relay(caller))

  constructor(protocol, target) {
    Object.assign(this, { protocol, target })
  }

  async listen() {
    await once(this.#server.listen(this.port ?? 0, '127.0.0.1'), 'listening')
    this.port = this.#server.address().port
  }

  fails(kind) {
    if (MULTIPLEXED.includes(this.protocol)) return ['reset', 'silence', 'dead', 'refused', 'connect'].includes(kind)
    return kind in ANSWERS[this.protocol] || !['error', 'throttled'].includes(kind)
  }

  reset() {
    for (const socket of this.#sockets) socket.resetAndDestroy()
  }

  /** Ends all connections, and refuses new ones during `watch`. */
  async whileClosed(watch) {
    this.#server.close()
    this.reset()
    await sleep(100)
    try {
      return await watch()
    } finally {
      await this.listen()
    }
  }

  /** Ends all connections, and leaves new ones unanswered during `watch`. */
  async whileDeaf(watch) {
    this.#server.close()
    const deaf = spawn(process.execPath, ['-e', DEAF, this.port])
    await once(deaf.stdout, 'data')
    const fillers = [0, 1].map(() => connect(this.port, '127.0.0.1').on('error', () => {}))
    await sleep(100)
    // A pool may have taken a place in the backlog. A filler that is left over would look like the caller's socket.
    for (const filler of fillers) if (filler.connecting) filler.destroy()
    this.reset()
    try {
      return await watch()
    } finally {
      deaf.kill('SIGKILL')
      await once(deaf, 'exit')
      for (const filler of fillers) filler.destroy()
      await this.listen()
    }
  }

  #relay(caller) {
    const server = connect(this.target, '127.0.0.1')
    const life = {}
    let isDead = false
    this.#sockets.add(caller)
    const ends = (side, other) => () => {
      life.closedBy ??= side
      life.closedAt ??= performance.now()
      other.end()
    }
    caller.setNoDelay().on('error', () => {})
    caller.on('close', ends('caller', server)).on('close', () => this.#sockets.delete(caller))
    // The server doesn't know of a failed attempt, and may close its connection as idle.
    server.on('error', () => {}).on('close', () => this.fault || ends('server', caller)())
    const pass = (data, to) => {
      if (isDead) return
      if (!data.equals(GOODBYE)) this.latest = Object.assign(life, { dataAt: performance.now() })
      to.write(data)
    }
    server.on('data', (data) => pass(data, caller))
    let failedAt = -Infinity
    caller.on('data', (data) => {
      if (this.fault && data.includes(this.fault.marker)) {
        failedAt = this.#fail(caller)
        isDead = MULTIPLEXED.includes(this.protocol)
      }
      // The body of a call may follow its head.
      else if (performance.now() - failedAt > 20 || this.protocol !== 'http') pass(data, server)
    })
  }

  #fail(caller) {
    const { kind, attempts } = this.fault
    const attempt = { at: performance.now(), caller }
    attempts.push(attempt)
    if (['reset', 'error', 'throttled'].includes(kind)) attempt.endedAt = attempt.at
    else caller.on('close', () => (attempt.endedAt = performance.now()))
    if (kind === 'reset') caller.resetAndDestroy()
    else if (kind !== 'silence' && kind !== 'dead')
      caller.write(ANSWERS[this.protocol][kind] ?? ANSWERS[this.protocol].head, 'latin1')
    if (kind === 'trickle') {
      const timer = setInterval(() => caller.write('0'), TRICKLE_MS)
      caller.on('close', () => clearInterval(timer))
    }
    return attempt.at
  }
}
