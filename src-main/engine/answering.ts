/**
 * Answers the requests that the shell sends to this process, and turns errors into failures. The shell has validated
 * each request.
 */
import { failureOf, type Handlers, type ProcessMessage, type ProcessRequest, type Result } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { packed } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { explainRefusal } from '../setup/say.mjs'
import { StoreFailure } from '../store/failure'
import { logError, logUncaught } from '../lab/processes/error-log'

export function answerRequests(handlers: Handlers<'engine'> | Handlers<'files'>): void {
  logUncaught('engine')
  const all = handlers as Record<string, (request: unknown) => unknown>
  const answer = async ({ channel, request }: ProcessRequest): Promise<Result<unknown>> => {
    try {
      return { ok: true, value: await all[channel]!(request) }
    } catch (error) {
      const isNoFailure = error instanceof FaultlineError && ['untrusted', 'canceled'].includes(error.code)
      if (!isNoFailure) logError('engine', error)
      return { ok: false, error: failureOf(error) }
    }
  }
  process.on('message', async (message: ProcessRequest) => send({ id: message.id, result: await answer(message) }))
}

export function send(message: ProcessMessage): void {
  if (!process.connected) return
  process.send!(packed(message), undefined, undefined, (error) => {
    if (error && process.connected) process.disconnect()
  })
}

/** Ends a process that could not start. The window shows the last lines of its log. */
export function endWith(error: unknown): never {
  logError('engine', error)
  const expected = error instanceof FaultlineError || error instanceof StoreFailure ? error : explainRefusal(error)
  const text = expected
    ? ['text' in expected ? expected.text : expected.message, expected.remedy ?? ''].map(translated).join('\n').trim()
    : error instanceof Error
      ? error.stack
      : String(error)
  process.stderr.write(`engine: ${text}\n`)
  process.exit(1)
}
