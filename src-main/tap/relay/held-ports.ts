/**
 * Keeps the fixed ports of links open between runs, and lends them to runs.
 *
 * The ports and their connections never move. A run connects to the process that holds them, and gives its orders to
 * the tap there. When that connection closes, for whatever reason, the tap ends all faults and passes traffic as before.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto'
import { createServer, type Socket } from 'node:net'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { jsonOf } from '@shared/text'
import { claimPort, holderOf, type PortClaim } from '../../lab/janitor/port-holders'
import { LoopLag } from '../../load/loop-lag'
import { freePorts, isFree, listening } from '../../lab/processes/ports'
import type { Holder } from './holder'
import { type ForwarderReport, STALLS_EVERY_MS } from './protocol'
import type { TapAddress, TapConfig, TapOrder, TapReport } from '../messages'
import { Tap } from '../tap'

const say = message.links.fixedPorts

/** engine → holder, one JSON text a line. The first is `borrow`, which is confirmed as order 0 */
export type HolderOrder = { order: number } & (TapOrder | { type: 'borrow'; token: string; config: TapConfig })
/** holder → engine. `busy`: another engine has the ports */
export type HolderReport = TapReport | ForwarderReport | { type: 'busy' }

const LINE_CHARS_MAX = 64e6
/** of the first line, which comes before its sender is known */
const FIRST_LINE_CHARS_MAX = 1e6
const TOKEN_WITHIN_MS = 5_000

export const portTaken = ({ port, link }: Pick<TapAddress, 'port' | 'link'>): FaultlineError =>
  new FaultlineError('missing', say.taken(port, link ?? ''), say.freeIt(port))

export interface HeldPortsListener {
  /** a run has borrowed the ports, or has given them back */
  lent(isLent: boolean): void
  failed(error: unknown): void
}

export class HeldPorts {
  private readonly tap: Tap
  private readonly token = randomBytes(24).toString('base64url')
  private readonly server = createServer({ noDelay: true }, (socket) => this.accept(socket))
  private readonly claims: PortClaim[] = []
  private borrower: Socket | null = null
  /** the tap does one thing at a time */
  private turn: Promise<void> = Promise.resolve()
  private isClosed = false

  /** @param addresses as they are between runs */
  constructor(
    private readonly addresses: readonly TapAddress[],
    holder: Pick<Holder, 'set'> | null,
    private readonly listener: HeldPortsListener,
  ) {
    this.tap = new Tap(holder, {
      report: (report) => this.send(report),
      lostPort: (port) =>
        listener.failed(portTaken(addresses.find((address) => address.port === port) ?? { port, link: null })),
    })
  }

  /** @throws FaultlineError if another program has one of the ports; none is held then */
  async open(): Promise<void> {
    try {
      await this.takePorts()
    } catch (error) {
      await this.close()
      throw error
    }
  }

  private async takePorts(): Promise<void> {
    for (const address of this.addresses) {
      const { port } = address
      const claim = claimPort(port)
      if (!claim) throw new FaultlineError('busy', say.held(port, holderOf(port)?.pid ?? 0), say.stopHolder)
      this.claims.push(claim)
      if (!(await isFree(port))) throw portTaken(address)
    }
    await this.serve(null)
    const control = await listening(this.server, (await freePorts(1))[0])
    for (const claim of this.claims) claim.publish({ pid: process.pid, control, token: this.token })
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.server.close()
    this.borrower?.destroy()
    await this.turn
    await this.tap.close()
    for (const claim of this.claims.splice(0)) claim.release()
  }

  /** @param run what a run makes of some of the ports */
  private serve(run: TapConfig | null): Promise<void> {
    const lent = run?.addresses ?? []
    const addresses = [...this.addresses.filter((own) => !lent.some(({ port }) => port === own.port)), ...lent]
    return this.tap.configure({ originNs: null, ...run, addresses })
  }

  private accept(socket: Socket): void {
    socket.on('error', () => undefined).setTimeout(TOKEN_WITHIN_MS, () => socket.destroy())
    readLines(socket, FIRST_LINE_CHARS_MAX, (line) => {
      const order = line as HolderOrder | null
      if (socket === this.borrower && order && order.type !== 'borrow')
        return this.inTurn(order.order, () => this.tap.carryOut(order))
      if (order?.type !== 'borrow' || !this.isToken(order.token)) return void socket.destroy()
      if (this.borrower) return void socket.end(lineOf({ type: 'busy' }))
      this.lend(socket, order.config)
    })
  }

  private isToken(given: unknown): boolean {
    const [ours, theirs] = [Buffer.from(this.token), Buffer.from(String(given))]
    return ours.length === theirs.length && timingSafeEqual(ours, theirs)
  }

  private lend(socket: Socket, config: TapConfig): void {
    this.borrower = socket.setTimeout(0)
    const lag = new LoopLag()
    lag.start()
    const stalls = setInterval(() => this.send({ type: 'stall', ms: lag.takeMsMax() }), STALLS_EVERY_MS)
    socket.on('close', () => {
      clearInterval(stalls)
      lag.stop()
      this.borrower = null
      if (this.isClosed) return
      this.turn = this.turn.then(() => this.serve(null)).then(() => this.listener.lent(false), this.listener.failed)
    })
    this.inTurn(0, () => this.serve(config))
    this.listener.lent(true)
  }

  /** An order that fails ends the loan, and with it the run. The ports stay open. */
  private inTurn(order: number, act: () => Promise<void>): void {
    const { borrower } = this
    this.turn = this.turn.then(act).then(
      () => void borrower!.write(lineOf({ type: 'done', order, failure: null })),
      () => void borrower!.destroy(),
    )
  }

  private send(report: HolderReport): void {
    // An engine that is suspended reads nothing. Its run is lost anyway, and the ports must not stay faulty.
    if (this.borrower && this.borrower.writableLength > LINE_CHARS_MAX) this.borrower.destroy()
    else this.borrower?.write(lineOf(report))
  }
}

export const lineOf = (sent: HolderOrder | HolderReport): string => `${JSON.stringify(sent)}\n`

/** Passes on the value of each line; null if it is not JSON. A longer line than the limit closes the connection. */
export function readLines(socket: Socket, charsMax: number | null, onLine: (value: unknown) => void): void {
  let rest = ''
  socket.setEncoding('utf8').on('data', (text: string) => {
    const lines = text.split('\n')
    lines[0] = rest + lines[0]!
    rest = lines.pop()!
    if (rest.length > (charsMax ?? LINE_CHARS_MAX)) socket.destroy()
    for (const line of lines) if (!socket.destroyed) onLine(jsonOf(line) ?? null)
  })
}
