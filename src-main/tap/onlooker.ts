/** Reads a copy of a connection that passes no tap, to find out which protocol it has. */
import type { ProtocolName } from '@shared/protocols/protocols'
import { type UnreadFields, unreadFieldsOf } from '@shared/protocols/unread'
import type { WaitingCall } from './filter'
import { ActiveHooks } from './hooks'
import { expectedOf } from './protocols'
import { RecognizingFilter } from './recognizing-filter'

/** The first calls are enough. */
const READ_BYTES_MAX = 65_536

const ignore = (): void => undefined

export interface Recognized extends UnreadFields {
  /** of a call that was read */
  protocol?: ProtocolName
}

export class Onlooker {
  private readonly filter: RecognizingFilter
  private bytes = 0

  constructor(private readonly found: (recognized: Recognized) => void) {
    this.filter = new RecognizingFilter(
      expectedOf(null),
      { toService: ignore, toCaller: ignore, answer: ignore, cut: ignore },
      {
        record: (call) => this.note(call),
        unread: (unread, unreadProtocol) =>
          found(unreadFieldsOf([{ unread, ...(unreadProtocol && { unreadProtocol }) }])),
        mayHit: () => false,
        hooks: new ActiveHooks(''),
      },
    )
  }

  see(way: 'fromCaller' | 'toCaller', chunk: Buffer): void {
    if (this.bytes > READ_BYTES_MAX) return
    this.bytes += chunk.length
    this.filter[way](chunk)
    for (const call of this.filter.waiting()) this.note(call) // a stream may never end
  }

  private note({ protocol }: WaitingCall): void {
    if (protocol) this.found({ protocol })
  }
}
