/** Reads what a caller sends to Redis: arrays of strings, or inline commands. Each command that gets an answer is a call. */
import { transactionStepOf } from '@shared/run/records/transactions'
import { type CallListener, LOGIN, type MessageReader, type Request } from '../protocol'
import { Transactions } from '../transactions'
import { callKindOf, type Command, commandOf, isKnown, WORDS_MAX } from './commands'
import { type RespListener, RespReader, sizeIn, STRING_BYTES_KEPT } from './resp'

export interface RedisRequest extends Request, Command {
  argumentCount: number
  /** it is the first command of its connection */
  isFirst: boolean
  /** it follows a MULTI */
  isInTransaction: boolean
}

/** A command whose key comes later than this, behind a long script, is named without it. */
const HEAD_BYTES_MAX = 128 * 1024
const INLINE_WORD = /"((?:\\.|[^"\\])*)"|'([^']*)'|\S+/g
const [STAR, DOLLAR, TLS_HANDSHAKE] = [0x2a, 0x24, 0x16]

export class RequestReader implements MessageReader, RespListener {
  private readonly resp = new RespReader(this)
  /** of the command that is being read: all its words, and those that are still to come */
  private count = 0
  private left = 0
  /** its first words; null = it has its name */
  private words: string[] | null = []
  private headBytes = 0
  private isInCall = false
  private isFirst = true
  private isEncrypted = false
  /** null = there is no MULTI */
  private transaction: { isChanging: boolean } | null = null
  private readonly transactions = new Transactions()
  /** as set by CLIENT REPLY */
  private replies: 'ON' | 'OFF' | 'SKIP' = 'ON'

  constructor(private readonly listener: CallListener<RedisRequest>) {}

  get state(): MessageReader['state'] {
    const { part } = this.resp
    if (part === 'invalid') return this.isEncrypted ? 'encrypted' : 'broken'
    if (part === 'none' && this.left === 0) return 'idle'
    return this.words ? 'head' : 'body'
  }

  read(bytes: Buffer, from: number): number {
    let at = this.resp.read(bytes, from)
    while (at < bytes.length && this.left > 0) at = this.resp.read(bytes, at)
    return at
  }

  close(): void {}

  canBegin(byte: number): boolean {
    if (this.left > 0) return byte === DOLLAR
    this.isEncrypted = this.isFirst && byte === TLS_HANDSHAKE
    return byte === STAR || /[A-Za-z \t\r\n]/.test(String.fromCharCode(byte))
  }

  line(text: string): number | null {
    if (this.left === 0 && text[0] !== '*') return this.readInline(text)
    const size = sizeIn(text)
    if (size === null || (size < 0 && this.left > 0)) return this.resp.refuse()
    if (this.left === 0) {
      this.count = this.left = Math.max(size, 0)
      return null
    }
    this.headBytes += size
    if (this.headBytes > HEAD_BYTES_MAX) this.name(true)
    return size
  }

  string(start: string): void {
    this.left--
    this.words?.push(start)
    this.name(this.left === 0 || this.words?.length === WORDS_MAX)
    if (this.left === 0) this.end()
  }

  private readInline(text: string): null {
    const words = [...text.matchAll(INLINE_WORD)].map(([whole, double, single]) => double ?? single ?? whole)
    if (words.length === 0) return null
    this.count = words.length
    // A line that begins with no command may be the rest of a value that had a line break.
    const named = isKnown(words[0]!.toUpperCase()) ? words.slice(0, WORDS_MAX) : []
    this.words = named.map((word) => word.slice(0, STRING_BYTES_KEPT))
    this.name(true)
    this.end()
    return null
  }

  /** Reports the command as soon as its words are enough for a name. */
  private name(isAll: boolean): void {
    const { words, transaction, isFirst } = this
    const command = words && commandOf(words, isAll)
    if (!command) return
    const { verb, access } = command
    const transactionStep = transactionStepOf(verb)
    const number = this.transactions.enter(verb === 'RESET' ? 'rollback' : transactionStep)
    const isChanging = verb === 'EXEC' ? transaction?.isChanging === true : access === 'write' || access === 'message'
    this.words = null
    this.isFirst = false
    if (verb === 'MULTI') this.transaction ??= { isChanging: false }
    else if (verb === 'EXEC' || verb === 'DISCARD' || verb === 'RESET') this.transaction = null
    else if (transaction && isChanging) transaction.isChanging = true
    this.isInCall = this.getsAnswer(verb, words)
    if (!this.isInCall) return
    this.listener.requestBegan(
      {
        ...command,
        kind: transactionStep ? 'transaction' : callKindOf(command),
        transactionStep,
        isChanging,
        ...((verb === 'AUTH' || verb === 'HELLO') && LOGIN),
        argumentCount: this.count - 1,
        isFirst,
        isInTransaction: transaction !== null,
      },
      { transaction: number },
    )
  }

  /** Follows CLIENT REPLY. `SKIP` suppresses its own answer and the next one. */
  private getsAnswer(verb: string, words: readonly string[]): boolean {
    const before = this.replies
    const asked = verb === 'CLIENT REPLY' && this.count === 3 && !this.transaction ? words[2]?.toUpperCase() : undefined
    if (asked === 'ON' || asked === 'OFF') this.replies = asked
    else if (verb === 'RESET') this.replies = 'ON'
    else if (before !== 'OFF') this.replies = asked === 'SKIP' ? 'SKIP' : 'ON'
    return this.replies === 'ON' && (before !== 'SKIP' || asked === 'ON' || verb === 'RESET')
  }

  private end(): void {
    this.words = []
    this.headBytes = 0
    if (this.isInCall) this.listener.requestEnded()
    this.isInCall = false
  }
}
