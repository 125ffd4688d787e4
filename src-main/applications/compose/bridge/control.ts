/** The bridge's connection to one ambassador. */
import { once } from 'node:events'
import type { Duplex } from 'node:stream'
import { setTimeout as delay } from 'node:timers/promises'
import type { Engine } from '../../../lab/containers/engine'
import type { FromBridge, FromAmbassador, AmbassadorConfig } from './messages'
import { type TunnelChannel, Tunnel, type TunnelListener } from './tunnel'

const RETRY_AFTER_MS = 50

export interface ControlListener extends Omit<TunnelListener<FromAmbassador>, 'message'> {
  listening(node: string, port: number, isListening: boolean): void
  lookedUp(resolves: boolean): void
  lostPort(port: number): void
}

export class Control {
  private readonly tunnel: Tunnel<FromBridge, FromAmbassador>
  /** confirms the orders that have been sent, oldest first */
  private readonly waiting: (() => void)[] = []
  private heardMs = performance.now()
  private silenceMsMax = 0
  private aliveEveryMs = 0
  /** the last state that the ambassador was sent, as JSON, and its confirmation */
  private sent = { state: '', done: Promise.resolve() }

  /** Tries until the ambassador answers, since its port is published before it listens. Never resolves if it has exited. */
  static async connect(
    engine: Engine,
    { id, controlPort }: AmbassadorConfig,
    token: string,
    listener: ControlListener,
  ): Promise<Control> {
    for (;;) {
      const socket = await engine.dial(id, controlPort).catch(() => null)
      if (socket && (await isAnswered(socket, token))) return new Control(socket, listener)
      socket?.destroy()
      await delay(RETRY_AFTER_MS)
    }
  }

  private constructor(socket: Duplex, listener: ControlListener) {
    this.tunnel = new Tunnel(socket, 1, {
      ...listener,
      message: (message) => {
        this.noteSilence()
        this.heardMs = performance.now()
        if (message.type === 'alive') this.aliveEveryMs = message.everyMs
        if (message.type === 'done') this.waiting.shift()!()
        if (message.type === 'looked-up') listener.lookedUp(message.resolves)
        if (message.type === 'lost-port') listener.lostPort(message.port)
        if (message.type === 'listening') listener.listening(message.node, message.port, message.isListening)
      },
    })
  }

  /** Resolves when the ambassador has carried it out. */
  order(order: FromBridge['message']): Promise<void> {
    this.tunnel.send(order)
    return new Promise((resolve) => this.waiting.push(resolve))
  }

  /** The same for a state, which is sent only if it is new. */
  become(order: Extract<FromBridge['message'], { type: 'state' }>): Promise<void> {
    const state = JSON.stringify(order)
    if (state !== this.sent.state) this.sent = { state, done: this.order(order) }
    return this.sent.done
  }

  open(node: string, port: number): TunnelChannel {
    return this.tunnel.open({ node, port })
  }

  /** Returns the longest stall of the ambassador since the last call, including one in progress. */
  takeStallMs(): number {
    this.noteSilence()
    const stallMs = Math.max(0, this.silenceMsMax - this.aliveEveryMs)
    this.silenceMsMax = 0
    return stallMs
  }

  private noteSilence(): void {
    this.silenceMsMax = Math.max(this.silenceMsMax, performance.now() - this.heardMs)
  }
}

async function isAnswered(socket: Duplex, token: string): Promise<boolean> {
  socket.on('error', () => undefined).write(token)
  await Promise.race([once(socket, 'readable'), once(socket, 'close')]).catch(() => undefined)
  return socket.readableLength > 0
}
