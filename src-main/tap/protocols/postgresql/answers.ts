/**
 * Reads what PostgreSQL sends. An answer begins with the first row, the completion or the error of a statement. If a Sync
 * follows the statement, the answer lasts until ReadyForQuery, because the commit in between can still fail.
 *
 * What comes before an answer passes by itself: confirmations of Parse and Bind, descriptions of rows, notices.
 */
import type { CallListener, MessageReader, Outcome } from '../protocol'
import { endOfString, type PacketListener, PacketReader } from './packets'
import type { PostgresRequest, Session } from './session'

/** by type, how much of a packet is read */
const WANTED: Record<string, number> = {
  ...Object.fromEntries([...'123ADGHIKNRTVWcdnstv'].map((type) => [type, 0])),
  ...{ C: 64, E: 256, S: 64, Z: 1 },
}
/** DataRow, CopyOutResponse, CopyBothResponse, CommandComplete, EmptyQueryResponse, PortalSuspended */
const RESULTS = 'DHWCIs'
const COMPLETIONS = 'CIsE'
/** Each field of an error begins with a letter: `C` has the SQLSTATE, `V` and `S` the severity. */
const SQLSTATE = /(?:^|\0)C([0-9A-Z]{5})\0/
const FATAL = /(?:^|\0)[VS](?:FATAL|PANIC)\0/
/** the SQLSTATE `internal_error`, for an error that has none */
const NO_CODE = 'XX000'

export class AnswerReader implements MessageReader, PacketListener {
  private readonly packets = new PacketReader(this)
  /** of the answer that is being read; null = between answers */
  private outcome: Outcome | null = null
  /** an error that came while no call was waiting for it, as that of a Parse whose Execute is still on its way */
  private earlyError: string | null = null
  private isFatal = false
  private isReplicating = false

  constructor(
    private readonly session: Session,
    private readonly listener: CallListener<PostgresRequest>,
  ) {}

  get state(): MessageReader['state'] {
    const { part } = this.packets
    if (this.session.isEncrypted) return 'encrypted'
    if (this.isReplicating) return 'tunnel'
    if (part === 'invalid') return 'broken'
    if (this.outcome !== null || part === 'rest') return 'body'
    return part === 'none' ? 'idle' : 'head'
  }

  read(bytes: Buffer, from: number): number {
    const { session, packets } = this
    if (session.isNegotiating && from < bytes.length) {
      const reply = String.fromCharCode(bytes[from]!)
      session.isNegotiating = false
      session.isEncrypted = reply === 'S' || reply === 'G'
      if (reply === 'N') return from + 1
    }
    if (session.isEncrypted || this.isReplicating) return bytes.length
    let at = packets.read(bytes, from)
    while (this.outcome !== null && at < bytes.length) at = packets.read(bytes, at)
    return at
  }

  close(): void {}

  wanted(type: string): number | null {
    return WANTED[type] ?? null
  }

  began(type: string, body: Buffer): void {
    if (type === 'D' && this.outcome !== null) this.outcome.isEmpty = false
    else if (RESULTS.includes(type)) this.readResult(type, body)
    else if (type === 'E') this.readError(body.toString('latin1'))
    else if (type === 'G') this.beginCopy()
    else if (type === 'S') this.readSetting(body)
    else if (type === 'Z') {
      this.session.transaction = body.toString('latin1') as Session['transaction']
      if (this.session.steps[0]?.type === 'login') this.begin({})
    }
  }

  ended(type: string): void {
    const { steps, transactions, transaction } = this.session
    if (type === 'Z') {
      this.becomeReady()
      if (steps.length === 0) transactions.follow(transaction !== 'I')
      return
    }
    this.isReplicating = type === 'W'
    if (this.outcome === null) return
    const [step, next] = steps
    const isComplete = step!.type === 'execute' && COMPLETIONS.includes(type) && !step!.followsRollback
    if (this.isFatal || this.isReplicating || (isComplete && next?.type !== 'sync')) this.end()
  }

  private readResult(type: string, body: Buffer): void {
    const { steps } = this.session
    // A result shows that the server has got past these, so a Sync that it has ignored can't confuse later calls.
    if (this.outcome === null) while (steps[0]?.type === 'sync') steps.shift()
    const isEmpty = type === 'C' ? this.hasDoneNothing(body) : type === 'I' ? undefined : false
    if (this.outcome === null) this.begin(isEmpty === undefined ? {} : { isEmpty })
    else if (isEmpty !== undefined) this.outcome.isEmpty = isEmpty && (this.outcome.isEmpty ?? true)
  }

  /** Reads a tag such as `UPDATE 0`; undefined = it counts no rows. A transaction that has failed answers COMMIT with `ROLLBACK`. */
  private hasDoneNothing(body: Buffer): boolean | undefined {
    const tag = body.toString('latin1', 0, endOfString(body, 0))
    if (tag === 'ROLLBACK' && this.listener.awaited()?.isChanging) return true
    return /\d$/.test(tag) ? tag.endsWith(' 0') : undefined
  }

  private readError(fields: string): void {
    const { session } = this
    const [step] = session.steps
    const error = SQLSTATE.exec(fields)?.[1] ?? NO_CODE
    this.isFatal = FATAL.test(fields) || step?.type === 'login'
    session.isCopying = false
    session.isSkipping = step?.type !== 'query'
    delete step?.followsRollback
    if (this.outcome !== null) this.outcome.error ??= error
    else if (step === undefined || step.type === 'sync') this.earlyError = error
    else this.begin({ error })
  }

  /** Forgets each Sync that the caller has sent between a COPY and the end of its data. */
  private beginCopy(): void {
    const { steps } = this.session
    let isEnded = steps[0]?.endsCopy === true
    while (!isEnded && steps[1]?.type === 'sync') isEnded = steps.splice(1, 1)[0]!.endsCopy === true
    this.session.isCopying = !isEnded
  }

  private readSetting(body: Buffer): void {
    const [name, value] = body.toString('latin1').split('\0')
    if (name === 'standard_conforming_strings') this.session.dialect.hasBackslashEscapes = value === 'off'
  }

  private becomeReady(): void {
    const { session } = this
    const [step] = session.steps
    if (step?.followsRollback && !session.isSkipping) return
    if (this.outcome !== null) this.end()
    else if (step?.type === 'query' && !session.isSkipping) this.answerAtOnce({})
    if (step?.type === 'login' || (step?.type === 'query' && !session.isSkipping)) return
    for (; session.steps.length > 0 && session.steps[0]!.type !== 'sync'; this.earlyError = null)
      if (this.earlyError !== null) this.answerAtOnce({ error: this.earlyError })
      else {
        session.steps.shift()
        this.listener.skipped()
      }
    session.steps.shift()
    session.isSkipping = false
    this.earlyError = null
  }

  private answerAtOnce(outcome: Outcome): void {
    this.begin(outcome)
    this.end()
  }

  private begin(outcome: Outcome): void {
    if (this.session.steps.length === 0 || this.outcome !== null) return
    this.outcome = outcome
    this.listener.answerBegan({ ...outcome, isLast: this.isFatal })
  }

  private end(): void {
    const { error, isEmpty = false } = this.outcome!
    this.outcome = null
    this.session.steps.shift()
    this.listener.answerEnded(error === undefined ? { isEmpty } : { error, isEmpty: false })
  }
}
