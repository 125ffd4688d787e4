/**
 * Carries many TCP connections, and messages, over the one connection between the bridge and an ambassador.
 *
 * A frame is its kind (1 byte), the number of its channel (4), the length of the rest (4), and the rest. Each channel has
 * a window of its own, so a connection that isn't read holds up no other one. HTTP/2 has that too, but it discards the
 * data before a reset, and ends the session if many connections are reset.
 */
import { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { close } from '../../../lab/processes/sockets'

const [MESSAGE, OPEN, DATA, CREDIT, END, RESET] = [0, 1, 2, 3, 4, 5]
const HEAD_BYTES = 9
/** A sender pauses when this much is on its way, or waits for the receiver's socket. */
const WINDOW_BYTES = 1024 * 1024
const CREDIT_BYTES = WINDOW_BYTES / 4
/** All senders pause when this much waits for the tunnel's own connection. */
const QUEUE_BYTES = 4 * WINDOW_BYTES
const NOTHING = Buffer.alloc(0)

/** What one end sends: messages, and a header with each channel that it opens. */
export interface TunnelMessage {
  message: object
  header: object
}

export interface TunnelListener<Other extends TunnelMessage> {
  message(message: Other['message']): void
  opened(channel: TunnelChannel, header: Other['header']): void
  closed(): void
}

export class Tunnel<Own extends TunnelMessage, Other extends TunnelMessage> {
  private readonly channels = new Map<number, TunnelChannel>()
  /** the start of a frame whose rest has not arrived */
  private unread: Buffer = NOTHING
  /** resumes the channels that have paused for the queue */
  private readonly waiting: (() => void)[] = []

  /** @param nextId 0 at one end and 1 at the other, so that their channels have different numbers */
  constructor(
    private readonly socket: Duplex,
    private nextId: number,
    private readonly listener: TunnelListener<Other>,
  ) {
    socket.on('data', (chunk: Buffer) => this.read(chunk)).resume()
    socket.on('drain', () => {
      for (const resume of this.waiting.splice(0)) resume()
    })
    socket.on('error', () => undefined).on('close', () => listener.closed())
  }

  send(message: Own['message']): void {
    this.write(MESSAGE, 0, Buffer.from(JSON.stringify(message)))
  }

  open(header: Own['header']): TunnelChannel {
    const id = this.nextId
    this.nextId = (id + 2) % 2 ** 32
    this.write(OPEN, id, Buffer.from(JSON.stringify(header)))
    return this.add(id)
  }

  /** Closes the connections at this end, as the exit of their process would. */
  closeChannels(): void {
    for (const channel of this.channels.values()) channel.abort()
  }

  private add(id: number): TunnelChannel {
    const channel = new TunnelChannel(
      (kind, payload) => this.write(kind, id, payload),
      () => this.channels.delete(id),
      (resume) => this.socket.writableLength > QUEUE_BYTES && this.waiting.push(resume) > 0,
    )
    this.channels.set(id, channel)
    return channel
  }

  /** The frames of one callback leave in one packet. */
  private write(kind: number, id: number, payload: Buffer = NOTHING): void {
    const { socket } = this
    if (!socket.writable) return
    const head = Buffer.allocUnsafe(HEAD_BYTES)
    head.writeUInt8(kind, 0)
    head.writeUInt32BE(id, 1)
    head.writeUInt32BE(payload.length, 5)
    socket.cork()
    socket.write(head)
    if (payload.length > 0) socket.write(payload)
    process.nextTick(() => socket.uncork())
  }

  private read(chunk: Buffer): void {
    let rest = this.unread.length > 0 ? Buffer.concat([this.unread, chunk]) : chunk
    while (rest.length >= HEAD_BYTES) {
      const end = HEAD_BYTES + rest.readUInt32BE(5)
      if (rest.length < end) break
      this.receive(rest.readUInt8(0), rest.readUInt32BE(1), rest.subarray(HEAD_BYTES, end))
      rest = rest.subarray(end)
    }
    this.unread = rest
  }

  private receive(kind: number, id: number, payload: Buffer): void {
    if (kind === MESSAGE) this.listener.message(JSON.parse(payload.toString()) as Other['message'])
    else if (kind === OPEN) this.listener.opened(this.add(id), JSON.parse(payload.toString()) as Other['header'])
    else this.channels.get(id)?.receive(kind, payload)
  }
}

/** One connection in a tunnel. It emits `data` as it arrives, even before it has a socket, and `answer` for the data of that socket. */
export class TunnelChannel extends EventEmitter<{ data: [Buffer]; answer: [Buffer] }> {
  private socket: Socket | null = null
  /** the frames that wait for the socket */
  private readonly early: [kind: number, payload: Buffer][] = []
  private creditBytes = WINDOW_BYTES
  /** written to the socket, and not yet credited to the other end */
  private writtenBytes = 0
  private isQueueFull = false
  private isOver = false

  /** @param mustWait whether the tunnel's queue is full. It calls `resume` when it is empty */
  constructor(
    private readonly send: (kind: number, payload?: Buffer) => void,
    private readonly onOver: () => void,
    private readonly mustWait: (resume: () => void) => boolean,
  ) {
    super()
  }

  /** Makes an open socket this end of the connection. It must allow half-open connections. */
  attach(socket: Socket): void {
    if (this.isOver) return void socket.destroy()
    this.socket = socket
    socket.on('data', (chunk: Buffer) => {
      if (this.isOver) return
      this.send(DATA, chunk)
      this.emit('answer', chunk)
      this.creditBytes -= chunk.length
      this.isQueueFull = this.mustWait(() => {
        this.isQueueFull = false
        this.regulate(socket)
      })
      this.regulate(socket)
    })
    socket.on('end', () => this.isOver || this.send(END))
    socket.on('error', () => undefined)
    socket.on('close', (hadError) => (!hadError && socket.readableEnded ? this.finish() : this.abort()))
    for (const [kind, payload] of this.early.splice(0)) this.deliver(socket, kind, payload)
  }

  /** Returns the data that waits for the socket. */
  earlyData(): Buffer[] {
    return this.early.flatMap(([kind, payload]) => (kind === DATA ? [payload] : []))
  }

  /** Closes the socket, and resets the one at the other end. */
  abort(): void {
    if (!this.isOver) this.send(RESET)
    this.finish()
    this.socket?.destroy()
  }

  receive(kind: number, payload: Buffer): void {
    if (this.socket) this.deliver(this.socket, kind, payload)
    else this.early.push([kind, payload])
    if (kind === DATA) this.emit('data', payload)
  }

  private deliver(socket: Socket, kind: number, payload: Buffer): void {
    if (kind === DATA) socket.write(payload, () => this.written(payload.length))
    else if (kind === END) socket.end()
    else if (kind === CREDIT) {
      this.creditBytes += CREDIT_BYTES
      this.regulate(socket)
    } else {
      this.finish()
      close(socket, 'reset')
    }
  }

  private regulate(socket: Socket): void {
    if (this.creditBytes <= 0 || this.isQueueFull) socket.pause()
    else socket.resume()
  }

  private written(bytes: number): void {
    this.writtenBytes += bytes
    if (this.isOver || this.writtenBytes < CREDIT_BYTES) return
    this.writtenBytes -= CREDIT_BYTES
    this.send(CREDIT)
  }

  private finish(): void {
    this.isOver = true
    this.onOver()
  }
}
