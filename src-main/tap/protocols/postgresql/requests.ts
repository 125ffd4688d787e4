/**
 * Reads what a caller sends to PostgreSQL. A call is one Query, or one Execute. Parse and Bind only give it its name, and
 * always reach the server, so that a prepared statement exists even if a fault takes its first execution.
 */
import { type CallListener, LOGIN, type MessageReader } from '../protocol'
import { type Statement, STATEMENT_BYTES_MAX, statementOf, UNKNOWN_STATEMENT } from '../sql/statement'
import { endOfString, type PacketListener, PacketReader, UNTYPED } from './packets'
import type { PostgresRequest, Session, Step } from './session'

/** the codes with which a caller's first packet can begin, beside the version 3.x */
const [CANCEL, TLS, GSSAPI] = [80877102, 80877103, 80877104]
/** the server's own limit */
const STARTUP_BYTES_MAX = 10_000

/** The server tells names apart by this many bytes. */
const NAME_BYTES = 63
/** by type, how much of a packet is read */
const WANTED: Record<string, number> = {
  ...{ Q: STATEMENT_BYTES_MAX, P: STATEMENT_BYTES_MAX, B: 512, E: NAME_BYTES, C: NAME_BYTES + 1 },
  ...{ D: 0, S: 0, H: 0, F: 0, X: 0, d: 0, c: 0, f: 0, p: 0 },
}
/** for each connection. Beyond that, the oldest prepared statement or portal is forgotten */
const NAMES_MAX = 5_000
/** A caller that sends more without reading the answers is no longer followed. */
const STEPS_MAX = 20_000

/** Returns what the first eight bytes of a connection ask for; null = they are not of this protocol. */
export function openingOf(length: number, code: number): 'login' | 'encryption' | 'cancel' | null {
  if (length < 8 || length > STARTUP_BYTES_MAX) return null
  if (code === TLS || code === GSSAPI) return length === 8 ? 'encryption' : null
  return code === CANCEL ? 'cancel' : code >>> 16 === 3 ? 'login' : null
}

export class RequestReader implements MessageReader, PacketListener {
  private readonly packets = new PacketReader(this)
  private readonly prepared = new Map<string, Statement>()
  private readonly portals = new Map<string, Statement>()
  private length = 0
  private isInCall = false
  private isBroken = false

  constructor(
    private readonly session: Session,
    private readonly listener: CallListener<PostgresRequest>,
  ) {
    this.packets.isTyped = false
  }

  get state(): MessageReader['state'] {
    const { part, type } = this.packets
    if (this.session.isEncrypted) return 'encrypted'
    if (this.isBroken || part === 'invalid') return 'broken'
    if (part === 'none') return 'idle'
    return part !== 'rest' && (type === 'Q' || type === 'E' || type === UNTYPED) ? 'head' : 'body'
  }

  read(bytes: Buffer, from: number): number {
    return this.isBroken || this.session.isEncrypted ? bytes.length : this.packets.read(bytes, from)
  }

  close(): void {}

  wanted(type: string, length: number): number | null {
    this.length = length + 4
    if (type === UNTYPED) return length >= 4 && length <= STARTUP_BYTES_MAX ? 4 : null
    return this.session.steps.length > STEPS_MAX ? null : (WANTED[type] ?? null)
  }

  began(type: string, body: Buffer): void {
    const { session, prepared, portals } = this
    switch (type) {
      case UNTYPED:
        return this.open(body.readUInt32BE(0))
      case 'Q':
        return this.call('query', this.statementAt(body, 0), body)
      case 'P':
        return remember(prepared, nameAt(body, 0), this.statementAt(body, endOfString(body, 0) + 1))
      case 'B': {
        const statement = prepared.get(nameAt(body, endOfString(body, 0) + 1))
        return remember(portals, nameAt(body, 0), statement ?? UNKNOWN_STATEMENT)
      }
      case 'E':
        return this.call('execute', portals.get(nameAt(body, 0)) ?? UNKNOWN_STATEMENT)
      case 'C':
        return void (body.toString('latin1', 0, 1) === 'S' ? prepared : portals).delete(nameAt(body, 1))
      case 'S':
      case 'F': // a function call, as for large objects, is answered with ReadyForQuery too
        return void (session.isCopying || session.steps.push({ type: 'sync' }))
      case 'c':
      case 'f':
        if (!session.isCopying && session.steps.length > 0) session.steps.at(-1)!.endsCopy = true
        session.isCopying = false
    }
  }

  ended(): void {
    if (!this.isInCall) return
    this.isInCall = false
    this.listener.requestEnded()
  }

  private open(code: number): void {
    const opening = openingOf(this.length, code)
    this.isBroken = opening === null
    this.session.isNegotiating = opening === 'encryption'
    if (opening !== 'login') return
    this.packets.isTyped = true
    this.call('login', LOGIN)
  }

  private call(type: Step['type'], request: PostgresRequest, text?: Buffer): void {
    this.session.steps.push({ type })
    this.isInCall = true
    this.session.text = text
    this.listener.requestBegan(request, { transaction: this.session.transactions.enter(request.transactionStep) })
    this.session.text = undefined
  }

  private statementAt(body: Buffer, from: number): Statement {
    const end = endOfString(body, from)
    return statementOf(body.toString('utf8', from, end), this.session.dialect, end === body.length)
  }
}

const nameAt = (body: Buffer, from: number): string =>
  body.toString('latin1', from, Math.min(endOfString(body, from), from + NAME_BYTES))

function remember(names: Map<string, Statement>, name: string, statement: Statement): void {
  names.set(name, statement)
  if (names.size <= NAMES_MAX) return
  const [oldest, next] = names.keys()
  names.delete(oldest === '' ? next! : oldest!) // the unnamed one is in constant use
}
