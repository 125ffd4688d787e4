/**
 * Finds out from the first bytes of a connection what it carries, and hands it to the filter that can read that.
 * No byte waits for this. If the first bytes are too few to tell, they pass, and the reader gets a copy of them later.
 *
 * A caller of a database also waits where no call is open: for a greeting, or for a statement to be prepared. These waits
 * are recorded as on a connection that can't be read. So are all waits once the reader has given up, or after an upgrade
 * to WebSocket.
 */
import type { UnreadReason } from '@shared/run/records/calls'
import type { Ending } from '../lab/processes/sockets'
import { type CallContext, CallFilter } from './call-filter'
import { ConnectionStart } from './connection-start'
import { Exchanges } from './exchanges'
import { ByteFilter, type Filter, type FilterOutput, type FilteredCall, type WaitingCall } from './filter'
import { JoinedOutput } from './joined-output'
import { MultiplexedFilter } from './multiplexed-filter'
import { declaredIn, type Expected } from './protocols'
import type { MultiplexedProtocol } from './protocols/multiplexed'
import type { Protocol } from './protocols/protocol'
import { type AnyProtocol, isTwoWay } from './protocols/two-way'
import { TwoWayFilter } from './two-way-filter'

/** A protocol that can't tell by then is not the one. */
const START_BYTES_MAX = 1_024
/** the first byte of a TLS handshake (RFC 8446 §5.1) */
const TLS_HANDSHAKE = 0x16
const SWITCHING_PROTOCOLS = 101

const ignore = (): void => undefined
const NOWHERE: FilterOutput = { toService: ignore, toCaller: ignore, answer: ignore, cut: ignore }

export class RecognizingFilter implements Filter {
  private calls: Filter | null = null
  private protocol: AnyProtocol | MultiplexedProtocol | null = null
  private readonly output: JoinedOutput
  /** sees all data, but passes none on */
  private readonly bytes: ByteFilter
  private readonly exchanges: Exchanges
  /** why the connection can't be read, from its start or from some point on */
  private unreadAs: UnreadReason | null = null
  /** who has spoken first, and what, for as long as that decides nothing */
  private start: { opener: Protocol['opener']; bytes: Buffer } | null = null
  private readonly first = new ConnectionStart()
  /** the service has agreed to another protocol, as for WebSocket */
  private isUpgraded = false
  private isInFirstLine: boolean
  /** the statements that still waited when the caller closed the connection */
  private givenUp = 0
  /** the reader gets bytes that have passed already */
  private isCatchingUp = false

  constructor(
    private readonly expected: Expected,
    output: FilterOutput,
    private readonly context: CallContext,
  ) {
    this.isInFirstLine = expected.hasFirstLine === true
    this.output = new JoinedOutput(output)
    this.bytes = new ByteFilter(NOWHERE, context.record)
    this.exchanges = new Exchanges(this.output, context)
  }

  get isWaiting(): boolean {
    if (this.unreadAs) return this.bytes.isWaiting
    return this.calls?.isWaiting === true || this.waits?.isWaiting === true
  }

  get isSilenced(): boolean {
    return this.calls?.isSilenced === true || this.exchanges.isSilenced
  }

  get hasSilence(): boolean {
    return this.calls?.hasSilence === true || this.exchanges.isSilenced
  }

  get isMonitoring(): boolean {
    return this.calls?.isMonitoring === true
  }

  get silencedBy(): string | undefined {
    return this.calls?.silencedBy
  }

  waiting(): WaitingCall[] {
    if (this.exchanges.isSilenced) return this.exchanges.waiting()
    return (this.calls && !this.unreadAs ? this.calls : this.bytes).waiting()
  }

  fromCaller(chunk: Buffer): void {
    if (this.isInFirstLine) return this.passFirstLine(chunk)
    this.bytes.fromCaller(chunk)
    this.first.add('caller', chunk)
    if (this.isUpgraded && !this.unreadAs) this.reportUnread('other')
    if (!this.calls && !this.unreadAs) this.recognize('caller', chunk)
    if (this.calls && !this.unreadAs) return this.output.during(() => this.calls!.fromCaller(chunk))
    if (this.unreadAs) {
      this.reportUnread(this.unreadAs)
      this.exchanges.asked(chunk.length, this.unreadAs)
    }
    if (!this.exchanges.isSilenced) this.output.toService(chunk)
  }

  toCaller(chunk: Buffer): void {
    this.first.add('service', chunk)
    if (!this.calls && !this.unreadAs) this.recognize('service', chunk)
    if (this.calls && !this.unreadAs) return this.output.during(() => this.calls!.toCaller(chunk))
    if (this.exchanges.isSilenced) return
    this.exchanges.answered()
    this.bytes.toCaller(chunk)
    this.output.toCaller(chunk)
  }

  callerClosed(ending: Ending): void {
    this.exchanges.closed('given-up')
    if (this.exchanges.isSilenced) return this.bytes.cut()
    if (this.unreadAs) return this.bytes.callerClosed()
    const isInCall = this.calls?.isWaiting === true || this.isSilenced
    this.calls?.callerClosed(ending)
    if (isInCall) this.bytes.cut()
    else this.waits?.callerClosed()
  }

  serviceClosed(passOn: () => void): void {
    if (this.exchanges.isSilenced) return // it has got nothing, so it may take the connection for idle
    this.bytes.cut()
    if (this.calls) this.calls.serviceClosed(passOn)
    else passOn()
  }

  cut(): void {
    this.exchanges.closed('cut')
    this.bytes.cut()
    this.calls?.cut()
  }

  finish(): void {
    this.calls?.finish()
  }

  follow(): void {
    this.calls?.follow?.()
  }

  resetSilentStreams(faults?: readonly string[]): boolean {
    return !this.unreadAs && this.calls?.resetSilentStreams?.(faults) === true
  }

  /** What records the waits outside of calls; null = there are none, as with HTTP. */
  private get waits(): ByteFilter | null {
    return this.protocol?.traits.sendsOnlyCalls || this.protocol?.waitsOnlyInCalls ? null : this.bytes
  }

  private reportUnread(reason: UnreadReason): void {
    const expected = this.protocol ?? declaredIn(this.expected)
    this.context.unread(reason, this.first.nameOf(reason, expected && 'name' in expected ? expected.name : undefined))
  }

  private passFirstLine(chunk: Buffer): void {
    const end = chunk.indexOf('\n') + 1
    this.isInFirstLine = end === 0
    this.output.toService(end === 0 ? chunk : chunk.subarray(0, end))
    if (end > 0 && end < chunk.length) this.fromCaller(chunk.subarray(end))
  }

  private recognize(sender: Protocol['opener'], chunk: Buffer): void {
    const { protocols, multiplexed } = this.expected
    const { start } = this
    this.start = null
    if (start === null && sender === 'caller' && this.beginsTls(chunk)) return void (this.unreadAs = 'tls')
    const granted = protocols.length === 1 ? protocols[0] : undefined
    const isContinued = start === null || start.opener === sender
    const bytes = start === null ? chunk : Buffer.concat([start.bytes, chunk])
    const candidates = granted || !isContinued ? [] : protocols.filter(({ opener }) => opener === sender)
    const verdicts = candidates.map((protocol) => protocol.recognizes(bytes))
    const isMultiplexed = multiplexed !== undefined && isContinued && multiplexed.recognizes(bytes, sender)
    const mayTellLater = [isMultiplexed, ...verdicts].includes(null) && bytes.length < START_BYTES_MAX
    const found = isMultiplexed ? multiplexed : (candidates[verdicts.indexOf(true)] ?? (mayTellLater ? null : granted))
    if (found) {
      const calls = this.read(found)
      this.isCatchingUp = true
      if (start) calls[start.opener === 'caller' ? 'fromCaller' : 'toCaller'](start.bytes)
      this.isCatchingUp = false
    } else if (mayTellLater) this.start = { opener: sender, bytes }
    else this.unreadAs = 'other'
  }

  /** A protocol may begin with a length whose lowest byte is that of TLS. */
  private beginsTls(chunk: Buffer): boolean {
    const isOwn = (protocol: AnyProtocol): boolean =>
      protocol.opener === 'caller' && protocol.recognizes(chunk) === true
    return chunk[0] === TLS_HANDSHAKE && !this.expected.protocols.some(isOwn)
  }

  private read(protocol: AnyProtocol | MultiplexedProtocol): Filter {
    const { output, context } = this
    this.protocol = protocol
    // On a link that is declared as HTTP, `CallFilter` knows which other protocols show a wait.
    const leave = (reason: UnreadReason): void => {
      if ('openSession' in protocol || !protocol.traits.sendsOnlyCalls || this.expected.protocols.length > 1)
        this.unreadAs = reason
    }
    const isStatementInLine = ({ request, stream }: FilteredCall): boolean =>
      protocol.traits.namedBy === 'statement' && request !== undefined && stream === undefined
    const toCaller = (chunk: Buffer, send: () => void): void => {
      this.bytes.toCaller(chunk)
      if (!this.isCatchingUp) send()
    }
    const filterOf = (...both: [FilterOutput, CallContext]): Filter => {
      if ('openSession' in protocol) return new MultiplexedFilter(protocol, ...both)
      return isTwoWay(protocol) ? new TwoWayFilter(protocol, ...both) : new CallFilter(protocol, ...both)
    }
    return (this.calls = filterOf(
      {
        toService: (chunk) => this.isCatchingUp || output.toService(chunk),
        toCaller: (chunk) => toCaller(chunk, () => output.toCaller(chunk)),
        answer: (chunk, isLast) => toCaller(chunk, () => output.answer(chunk, isLast)),
        cut: output.cut,
        pauseCaller: output.pauseCaller,
      },
      {
        ...context,
        record: (call) => {
          if (call.status === SWITCHING_PROTOCOLS && call.ending === 'answered') {
            this.isUpgraded = true
            leave('other')
          }
          if (this.isDeclinedLogin(call)) return
          if (call.ending === 'given-up' && isStatementInLine(call) && this.givenUp++ > 0) call.isBehind = true
          context.record(call)
        },
        unread: (reason) => {
          leave(reason)
          this.reportUnread(reason)
        },
        mayHit: (before) => !this.isCatchingUp && context.mayHit(before),
      },
    ))
  }

  /** A caller that leaves when it is asked for a password, as `psql` does at first, has not given up on the server. */
  private isDeclinedLogin({ isLogin, ending }: FilteredCall): boolean {
    return isLogin === true && ending === 'given-up' && !this.bytes.isWaiting
  }
}
