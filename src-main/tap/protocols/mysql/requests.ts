/**
 * Reads what a caller sends to MySQL. A call is a login, a query, an execution, a fetch from a cursor, or a command such
 * as a ping. The preparation of a statement only gives its executions their name, and always reaches the server.
 */
import { type CallListener, LOGIN, type MessageReader } from '../protocol'
import { namedStatement, type Statement, STATEMENT_BYTES_MAX, statementOf, UNKNOWN_STATEMENT } from '../sql/statement'
import { PayloadReader, FrameReader, FULL_FRAME, type PayloadListener } from './packets'
import { hasRoomFor, textAfterAttributes, typesPlaceIn, withTypes } from './parameters'
import { CAN, COMMAND, type MysqlRequest, type Prepared, type Session, type Step } from './session'

/** What a fault has to know about the command that is being read. */
export interface Sending {
  /** false = the tap has not read enough of it to answer for the server */
  isReplaceable: boolean
  isHandshake?: true
  /** of a query; it is there only within `requestBegan` */
  text?: Buffer
  execution?: { id: number; prepared: Prepared; types: Buffer | null; hasLongData: boolean }
}

/** the fixed part of a handshake, and all of a request for TLS */
const HANDSHAKE_BYTES = 32
/** MariaDB lets a caller execute a statement before it has learned the id. */
const LAST_PREPARED = 0xffffffff
/** A caller that sends more without reading the answers is no longer followed. */
const STEPS_MAX = 10_000

const control = (name: string): Statement => namedStatement(name, ['control'])
const SIMPLE_CALLS = new Map([
  [COMMAND.initDb, control('USE ?')],
  [COMMAND.ping, control('PING')],
  [COMMAND.resetConnection, control('RESET CONNECTION')],
])
const FETCH = namedStatement('FETCH ?', ['read'])
/** the commands that are no calls, and whose reply is more than one packet */
const LONG_REPLIES = new Map<number, Step['reply']>([
  [COMMAND.fieldList, 'rows'],
  [COMMAND.processInfo, 'results'],
  [COMMAND.binlogDump, 'stream'],
  [COMMAND.binlogDumpGtid, 'stream'],
])

export class RequestReader implements MessageReader, PayloadListener {
  sending: Sending = { isReplaceable: false }
  private readonly frames = new FrameReader(this)
  /** the packet is a command or the handshake, and not credentials or a part of a file */
  private isCommand = false
  private isInCall = false
  private lastPrepared: Prepared | undefined

  constructor(
    private readonly session: Session,
    private readonly listener: CallListener<MysqlRequest>,
  ) {}

  get state(): MessageReader['state'] {
    const { part } = this.frames
    if (part === 'invalid') return 'broken'
    const isHead = part === 'header' || part === 'start'
    return this.session.unreadState ?? (part === 'none' ? 'idle' : isHead ? 'head' : 'body')
  }

  read(bytes: Buffer, from: number): number {
    return this.session.unreadState ? bytes.length : this.frames.read(bytes, from)
  }

  close(): void {}

  wanted(sequence: number): number | null {
    const { phase, steps } = this.session
    // The numbers of a file's packets wrap around, so they pass 0 too.
    this.isCommand = phase === 'handshake' || (phase !== 'file' && sequence === 0)
    if (phase === 'handshake') return sequence === 1 ? HANDSHAKE_BYTES : null
    if (!this.isCommand) return phase === 'login' || phase === 'file' ? 0 : null
    return phase === 'greeting' || steps.length > STEPS_MAX ? null : STATEMENT_BYTES_MAX
  }

  began(start: Buffer, length: number): void {
    const { session } = this
    if (session.phase === 'file' && length === 0) session.phase = 'commands'
    if (!this.isCommand) return
    // The number of an answer follows that of the last frame, which is still to come.
    this.sending = { isReplaceable: length < FULL_FRAME }
    if (session.phase === 'handshake') this.readHandshake(start)
    else this.readCommand(start, length)
  }

  ended(): void {
    if (this.isInCall) this.listener.requestEnded()
    this.isInCall = false
  }

  private readHandshake(start: Buffer): void {
    const { session } = this
    const fields = new PayloadReader(start)
    const own = fields.fixed(4)
    const ownOfMaria = fields.skip(24).fixed(4)
    if (!fields.isWithin || !(own & CAN.protocol41)) return this.frames.refuse()
    session.capabilities &= own
    session.mariaCapabilities &= own & CAN.mysql ? 0 : ownOfMaria
    session.phase = own & CAN.tls ? 'encrypted' : 'login'
    this.sending.isHandshake = true
    if (session.phase === 'login') this.call('login', LOGIN)
  }

  private readCommand(start: Buffer, length: number): void {
    const { session } = this
    const command = start[0] ?? 0
    const isCut = start.length < length
    switch (command) {
      case COMMAND.quit:
        return
      case COMMAND.query: {
        const at = session.can(CAN.queryAttributes) ? textAfterAttributes(start) : 1
        if (at !== null) this.sending.text = start.subarray(at)
        return this.call('results', at === null ? UNKNOWN_STATEMENT : this.statementAt(start, at, isCut))
      }
      case COMMAND.prepare: {
        const statement = this.statementAt(start, 1, isCut)
        this.lastPrepared = { statement, parameterCount: 0, hasLongData: false, owedTypes: null }
        return void session.steps.push({ reply: 'prepared', isCall: false, prepared: this.lastPrepared })
      }
      case COMMAND.execute:
      case COMMAND.bulkExecute:
        return this.execute(start, length)
      case COMMAND.fetch:
        return this.call('rows', FETCH)
      case COMMAND.sendLongData:
      case COMMAND.reset: {
        const prepared = this.preparedWith(idIn(start))
        if (prepared) prepared.hasLongData = command === COMMAND.sendLongData
        return void (command === COMMAND.reset && session.steps.push({ reply: 'packet', isCall: false }))
      }
      case COMMAND.close:
        return void session.prepared.delete(idIn(start))
      case COMMAND.changeUser:
        session.phase = 'login'
        return this.call('login', LOGIN)
    }
    const simple = SIMPLE_CALLS.get(command)
    if (simple) this.call('results', simple)
    else if (command === 0 || command > COMMAND.resetConnection) this.frames.refuse()
    else session.steps.push({ reply: LONG_REPLIES.get(command) ?? 'packet', isCall: false })
  }

  private execute(start: Buffer, length: number): void {
    const id = idIn(start)
    const prepared = this.preparedWith(id)
    if (!prepared) return this.call('results', UNKNOWN_STATEMENT)
    const { statement, parameterCount, hasLongData, owedTypes } = prepared
    const hasPlace = parameterCount > 0 && start[0] === COMMAND.execute
    const place = hasPlace ? typesPlaceIn(start, parameterCount, this.session.can(CAN.queryAttributes)) : null
    if (hasPlace && !place) this.sending.isReplaceable = false
    this.sending.execution = { id, prepared, types: place?.types ?? null, hasLongData }
    prepared.hasLongData = false
    if (place?.types) prepared.owedTypes = null
    if (!place || place.types || !owedTypes || !hasRoomFor(length, owedTypes)) return this.call('results', statement)
    const { at } = place
    const rewrite = (bytes: Buffer): Buffer => {
      prepared.owedTypes = null
      return withTypes(bytes, at, owedTypes)
    }
    this.call('results', { ...statement, rewrite })
  }

  private call(reply: Step['reply'], request: MysqlRequest): void {
    const { steps, transactions, isAutocommit } = this.session
    const isWork = request.kind === 'read' || request.kind === 'write'
    steps.push({ reply, isCall: true })
    this.isInCall = true
    // In MySQL, `BEGIN` commits the transaction that is open.
    if (request.transactionStep === 'begin') transactions.enter('commit')
    this.listener.requestBegan(request, {
      transaction: transactions.enter(request.transactionStep, isWork && !isAutocommit),
    })
    delete this.sending.text
  }

  private preparedWith(id: number): Prepared | undefined {
    return id === LAST_PREPARED ? this.lastPrepared : this.session.prepared.get(id)
  }

  private statementAt(start: Buffer, from: number, isCut: boolean): Statement {
    return statementOf(start.toString('utf8', from), this.session.dialect, isCut)
  }
}

const idIn = (start: Buffer): number => new PayloadReader(start, 1).fixed(4)
