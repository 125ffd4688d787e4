/**
 * The program of an ambassador: a container that has the names and ports of a service. It hands its callers' connections to
 * the bridge, and the bridge's connections to the service's containers. The bridge decides what its ports do.
 *
 * The build makes one script of this file, so it imports no texts and nothing that asks the host. Its second thread runs it too.
 */
import { timingSafeEqual } from 'node:crypto'
import { Resolver } from 'node:dns/promises'
import { createServer, type Socket } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { isMainThread } from 'node:worker_threads'
import { Gate } from '../../../tap/relay/gate'
import { Holder, holdPorts } from '../../../tap/relay/holder'
import { PortWatch } from '../../../tap/relay/port-watch'
import { isLookupConfirmed } from './lookups'
import { type FromBridge, type FromAmbassador, type LookUp, AMBASSADOR_ENV } from './messages'
import { type TunnelChannel, Tunnel } from './tunnel'

/** The bridge connects only when the last ambassador has started. */
const BRIDGE_WITHIN_MS = 600_000
const TOKEN_WITHIN_MS = 10_000
/** All ambassadors together send about 200 signs of life a second. Each takes the processor in three processes. */
const ALIVE_EVERY_MS = { min: 50, perAmbassador: 5, max: 200 }
/** With more ambassadors, each starts its second thread only for its first drop, which then begins a little later. */
const EARLY_HOLDERS_MAX = 12
const [LOOK_UP_FOR_MS, LOOK_UP_EVERY_MS, ANSWER_WITHIN_MS] = [10_000, 20, 200]

type State = Extract<FromBridge['message'], { type: 'state' }>

/** A port of a running container. */
class ContainerPort {
  private readonly watch: PortWatch
  private readonly opening = new Set<Socket>()

  constructor(
    address: string,
    port: number,
    private readonly report: (isListening: boolean) => void,
  ) {
    this.watch = new PortWatch(address, port, () => report(this.watch.isListening))
  }

  connect(channel: TunnelChannel): void {
    const socket = this.watch.connect()
    this.opening.add(socket)
    socket.once('connect', () => {
      this.opening.delete(socket)
      channel.attach(socket)
    })
    socket.once('close', (hadError) => {
      if (!this.opening.delete(socket)) return
      if (hadError) this.watch.lost()
      channel.abort()
    })
  }

  /** The container has exited. Nothing answers at its address any more, so an attempt to connect would hang. */
  end(): void {
    this.watch.end()
    for (const socket of this.opening) socket.destroy()
    this.report(false)
  }
}

if (!isMainThread) await holdPorts()

const ownAddresses = () => Object.values(networkInterfaces()).flatMap((all) => all ?? [])
const host = ownAddresses().some(({ family }) => family === 'IPv6') ? '::' : '0.0.0.0'
const count = Number(process.env[AMBASSADOR_ENV.count])
const newHolder = (): Holder => new Holder(new URL(import.meta.url), host)
let thread = count <= EARLY_HOLDERS_MAX ? newHolder() : null
const holder: Pick<Holder, 'set'> = { set: (port, isHeld) => (thread ??= newHolder()).set(port, isHeld) }
const gates = new Map<number, Gate>()
/** by node and port */
const containers = new Map<string, ContainerPort>()
let carriedOut = Promise.resolve()

const tunnel: Tunnel<FromAmbassador, FromBridge> = new Tunnel(await bridge(), 0, {
  message(order) {
    carriedOut = carriedOut.then(async () => {
      if (order.type === 'state') await become(order)
      else if (order.type === 'look-up') void lookUp(order)
      else tunnel.closeChannels()
      tunnel.send({ type: 'done' })
    })
  },
  opened(channel, { node, port }) {
    const container = containers.get(`${node} ${port}`)
    if (container) container.connect(channel)
    else channel.abort()
  },
  closed: () => process.exit(0),
})
const everyMs = Math.min(ALIVE_EVERY_MS.max, Math.max(ALIVE_EVERY_MS.min, ALIVE_EVERY_MS.perAmbassador * count))
tunnel.send({ type: 'alive', everyMs })
setInterval(() => tunnel.send({ type: 'alive', everyMs }), everyMs)

/** Resolves with the first connection that begins with the token. The control port closes then. */
function bridge(): Promise<Socket> {
  const token = Buffer.from(process.env[AMBASSADOR_ENV.token]!)
  const giveUp = setTimeout(() => process.exit(1), BRIDGE_WITHIN_MS)
  return new Promise((resolve) => {
    const server = createServer({ noDelay: true }, (socket) => {
      const timer = setTimeout(() => socket.destroy(), TOKEN_WITHIN_MS)
      const check = (): void => {
        const sent = socket.read(token.length) as Buffer | null
        if (sent === null) return
        socket.off('readable', check)
        if (!server.listening || sent.length !== token.length || !timingSafeEqual(sent, token))
          return void socket.destroy()
        for (const one of [timer, giveUp]) clearTimeout(one)
        server.close()
        resolve(socket)
      }
      socket.on('error', () => undefined).on('readable', check)
    })
    server.listen(Number(process.env[AMBASSADOR_ENV.controlPort]), host)
  })
}

async function become({ ports, nodes }: State): Promise<void> {
  const numbers = Object.keys(ports).map(Number)
  const wanted = new Set<string>()
  for (const [node, address] of Object.entries(nodes))
    for (const port of numbers) {
      const name = `${node} ${port}`
      wanted.add(name)
      const report = (isListening: boolean): void => tunnel.send({ type: 'listening', node, port, isListening })
      if (!containers.has(name)) containers.set(name, new ContainerPort(address, port, report))
    }
  for (const [name, container] of containers)
    if (!wanted.has(name)) {
      containers.delete(name)
      container.end()
    }
  await Promise.all(numbers.map((port) => gateAt(port).set(ports[port]!)))
}

function gateAt(port: number): Gate {
  const accept = (socket: Socket): void => {
    const address = (socket.remoteAddress ?? '').replace(/^::ffff:/, '')
    if (address === '127.0.0.1') socket.destroy() // the gate's own, from a drop that has just ended
    else tunnel.open({ address, port }).attach(socket)
  }
  const options = { accept: { allowHalfOpen: true }, isMarked: false, host }
  const lostPort = (): void => tunnel.send({ type: 'lost-port', port })
  const gate = gates.get(port) ?? new Gate(port, { holder, lostPort }, accept, options)
  gates.set(port, gate)
  return gate
}

/** Asks the engine's DNS, as callers do. */
async function lookUp(order: LookUp): Promise<void> {
  const resolver = new Resolver({ timeout: ANSWER_WITHIN_MS, tries: 1 })
  const untilMs = performance.now() + LOOK_UP_FOR_MS
  for (; performance.now() < untilMs; await delay(LOOK_UP_EVERY_MS)) {
    const own = { name: hostname(), addresses: ownAddresses().map(({ address }) => address) }
    if (await isLookupConfirmed(order, resolver, own))
      return tunnel.send({ type: 'looked-up', resolves: order.resolves })
  }
}
