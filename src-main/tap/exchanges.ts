/**
 * Stands in for the calls of a connection that the tap can't read. An exchange begins with data from the caller, and is
 * answered by the next data from the service. A fault can reset the connection at an exchange, or silence it.
 */
import type { CallEnding, UnreadReason } from '@shared/run/records/calls'
import type { CallContext } from './call-filter'
import { type FilterOutput, monotonicNs, msSince, type WaitingCall } from './filter'
import type { Candidate, HookHit } from './hooks'
import { EXCHANGE } from './messages'

/** Data that follows within this time belongs to the same exchange. Earlier data without an answer needed none. */
const SAME_WITHIN_MS = 20

/** TLS ends with an alert, for whose reply no caller waits. It has 24 bytes in version 1.3, and 31 in 1.2 with AES-GCM. */
const TLS_ALERT_BYTES = 31

const CANDIDATE: Candidate = {
  call: { name: EXCHANGE, status: null },
  namedBy: null,
  isLogin: false,
  isEmpty: false,
  allows: ({ kind }) => kind === 'reset' || kind === 'silence',
}

export class Exchanges {
  /** a fault has hit an exchange, so no more data passes */
  isSilenced = false
  private open: { atNs: number; hit: HookHit | null } | null = null

  constructor(
    private readonly output: FilterOutput,
    private readonly context: CallContext,
  ) {}

  /** Returns the exchange that a fault holds. */
  waiting(): WaitingCall[] {
    return this.open?.hit ? [{ atNs: this.open.atNs, fault: this.open.hit.id }] : []
  }

  /** Is called before the caller's data is passed on. */
  asked(bytes: number, unreadAs: UnreadReason): void {
    const { context, open } = this
    if (unreadAs === 'tls' && bytes <= TLS_ALERT_BYTES) return
    if (!context.isTimed?.() || this.isSilenced || (open && msSince(open.atNs) < SAME_WITHIN_MS)) return
    const { hit } = context.hooks.offerRequest(CANDIDATE, context.mayHit('request'))
    this.open = { atNs: monotonicNs(), hit }
    if (!hit) return
    this.isSilenced = true
    hit.carriedOut()
    if (hit.action.kind === 'reset') this.output.cut('reset')
  }

  answered(): void {
    if (!this.isSilenced) this.record('answered')
  }

  /** Records an exchange that a fault has hit. `ByteFilter` records the others that the caller gives up. */
  closed(ending: CallEnding): void {
    if (ending === 'given-up') this.open?.hit?.givenUp()
    if (this.isSilenced) this.record(ending)
    this.open = null
  }

  private record(ending: CallEnding): void {
    if (!this.open) return
    const { atNs, hit } = this.open
    this.open = null
    this.context.record({ atNs, tookMs: msSince(atNs), ending, ...(hit && { fault: hit.id, isWithheld: true }) })
  }
}
