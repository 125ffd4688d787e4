/**
 * Reads what Redis sends. Each value answers the oldest command, except for pushes: the messages of a subscription, and
 * invalidations. A command on several channels is confirmed once for each, and the first confirmation is its answer.
 */
import type { CallListener, MessageReader, Outcome } from '../protocol'
import { COUNTING, SUBSCRIPTIONS } from './commands'
import type { RedisRequest } from './requests'
import { type RespListener, RespReader, sizeIn } from './resp'

const SIMPLE = '+-:_,#('
const STRINGS = '$=!'
/** for each aggregate, the values that one of its elements has */
const WIDTHS: Record<string, number> = { '*': 1, '~': 1, '>': 1, '%': 2, '|': 2 }
const TYPES = new Set(Buffer.from(SIMPLE + STRINGS + Object.keys(WIDTHS).join('')))
const NOTHING = /^(?:_|[$*]-1|[*~%]0)$/
/** A script can make up an error, whose first word may then be a value. */
const ERROR_CODE = /^[A-Z]{2,20}(?= |$)/
/** A full server says `ERR`, as it does for a mistake of its caller. The records tell the two apart. */
export const MAX_CLIENTS = 'MAXCLIENTS'
/** longer than the first word of any push */
const PUSH_WORD_BYTES_MAX = 32

type Family = 'channels' | 'patterns' | 'shards'

export class AnswerReader implements MessageReader, RespListener {
  private readonly resp = new RespReader(this)
  /** the values that the current message still lacks, at any depth */
  private left = 0
  /** `unsure`: its first word will show whether it is a push. `error`: the code is in the string that follows */
  private message: 'unsure' | 'error' | 'answer' | 'push' = 'push'
  private isArray = false
  /** an error among the results of an EXEC */
  private outcome: Outcome | undefined
  /** the command that the current message confirms, such as `SUBSCRIBE` */
  private confirmed: string | null = null
  /** further confirmations of a command that has its answer */
  private confirmationsLeft = 0
  private subscribed: Record<Family, number> = { channels: 0, patterns: 0, shards: 0 }
  /** RESP 2 has no type for pushes. It sends arrays, and allows a subscriber no command that is answered like them */
  private arePushesArrays = false
  private isStreaming = false

  constructor(private readonly listener: CallListener<RedisRequest>) {}

  get state(): MessageReader['state'] {
    const { part } = this.resp
    if (this.isStreaming) return 'tunnel'
    if (part === 'invalid') return 'broken'
    if (this.left === 0) return part === 'none' ? 'idle' : 'head'
    return this.message === 'unsure' || this.message === 'error' ? 'head' : 'body'
  }

  read(bytes: Buffer, from: number): number {
    // A replica gets a dump, and then every write.
    if (this.state === 'idle') this.isStreaming = /^P?SYNC$/.test(this.listener.awaited()?.verb ?? '')
    if (this.isStreaming) return bytes.length
    let at = this.resp.read(bytes, from)
    while (at < bytes.length && this.left > 0) at = this.resp.read(bytes, at)
    return at
  }

  close(): void {}

  canBegin(byte: number): boolean {
    return TYPES.has(byte)
  }

  line(text: string): number | null {
    const type = text[0]!
    const size = SIMPLE.includes(type) ? -1 : sizeIn(text)
    if (size === null) return this.resp.refuse()
    if (this.left === 0) this.begin(text, size)
    else if (this.message === 'unsure' && (type !== '$' || size < 0 || size > PUSH_WORD_BYTES_MAX)) this.decide('')
    else if (type === ':' && this.confirmed !== null) this.count(this.confirmed, Number(text.slice(1)))
    else if (type === '-' && this.listener.awaited()?.verb === 'EXEC') this.outcome ??= errorIn(text.slice(1))
    if (STRINGS.includes(type) && size >= 0) return size
    // Attributes only describe the value that follows them.
    this.left += Math.max(size, 0) * (WIDTHS[type] ?? 0) + Number(type === '|')
    this.endValue()
    return null
  }

  string(start: string): void {
    if (this.message === 'unsure') this.decide(start.toUpperCase())
    else if (this.message === 'error') this.answer(errorIn(start))
    this.endValue()
  }

  private begin(line: string, size: number): void {
    const type = line[0]
    const verb = this.listener.awaited()?.verb ?? ''
    this.left = 1
    this.isArray = type === '*'
    const mayBePush = this.arePushesArrays || this.confirmationsLeft > 0 || SUBSCRIPTIONS.has(verb)
    if (type === '>') this.message = size > 0 ? 'unsure' : 'push'
    else if (this.isArray && size > 0 && mayBePush) this.message = 'unsure'
    else if (type === '!' && size >= 0 && size <= 1024) this.message = 'error'
    else if (type === '-' || type === '!') this.answer(errorIn(line.slice(1)))
    else this.answer({ isEmpty: NOTHING.test(line) || (line === ':0' && COUNTING.has(verb)) })
  }

  /** @param word the first one of an array or a push, in capitals */
  private decide(word: string): void {
    const request = this.listener.awaited()
    const isConfirmation = SUBSCRIPTIONS.has(word)
    this.message = 'push'
    if (isConfirmation) this.confirmed = word
    if (isConfirmation && this.confirmationsLeft > 0) this.confirmationsLeft--
    else if (isConfirmation && request?.verb === word) {
      this.confirmationsLeft = Math.max((request.argumentCount || this.subscribed[familyOf(word)]) - 1, 0)
      this.answer({})
    } else if (this.isArray && !isConfirmation && !/^[PS]?MESSAGE$/.test(word)) this.answer({})
  }

  /** @param total what a confirmation reports: channels and patterns together, or shard channels */
  private count(verb: string, total: number): void {
    const { subscribed } = this
    const family = familyOf(verb)
    const others = { channels: subscribed.patterns, patterns: subscribed.channels, shards: 0 }[family]
    subscribed[family] = total - others
    this.arePushesArrays = this.isArray && subscribed.channels + subscribed.patterns + subscribed.shards > 0
  }

  private answer(outcome: Outcome): void {
    const verb = this.listener.awaited()?.verb
    this.message = verb === undefined ? 'push' : 'answer'
    if (verb === undefined) return
    this.outcome = outcome.error === undefined ? undefined : outcome
    this.listener.answerBegan(verb === 'QUIT' ? { ...outcome, isLast: true } : outcome)
  }

  private endValue(): void {
    if (--this.left > 0) return
    this.confirmed = null
    if (this.message !== 'answer') return
    const verb = this.outcome ? undefined : this.listener.awaited()?.verb
    this.isStreaming = verb === 'MONITOR'
    if (verb === 'RESET') {
      this.subscribed = { channels: 0, patterns: 0, shards: 0 }
      this.arePushesArrays = false
    }
    this.listener.answerEnded(this.outcome)
  }
}

const errorIn = (text: string): Outcome => ({
  error: text.startsWith('ERR max number of clients') ? MAX_CLIENTS : (ERROR_CODE.exec(text)?.[0] ?? 'ERR'),
})

const familyOf = (verb: string): Family =>
  verb.startsWith('P') ? 'patterns' : /^S(?:UN)?SUB/.test(verb) ? 'shards' : 'channels'
