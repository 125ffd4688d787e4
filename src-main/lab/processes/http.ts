/** Sends small HTTP requests to processes on this computer. */
import { Agent, request, type RequestOptions } from 'node:http'
import { text as readAll } from 'node:stream/consumers'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'

const agent = new Agent({ keepAlive: true })

/** Never rejects: without a complete answer in time, `status` is 0 and `why` says why, as does `text` in English. */
export function ask(
  port: number,
  path: string,
  withinMs: number,
  { body, ...options }: Pick<RequestOptions, 'method' | 'headers'> & { body?: string | null } = {},
): Promise<{ status: number; text: string; why?: Text }> {
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(withinMs)
    const lost = (error: unknown): void =>
      resolve(withReason(signal.aborted ? message.processes.noAnswer(withinMs) : messageOf(error)))
    const outgoing = request({ ...options, agent, host: '127.0.0.1', port, path, signal }, (response) => {
      readAll(response).then((text) => resolve({ status: response.statusCode!, text }), lost)
    })
    outgoing.on('error', lost)
    outgoing.end(body ?? undefined)
  })
}

const withReason = (why: Text) => ({ status: 0, text: String(why), why })
