/** Sends one request of a description, and returns the answer as the text that its patterns are matched against. */
import { request } from 'node:http'
import { request as secureRequest } from 'node:https'
import { connect } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Address, Ask } from '@shared/descriptions/description'
import { fill, filledHeaders, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { withoutSecrets } from '../../lab/processes/logs'
import '../../load/linear-patterns'
import { fileOf } from '../../load/named/prepare'
import { tlsOptionsOf } from '../../load/named/tls'

/** `text` is `200 BODY` for HTTP, otherwise all that arrived. `why` = there was no complete answer. */
export interface NodeAnswer {
  text: string
  why: Text | null
}

const ANSWER_CHARS_MAX = 1_000_000

/**
 * Never rejects.
 *
 * @param isEnough whether the text that arrived over TCP is a whole answer; HTTP knows that by itself
 */
export function askNode(
  asked: Ask,
  context: PlaceholderContext,
  node: string,
  values: Record<string, string>,
  isEnough: (text: string) => boolean,
  withinMs: number,
): Promise<NodeAnswer> {
  const { trust } = asked
  const { ports, at } = context.places.find(({ id }) => id === node)!
  const address = at ?? { host: '127.0.0.1', port: ports[asked.port]!.own, isTls: false }
  const filled = (text: string): string => fill(text, context, node, values)
  return asked.kind === 'http'
    ? overHttp(
        address,
        asked,
        filled,
        withinMs,
        trust && tlsOptionsOf({ ...trust, ca: trust.ca && fileOf(context.home, trust.ca) }, null),
      )
    : overTcp(address, filled(asked.send), isEnough, withinMs)
}

/** The request as people read it. */
export const askedText = (
  asked: Ask,
  context: PlaceholderContext,
  node: string,
  values: Record<string, string>,
): string =>
  fill(
    asked.kind === 'http' ? `${asked.method} ${asked.path}` : JSON.stringify(asked.send),
    { ...context, secrets: undefined },
    node,
    values,
  )

const SHOWN_MAX = 300

/** The answer as people read it. */
export function answerText({ text: whole, why }: NodeAnswer): Text {
  if (whole === '') return why ?? ''
  const text = withoutSecrets(whole)
  return text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text
}

function overHttp(
  { host, port, isTls }: Address,
  { method, path, headers, body }: Extract<Ask, { kind: 'http' }>,
  filled: (text: string) => string,
  withinMs: number,
  tls: ConnectionOptions | undefined,
): Promise<NodeAnswer> {
  return new Promise((settle) => {
    const content = filled(body)
    const length = content === '' && method === 'GET' ? {} : { 'content-length': Buffer.byteLength(content) }
    const outgoing = (isTls || tls ? secureRequest : request)(
      {
        ...tls,
        agent: false,
        host,
        port,
        method,
        path: filled(path),
        headers: { ...filledHeaders(headers, filled), ...length },
        signal: AbortSignal.timeout(withinMs),
      },
      (response) => {
        let text = ''
        response.setEncoding('utf8')
        response.on('data', (part: string) => {
          text += part
          if (text.length > ANSWER_CHARS_MAX)
            response.destroy(new FaultlineError('instrument', message.processes.tooLong))
        })
        response.on('end', () => settle({ text: `${response.statusCode} ${text}`, why: null }))
        response.on('error', (error) =>
          settle({ text: `${response.statusCode} ${text}`, why: reasonOf(error, withinMs) }),
        )
      },
    )
    outgoing.on('error', (error) => settle({ text: '', why: reasonOf(error, withinMs) }))
    outgoing.end(content)
  })
}

function overTcp(
  { host, port }: Address,
  send: string,
  isEnough: (text: string) => boolean,
  withinMs: number,
): Promise<NodeAnswer> {
  return new Promise((settle) => {
    let text = ''
    const socket = connect({ host, port, noDelay: true }, () => socket.write(send))
    const end = (why: Text | null): void => {
      clearTimeout(timer)
      socket.destroy()
      settle({ text, why })
    }
    const timer = setTimeout(() => end(text === '' ? message.processes.noAnswer(withinMs) : null), withinMs)
    socket.setEncoding('utf8')
    socket.on('data', (part: string) => {
      text += part
      if (isEnough(text) || text.length > ANSWER_CHARS_MAX) end(null)
    })
    socket.on('error', (error) => end(errorText(error)))
    socket.on('close', () => end(text === '' ? message.processes.closed : null))
  })
}

const reasonOf = (error: Error, withinMs: number): Text =>
  error.name === 'AbortError' || error.name === 'TimeoutError' ? message.processes.noAnswer(withinMs) : errorText(error)
