/**
 * One exchange of text over TCP with one node, and its exact result: the counterpart of `attempt.ts` for systems that
 * don't speak HTTP.
 */
import { connect, type Socket } from 'node:net'
import {
  type HostAndPort,
  ANSWER_CHARS_MAX,
  type ExchangeResult,
  type AttemptLimits,
  codeOf,
  PendingAttempt,
  type TextExchange,
} from './attempt'

/** The open connections of a client group. Each carries one exchange at a time. */
export class TextConnections {
  private readonly idle = new Map<string, Socket[]>()

  /** Returns an idle connection to a node, or null. */
  take(to: HostAndPort): Socket | null {
    return this.idle.get(addressKey(to))?.pop() ?? null
  }

  keep(to: HostAndPort, socket: Socket): void {
    const name = addressKey(to)
    const others = this.idle.get(name) ?? []
    this.idle.set(name, [...others, socket])
    const forget = (): void =>
      void this.idle.set(
        name,
        (this.idle.get(name) ?? []).filter((one) => one !== socket),
      )
    socket.removeAllListeners('data').removeAllListeners('close').removeAllListeners('error')
    socket.on('error', () => socket.destroy()).on('close', forget)
  }

  close(): void {
    for (const socket of [...this.idle.values()].flat()) socket.destroy()
  }
}

const addressKey = ({ host, port }: HostAndPort): string => `${host}:${port}`

export function attemptText(
  connections: TextConnections,
  to: HostAndPort,
  { send, isWhole }: TextExchange,
  limits: AttemptLimits,
  now: () => number,
): Promise<ExchangeResult> {
  return new Promise((resolve) => {
    let text = ''
    const open = connections.take(to)
    const socket = open ?? connect({ ...to, noDelay: true })
    const pending = new PendingAttempt(limits, now, (ended) => {
      if (ended.kind === 'answer') connections.keep(to, socket)
      else socket.destroy()
      resolve(ended)
    })
    const write = (): void => {
      pending.sending()
      socket.write(send)
    }

    socket.setEncoding('utf8')
    socket.on('data', (part: string) => {
      text += part
      if (isWhole(text)) pending.end({ kind: 'answer', status: 0, body: text })
      else if (text.length > ANSWER_CHARS_MAX) pending.lose('answer too long')
    })
    socket.on('error', (error) => pending.lose(codeOf(error)))
    socket.on('close', () => pending.lose('closed'))
    if (open) write()
    else {
      pending.connecting()
      socket.once('connect', write)
    }
  })
}
