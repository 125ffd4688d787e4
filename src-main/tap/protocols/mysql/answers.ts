/**
 * Reads what MySQL sends. An answer is an OK, an error, or columns and rows, and several of these if the server announces
 * more. Its head includes the start of the first row, which shows whether it is empty.
 *
 * What comes before an answer passes by itself: the greeting, the exchange of credentials, the request for a file.
 */
import type { CallListener, MessageReader, Outcome } from '../protocol'
import { PayloadReader, FrameReader, FULL_FRAME, HEADER_BYTES, type PayloadListener } from './packets'
import { CAN, CAN_CACHE_COLUMNS, type MysqlRequest, type Session, type Step } from './session'

const [OK, FILE_REQUEST, EOF, ERROR] = [0x00, 0xfb, 0xfe, 0xff]
const PROTOCOL_VERSION = 10
/** MariaDB reports the progress of a statement as an error with this code. */
const PROGRESS = 0xffff
/** After this error, the server has rolled the transaction back. An error has no status that would say so. */
const DEADLOCK = 1213
const STATUS = { inTransaction: 0x1, autocommit: 0x2, moreResults: 0x8, cursorExists: 0x40, noBackslashEscapes: 0x200 }

const GREETING_BYTES = 256
/** an OK up to its status */
const START_BYTES = 21
/** An answer with more columns than fit into this begins before its first row. */
const HEAD_BYTES_MAX = 64 * 1024
/** for each connection; the server's default limit for all of them is 16,382. Beyond it, the oldest is forgotten */
const PREPARED_MAX = 16_384
/** Only for these does a count of 0 rows mean that nothing has changed. */
const COUNTS_ROWS = /^(?:INSERT|UPDATE|DELETE|REPLACE)\b/

export class AnswerReader implements MessageReader, PayloadListener {
  private readonly frames = new FrameReader(this)
  /** what the next packet is. `next`: the first one of a further result. `done`: the reply ends with the current packet */
  private part: 'first' | 'next' | 'columns' | 'end-of-columns' | 'rows' | 'definitions' | 'done' = 'first'
  /** the columns or definitions that are still to come */
  private left = 0
  private headBytes = 0
  /** of the answer that has begun; null = none has */
  private outcome: Outcome | null = null
  private isStreaming = false

  constructor(
    private readonly session: Session,
    private readonly listener: CallListener<MysqlRequest>,
  ) {}

  get state(): MessageReader['state'] {
    const { part } = this.frames
    if (this.isStreaming) return 'tunnel'
    if (part === 'invalid') return 'broken'
    if (this.part !== 'first') return this.outcome === null && this.step?.isCall ? 'head' : 'body'
    return (
      this.session.unreadState ?? (part === 'none' ? 'idle' : part === 'rest' || part === 'joint' ? 'body' : 'head')
    )
  }

  read(bytes: Buffer, from: number): number {
    if (this.isStreaming || this.session.unreadState) return bytes.length
    let at = this.frames.read(bytes, from)
    while (at < bytes.length && this.part !== 'first') at = this.frames.read(bytes, at)
    return at
  }

  close(): void {}

  wanted(): number {
    return this.session.phase === 'greeting' ? GREETING_BYTES : START_BYTES
  }

  began(start: Buffer, length: number): void {
    const { part, step } = this
    if (start[0] === ERROR) return this.readError(new PayloadReader(start, 1).fixed(2))
    if (this.session.phase === 'greeting') return this.readGreeting(start)
    if (!step) return this.frames.refuse()
    if (part === 'rows' || step.reply === 'rows') this.readRow(start, length)
    else if (part === 'first' || part === 'next') this.readFirst(start, step)
    else if (part === 'end-of-columns') this.readEndOfColumns(start)
    else if (--this.left === 0) this.part = part === 'columns' ? this.afterColumns : 'done'
    this.headBytes += HEADER_BYTES + length
    if (this.headBytes > HEAD_BYTES_MAX && this.part !== 'first') this.note({})
  }

  ended(): void {
    if (this.part === 'first') this.headBytes = 0
    if (this.part !== 'done') return
    const { session, outcome } = this
    const { reply } = session.steps.shift()!
    if (reply === 'login') session.phase = session.can(CAN.compress) && !outcome?.error ? 'compressed' : 'commands'
    this.part = 'first'
    this.headBytes = 0
    this.outcome = null
    if (outcome) this.listener.answerEnded(outcome)
  }

  private get step(): Step | undefined {
    return this.session.steps[0]
  }

  private get afterColumns(): 'rows' | 'end-of-columns' {
    return this.session.can(CAN.omitEof) ? 'rows' : 'end-of-columns'
  }

  private readGreeting(start: Buffer): void {
    const { session } = this
    const afterVersion = start.indexOf(0) + 1
    const fields = new PayloadReader(start, afterVersion + 13)
    const lower = fields.fixed(2)
    session.capabilities = lower | (fields.skip(3).fixed(2) << 16)
    session.mariaCapabilities = lower & CAN.mysql ? 0 : fields.skip(7).fixed(4)
    if (start[0] === PROTOCOL_VERSION && afterVersion > 0 && fields.isWithin) session.phase = 'handshake'
    else this.frames.refuse()
  }

  /** An error that no command waits for says why the server closes the connection. */
  private readError(code: number): void {
    const { step } = this
    if (code === PROGRESS || !step) return
    if (code === DEADLOCK) this.followTransaction(false)
    this.note({ error: String(code), isEmpty: false }, step.reply === 'login')
    this.endResult(0)
  }

  private readFirst(start: Buffer, step: Step): void {
    const fields = new PayloadReader(start)
    if (step.reply === 'stream') this.isStreaming = true
    else if (step.reply === 'packet') this.part = 'done'
    else if (step.reply === 'prepared') this.readPrepared(fields.skip(1), step)
    else if (start[0] === OK) this.readOk(fields.skip(1))
    else if (step.reply === 'login') return
    else if (start[0] === FILE_REQUEST) this.session.phase = 'file'
    else {
      const { session } = this
      this.left = fields.encoded()
      const mayOmit = session.can(CAN.omitColumns) || (session.mariaCapabilities & CAN_CACHE_COLUMNS) !== 0
      const isOmitted = mayOmit && fields.fixed(1) === 0 && fields.isWithin
      this.part = isOmitted ? this.afterColumns : 'columns'
      if (this.left === 0) this.frames.refuse()
    }
  }

  private readOk(fields: PayloadReader): void {
    const hasChanged = fields.encoded() > 0
    fields.encoded() // the last id that was inserted
    const status = fields.fixed(2)
    const isCounted = COUNTS_ROWS.test(this.listener.awaited()?.name ?? '')
    this.note(hasChanged || isCounted ? { isEmpty: !hasChanged } : {})
    this.readStatus(status)
    this.endResult(status)
  }

  private readPrepared(fields: PayloadReader, step: Step): void {
    const { session } = this
    const [id, columns, parameters] = [fields.fixed(4), fields.fixed(2), fields.fixed(2)]
    const isOmitted = session.can(CAN.omitColumns) && fields.skip(3).fixed(1) === 0 && fields.isWithin
    const packetsFor = (count: number): number => (count === 0 || session.can(CAN.omitEof) ? count : count + 1)
    step.prepared!.parameterCount = parameters
    session.prepared.set(id, step.prepared!)
    if (session.prepared.size > PREPARED_MAX) session.prepared.delete(session.prepared.keys().next().value!)
    this.left = isOmitted ? 0 : packetsFor(columns) + packetsFor(parameters)
    this.part = this.left === 0 ? 'done' : 'definitions'
  }

  /** The rows of a cursor come only when they are fetched. */
  private readEndOfColumns(start: Buffer): void {
    const status = new PayloadReader(start, 3).fixed(2)
    if (start[0] !== EOF) this.frames.refuse()
    else if (status & STATUS.cursorExists) this.endRows(status)
    else this.part = 'rows'
  }

  /** A row can begin with the byte of an EOF too, but only if its first value has 16 MB. */
  private readRow(start: Buffer, length: number): void {
    if (start[0] !== EOF || length === FULL_FRAME) {
      this.part = 'rows'
      return void (this.outcome?.isEmpty === false || this.note({ isEmpty: false }))
    }
    const fields = new PayloadReader(start, 1)
    // Before its status, an OK has two counts, and an EOF the number of warnings.
    if (this.session.can(CAN.omitEof)) for (let count = 0; count < 2; count++) fields.encoded()
    else fields.skip(2)
    this.endRows(fields.fixed(2))
  }

  private endRows(status: number): void {
    this.note(status & STATUS.cursorExists ? {} : { isEmpty: true })
    this.readStatus(status)
    this.endResult(status)
  }

  private readStatus(status: number): void {
    this.session.isInTransaction = (status & STATUS.inTransaction) !== 0
    this.session.isAutocommit = (status & STATUS.autocommit) !== 0
    this.session.dialect.hasBackslashEscapes = (status & STATUS.noBackslashEscapes) === 0
    this.followTransaction(this.session.isInTransaction)
  }

  /** With later commands on their way, the server's word is out of date. */
  private followTransaction(isOpen: boolean): void {
    if (this.session.steps.length === 1) this.session.transactions.follow(isOpen)
  }

  private endResult(status: number): void {
    const step = this.step!
    this.part = status & STATUS.moreResults || step.followsReset ? 'next' : 'done'
    step.followsReset = false
  }

  /** Begins the answer, or adds to it. It is empty only if none of its results has found or changed a row. */
  private note(outcome: Outcome, isLast = false): void {
    if (!this.step!.isCall) return
    const before = this.outcome
    this.outcome = { ...before, ...outcome, ...(before?.isEmpty === false && { isEmpty: false }) }
    if (before === null) this.listener.answerBegan(isLast ? { ...outcome, isLast } : outcome)
  }
}
